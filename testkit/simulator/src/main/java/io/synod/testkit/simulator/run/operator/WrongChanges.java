package io.synod.testkit.simulator.run.operator;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.transport.PeerAddress;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.network.Addresses;
import io.synod.testkit.simulator.node.OtherFile;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.quorum.OwnQuorums;
import io.synod.testkit.simulator.run.RunParts;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Asks for changes of the configuration that cannot work. What is refused must have no effect. */
record WrongChanges(Site site) {
  private static final long GIVES_UP = 2 * EventSimulator.SECOND;
  private static final PeerAddress ELSEWHERE = new PeerAddress("elsewhere", 1);
  private static final NodeId NEWCOMER = NodeId.of("newcomer");

  /** At the address is nobody, another member, or a node of that name in another cluster. */
  void giveWrongAddress(SeededRandom random) {
    site.run().faults().happened(FaultKind.WRONG_ADDRESS);
    List<SimulatedNode> members = random.shuffled(site.console().members());
    SimulatedNode asked = members.get(0);
    // A node that is alone, or hears nobody yet, has nobody who could try its address.
    site.time().await(GIVES_UP, this::leaderHearsReplicas);
    NodeId moved = members.stream().skip(site.console().replicas().size() > 1 ? 0 : 1)
        .map(SimulatedNode::id).filter(id -> random.nextBoolean()).findFirst().orElse(NEWCOMER);
    PeerAddress address = random.nextInt(3) == 0 && !moved.equals(asked.id())
        ? Addresses.of(asked.id()) : ELSEWHERE;
    Seat seat = site.seat(moved, address);
    Change change = site.console().active().member(moved)
        .map(member -> moveTo(seat.as(member.role()), random))
        .orElse(new Change.Add(seat));
    if (random.nextBoolean()) {
      mustBeRefused(change, asked);
      return;
    }
    Configuration first = site.run().eras().of(Era.ZERO);
    boolean alone = first.ids().equals(List.of(moved)) || !moved.equals(NEWCOMER)
        && OtherCluster.mayBeOfOne(site) && random.nextBoolean();
    OtherCluster other = alone ? OtherCluster.ofOne(site, random, Seat.of(moved, ELSEWHERE))
        : OtherCluster.twin(site, random);
    other.during(() -> {
      other.found(3);
      site.time().pass(alone ? 2 * GIVES_UP : 0); // or it would be the newcomer
      site.addresses()
          .lead(ELSEWHERE, other.addresses(), moved.equals(NEWCOMER) ? asked.id() : moved);
      mustBeRefused(change, asked);
      other.console().requireService(1, "StrangerStopsNobody", "another cluster calls this one");
    });
  }

  private boolean leaderHearsReplicas() {
    SimulatedNode leader = site.console().awaitLeader();
    return site.console().replicas().stream().filter(node -> node != leader).allMatch(
        node -> leader.process().membershipStatus().memberStatuses().stream()
            .anyMatch(member -> member.id().equals(node.id()) && member.isHeard()));
  }

  private Change moveTo(Seat seat, SeededRandom random) {
    return random.nextBoolean() ? new Change.Replace(seat.id(), seat)
        : new Change.SetMembers(site.console().active().members().stream()
            .map(member -> member.id().equals(seat.id()) ? seat : Seat.of(member)).toList());
  }

  void askForTheImpossible(SeededRandom random) {
    Configuration active = site.console().active();
    List<Seat> seats = active.members().stream().map(Seat::of).toList();
    List<Change> changes = new ArrayList<>(List.of(
        new Change.Remove(NEWCOMER), new Change.Quorum("misspelled"),
        new Change.Quorum("flexible:write=" + (seats.size() + 1)),
        new Change.SetMembers(seats.stream().filter(Seat::isProcess)
            .map(seat -> seat.as(Role.LEARNER)).toList())));
    if (active.acceptors().size() > 1) {
      changes.add(new Change.Quorum(OwnQuorums.DISJOINT));
    }
    for (Change change : random.shuffled(changes)) {
      site.run().faults().happened(FaultKind.REFUSED_CHANGE);
      mustBeRefused(change, anyMember(random));
    }
  }

  /** One member lacks the jar of the new quorums. The change is refused, or the service goes on. */
  void forgetPlugin(SeededRandom random) {
    RunParts run = site.run();
    Console console = site.console();
    SimulatedNode node = anyMember(random);
    Variant without = OwnQuorums.uninstalled(run.variant());
    run.faults().happened(FaultKind.MISSING_PLUGIN);
    node.crash();
    node.start(new OtherFile(
        site.options().processes().apply(without), without.settings(), Optional.empty(), false));
    console.awaitReady(console.members(), node.id() + " was restarted");
    Supplier<Optional<Configuration>> made = madeFromNow();
    Change change = new Change.Quorum(OwnQuorums.SOUND);
    requireNoEffectIfRefused(change, console.change(anyMember(random), change, GIVES_UP), made);
    console.requireService(3, "AcceptedChangeWorks", node.id() + " lacks a quorum plugin");
    console.requireReadyOnesServe();
  }

  /** An earlier proposal may have been lost without being followed by another era. */
  private Supplier<Optional<Configuration>> madeFromNow() {
    Era era = site.run().eras().activeEra();
    List<Configuration> earlier = site.run().eras().requestedAfter(era);
    return () -> site.run().eras().requestedAfter(era).stream()
        .filter(each -> !earlier.contains(each)).findFirst();
  }

  private SimulatedNode anyMember(SeededRandom random) {
    return random.shuffled(site.console().members()).get(0);
  }

  private void mustBeRefused(Change change, SimulatedNode asked) {
    Supplier<Optional<Configuration>> made = madeFromNow();
    ChangeOutcome outcome = site.console().change(asked, change, GIVES_UP);
    if (made.get().isPresent()) {
      throw site.time().violated(
          "AcceptedChangeWorks", "'" + change.text() + "' cannot work", "it was proposed");
    }
    requireNoEffectIfRefused(change, outcome, made);
  }

  private void requireNoEffectIfRefused(
      Change change, ChangeOutcome outcome, Supplier<Optional<Configuration>> made) {
    if (outcome instanceof ChangeOutcome.Refused refused) {
      String fact = "'" + change.text() + "' was refused (" + refused.reason() + ")";
      site.time().require("RefusedHasNoEffect", fact, () -> effect(made).isEmpty(),
          () -> effect(made).orElseThrow());
      site.console().requireService(1, "RefusedHasNoEffect", fact);
    }
  }

  private Optional<String> effect(Supplier<Optional<Configuration>> made) {
    List<SimulatedNode> members = site.console().members();
    for (SimulatedNode node : members) {
      for (SimulatedNode peer : members) {
        Optional<PeerAddress> used = node.transport().addressOf(peer.id());
        if (!used.equals(Optional.of(Addresses.of(peer.id())))) {
          return Optional.of(node.id() + " calls " + peer.id() + " at " + used.orElse(null));
        }
      }
    }
    return made.get()
        .map(era -> "the log has " + era).or(() -> members.stream().allMatch(Console::isReady)
            ? Optional.empty() : Optional.of(site.console().problems()));
  }
}
