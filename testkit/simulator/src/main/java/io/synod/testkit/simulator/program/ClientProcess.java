package io.synod.testkit.simulator.program;

import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.testkit.simulator.run.ProgramRun;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import io.synod.testkit.simulator.world.SimulatedClock;
import io.synod.testkit.simulator.world.SimulatedTimers;
import io.synod.typed.ClientTime;
import io.synod.typed.TypedClient;
import io.synod.typed.Types;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A process with typed clients: its clock, its pauses, and its connections. It stays with a replica
 * until a request fails there. A few requests arrive after their callers have given up.
 */
public final class ClientProcess {
  static final long TIMEOUT = 700 * EventSimulator.MILLI;
  private static final long LONGEST_TIMEOUT = 8 * TIMEOUT;
  private static final long LATE = 900 * EventSimulator.MILLI;

  private final Network network;
  private final SeededRandom random;
  private final SimulatedClock clock;
  private final Map<String, Integer> replicas = new TreeMap<>();
  private long timeout = TIMEOUT;
  private long arrival;
  private long pausedUntil;
  private long deafUntil;
  private long uncounted;

  public ClientProcess(Network network, String name) {
    this.network = network;
    this.random = network.run().simulator().stream("process " + name);
    this.clock = new SimulatedClock(network.run().simulator(), random.nextLong());
  }

  public SeededRandom random() {
    return random;
  }

  public SimulatedClock clock() {
    return clock;
  }

  public ClientTime time() {
    return new ClientTime(() -> clock.nanos() - uncounted,
        new SimulatedTimers(network.run().simulator(), clock, () -> true, task -> later(0, task)),
        network::newName);
  }

  public <S> TypedClient<S> client(Types<S> types, String group) {
    return time().client(types, submitter(group), reader(group));
  }

  public void later(long nanos, Runnable task) {
    network.after(nanos, () -> {
      if (network.now() < pausedUntil) {
        later(pausedUntil - network.now(), task);
      } else {
        task.run();
      }
    });
  }

  /** {@code counted} says whether its clock goes on meanwhile. */
  public void pause(long nanos, boolean counted) {
    pausedUntil = network.now() + nanos;
    uncounted += counted ? 0 : nanos;
    deafFor(nanos + random.nextLong(50 * EventSimulator.MILLI));
  }

  /** No answer reaches it within that time. */
  public void deafFor(long nanos) {
    deafUntil = network.now() + nanos;
  }

  public TypedClient.Submitter submitter(String group) {
    return command -> this.<Outcome>call(group, new Outcome.Indeterminate("no answer"),
        (replica, answer) -> network.run().submit(group, replica, command, answer));
  }

  public TypedClient.Reader reader(String group) {
    ProgramRun run = network.run();
    return (mode, least, query) -> this.<ReadOutcome>call(
        group, new ReadOutcome.Unavailable("no answer"),
        (replica, answer) -> run.read(run.turn(group, replica), mode, least, query, answer));
  }

  private <T> CompletionStage<T> call(
      String group, T timedOut, BiConsumer<Integer, Consumer<T>> send) {
    CompletableFuture<T> result = new CompletableFuture<>();
    int replica = replicas.computeIfAbsent(group, first -> random.nextInt());
    Consumer<T> end = outcome -> {
      if (!result.isDone() && hasFailed(outcome)) {
        replicas.remove(group, replica);
      }
      result.complete(outcome);
    };
    Runnable request = () -> send.accept(replica, answer -> later(
        Math.max(EventSimulator.MILLI, deafUntil - network.now()), () -> end.accept(answer)));
    arrival = Math.max(arrival, network.now() + random.exponential(EventSimulator.MILLI));
    if (network.isFaulty() && random.chance(0.01)) {
      network.late(random.nextLong(LATE), request);
    } else {
      network.after(arrival - network.now(), request);
    }
    long waited = timeout;
    boolean isAfterFaults = !network.isFaulty();
    later(waited, () -> {
      // Without faults, a late answer means that the load exceeds what the cluster can do.
      if (!result.isDone() && isAfterFaults) {
        timeout = Math.max(timeout, Math.min(2 * waited, LONGEST_TIMEOUT));
      }
      end.accept(timedOut);
    });
    return result;
  }

  private static boolean hasFailed(Object outcome) {
    return outcome instanceof Outcome.Indeterminate || outcome instanceof ReadOutcome.Unavailable
        || outcome instanceof Outcome.Rejected rejected
            && rejected.reason() != Outcome.Rejected.Reason.STATE_MACHINE;
  }
}
