package io.synod.tools.play;

import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Counts the messages of the protocol on each link. Thread-safe. */
final class MessageCounts {
  private static final Map<Class<?>, String> PHASES = Map.of(
      RegisterMessage.Prepare.class, "1a", RegisterMessage.Promise.class, "1b",
      RegisterMessage.StartBallot.class, "1c", RegisterMessage.Accept.class, "2a",
      RegisterMessage.RelayedAccept.class, "2a", RegisterMessage.Accepted.class, "2b");

  private final Map<Arrow, Integer> counts = new ConcurrentHashMap<>();

  /** Messages of one phase between two nodes. */
  record Arrow(String from, String to, String phase) {}

  void sent(NodeId from, NodeId to, Message message) {
    String phase = PHASES.get(message.getClass());
    if (phase != null) {
      counts.merge(new Arrow(from.name(), to.name(), phase), 1, Integer::sum);
    }
  }

  /** The messages since the last call, sorted by phase. */
  List<Arrow> take() {
    List<Arrow> taken = new ArrayList<>();
    Stream.of("1a", "1b", "1c", "2a", "2b").forEach(phase -> counts.keySet().stream()
        .filter(arrow -> arrow.phase().equals(phase)).forEach(taken::add));
    counts.keySet().removeAll(taken);
    return taken;
  }
}
