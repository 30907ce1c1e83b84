package io.synod.server.command;

import java.util.concurrent.Future;

/** A node or a host whose ports listen. */
interface StartedServer extends AutoCloseable {
  /**
   * The line that tells that all ports listen: {@code ready node=n1 replication=host:port
   * resp=host:port admin=host:port}.
   */
  String readyLine();

  /** Completes when it has stopped; exceptionally if it has failed, or must not go on. */
  Future<Void> stopped();

  /** Blocks, and may be called twice. */
  @Override
  void close();
}
