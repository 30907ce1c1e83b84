package io.synod.testkit.simulator.run.operator;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.NodeId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.node.finding.MemberText;
import io.synod.reconfig.change.ReconfigurationClient;
import io.synod.testkit.simulator.machine.CheckedStateMachine;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How an operator sees and steers a cluster of nodes: by their status, and never by what only the
 * simulator knows. The methods let virtual time pass, and throw {@link RunEnded} at a violation.
 */
@SuppressWarnings("deprecation") // ReconfigurationClient is deprecated only for users
final class Console {
  /** Longer than a node needs to notice that its requests get no answer. */
  private static final long NOTICES = 8 * EventSimulator.SECOND;
  private static final long BETWEEN_COMMANDS = 200 * EventSimulator.MILLI;

  private final Patience time;
  private final List<SimulatedNode> nodes;
  private final BiConsumer<SimulatedNode, Consumer<Outcome>> submit;

  /** {@code submit} sends any command to a node; the answer may never come. */
  Console(Patience time, List<SimulatedNode> nodes,
      BiConsumer<SimulatedNode, Consumer<Outcome>> submit) {
    this.time = time;
    this.nodes = nodes;
    this.submit = submit;
  }

  /** The configuration of the highest era that a running node reports as active. */
  Configuration active() {
    KnownConfigurations eras = nodes.stream().filter(SimulatedNode::up).map(SimulatedNode::eras)
        .max(Comparator.comparing(KnownConfigurations::active)).orElseThrow();
    return eras.configurations().get(eras.active());
  }

  List<SimulatedNode> members() {
    return named(active().ids());
  }

  /** The members that have the state machine. */
  List<SimulatedNode> replicas() {
    return named(active().learners());
  }

  List<SimulatedNode> named(Collection<NodeId> ids) {
    return nodes.stream().filter(node -> ids.contains(node.id())).toList();
  }

  static boolean isReady(SimulatedNode node) {
    return node.up() && node.process().problem().isEmpty();
  }

  SimulatedNode awaitLeader() {
    time.require("ManualWorks", "the cluster has no fault",
        () -> leader().isPresent(), this::problems);
    return leader().orElseThrow();
  }

  private Optional<SimulatedNode> leader() {
    return members().stream().filter(node -> node.leading() && isReady(node)).findFirst();
  }

  void awaitEndOfChanges() {
    time.require("ChangeEnds", "all faults have ended", () -> nodes.stream()
        .filter(SimulatedNode::up).allMatch(node -> node.process().membership().pending().isEmpty())
        && awaitLeader().changesNothing(), this::problems);
  }

  /**
   * Waits until {@code those} are ready, and gives a new store its vote if its status asks for
   * that.
   */
  void awaitReady(List<SimulatedNode> those, String after) {
    time.require("ManualWorks", after, () -> {
      those.stream().filter(this::asksForVote).findFirst()
          .ifPresent(node -> replaceByItself(node, () -> !asksForVote(node)));
      return those.stream().allMatch(node -> isReady(node) && !asksForVote(node));
    }, this::problems);
  }

  private boolean asksForVote(SimulatedNode node) {
    return node.up() && !node.votes() && active().member(node.id()).map(MemberText::replaceByItself)
        .filter(advice -> Stream.of(node.process().problem(), node.process().warning())
            .flatMap(Optional::stream).anyMatch(text -> text.contains(advice))).isPresent();
  }

  void replaceUnlessReady(SimulatedNode node) {
    replaceByItself(node, () -> isReady(node));
  }

  /** In some variants the leader replaces the store, so the manual says to wait a moment first. */
  private void replaceByItself(SimulatedNode node, BooleanSupplier isDone) {
    Seat seat = Seat.of(active().member(node.id()).orElseThrow());
    if (!time.await(EventSimulator.SECOND, isDone)) {
      change(awaitLeader(), new Change.Replace(node.id(), seat), NOTICES);
    }
  }

  /** Asks that node for the change, and cancels it if it has not ended after that time. */
  ChangeOutcome change(SimulatedNode at, Change change, long nanos) {
    return outcome(at, change, nanos, then -> at.event(() -> at.process().membership()
        .change(Optional.empty(), change, new ReconfigurationClient.Listener() {
          @Override
          public void doing(String what) {}

          @Override
          public void done(ChangeOutcome result) {
            then.accept(result);
          }
        })));
  }

