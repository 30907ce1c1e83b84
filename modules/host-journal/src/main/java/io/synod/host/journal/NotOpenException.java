package io.synod.host.journal;

import io.synod.api.storage.StorageException;

/** A view is not open, or cannot be opened. This concerns no other owner. */
public final class NotOpenException extends StorageException {
  private static final long serialVersionUID = 1L;

  NotOpenException(long owner, String why) {
    super("the journal of replica " + owner + " " + why);
  }
}
