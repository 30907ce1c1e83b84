package io.synod.node.status;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.membership.DiskState;
import io.synod.api.membership.MembershipStatus.MemberStatus;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.register.PassiveAcceptors;
import io.synod.api.register.RoundBasedRegister;
import io.synod.node.finding.MemberText;
import io.synod.peers.liveness.FailureDetector;
import io.synod.replication.limits.ReplicationSettings;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Collects what this node knows that may explain why requests make no progress. It only improves a
 * text: whether there is a problem does not depend on it. Loop thread only.
 */
final class StallCauses {
  /** The number of checks that are remembered, one for each second. */
  private static final int HISTORY = 4;

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final LocalAcceptor acceptor;
  private final RoundBasedRegister register;
  private final RoundBasedConsensus consensus;
  private final WeakLeaderElection election;
  private final TotalOrderBroadcast broadcast;
  private final MemberView members;
  private final Supplier<InstanceId> applied;
  private final FailureDetector detector;
  private final ArrayDeque<Sample> history = new ArrayDeque<>();
  private final PassiveAcceptors passives;

  private record Sample(Ballot promised, InstanceId decided) {}

  StallCauses(ProtocolStack layers, MemberView members, FailureDetector detector,
      Supplier<InstanceId> applied, PassiveAcceptors passives) {
    this.detector = detector;
    this.passives = passives;
    this.context = layers.context();
    this.configurations = layers.configurations();
    this.acceptor = layers.acceptor();
    this.register = layers.register();
    this.consensus = layers.consensus();
    this.election = layers.election();
    this.broadcast = layers.broadcast();
    this.members = members;
    this.applied = applied;
  }

  /** Called every second. */
  void check() {
    history.add(new Sample(acceptor.promised(), broadcast.decided()));
    if (history.size() > HISTORY) {
      history.remove();
    }
  }

  /** Whether the others seem to decide commands, only not for this node. */
  boolean othersGoOn() {
    boolean grows = !history.isEmpty()
        && history.peek().decided().before(broadcast.decided());
    return otherLeader().isPresent() && duel().isEmpty() && (grows || behind().isPresent());
  }

  /** The possible causes, the most specific first; never empty. */
  List<String> all() {
    List<String> causes = new ArrayList<>();
    Stream.of(duel(), slowLinks(), pendingEra(), notVoted(), noRoom(), missingAcceptors(), behind(),
        notApplied()).flatMap(Optional::stream).forEach(causes::add);
    causes.addAll(disks());
    causes.add(leader());
    return causes;
  }

  private Optional<NodeId> otherLeader() {
    return election.leader()
        .filter(id -> !id.equals(context.self()) && !broadcast.leading());
  }

  private String leader() {
    if (broadcast.leading()) {
      return "this node leads";
    }
    return otherLeader().map(id -> "the leader is " + id + ": see its /ready, and check the"
            + " network between it and this node")
        .orElse("this node should lead, but has not finished phase 1");
  }

  private Optional<String> duel() {
    TreeSet<NodeId> leaders = new TreeSet<>();
    int changes = 0;
    Ballot before = null;
    for (Sample sample : history) {
      if (before != null && !before.sameLeader(sample.promised())) {
        changes++;
        leaders.add(sample.promised().proposer());
      }
      before = sample.promised();
    }
    return changes < 2 ? Optional.empty() : Optional.of("leaders depose each other (the last"
        + " ballots were those of " + MemberText.names(leaders) + "): check the network between"
        + " the members");
  }

  private Optional<String> slowLinks() {
    List<NodeId> slow = members.active().ids().stream().filter(detector::hasBusyLink).toList();
    return slow.isEmpty() ? Optional.empty() : Optional.of(
        "a large message is still under way between this node and " + MemberText.names(slow));
  }

  private Optional<String> pendingEra() {
    Era era = configurations.latestDecided();
    if (era.compareTo(configurations.active()) <= 0) {
      return Optional.empty();
    }
    List<NodeId> silent = configurations.known(era).stream()
        .flatMap(pending -> pending.learners().stream())
        .filter(id -> !detector.isAlive(id)).toList();
    return Optional.of("the change to era " + era + " is decided, but not active"
        + (silent.isEmpty() ? " (see 'synod members list')"
            : ", and " + MemberText.names(silent) + " of its members does not answer"));
  }

  private Optional<String> notVoted() {
    if (!broadcast.leading() || consensus.inFlight() == 0) {
      return Optional.empty();
    }
    InstanceId next = broadcast.decided().next();
    List<NodeId> late = configurations.known(consensus.era()).stream()
        .flatMap(era -> era.acceptors().stream())
        .filter(id -> !detector.hasVotedFor(id, next)).toList();
    return late.isEmpty() ? Optional.empty()
        : Optional.of("these acceptors have not voted for instance " + next + ": " + late);
  }

  private Optional<String> noRoom() {
    if (register.room() - consensus.inFlightBytes()
        < context.settings().get(ReplicationSettings.MAX_COMMAND)) {
      return Optional.of("the auxiliaries are full: start the main acceptor that they replace, or"
          + " make it a learner with 'synod members replace'");
    }
    long room = passives.room() - consensus.inFlightBytes();
    boolean full = broadcast.leading()
        && room < context.settings().get(ReplicationSettings.MAX_COMMAND);
    return !full ? Optional.empty() : Optional.of("a passive acceptor is full: it has space for "
        + Math.max(0, room) + " more bytes until the members have stored what it holds");
  }

  private Optional<String> missingAcceptors() {
    Configuration active = members.active();
    boolean all = active.acceptors().stream().map(members::statusOf)
        .allMatch(MemberStatus::isVoting);
    // Only the leader hears of passive acceptors and auxiliaries.
    return all || otherLeader().isPresent() ? Optional.empty()
        : Optional.of(members.missing(active).replaceFirst("\\.$", ""));
  }

  private Optional<String> behind() {
    InstanceId own = broadcast.decided();
    return otherLeader().flatMap(id -> members.statusOf(id).decided()).filter(own::before)
        .map(theirs -> "this node is " + theirs.minus(own) + " log entries behind the leader");
  }

  private Optional<String> notApplied() {
    InstanceId done = applied.get();
    return !done.before(broadcast.decided()) ? Optional.empty()
        : Optional.of("instance " + done.next() + " is decided, but not applied (see the log)");
  }

  private List<String> disks() {
    return members.active().ids().stream().map(members::statusOf)
        .filter(status -> status.disk() != DiskState.GOOD)
        .map(status -> "the disk of " + status.id() + " is "
            + status.disk().name().toLowerCase(Locale.ROOT))
        .toList();
  }
}
