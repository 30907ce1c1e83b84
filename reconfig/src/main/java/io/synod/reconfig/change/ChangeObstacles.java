package io.synod.reconfig.change;

import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.peers.fitness.Fitness;
import io.synod.reconfig.rules.ConfigurationRules;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Finds out whether enough members answer for one change, and says who is missing. */
@SuppressWarnings("deprecation") // ActiveConfiguration is deprecated only for users
final class ChangeObstacles {
  /** What the leader knows, whichever change it runs. */
  record Leader(NodeId self, ConfigurationSource configurations, ActiveConfiguration tracker,
      MemberInspection members, NodeServices node) {
    /** Whether that member is alive, and fit to vote. */
    boolean answers(NodeId id) {
      return tracker.detector().isAlive(id)
          && Fitness.votesForChange(node.facts().factsOf(id).given(Role.ACCEPTOR));
    }
  }

  private final Leader leader;
  private final Era expected;
  private final Configuration before;
  private final JoiningMembers joining;
  private final ChangeRequest.Kind kind;
  private final LongSupplier ageNanos;

  /** For the change that follows the era {@code expected}, whose members are {@code before}. */
  ChangeObstacles(Leader leader, Era expected, Configuration before, JoiningMembers joining,
      ChangeRequest.Kind kind, LongSupplier ageNanos) {
    this.leader = leader;
    this.expected = expected;
    this.before = before;
    this.joining = joining;
    this.kind = kind;
    this.ageNanos = ageNanos;
  }

  /** Which members the change waits for before it can be proposed; empty if for none. */
  Optional<String> first() {
    if (!joining.ready()) {
      return Optional.of(joining.behind());
    }
    // Members that were heard a moment ago need time to answer, and no advice to start them.
    return toActivate()
        .map(any -> rules().obstacle(before, joining.wanted(), leader::answers)
            .orElse("waiting for the members to answer"))
        .or(this::toDecide)
        .or(this::missingFounders)
        .or(joining::withoutService);
  }

  /** Whether too few members answer to decide the change, or to make it active. */
  boolean lacksQuorum() {
    return toActivate().or(this::toDecide).isPresent();
  }

  /** Auxiliaries report only on request, and a read quorum may need them. */
  void askAuxiliariesIfNeeded() {
    Predicate<NodeId> inReserve = before::isAuxiliary;
    if (!before.auxiliaries().isEmpty() && toActivate().isPresent()
        && rules().obstacle(joining.wanted(), inReserve.or(this::hasAnsweredSince)).isEmpty()) {
      leader.tracker().askAuxiliaries(Collections.singleton(leader.self()));
    }
  }

  private Optional<String> toDecide() {
    return kind.asksMembers() && expected.equals(leader.configurations().active())
        ? rules().obstacleToDecide(before, leader.tracker().detector()::isAlive) : Optional.empty();
  }

  private Optional<String> toActivate() {
    return rules().obstacle(before, joining.wanted(), this::hasAnsweredSince);
  }

  /**
   * Operators change members right after a failure, so a report from before the request proves
   * nothing. Automation has just counted the members itself.
   */
  private boolean hasAnsweredSince(NodeId id) {
    return leader.answers(id) && (!kind.asksMembers()
        || leader.tracker().detector().hasAnsweredSince(id, ageNanos.getAsLong()));
  }

  /** After the change, founders that have not met would take each other for emptied members. */
  private Optional<String> missingFounders() {
    Configuration target = joining.resolved();
    List<NodeId> founders = target.members().stream()
        .filter(m -> m.role() == Role.ACCEPTOR && m.incarnation().equals(Incarnation.FIRST_STORE))
        .map(Member::id).filter(id -> !leader.answers(id)).toList();
    return founders.isEmpty() || target.ids().stream().noneMatch(leader.tracker()::isFounding)
        ? Optional.empty() : Optional.of(
            "the initial members have not all met yet: start " + founders + ", or remove them");
  }

  private ConfigurationRules rules() {
    return leader.members().rules();
  }
}
