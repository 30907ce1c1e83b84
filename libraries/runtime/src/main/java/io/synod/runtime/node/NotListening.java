package io.synod.runtime.node;

import io.synod.api.transport.TransportException;

/** Carries the transport's checked exception through the loop. */
final class NotListening extends RuntimeException {
  private static final long serialVersionUID = 1L;

  NotListening(TransportException why) {
    super(why.getMessage(), why);
  }

  TransportException why() {
    return (TransportException) getCause();
  }
}
