package io.synod.node.time;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The time that the network needs to a write quorum and back, from the answers about the time.
 * These wait for no disk. The shortest of the last few has waited least for anything else.
 */
final class RoundTrips {
  private static final int SAMPLES = 5;
  private static final long UNKNOWN = Long.MAX_VALUE;

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final Function<Configuration, QuorumSystem> quorums;
  private final WeakLeaderElection election;
  private final TotalOrderBroadcast broadcast;
  private final Map<NodeId, ArrayDeque<Long>> samples = new TreeMap<>();
  private Configuration members;
  private QuorumSystem system;

  RoundTrips(NodeContext context, ConfigurationSource configurations,
      Function<Configuration, QuorumSystem> quorums, WeakLeaderElection election,
      TotalOrderBroadcast broadcast) {
    this.context = context;
    this.configurations = configurations;
    this.quorums = quorums;
    this.election = election;
    this.broadcast = broadcast;
  }

  /** Takes an answer, and tells the broadcast the new estimate. */
  void add(NodeId from, PeerTime answer) {
    if (!configurations.activeConfiguration().equals(members)) {
      members = configurations.activeConfiguration();
      system = quorums.apply(members);
      samples.keySet().retainAll(members.ids());
    }
    if (answer.arrivedWithin(PeerTime.FRESH_NANOS) && members.member(from).isPresent()) {
      ArrayDeque<Long> last = samples.computeIfAbsent(from, id -> new ArrayDeque<>());
      last.add(2 * answer.halfTripNanos());
      if (last.size() > SAMPLES) {
        last.poll();
      }
    }
    // The watermark is the highest number that a write quorum reaches, so near must be high.
    long nanos = UNKNOWN - system.quorumWatermark(
        system.acceptors().stream().mapToLong(id -> UNKNOWN - to(id)).toArray());
    broadcast.onRoundTrip(nanos == UNKNOWN ? 0 : nanos);
  }

  /** The round trip to each member that has answered. */
  SortedMap<NodeId, Duration> measured() {
    SortedMap<NodeId, Duration> all = new TreeMap<>();
    samples.forEach((id, last) -> all.put(id, Duration.ofNanos(Collections.min(last))));
    return all;
  }

  /** A near member that has failed must not hide the distance to the others. */
  private long to(NodeId id) {
    if (id.equals(context.self())) {
      return 0;
    }
    return samples.containsKey(id) && !election.suspected().contains(id)
        ? Collections.min(samples.get(id)) : UNKNOWN;
  }
}
