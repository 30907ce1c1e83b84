package io.synod.host.journal;

import io.synod.api.storage.StorageException;

/** What a host says about a damaged journal. It never skips a record (SAFETY C11). */
public final class Damage {
  /** The end of each such message. */
  public static final String ADVICE = "; keep the directory, which may have the last copy of some"
      + " groups. Replace it only if all groups serve without this host: then its replicas"
      + " join again. Otherwise you may need a backup. See 'Damaged files' in docs/repair.md";

  private Damage() {}

  /** The exception for this finding. */
  public static StorageException of(String finding) {
    return new StorageException("the shared journal is damaged: " + finding + ADVICE);
  }
}