  /**
   * Requests the change through {@code ask}, and cancels it if it has not ended after
   * {@code nanos}.
   */
  ChangeOutcome outcome(
      SimulatedNode at, Change change, long nanos, Consumer<Consumer<ChangeOutcome>> ask) {
    List<ChangeOutcome> outcome = new ArrayList<>();
    int start = at.starts();
    ask.accept(outcome::add);
    BooleanSupplier ended = () -> !outcome.isEmpty() || !at.up() || at.starts() != start;
    if (!time.await(nanos, ended)) {
      at.event(() -> at.process().membership().cancel(List.of(), cancelled -> {}));
      time.require("ChangeEnds", "the operator has asked for '" + change.text() + "', and has"
          + " cancelled it", ended,
          () -> at.process().membershipStatus().change().orElse("") + "; " + problems());
    }
    return outcome.stream().findFirst().orElse(new ChangeOutcome.Indeterminate("it has stopped"));
  }

  /** Requires that so many commands are applied, one after the other, at any of the replicas. */
  void requireService(int commands, String property, String although) {
    List<SimulatedNode> serving = new ArrayList<>();
    for (int i = 0; i < commands; i++) {
      if (serving.isEmpty() || !applies(serving.get(0), BETWEEN_COMMANDS)) {
        serving.clear();
        time.require(property, although + (i == 0 ? "" : ", after " + i + " commands"), () -> {
          replicas().forEach(node -> whenApplied(node, () -> serving.add(node)));
          return time.await(BETWEEN_COMMANDS, () -> !serving.isEmpty());
        }, () -> "no command is applied; " + problems());
      }
    }
  }

  /** Whether a command at that node is applied within that time. */
  boolean applies(SimulatedNode node, long nanos) {
    AtomicBoolean applied = new AtomicBoolean();
    whenApplied(node, () -> applied.set(true));
    return time.await(nanos, applied::get);
  }

  private void whenApplied(SimulatedNode node, Runnable then) {
    submit.accept(node, outcome -> {
      if (outcome instanceof Outcome.Applied || outcome instanceof Outcome.Rejected rejected
          && rejected.reason() == Outcome.Rejected.Reason.STATE_MACHINE) {
        then.run();
      }
    });
  }

  /** While faults are steady, the ready ones serve, and those that serve miss no quorum. */
  void requireTrueStatus(List<SimulatedNode> members) {
    List<SimulatedNode> replicas = replicas().stream().filter(members::contains).toList();
    requireReadyOnesServe(replicas);
    for (SimulatedNode node : replicas) {
      if (!time.await(NOTICES,
          () -> lostQuorum(node).isEmpty() || !applies(node, EventSimulator.SECOND))) {
        throw time.violated("ServingHasQuorum", node.id() + " has answered commands for "
            + NOTICES / EventSimulator.SECOND + " s", "it says: " + lostQuorum(node).orElse("")
            + ", of " + active());
      }
    }
  }

  private static Optional<String> lostQuorum(SimulatedNode node) {
    return !node.up() ? Optional.empty()
        : node.process().problem().filter(text -> text.contains("these acceptors are missing"))
            .or(() -> node.process().membershipStatus().tolerance()
                .filter(tolerance -> tolerance.tolerates() < 0)
                .map(tolerance -> "the service has stopped without " + tolerance.silent()));
  }

  /** Each replica answers a command and a linearizable read, or says that it is not ready. */
  void requireReadyOnesServe() {
    requireReadyOnesServe(replicas());
  }

  private void requireReadyOnesServe(List<SimulatedNode> replicas) {
    for (SimulatedNode node : replicas) {
      AtomicBoolean written = new AtomicBoolean();
      AtomicBoolean read = new AtomicBoolean();
      BooleanSupplier isTrue = () -> written.get() && read.get() || !isReady(node);
      if (!time.await(NOTICES, () -> {
        whenApplied(node, () -> written.set(true));
        node.event(() -> node.machine().read(ReadMode.LINEARIZABLE, InstanceId.NONE,
            CheckedStateMachine.query((byte[]) null),
            outcome -> read.compareAndSet(false, outcome instanceof ReadOutcome.Answer)));
        return time.await(BETWEEN_COMMANDS, isTrue);
      })) {
        throw time.violated("ReadyServes", node.id() + " has said for "
            + NOTICES / EventSimulator.SECOND + " s that it is ready",
            "it has answered no " + (written.get() ? "linearizable read" : "command"));
      }
    }
  }

  String problems() {
    return members().stream().map(node -> node.id() + (node.up()
        ? " reports " + node.process().problem().orElse("no problem") : " is down"))
        .collect(Collectors.joining("; "));
  }
}
