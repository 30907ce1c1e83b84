package io.synod.testkit.simulator.disk;

import io.synod.api.storage.StorageException;

/** An injected fault that stops the node, but leaves its store fit for the next start. */
public final class DiskFaultException extends StorageException {
  private static final long serialVersionUID = 1L;

  public DiskFaultException(String message) {
    super(message);
  }
}
