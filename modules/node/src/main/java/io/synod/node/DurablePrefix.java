package io.synod.node;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.PassiveAcceptors;
import io.synod.node.peers.AbsentProcesses;
import io.synod.node.peers.Peers;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.TimerKind;
import io.synod.reconfig.change.ActiveConfiguration;
import io.synod.replication.limits.ReplicationSettings;
import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Computes how much of the decided prefix is on disk at the processes that keep the state machine.
 * Passive acceptors keep no log. So they may delete votes only up to there, and may report only
 * that much as their durable prefix when they store a 1c.
 */
final class DurablePrefix {
  /** How long a decision waits for the next vote, before it is recorded with a force of its own. */
  private static final long RECORD_NANOS = 4 * Durations.ROUND_TRIP;

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final TotalOrderBroadcast broadcast;
  @SuppressWarnings("deprecation") // ActiveConfiguration is deprecated only for users
  private final ActiveConfiguration eras;
  private final AbsentProcesses absent;
  private final FailureDetector detector;
  private final PassiveAcceptors passiveAcceptors;
  private InstanceId own = InstanceId.NONE;
  private InstanceId deletable = InstanceId.NONE;
  private boolean asked;
  private boolean changed;
  private boolean waiting;

  DurablePrefix(NodeContext context, ConfigurationSource configurations,
      TotalOrderBroadcast broadcast, Peers peers, PassiveAcceptors passives) {
    this.context = context;
    this.passiveAcceptors = passives;
    this.configurations = configurations;
    this.broadcast = broadcast;
    this.eras = peers.eras();
    this.absent = peers.absent();
    this.detector = peers.detector();
  }

  /** A peer has reported its progress. */
  void onProgress() {
    changed = true;
  }

  /**
   * This node's acceptor is about to vote. After a restart, a leader proposes all votes again that
   * follow the recorded prefix, and a witness has space only for the undecided ones. So the prefix
   * is recorded with the votes, which needs no force of its own.
   */
  void beforeVotes(NodeId from, Ballot ballot, InstanceId first, InstanceId decided) {
    if (isNeeded()) {
      broadcast
          .onDecisions(from, ballot, decided.before(first) ? decided : first.plus(-1));
      record();
    }
  }

  private boolean isNeeded() {
    return passiveAcceptors != PassiveAcceptors.NONE && eras.hasPassive();
  }

  void endOfTurn() {
    if (!isNeeded()) {
      return;
    }
    if (!waiting && own.before(broadcast.decided())) {
      waiting = true;
      TimerKind.DEADLINE.after(context.timers(), RECORD_NANOS, () -> {
        waiting = false;
        record();
      });
    }
    if (changed) {
      changed = false;
      tell();
    }
  }

  /** Votes on disk are not enough: after a restart, the node must know that they were chosen. */
  private void record() {
    broadcast.markDecided();
    InstanceId decided = broadcast.decided();
    if (!asked && own.before(decided)) {
      asked = true;
      context.effects().afterSync(() -> durable(decided));
    }
  }

  private void durable(InstanceId upTo) {
    asked = false;
    own = upTo;
    changed = true;
  }

  private void tell() {
    Configuration latest =
        configurations.configuration(configurations.current());
    List<InstanceId> prefixes = latest.learners().stream().map(this::prefix).sorted().toList();
    // Only a leader reads votes. If they were kept for an absent learner, a full witness would stop
    // the machine that continues alone. This node counts: a change that it lacks may let it lead.
    List<NodeId> leaders = latest.ids().stream()
        .filter(id -> latest.mayLead(id) && !id.equals(context.self())).toList();
    absent.compare(leaders, own);
    passiveAcceptors.ownPrefix(own);
    List<NodeId> present = leaders.stream().filter(id -> !detector.lags(id)).toList();
    InstanceId atPresent = hereAndAt(present.stream());
    InstanceId atMost = prefixes.get((prefixes.size() - 1) / 2);
    // An era must not wait for failed processes that it tolerates. One that stays needs the log.
    boolean oneStays = latest.mayLead(context.self()) || !present.isEmpty();
    // Commands wait while an acceptor is full. A suspension ends that for an absent voter, but
    // nothing would for an absent proposer.
    boolean isFull =
        passiveAcceptors.room() < context.settings().get(ReplicationSettings.MAX_COMMAND);
    deletable = InstanceId.max(deletable, hereAndAt(leaders.stream()
        .filter(id -> !isFull || present.contains(id) || latest.acceptors().contains(id))));
    passiveAcceptors.presentPrefix(atPresent);
    passiveAcceptors.durablePrefix(
        deletable, oneStays ? InstanceId.max(atMost, atPresent) : atMost);
  }

  private InstanceId hereAndAt(Stream<NodeId> peers) {
    return peers.map(this::prefix).reduce(own, BinaryOperator.minBy(Comparator.naturalOrder()));
  }

  private InstanceId prefix(NodeId id) {
    return id.equals(context.self()) ? own : eras.decided(id);
  }
}
