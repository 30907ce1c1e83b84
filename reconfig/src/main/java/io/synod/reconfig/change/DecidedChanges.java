package io.synod.reconfig.change;

import io.synod.api.membership.ChangeOutcome;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.peers.timing.Schedule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The changes whose eras are decided. Each is finished when its era, or a later one that has
 * replaced it, is active, and a write quorum has recorded that. Loop thread only.
 */
@SuppressWarnings("deprecation") // ActiveConfiguration is deprecated only for users
final class DecidedChanges {
  private static final long ASK_NANOS = Schedule.ADVANCE_CHANGE.nanos();

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final Function<Configuration, QuorumSystem> quorums;
  private final ActiveConfiguration tracker;
  private final Predicate<NodeId> hasLog;
  private final List<Decided> changes = new ArrayList<>();
  private OptionalLong askedAt = OptionalLong.empty();

  /** {@code era} has replaced {@code before} by {@code target}. */
  record Decided(
      Era era, Configuration before, Configuration target, ChangeRequest request, long deadline) {}

  /** A change and its outcome. */
  record Finished(Decided change, ChangeOutcome outcome) {}

  DecidedChanges(NodeContext context, ConfigurationSource configurations,
      Function<Configuration, QuorumSystem> quorums, ActiveConfiguration tracker,
      Predicate<NodeId> hasLog) {
    this.hasLog = hasLog;
    this.context = context;
    this.configurations = configurations;
    this.quorums = quorums;
    this.tracker = tracker;
  }

  void add(Decided change) {
    changes.add(change);
  }

  boolean isEmpty() {
    return changes.isEmpty();
  }

  /** Whether automation has made one of them. */
  boolean hasAutomatic() {
    return changes.stream().anyMatch(c -> c.request().kind() != ChangeRequest.Kind.REQUESTED);
  }

  /** What the oldest one waits for. */
  Optional<String> doing() {
    return changes.stream().findFirst().map(change -> "era " + change.era() + " is decided; "
        + recorded(change.era(), change.target()) + " have recorded it as active");
  }

  /** Removes and returns those that have an outcome now. */
  List<Finished> finished() {
    List<Finished> finished = new ArrayList<>();
    for (Decided change : List.copyOf(changes)) {
      outcome(change).ifPresent(outcome -> {
        changes.remove(change);
        finished.add(new Finished(change, outcome));
      });
    }
    return finished;
  }

  private Optional<ChangeOutcome> outcome(Decided change) {
    Era era = Era.max(change.era(), configurations.active());
    Configuration inForce =
        era.equals(change.era()) ? change.target() : configurations.configuration(era);
    Set<NodeId> recorded = recorded(era, inForce);
    boolean mainIsAway = inForce.members().stream()
        .anyMatch(m -> m.role() == Role.ACCEPTOR && !tracker.detector().isAlive(m.id()));
    if (!mainIsAway) {
      recorded.removeAll(inForce.auxiliaries()); // they may be faster, but are no copies
    }
    if (quorums.apply(inForce).isWriteQuorum(recorded)) {
      return Optional.of(
          new ChangeOutcome.Active(change.era(), change.target(), safeToStop(change)));
    } else if (context.clock().nanos() - change.deadline() >= 0) {
      return Optional.of(new ChangeOutcome.Indeterminate("era " + change.era()
          + " is decided, but only " + recorded + " have recorded it in time"));
    } else if (inForce.isAuxiliary(context.self())) { // which gets reports only on request
      ask(() -> inForce.acceptors().stream()
          .filter(id -> !recorded.contains(id) && !id.equals(context.self()))
          .forEach(tracker::ask));
    } else if (configurations.active().compareTo(era) < 0 && !inForce.passive().isEmpty()
        && inForce.member(context.self()).isEmpty()) {
      // Passive acceptors wait for the logs of these, which no longer report to a node that leaves.
      ask(() -> inForce.learners().forEach(tracker::ask));
    } else if (mainIsAway && configurations.active().equals(era)) {
      ask(() -> tracker.askAuxiliaries(recorded));
    }
    return Optional.empty();
  }

  /** Each answer leads here again, so answers must not set the pace. */
  private void ask(Runnable questions) {
    long now = context.clock().nanos();
    if (askedAt.isEmpty() || now - askedAt.getAsLong() >= ASK_NANOS) {
      askedAt = OptionalLong.of(now);
      questions.run();
    }
  }

  private Set<NodeId> recorded(Era era, Configuration configuration) {
    Set<NodeId> recorded = new TreeSet<>(configuration.acceptors());
    recorded.removeIf(id -> !tracker.recorded(id, era));
    return recorded;
  }

  /**
   * The members that have left, if the data is on as many disks as the change has asked for. An
   * auxiliary has no copy, and the copy of a suspended member may be incomplete.
   */
  private List<NodeId> safeToStop(Decided change) {
    Configuration last = configurations.configuration(
        Era.max(configurations.active(), configurations.latestDecided()));
    Set<NodeId> copies = recorded(change.era(), change.target());
    copies.removeAll(change.target().auxiliaries());
    copies.removeIf(id -> last.member(id)
        .filter(member -> member.role().votes() && !tracker.replaced(member)).isEmpty());
    List<NodeId> replicas = change.target().learners();
    if (2 * replicas.stream().filter(hasLog).count() <= replicas.size()) {
      // Passive acceptors stand for the logs of these processes.
      change.target().passive().forEach(member -> copies.remove(member.id()));
    }
    if (!quorums.apply(change.target()).isWriteQuorum(copies)) {
      return List.of();
    }
    return change.before().ids().stream()
        .filter(id -> change.target().member(id).isEmpty() && last.member(id).isEmpty())
        .toList();
  }
}
