package io.synod.node;

import io.synod.api.membership.MembershipStatus;
import io.synod.api.membership.MembershipStatus.MemberStatus;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.node.peers.Peers;
import io.synod.node.status.Diagnosis;
import io.synod.node.status.MemberView;
import io.synod.node.status.StatusParts;
import io.synod.peers.fitness.Fitness;
import io.synod.peers.fitness.MemberFacts;
import io.synod.peers.fitness.ServingReplicas;
import io.synod.peers.fitness.Unfit;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.TimerKind;
import io.synod.reconfig.rules.Suspension;
import io.synod.reconfig.rules.Tolerance;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds out whether the service would go on without one member: the others need a quorum, and a
 * replica that can serve. Only members that answer after the question count, because a script may
 * have stopped one a moment ago, and an idle auxiliary is otherwise taken on trust. For one
 * question; loop thread only.
 */
final class StopCheck {
  private static final long GIVE_UP_NANOS = MemberStatus.SILENT.toNanos();

  private final NodeCore core;
  private final Peers peers;
  private final MemberView facts;
  private final Diagnosis diagnosis;
  private final NodeContext context;
  private final NodeId leaving;
  private final Consumer<Optional<String>> then;
  /** Reports that arrive earlier may have been on their way before the question. */
  private final long begin;

  StopCheck(NodeCore core, Peers peers, StatusParts health, NodeId leaving,
      Consumer<Optional<String>> then) {
    this.facts = health.members();
    this.diagnosis = health.diagnosis();
    this.core = core;
    this.peers = peers;
    this.context = core.layers().context();
    this.leaving = leaving;
    this.then = then;
    this.begin = context.clock().nanos() + Durations.REPORT;
  }

  void run() {
    MembershipStatus members = core.members().status();
    Optional<String> doubt = doubt(members);
    if (doubt.isPresent()) {
      then.accept(doubt);
      return;
    }
    Configuration active = members.configuration();
    Tolerance tolerance = core.members().coordinator().rules().tolerance(active);
    Map<NodeId, Unfit> unfit = new TreeMap<>();
    // A member that is still to catch up would hold up the first commands.
    tolerance.members().stream().filter(id -> !id.equals(leaving)).forEach(
        id -> Fitness.toVote(factsOf(id)).ifPresent(reason -> unfit.put(id, reason)));
    Set<NodeId> failed = new TreeSet<>(unfit.keySet());
    failed.add(leaving);
    ServingReplicas serving = ServingReplicas.of(active, this::factsOf);
    boolean isServed = serving.fit().stream().anyMatch(id -> !id.equals(leaving));
    if (!isServed) {
      serving.unfit().forEach(unfit::putIfAbsent);
      unfit.remove(leaving);
    }
    boolean goesOn = isServed && tolerance.survives(failed);
    List<String> sites = !goesOn || isIdle(tolerance) ? List.of()
        : tolerance.sites().keptByWaiting(leaving, unfit.keySet());
    if (goesOn && sites.isEmpty()) {
      checkMaster(active, failed);
    } else if (!tolerance.survives(Collections.singleton(leaving))) {
      then.accept(Optional.of(whyIndispensable(active)));
    } else if (context.clock().nanos() - begin < GIVE_UP_NANOS) {
      // Asks the fit replicas too, because what they have said about their state machines expires.
      Stream.concat(unfit.keySet().stream(), active.learners().stream()).distinct()
          .filter(id -> !id.equals(context.self())).forEach(peers.eras()::ask);
      TimerKind.RETRANSMISSION.after(context.timers(), Durations.REPORT, this::run);
    } else if (goesOn) {
      then.accept(Optional.of("without it, the loss of the site " + String.join(" or ", sites)
          + " would stop the service, because " + Unfit.describe(unfit)
          + ". Wait for them, or repair them first"));
    } else if (isServed && leaderGoesOn(tolerance, failed)) {
      then.accept(isIdle(tolerance) ? Optional.empty() : Optional.of("no new leader could be"
          + " elected without it, because " + Unfit.describe(unfit) + ". Repair them first"));
    } else {
      then.accept(Optional.of("the others cannot go on without it, because "
          + Unfit.describe(unfit) + ". Wait for them, or repair them first"));
    }
  }

  private boolean leaderGoesOn(Tolerance tolerance, Set<NodeId> failed) {
    return facts.leaderInOffice().filter(id -> tolerance.dependsOn(id, failed)).isPresent();
  }

  /** Whether no quorum counts on the leaving member now. Its restart may be the repair. */
  private boolean isIdle(Tolerance tolerance) {
    return !tolerance.members().contains(leaving) || !facts.statusOf(leaving).isVoting();
  }

  private MemberFacts factsOf(NodeId id) {
    return facts.factsSince(id, context.clock().nanos() - begin);
  }

  /** Why this node cannot tell. */
  private Optional<String> doubt(MembershipStatus members) {
    Configuration active = members.configuration();
    if (!active.learners().contains(context.self())) {
      return Optional.of(context.self() + " does not follow the log, and so cannot tell: ask one"
          + " of " + active.learners());
    } else if (members.pending().isPresent() || members.change().isPresent()) {
      return Optional.of("the members are changing: wait until that is complete");
    }
    return diagnosis.problemBesidesMachine().map(problem ->
        context.self() + " is not ready, and so cannot tell; another member may: " + problem);
  }

  private static String whyIndispensable(Configuration active) {
    List<NodeId> suspended = active.ids().stream().filter(id -> Suspension.of(active, id)).toList();
    return suspended.isEmpty()
        ? "the cluster cannot go on without it, even if all others work; see 'synod status'"
        : "the cluster needs it while " + suspended + " cannot vote: start them, and wait";
  }

  /**
   * Checks the configuration master, if there is one: each new leader and each suspension needs it.
   */
  private void checkMaster(Configuration active, Set<NodeId> failed) {
    if (core.layers().configurations().decidedByLog(active)) {
      then.accept(Optional.empty());
      return;
    }
    core.members().coordinator().inspection().askAll(
        active.ids().stream().filter(id -> active.mayLead(id) && !failed.contains(id)).toList(),
        Ballot.BOTTOM, troubles -> then.accept(troubles.stream().findFirst()
            .map(trouble -> "a failover needs the configuration master, but " + trouble)));
  }
}
