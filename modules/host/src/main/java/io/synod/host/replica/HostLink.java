package io.synod.host.replica;

import io.synod.api.message.HostMessage;
import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.host.directory.Order;
import java.util.List;
import java.util.function.Consumer;

/** What a replica asks of its host. Any thread; no method blocks. */
public interface HostLink {
  /** A message for a replica at that host. */
  record Outgoing(NodeId host, long to, Message message) {}

  Liveness liveness();

  /** Whether this host has run for so long that the others have had the time to connect. */
  default boolean hasAwaitedHosts() {
    return false;
  }

  /** Best effort. */
  void send(List<Outgoing> messages);

  /** Asks the master once. {@code then} is called once, on the loop of the replica. */
  void ask(HostMessage.Call.Kind kind, Order order, Consumer<HostMessage.Answer> then);

  /** Stops the replica, and starts it with the keys that the directory has for it. */
  void restart();

  /** The state of the replica has changed. */
  void report(ReplicaReport report);
}
