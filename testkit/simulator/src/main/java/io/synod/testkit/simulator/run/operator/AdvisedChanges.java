package io.synod.testkit.simulator.run.operator;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.reconfig.rules.Suspension;
import io.synod.testkit.simulator.network.Addresses;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** An operator who wants to give a member a vote, and types whatever a refusal advises. */
record AdvisedChanges(Site site) {
  private static final long GIVES_UP = 5 * EventSimulator.SECOND;
  private static final Pattern ADVICE = Pattern.compile(
      "'(?:synod )?(?:members )?(?:remove (\\w+)|replace (\\w+) ([\\w/]+@[^' ]+))'");

  /** The member is a new learner if a machine is free, and otherwise one that votes already. */
  void giveVote(SeededRandom random) {
    Console console = site.console();
    List<Seat> acceptors = random.shuffled(console.active().members()).stream()
        .filter(member -> member.role() == Role.ACCEPTOR).map(Seat::of).toList();
    if (acceptors.size() < 2) {
      return;
    }
    Optional<Seat> learner = addLearner();
    Change change = learner.isPresent() && random.nextBoolean() ? new Change.Add(learner.get())
        : new Change.Replace(acceptors.get(0).id(), learner.orElse(acceptors.get(1)));
    if (ask(change) instanceof ChangeOutcome.Refused refused) {
      advice(refused).ifPresent(advised -> follow(advised, change, learner));
    }
    console.requireService(1, "AcceptedChangeWorks", "the operator has asked for " + change.text());
  }

  private Optional<Seat> addLearner() {
    return site.spares().stream()
        .map(node -> site.seat(node.id(), Addresses.of(node.id()))).findFirst()
        .filter(seat -> ask(new Change.Add(seat.as(Role.LEARNER))) instanceof ChangeOutcome.Active);
  }

  private void follow(Change advised, Change wanted, Optional<Seat> learner) {
    int before = site.console().active().acceptors().size();
    if (ask(advised) instanceof ChangeOutcome.Active made) {
      List<NodeId> after = Suspension.lifted(made.configuration()).acceptors();
      if (after.size() < before || learner.filter(seat -> !after.contains(seat.id())).isPresent()) {
        throw site.time().violated("AdviceHelps", "the refusal of '" + wanted.text()
            + "' advises '" + advised.text() + "'", "that leaves the acceptors " + after);
      }
    }
  }

  private static Optional<Change> advice(ChangeOutcome.Refused refused) {
    return ADVICE.matcher(refused.reason()).results().findFirst().map(
        command -> command.group(1) != null ? new Change.Remove(NodeId.of(command.group(1)))
            : new Change.Replace(NodeId.of(command.group(2)), Seat.parse(command.group(3))));
  }

  private ChangeOutcome ask(Change change) {
    return site.console().change(site.console().awaitLeader(), change, GIVES_UP);
  }
}
