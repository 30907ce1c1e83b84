package io.synod.testkit.simulator.run.operator;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.ChangePlan;
import io.synod.api.membership.ChangePlan.FaultTolerance;
import io.synod.api.membership.ChangePlan.SiteLoss;
import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Era;
import io.synod.api.model.Member;
import io.synod.api.model.Role;
import io.synod.reconfig.change.ChangePlanner;
import io.synod.reconfig.change.PlanInput;
import io.synod.reconfig.rules.SiteTolerance;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.network.Addresses;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.quorum.RandomQuorums;
import io.synod.testkit.simulator.quorum.RandomSites;
import io.synod.testkit.simulator.run.NamedChange;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Asks members of every role for changes of every kind. Each must do what its plan has said
 * ({@code PlanAgrees}), and is checked as a {@link NamedChange}.
 */
record PlannedChanges(Site site) implements ChangePlanner.Places {
  private static final int CHANGES = 4;
  /** Long enough for all members to hear of the last change, and of each other. */
  private static final long SETTLED = 3 * EventSimulator.SECOND;
  private static final long GIVES_UP = 20 * EventSimulator.SECOND;

  void run(SeededRandom random) {
    for (int i = 0; i < CHANGES; i++) {
      settle();
      SimulatedNode asked = ofAnyRole(random);
      if (random.nextInt(4) == 0 && !asked.leading() && site.tolerates(asked)) {
        askBehind(asked, random);
      } else {
        follow(drawn(random), asked, random.nextBoolean());
      }
    }
  }

  /** Waits until all members are ready, and know each other. */
  void settle() {
    site.console().awaitEndOfChanges();
    site.console().awaitReady(site.console().members(), "the members have changed");
    site.time().require("ManualWorks", "the members have changed",
        () -> site.console().members().stream()
            .allMatch(node -> node.eras().active().equals(site.run().eras().activeEra())),
        () -> "one of them does not know the active era");
    site.time().pass(SETTLED);
  }

  private SimulatedNode ofAnyRole(SeededRandom random) {
    List<Member> members = random.shuffled(site.console().active().members()).stream()
        .filter(Member::isProcess).toList();
    Role role = random.shuffled(members.stream().map(Member::role).distinct().toList()).get(0);
    return site.console().named(members.stream().filter(member -> member.role() == role).limit(1)
        .map(Member::id).toList()).get(0);
  }

  /** The node misses one change, and is asked for the next one as its links come back. */
  private void askBehind(SimulatedNode asked, SeededRandom random) {
    Era known = site.run().eras().activeEra();
    SimulatedNode leader = site.console().awaitLeader();
    site.cutOff(List.of(asked));
    ask(drawn(random), leader, Optional.empty(), SETTLED);
    site.run().network().heal();
    ask(drawn(random), asked, random.shuffled(List.of(Optional.<Era>empty(), Optional.of(known),
        Optional.of(site.run().eras().activeEra()))).get(0), GIVES_UP);
  }

  /** Asks that node for the plan, and then for the change, while no fault begins or ends. */
  void follow(Change change, SimulatedNode asked, boolean namesEra) {
    if (!isPossible(change)) {
      return;
    }
    ChangePlan plan = plan(change, asked);
    String said = "the plan of '" + change.text() + "' at " + asked.id()
        + (plan.refusals().isEmpty() ? " has no refusal" : " says " + plan.refusals());
    ChangeOutcome outcome = ask(change, asked, Optional.of(plan.expected()).filter(era -> namesEra),
        plan.refusals().isEmpty() ? GIVES_UP : SETTLED);
    if (plan.refusals().isEmpty() != outcome instanceof ChangeOutcome.Active) {
      throw site.time().violated("PlanAgrees", said, "the outcome is " + outcome);
    } else if (outcome instanceof ChangeOutcome.Active made) {
      requireAsPlanned(plan.after(), made.configuration(), said);
    }
  }

