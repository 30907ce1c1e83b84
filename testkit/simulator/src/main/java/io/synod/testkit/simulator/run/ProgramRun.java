package io.synod.testkit.simulator.run;

import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.simulator.machine.CheckedStateMachine;
import io.synod.testkit.simulator.node.Endpoint;
import io.synod.testkit.simulator.node.Findings;
import io.synod.testkit.simulator.node.SimulatedMachine;
import io.synod.testkit.simulator.workload.Workload;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Connects a program with the logs of a run: the one of its nodes, or the groups of its hosts. */
public final class ProgramRun {
  /** The name of the log of nodes without hosts. */
  public static final String ONLY_LOG = "cluster";

  private static final int MAX_SECONDS = 120;

  private final Subject.Setup setup;
  private final EventSimulator simulator;
  private final Logs logs;
  private Consumer<Object> results = result -> {};

  /** What a subject offers to a program. */
  public interface Logs {
    /** Of the logs that exist now. */
    List<String> names();

    /** Where the log with that name takes requests; empty if it does not exist. */
    List<? extends Endpoint> endpoints(String name);

    Workload workload(String name);

    /** Those that run. */
    List<Replica> replicas();

    /** Asks again for the logs whose creation has failed. */
    default void createMissing() {}
  }

  /**
   * One start of a replica.
   *
   * @param members as it knows them now
   * @param turn runs a task on its loop
   */
  public record Replica(String group, NodeRun run, SimulatedMachine machine, Configuration members,
      Consumer<Consumer<ReplicatedStateMachine>> turn) {}

  public ProgramRun(Subject.Setup setup, Logs logs) {
    this.setup = setup;
    this.simulator = setup.simulator();
    this.logs = logs;
  }

  /** Runs until a program that has finished waits for nothing. */
  public static void awaitEnd(Supplier<Optional<String>> waiting, Subject.Setup setup) {
    EventSimulator simulator = setup.simulator();
    long deadline = simulator.now() + MAX_SECONDS * EventSimulator.SECOND;
    while (simulator.violations().isEmpty() && !simulator.dataLost()
        && waiting.get().isPresent()) {
      if (simulator.now() >= deadline) {
        setup.findings().violated("Liveness", "all faults ended " + MAX_SECONDS + " s ago",
            waiting.get().orElseThrow());
      }
      simulator.runUntil(simulator.now() + EventSimulator.SECOND / 10);
    }
  }

  public EventSimulator simulator() {
    return simulator;
  }

  public Findings findings() {
    return setup.findings();
  }

  /** Shows a test each result that a client of the program gets. */
  public void onResult(Consumer<Object> listener) {
    results = listener;
  }

  /** A client has got that result. */
  public void told(Object result) {
    results.accept(result);
  }

  public List<String> names() {
    return logs.names();
  }

  public void createMissing() {
    logs.createMissing();
  }

  public List<Replica> replicas() {
    return logs.replicas();
  }

  /** Stops and starts that machine, whose store must survive this. */
  public void restart(SimulatedMachine machine) {
    setup.faults().keepDown(machine);
    setup.faults().release(machine);
  }

  /** Any number selects one of the replicas. The answer is an event of its own, or never comes. */
  public void submit(String name, int replica, byte[] command, Consumer<Outcome> then) {
    endpoint(name, replica).ifPresent(at -> logs.workload(name).submitter(at.index())
        .submit(command, outcome -> simulator.after(0, () -> then.accept(outcome))));
  }

  /** Runs tasks on the loop of the replica that this number selects, if there is one. */
  public Consumer<Consumer<ReplicatedStateMachine>> turn(String name, int replica) {
    return task ->
        endpoint(name, replica).ifPresent(at -> at.event(() -> task.accept(at.machine())));
  }

  /** Reads in such a turn. The answer comes as for {@link #submit}. */
  public void read(Consumer<Consumer<ReplicatedStateMachine>> turn, ReadMode mode, InstanceId least,
      byte[] query, Consumer<ReadOutcome> then) {
    turn.accept(machine -> machine.read(mode, least, CheckedStateMachine.query(query),
        outcome -> simulator.after(0, () -> then.accept(unwrapped(outcome)))));
  }

  private static ReadOutcome unwrapped(ReadOutcome outcome) {
    return outcome instanceof ReadOutcome.Answer answer
        ? new ReadOutcome.Answer(answer.index(), CheckedStateMachine.answer(answer.result()))
        : outcome;
  }

  private Optional<Endpoint> endpoint(String name, int replica) {
    List<? extends Endpoint> all = logs.endpoints(name);
    return all.isEmpty()
        ? Optional.empty() : Optional.of(all.get(Math.floorMod(replica, all.size())));
  }
}
