package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.model.Configuration;
import io.synod.reconfig.change.ReconfigurationClient;
import io.synod.testkit.oracle.ballot.OldCopyRejected;
import io.synod.testkit.simulator.disk.SimulatedDisk;
import io.synod.testkit.simulator.network.NetworkFaults;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors;
import io.synod.testkit.simulator.workload.Workload;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The events of a run; times are seconds. The run fails unless every event has happened. */
final class Story implements RunScript {
  OldCopyRejected copies;
  SimulatedPassiveAcceptors passives;
  NetworkFaults links;
  Workload workload;
  int open;
  private final Consumer<Story> plot;
  private EventSimulator simulator;
  private List<SimulatedNode> nodes;

  Story(Consumer<Story> plot) {
    this.plot = plot;
  }

  @Override
  public void stores(OldCopyRejected oldCopies, SimulatedPassiveAcceptors acceptors) {
    copies = oldCopies;
    passives = acceptors;
  }

  @Override
  public void network(NetworkFaults faults) {
    links = faults;
  }

  @Override
  public void clients(Workload load) {
    workload = load;
  }

  @Override
  public void begin(EventSimulator newSimulator, List<SimulatedNode> newNodes) {
    simulator = newSimulator;
    nodes = newNodes;
    plot.accept(this);
  }

  SimulatedNode node(int number) {
    return nodes.get(number - 1);
  }

  /** The first leader is the node whose store is admitted first, which depends on the seed. */
  void n1Leads() {
    when(0.1, () -> nodes.stream().anyMatch(SimulatedNode::leading), () -> nodes.stream().skip(1)
        .filter(SimulatedNode::leading).forEach(other -> other.event(
            () -> other.layers().election().transferTo(node(1).id()))));
  }

  double now() {
    return simulator.now() / 1e9;
  }

  void at(double seconds, Runnable event) {
    open++;
    simulator.after((long) (seconds * EventSimulator.SECOND) - simulator.now(), () -> {
      open--;
      event.run();
    });
  }

  /** The event happens as soon as the condition holds, from that time on. */
  void when(double seconds, BooleanSupplier condition, Runnable event) {
    at(seconds, () -> {
      if (condition.getAsBoolean()) {
        event.run();
      } else {
        when(seconds + 0.0002, condition, event);
      }
    });
  }

  /** The active configuration, as that node knows it. */
  Configuration members(int number) {
    return node(number).eras().configurations().get(node(number).eras().active());
  }

  /** Whether that node knows of a decided era that is not active. */
  boolean isPending(int number) {
    return node(number).eras().active().compareTo(node(number).eras().latestDecided()) < 0;
  }

  /** Requests a change at that node; the list gets its outcome. */
  @SuppressWarnings("deprecation") // ReconfigurationClient is deprecated only for users
  List<ChangeOutcome> change(double seconds, int number, Change change) {
    List<ChangeOutcome> outcomes = new ArrayList<>();
    ReconfigurationClient.Listener listener = new ReconfigurationClient.Listener() {
      @Override
      public void doing(String what) {}

      @Override
      public void done(ChangeOutcome outcome) {
        outcomes.add(outcome);
      }
    };
    at(seconds, () -> node(number).event(
        () -> node(number).process().membership().change(Optional.empty(), change, listener)));
    return outcomes;
  }

  void restartEmpty(int number) {
    SimulatedNode node = node(number);
    node.crash();
    node.disk().wipe();
    copies.emptied(node.id());
    node.asNewIncarnation();
    node.start();
  }

  void powerFails(double seconds) {
    at(seconds, () -> List.of(node(1), node(2)).forEach(SimulatedNode::crash));
  }

  /** The node is down when the copy is put back. */
  void copy(int number, double taken, double putBack) {
    at(taken, () -> {
      SimulatedDisk.Copy copy = node(number).disk().copy();
      at(putBack, () -> {
        node(number).disk().restore(copy);
        copies.putBack(node(number).id());
      });
    });
  }

  void decides(int number, double from, double to, boolean expected) {
    at(from, () -> {
      long before = node(number).applied();
      at(to, () -> assertThat(node(number).applied() > before)
          .as("n%s decides between %s s and %s s", number, from, to).isEqualTo(expected));
    });
  }
}
