package io.synod.testkit.simulator.host;

import io.synod.api.host.CopyMove;
import io.synod.api.host.GroupPlan;
import io.synod.api.host.HostChange;
import io.synod.api.model.NodeId;
import io.synod.host.Administration;
import io.synod.host.Request;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Shape;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.run.operator.Patience;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Asks any host, also one without a replica of the group, for a plan and then for the change. The
 * two must agree, and all that the change does not name must stay as it is.
 */
record GroupChanges(HostWorld world, HostConsole console) {
  /** The result of a request, or why there is none. */
  private record Answer<T>(Optional<T> result, String text) {}

  /** Moves a replica, or is refused because the other host has one already. */
  void move(SimulatedGroup group, SeededRandom random) {
    GroupEntry before = group.entry().orElseThrow();
    SimulatedHost asked = anyHost(random);
    NodeId from = random.shuffled(before.layout().hosts()).get(0);
    NodeId to = anyHost(random).name();
    HostChange change = new HostChange.Move(group.id().name(), from, to);
    Map<String, Shape> shapes = shapes();
    Answer<List<CopyMove>> plan = ask(asked, (host, then) -> host.plan(change, then));
    String said = "the plan of " + change + " at " + asked.id() + " is " + plan.text();
    List<NodeId> hosts = new ArrayList<>(group.entry().orElseThrow().layout().hosts());
    Answer<Void> made = ask(asked, (host, then) -> host.change(change, then));
    if (plan.result().isPresent() != made.text().isEmpty()) {
      throw time().violated("PlanAgrees", said, "the change answers '" + made.text() + "'");
    }
    hosts.replaceAll(host -> host.equals(from) && plan.result().isPresent() ? to : host);
    List<NodeId> now = group.entry().orElseThrow().layout().hosts();
    if (!now.containsAll(hosts) || !shapes().equals(shapes)) {
      throw time().violated("AltersOnlyWhatItNames", said,
          "the group is at " + now + ", and the groups run " + shapes() + " in place of " + shapes);
    }
    awaitEnd(group, said);
  }

  /** A shape whose leader writes without a read quorum, if the variant allows other quorums. */
  Optional<Shape> withSmallWrites(SimulatedGroup group) {
    Shape now = group.entry().orElseThrow().shape();
    VariantTraits traits = VariantTraits.of(world.shapes.variant(now));
    int copies = now.roles().size();
    return traits.hasAuxiliaries() || traits.hasPassive() || traits.hasMaster() || copies < 2
        ? Optional.empty() : Optional.of(GroupVariants.shape(
            world.shapes.variant(now), copies, now.passives(), "flexible:write=" + copies / 2));
  }

  /** A refusal is no violation here, because {@code Host.change} ends with its plan. */
  void reshape(SimulatedGroup group, Shape shape, SeededRandom random) {
    SimulatedHost asked = anyHost(random);
    Administration.NewShape wanted =
        new Administration.NewShape(group.entry().orElseThrow(), shape, true);
    Map<String, Shape> shapes = shapes();
    Answer<List<GroupPlan>> plan = ask(asked, (host, then) -> host.plan(List.of(wanted), then));
    String said = "the plan of " + shape.label() + " at " + asked.id() + " is " + plan.text();
    if (plan.result().isPresent()) {
      Answer<Void> made = ask(asked, (host, then) -> host.reshape(wanted, then));
      if (!made.text().isEmpty()) {
        throw time().violated("PlanAgrees", said, "the change answers '" + made.text() + "'");
      }
      shapes.put(group.id().name(), shape);
      awaitEnd(group, said);
      OptionalInt planned = OptionalInt.of(plan.result().get().get(0).after().tolerates());
      time().require("PlanAgrees", said,
          () -> console.status(asked, group).filter(now -> now.tolerates().equals(planned))
              .isPresent()
              && group.eras().active().quorum().equals(shape.resolved().orElseThrow().quorum()),
          () -> "it shows " + console.status(asked, group));
    }
    if (!shapes().equals(shapes)) {
      throw time().violated("AltersOnlyWhatItNames", said, "the groups run " + shapes());
    }
  }

  private void awaitEnd(SimulatedGroup group, String said) {
    time().require("PlanAgrees", said, () -> !group.entry().orElseThrow().info().moving(),
        () -> "the group still has " + group.entry().orElseThrow().layout());
    console.requireService(group, "AcceptedChangeWorks", said, () -> true);
  }

  private Map<String, Shape> shapes() {
    Map<String, Shape> shapes = new TreeMap<>();
    console.groups().forEach(
        group -> shapes.put(group.id().name(), group.entry().orElseThrow().shape()));
    return shapes;
  }

  private SimulatedHost anyHost(SeededRandom random) {
    return random.shuffled(world.hosts.stream().filter(SimulatedHost::up).toList()).get(0);
  }

  /** The text is empty if a request without a result is done. */
  private <T> Answer<T> ask(SimulatedHost host, BiConsumer<Administration, Request<T>> request) {
    List<Answer<T>> answer = new ArrayList<>();
    host.running().orElseThrow().ask(core -> request.accept(core.administration(), new Request<>() {
      @Override
      public void done(T result) {
        answer.add(new Answer<>(Optional.ofNullable(result), result == null ? "" : "" + result));
      }

      @Override
      public void failed(RuntimeException why) {
        answer.add(new Answer<>(Optional.empty(), "refused: " + why.getMessage()));
      }
    }));
    time().require("ChangeEnds", "the operator has asked " + host.id(), () -> !answer.isEmpty(),
        () -> "there is no answer");
    return answer.get(0);
  }

  private Patience time() {
    return console.time();
  }
}
