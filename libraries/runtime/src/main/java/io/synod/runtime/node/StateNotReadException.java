package io.synod.runtime.node;

import io.synod.api.storage.StorageException;

/** The state machine has not understood the state in a backup. It may be another application's. */
public final class StateNotReadException extends StorageException {
  private static final long serialVersionUID = 1L;

  StateNotReadException(String message, Throwable cause) {
    super(message, cause);
  }
}
