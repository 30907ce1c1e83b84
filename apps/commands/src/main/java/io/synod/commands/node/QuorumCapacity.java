package io.synod.commands.node;

import io.synod.api.model.IntersectionCheck;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.Table;
import io.synod.quorum.QuorumLoad;
import io.synod.runtime.config.CompositionProperties;
import io.synod.runtime.config.NodeConfig;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The load that quorums put on each node, and the commands they can handle at given speeds. */
record QuorumCapacity(Map<NodeId, Double> speeds, QuorumLoad writes, QuorumLoad reads) {
  private static final double PERCENT = 100;

  /** The quorums that are used while all main acceptors answer. */
  private record MainAcceptorQuorums(QuorumSystem all, Set<NodeId> auxiliaries)
      implements QuorumSystem {
    @Override
    public List<NodeId> acceptors() {
      return all.acceptors().stream().filter(id -> !auxiliaries.contains(id)).toList();
    }

    @Override
    public boolean isReadQuorum(Set<NodeId> answered) {
      return all.isReadQuorum(answered);
    }

    @Override
    public boolean isWriteQuorum(Set<NodeId> voted) {
      return all.isWriteQuorum(voted);
    }
  }

  /**
   * Uses the speeds given for each node; without any, all nodes are equally fast. Auxiliaries are
   * left out, because they are idle. Empty if there are too many acceptors to try all sets.
   *
   * @throws CommandFailedException for a node that is not an acceptor, or an acceptor without a
   *     speed above 0
   */
  static Optional<QuorumCapacity> of(NodeConfig config, Map<String, String> given) {
    QuorumSystem quorums =
        new MainAcceptorQuorums(CompositionProperties.quorums(config),
            config.initialConfiguration().auxiliaries());
    Map<NodeId, Double> speeds = new LinkedHashMap<>();
    for (NodeId id : quorums.acceptors()) {
      String speed = given.isEmpty() ? "1" : given.get(id.name());
      if (speed == null) {
        throw CommandFailedException.usage("--speeds has no speed for " + id + "; give one for"
            + " every acceptor");
      }
      speeds.put(id, positive(id, speed));
    }
    List<NodeId> acceptors = config.initialConfiguration().acceptors();
    for (String name : given.keySet()) {
      if (acceptors.stream().noneMatch(id -> id.name().equals(name))) {
        throw CommandFailedException.usage("--speeds: " + name + " is not an acceptor");
      }
    }
    if (speeds.size() > IntersectionCheck.LARGEST) {
      if (given.isEmpty()) {
        return Optional.empty();
      }
      throw CommandFailedException.usage(
          "--speeds: the load is computed for at most " + IntersectionCheck.LARGEST + " acceptors");
    }
    QuorumLoad writes = QuorumLoad.ofWrites(quorums, speeds);
    return Optional.of(new QuorumCapacity(speeds, writes,
        CompositionProperties.readsAskWriteQuorum(config)
            ? writes : QuorumLoad.ofReads(quorums, speeds)));
  }

  private static double positive(NodeId id, String text) {
    try {
      double speed = Double.parseDouble(text);
      if (speed > 0 && speed < 1e15) {
        return speed;
      }
    } catch (NumberFormatException e) {
      // reported below
    }
    throw CommandFailedException.usage(
        "--speeds " + id + "=" + text + ": expected commands per second, above 0");
  }

  void print(PrintWriter out, boolean speedsGiven, boolean sendsToAll) {
    out.println("load, if quorums are chosen in the best way, "
        + (speedsGiven ? "at the given speeds:" : "and all nodes are equally fast (--speeds):"));
    Table table = new Table("acceptor", "speed", "% of commands", "% of reads", "% busy");
    speeds.forEach((id, speed) -> table.row(id, number(speed),
        percent(writes.shares().get(id)), percent(reads.shares().get(id)),
        percent(writes.utilisation().get(id))));
    table.print(out);
    String unit = speedsGiven ? " per second" : " times the speed of one";
    out.println("capacity: commands " + number(writes.capacity()) + unit + ", confirmed reads "
        + number(reads.capacity()) + unit);
    if (sendsToAll) {
      out.println("Synod sends each command to all acceptors except auxiliaries in reserve, and the"
          + " first quorum that answers decides it: " + number(writes.sentToAll()) + unit);
    }
    out.flush();
  }

  private static String percent(double share) {
    return String.format(Locale.ROOT, "%.1f", share * PERCENT);
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, value < PERCENT ? "%.2f" : "%.0f", value);
  }

  Map<String, Object> json(boolean sendsToAll) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("speeds", named(speeds));
    fields.put("commands", json(writes, sendsToAll));
    fields.put("reads", json(reads, sendsToAll));
    return fields;
  }

  private static Map<String, Object> json(QuorumLoad load, boolean sendsToAll) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("load", load.busiest());
    fields.put("capacity", load.capacity());
    fields.put("sentToAll", sendsToAll ? load.sentToAll() : null);
    fields.put("shares", named(load.shares()));
    fields.put("utilisation", named(load.utilisation()));
    return fields;
  }

  private static Map<String, Double> named(Map<NodeId, Double> values) {
    Map<String, Double> named = new LinkedHashMap<>();
    values.forEach((id, value) -> named.put(id.name(), value));
    return named;
  }
}
