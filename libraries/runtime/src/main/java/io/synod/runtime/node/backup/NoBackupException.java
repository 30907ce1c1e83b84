package io.synod.runtime.node.backup;

import io.synod.api.storage.StorageException;

/** The bytes do not begin as a backup does, so the user has probably named a wrong file. */
public final class NoBackupException extends StorageException {
  private static final long serialVersionUID = 1L;

  NoBackupException(String message, Throwable cause) {
    super(message, cause);
  }
}
