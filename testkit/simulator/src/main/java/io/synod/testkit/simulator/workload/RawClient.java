package io.synod.testkit.simulator.workload;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.testkit.oracle.Command;
import io.synod.testkit.simulator.node.Endpoint;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Sends straight to replicas what the shipped client never does: the same commands to several at
 * once, commands after a gap, and reads to a node that is cut off. No answer is owed to it.
 */
final class RawClient {
  private static final int WINDOW = 6;

  private final Workload workload;
  private final EventSimulator simulator;
  private final List<? extends Endpoint> nodes;
  private final SeededRandom random;
  private final ObservedCalls calls;
  private Session session;

  RawClient(Workload workload, EventSimulator simulator, List<? extends Endpoint> nodes, int id) {
    this.workload = workload;
    this.simulator = simulator;
    this.nodes = nodes;
    this.random = simulator.stream(workload.name() + "raw client");
    this.calls = new ObservedCalls(workload, simulator, id);
    this.session = new Session(calls.firstOrigin());
  }

  void start() {
    simulator.after(random.exponential(4 * workload.thinkNanos()), () -> {
      if (workload.hasFaults()) {
        if (!workload.isIdle()) {
          session.act();
        }
        start();
      }
    });
  }

  void readAnywhere(ReadMode mode) {
    read(random.nextInt(nodes.size()), mode);
  }

  void read(int node, ReadMode mode) {
    var call = calls.read(mode);
    at(node, machine -> machine.read(mode, InstanceId.NONE, call.bytes(), call.ended()::accept));
  }

  private void at(int node, Consumer<ReplicatedStateMachine> call) {
    nodes.get(node).event(() -> call.accept(nodes.get(node).machine()));
  }

  private final class Session implements ReplicatedStateMachine.SessionListener {
    private final long origin;
    private final TreeMap<Long, ObservedCalls.Call<Outcome>> unanswered = new TreeMap<>();
    private long number;
    private long last;

    Session(long origin) {
      this.origin = origin;
    }

    void act() {
      if (number <= 0) {
        at(random.nextInt(nodes.size()), machine ->
            machine.openSession(origin, opened -> number = number > 0 ? number : opened));
        return;
      }
      for (int i = 0; i < 2 && unanswered.size() < WINDOW; i++) {
        last++;
        unanswered.put(last, calls.command(new Command(origin, last, true)));
      }
      submitFrom(last - random.nextInt(unanswered.size()));
      submitFrom(last - unanswered.size() + 1);
    }

    private void submitFrom(long first) {
      long answered = last - unanswered.size();
      List<byte[]> commands =
          unanswered.tailMap(first).values().stream().map(ObservedCalls.Call::bytes).toList();
      at(random.nextInt(nodes.size()),
          machine -> machine.submit(number, first, answered, commands, this));
    }

    @Override
    public void answered(long sequence, Outcome outcome) {
      if (!unanswered.isEmpty() && sequence == unanswered.firstKey()) {
        unanswered.remove(sequence).ended().accept(outcome);
      }
    }

    @Override
    public void refused(long sequence, boolean overloaded) {}

    @Override
    public void expired() {
      session = session == this ? new Session(origin + 1) : session;
    }
  }
}
