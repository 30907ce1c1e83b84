package io.synod.serving.gateway;

import io.synod.api.transport.ClientReceiver.ClientLink;

/**
 * A link that shares its connection, and the limits of the process, with links to other gateways.
 * {@link #waiting} counts the whole connection. Any thread.
 */
public interface SharedLink extends ClientLink {
  /** Adds to the bytes of requests that wait; returns those of the whole connection before. */
  long addRequested(long bytes);

  /** Whether the answers that wait for all clients of the process leave room for another one. */
  boolean hasRoomForAnswers();
}