  /**
   * Whether {@code change} leads to a configuration at all. One without an acceptor has no plan.
   */
  private boolean isPossible(Change change) {
    try {
      change.applyTo(site.console().active());
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private void requireAsPlanned(FaultTolerance planned, Configuration made, String said) {
    if (!planned.configuration().sameMembers(made)) {
      throw site.time().violated("PlanAgrees", said + ", and leads to " + planned.configuration(),
          "the change has made " + made);
    }
    site.console().requireService(1, "AcceptedChangeWorks", said);
    site.time().require("PlanAgrees", said + ", and promises " + planned,
        () -> !site.console().active().sameMembers(made) // a leader has suspended a member
            || tolerance().filter(now -> isAsPlanned(now, planned)).isPresent(),
        () -> "the leader says " + tolerance());
  }

  /** A plan does not know who will lead. */
  private static boolean isAsPlanned(FaultTolerance now, FaultTolerance planned) {
    return now.tolerates() == planned.tolerates() && planned.sites().entrySet().stream().allMatch(
        loss -> now.sites().get(loss.getKey()) == loss.getValue()
            || loss.getValue() != SiteLoss.CONTINUES
                && now.sites().get(loss.getKey()) == SiteLoss.NEEDS_LEADER);
  }

  private Optional<FaultTolerance> tolerance() {
    return site.console().awaitLeader().process().membershipStatus().tolerance();
  }

  /** Plans the change as {@code Membership.plan} does. */
  private ChangePlan plan(Change change, SimulatedNode at) {
    List<ChangePlan> plan = new ArrayList<>();
    at.event(() -> {
      PlanInput facts = at.core().report().planInput(at.core().members().status());
      Configuration after = change.applyTo(facts.status().configuration());
      at.core().members().objections(after, why -> plan.add(
          new ChangePlanner(at.core().members().coordinator().rules(), this, facts)
              .also(why, List.of()).plan(after)));
    });
    site.time().require("PlanAgrees", at.id() + " was asked for the plan of '" + change.text()
        + "'", () -> !plan.isEmpty(), () -> "there is no answer");
    return plan.get(0);
  }

  private ChangeOutcome ask(Change change, SimulatedNode at, Optional<Era> expected, long nanos) {
    NamedChange named =
        new NamedChange(change.text(), change::applyTo, site.run().eras(), site.run().reporter());
    return site.console().outcome(at, change, nanos, then -> named.ask(at, expected, then));
  }

  /** A random change, which the rules may well refuse. */
  private Change drawn(SeededRandom random) {
    Configuration active = site.console().active();
    List<Seat> seats = random.shuffled(active.members()).stream().map(Seat::of).toList();
    Seat one = seats.stream().filter(Seat::isProcess).findFirst().orElseThrow();
    Role role = random.shuffled(roles()).get(0);
    List<Seat> recast = seats.stream().map(seat -> seat.equals(one) ? one.as(role) : seat).toList();
    String quorum = hasFreeQuorums() && random.nextBoolean()
        ? RandomQuorums.draw(random, active.acceptors()) : site.run().variant().quorumSpec();
    List<Change> changes = new ArrayList<>(List.of(new Change.Quorum(quorum),
        new Change.SetMembers(recast), new Change.SetWithQuorum(recast, quorum)));
    if (SiteTolerance.hasSites(active)) {
      List<Seat> moved = RandomSites.moved(random, seats);
      changes.add(new Change.SetMembers(moved));
      if (hasFreeQuorums()) {
        changes.add(new Change.Quorum(RandomSites.rule(random, seats)));
        changes.add(new Change.SetWithQuorum(moved, RandomSites.rule(random, moved)));
      }
    }
    if (seats.size() > 1) {
      changes.add(new Change.Remove(seats.get(0).id()));
    }
    if (site.run().variant().consensus().mode().isPresent()) {
      changes.add(new Change.Mode(random.shuffled(List.of(ConsensusMode.values())).get(0)));
    }
    site.spares().stream().findFirst().map(node -> site.seat(node.id(), Addresses.of(node.id())))
        .ifPresent(spare -> changes.addAll(List.of(new Change.Add(spare.as(Role.LEARNER)),
            new Change.Add(spare.as(role)), new Change.Replace(one.id(), spare.as(one.role())))));
    return random.shuffled(changes).get(0);
  }

  private List<Role> roles() {
    VariantTraits traits = VariantTraits.of(site.run().variant());
    return List.of(Role.ACCEPTOR, Role.LEARNER,
        traits.hasAuxiliaries() && !traits.hasWitnesses() ? Role.AUXILIARY : Role.PROPOSER);
  }

  /** The oracles of the other variants rely on their quorums. */
  boolean hasFreeQuorums() {
    VariantTraits traits = VariantTraits.of(site.run().variant());
    return !traits.hasAuxiliaries() && !traits.countsCrashes();
  }

  @Override
  public Optional<String> refused(Member member) {
    return Optional.empty();
  }

  @Override
  public boolean confirmsRestart(Member member) {
    return false; // no check reads it
  }
}
