package io.synod.testkit.simulator.workload;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.testkit.oracle.Command;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A program that uses the shipped client, and keeps a few requests outstanding. */
final class ClientProgram {
  private static final long RETRY = 100 * EventSimulator.MILLI;

  private final Workload workload;
  private final EventSimulator simulator;
  private final String name;
  private final SeededRandom random;
  private final ObservedCalls calls;
  private final ClientDriver client;
  private long sequence;

  /** The last requests, which are made again until they succeed. */
  private int owed;
  private String lastFailure = "none";

  ClientProgram(Workload workload, EventSimulator simulator, int number) {
    this.workload = workload;
    this.simulator = simulator;
    this.name = workload.name() + "client " + number;
    this.random = simulator.stream(name);
    this.calls = new ObservedCalls(workload, simulator, number);
    this.client = new ClientDriver(workload, simulator, name);
  }

  void start() {
    client.start();
    simulator.after(random.exponential(workload.thinkNanos()), this::act);
  }

  private void act() {
    if (workload.isFinishing()) {
      return;
    }
    if (!workload.isIdle() && workload.routes().exists()) {
      client.run(this::request);
    }
    simulator.after(random.exponential(workload.thinkNanos()), this::act);
  }

  /** A client stays at a node that works, so half of the reads go to any replica instead. */
  private void request() {
    boolean reads = random.chance(workload.reads());
    if (reads && random.nextBoolean()) {
      workload.raw().readAnywhere(mode());
    } else if (client.requests().outstanding() < workload.window()) {
      if (reads) {
        read(outcome -> {});
      } else {
        IntStream.rangeClosed(0, random.nextInt(4)).forEach(i -> command(outcome -> {}));
      }
    }
  }

  private ReadMode mode() {
    return random.nextBoolean() ? ReadMode.LEASE : ReadMode.LINEARIZABLE;
  }

  private void command(Consumer<Object> then) {
    var call = calls.command(new Command(calls.firstOrigin(), ++sequence, false));
    client.whenDone(client.requests().submit(call.bytes()), call.ended().andThen(then));
  }

  private void read(Consumer<Object> then) {
    ReadMode mode = mode();
    var call = calls.read(mode);
    client.whenDone(
        client.requests().read(mode, InstanceId.NONE, call.bytes()), call.ended().andThen(then));
  }

  /** One more command and one more read must succeed. */
  void finish() {
    owed += 2;
    insist(this::command);
    insist(this::read);
  }

  private void insist(Consumer<Consumer<Object>> request) {
    client.run(() -> request.accept(outcome -> {
      if (outcome instanceof Outcome.Applied || outcome instanceof ReadOutcome.Answer) {
        owed--;
      } else if (workload.routes().exists()) {
        lastFailure = outcome.toString();
        simulator.after(RETRY, () -> insist(request));
      }
    }));
  }

  boolean satisfied() {
    return workload.isFinishing() && owed == 0 && client.requests().outstanding() == 0;
  }

  String waitingFor() {
    return name + " has " + client.requests().outstanding() + " requests outstanding; its last"
        + " failure: " + lastFailure;
  }
}
