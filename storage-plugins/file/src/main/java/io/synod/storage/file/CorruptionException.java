package io.synod.storage.file;

import io.synod.api.storage.StorageException;

/** A store is damaged. The message is the finding, and the advice for a single node. */
public final class CorruptionException extends StorageException {
  private static final long serialVersionUID = 1L;

  private final long offset;
  private final String finding;

  CorruptionException(long offset, String finding) {
    this(offset, finding, null);
  }

  CorruptionException(long offset, String finding, Throwable cause) {
    super(finding + FileErrorMessages.ADVICE, cause);
    this.offset = offset;
    this.finding = finding;
  }

  long offset() {
    return offset;
  }

  /** What is damaged and where, without advice. */
  public String finding() {
    return finding;
  }
}
