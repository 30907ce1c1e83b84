package io.synod.server.resp;

import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import io.synod.host.directory.Copy;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * Whether a node behind the port can serve commands now: it needs a state machine. Updated from
 * time to time; any thread may read it.
 */
final class ServiceState {
  private static final long NEW_NANOS = 4_000_000_000L;

  private final Node node;
  private volatile boolean known;
  private volatile boolean lagging;
  private volatile boolean full;
  private volatile String noData;
  private volatile String problem = "";
  private volatile int logFormat = 1;
  private volatile Optional<NodeId> leader = Optional.empty();
  private volatile boolean led;
  private volatile long ledSince;
  private volatile long askedAt;

  ServiceState(Node node) {
    this.node = node;
  }

  Node node() {
    return node;
  }

  /** Asks the node again. The result is available when the stage completes. */
  CompletionStage<?> update() {
    long asked = System.nanoTime();
    return node.status().whenComplete((status, failure) -> {
      if (status != null) {
        noData = reason(status);
        problem = status.problem().map(text -> ": " + text).orElse("");
        logFormat = status.logFormat();
        lagging = status.localProblem() && status.problem().isPresent();
        full = lagging && node.resources().freeDiskBytes().orElse(Long.MAX_VALUE)
            < node.resources().reservedDiskBytes().orElse(0);
        leader = status.leader();
        known = true;
        if (!led && status.leader().isPresent()) {
          ledSince = System.nanoTime();
          led = true;
        }
      }
      askedAt = asked;
    });
  }

  /** Whether the node may have become a member with data before that {@code System.nanoTime()}. */
  boolean mayHaveJoinedBefore(long nanos) {
    return askedAt - nanos < 0 && !hasData();
  }

  /** Whether commands of this version of the log format can be used. */
  boolean supports(int format) {
    return format <= logFormat;
  }

  /**
   * Whether the log format of a new cluster may still rise: its leader raises it when it has heard
   * from all replicas.
   */
  boolean isNew() {
    return !led || System.nanoTime() - ledSince < NEW_NANOS;
  }

  private static String reason(NodeStatus status) {
    Configuration configuration = status.configuration();
    Optional<Member> self = configuration.member(status.node());
    if (self.isPresent() && self.get().role().learns()) {
      return null;
    }
    return "UNAVAILABLE nothing was done: " + status.node() + (self.isPresent()
        ? " is an auxiliary, which keeps no data" : " is not a member of the cluster")
        + "; connect to " + servers(configuration, status.node());
  }

  private static String servers(Configuration configuration, NodeId self) {
    return configuration.members().stream()
        .filter(member -> member.role().learns() && !member.id().equals(self))
        .map(member -> member.id() + " on " + member.acceptor().getHost())
        .collect(Collectors.joining(" or "));
  }

  /** Whether the node is a member with a state machine, and so gets the results of commands. */
  boolean hasData() {
    return noData == null;
  }

  /** The reason why requests may time out, to be appended to a sentence; empty if there is none. */
  String problem() {
    return problem;
  }

  /** Whether the node has answered, and {@link #hasData}. */
  boolean serves() {
    return known && hasData();
  }

  /** Whether the node has a problem of its own, so that others may serve better. */
  boolean isLagging() {
    return lagging;
  }

  /** Whether it lags and has a full disk, with which it still serves reads and deletions. */
  boolean isFull() {
    return full;
  }

  /** Whether the leader of this group is a copy at that host. */
  boolean isLedFrom(NodeId host) {
    return leader.flatMap(Copy::named).map(Copy::host).equals(Optional.of(host));
  }

  /** The error for commands on data, if there is one. */
  Optional<String> refusal() {
    return Optional.ofNullable(noData);
  }
}
