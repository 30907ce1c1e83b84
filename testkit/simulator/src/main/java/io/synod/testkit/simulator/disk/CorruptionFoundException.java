package io.synod.testkit.simulator.disk;

import io.synod.api.storage.StorageException;

/**
 * The content of a simulated disk differs from what was forced to it: the store must not be used
 * again.
 */
public final class CorruptionFoundException extends StorageException {
  private static final long serialVersionUID = 1L;

  CorruptionFoundException(String message) {
    super(message);
  }
}
