package io.synod.host.journal;

import io.synod.api.storage.StorageException;

/** What a host says about a damaged journal. It never skips a record (SAFETY C11). */
public final class Damage {
  /** The end of each such message. */
  public static final String ADVICE = "; keep a copy of the directory for inspection, and start the"
      + " host with an empty directory: its replicas join again";

  private Damage() {}

  /** The exception for this finding. */
  public static StorageException of(String finding) {
    return new StorageException("the shared journal is damaged: " + finding + ADVICE);
  }
}
