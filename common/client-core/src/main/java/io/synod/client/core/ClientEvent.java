package io.synod.client.core;

/** An event for the client's thread. Also the link of the {@link EventQueue}. */
abstract class ClientEvent {
  private ClientEvent next;

  /** Handles the event. Called once, on the client's thread. */
  abstract void deliver(ClientCore core, long now);

  final ClientEvent next() {
    return next;
  }

  final void next(ClientEvent event) {
    next = event;
  }
}
