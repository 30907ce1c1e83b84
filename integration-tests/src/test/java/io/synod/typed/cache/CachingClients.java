package io.synod.typed.cache;

import io.synod.api.effect.Timers;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.testkit.oracle.Violation;
import io.synod.testkit.simulator.SimulatedProgram;
import io.synod.testkit.simulator.machine.CheckedStateMachine;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.workload.Workload;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import io.synod.testkit.simulator.world.SimulatedClock;
import io.synod.typed.blocks.Counters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Clients with caches, drifting clocks and pauses. Counters only grow, so a read is stale if it is
 * below a value that anybody knew when it began.
 */
final class CachingClients implements SimulatedProgram {
  static final Leases.Terms TERMS = new Leases.Terms(Duration.ofMillis(300), 20, 100);
  static final int SECONDS = 8;
  private static final long MILLI = EventSimulator.MILLI;
  private static final int CLIENTS = 4;

  enum Mutant {
    NONE,
    /** The clocks of the nodes drift more than the terms allow. */
    DRIFT_TOO_HIGH,
    /** A holder's clock stands while it is paused, as that of a suspended machine. */
    PAUSE_NOT_COUNTED
  }

  private final Mutant mutant;
  private final Map<String, Long> known = new TreeMap<>();
  private final Map<Integer, Long> quietUntil = new TreeMap<>();
  private EventSimulator simulator;
  private List<SimulatedNode> nodes;
  private Workload workload;
  private byte[] note;
  private int hits;
  private int writes;

  CachingClients(Mutant mutant) {
    this.mutant = mutant;
  }

  int hits() {
    return hits;
  }

  int writes() {
    return writes;
  }

  @Override
  public void begin(EventSimulator world, List<SimulatedNode> cluster, Workload load) {
    simulator = world;
    nodes = cluster;
    workload = load;
    IntStream.range(0, CLIENTS).forEach(number -> new Client(number).act());
    nodes.forEach(this::tick);
  }

  /** A replica answers the tick that it has just got. */
  void noted(byte[] command) {
    note = command;
  }

  /** The clock of each node is as fast as it may be. */
  private void tick(SimulatedNode node) {
    if (simulator.seconds() >= SECONDS) {
      return;
    }
    int percent = mutant == Mutant.DRIFT_TOO_HIGH ? 200 : 100 + TERMS.driftPercent();
    node.event(() -> {
      note = null;
      node.machine().read(ReadMode.STALE, InstanceId.NONE,
          CheckedStateMachine.query(NotesAsCommands.tick(simulator.now() * percent / 100)),
          answer -> submitNote(node));
    });
    simulator.after(10 * MILLI, () -> tick(node));
  }

  private void submitNote(SimulatedNode node) {
    byte[] command = note;
    if (command != null && simulator.now() >= quietUntil.getOrDefault(node.index(), 0L)) {
      quietUntil.put(node.index(), simulator.now() + 100 * MILLI);
      simulator.after(0, () -> {
        if (simulator.seconds() < SECONDS) {
          workload.submitter(node.index()).submit(command, outcome -> {});
        }
      });
    }
  }

  private final class Client {
    private final SeededRandom random;
    private final SimulatedClock clock;
    private final LeaseClient<Tally> cache;
    private int node;
    private int reading;
    private long arrival;
    private long pausedUntil;
    private long deafUntil;
    private long uncounted;

    Client(int number) {
      random = simulator.stream("cache " + number);
      clock = new SimulatedClock(simulator, random.nextLong());
      clock.rate(1 + (number % 2 == 0 ? 0.01 : -0.01) * TERMS.driftPercent());
      cache = new LeaseClient<>("c" + number, new Link(
          Tally.TYPES, this::submit, this::read, () -> clock.nanos() - uncounted, this::timer),
          1_000);
    }

    private Timers.Timer timer(long nanos, Runnable task) {
      later(clock.worldDelay(nanos), task);
      return () -> {};
    }

    private void later(long nanos, Runnable task) {
      simulator.after(nanos, () -> {
        if (simulator.now() < pausedUntil) {
          later(pausedUntil - simulator.now(), task);
        } else if (simulator.seconds() < SECONDS) {
          task.run();
        }
      });
    }

    private void act() {
      later(random.exponential(20 * MILLI), this::act);
      String name = "k" + random.nextInt(2);
      int choice = random.nextInt(400);
      if (choice < 6) {
        IntStream.range(0, choice == 0 ? 3 : 1).forEach(i -> add(name));
      } else if (choice < 8) {
        cache.lease(random.nextBoolean() ? "counters" : "counters/" + name,
            random.nextBoolean() ? LeaseClient.Mode.READ : LeaseClient.Mode.WRITE);
      } else if (choice < 9) {
        pausedUntil = simulator.now() + random.nextLong(900 * MILLI);
        deafUntil = pausedUntil + random.nextLong(50 * MILLI);
        uncounted += mutant == Mutant.PAUSE_NOT_COUNTED ? pausedUntil - simulator.now() : 0;
      } else if (choice < 10) {
        deafUntil = simulator.now() + random.nextLong(900 * MILLI);
      } else if (reading < 2) { // more would fill the window of the node's submitter
        query(name);
      }
    }

    private void add(String name) {
      cache.submitAsync(new Counters.Add(name, 1)).thenAccept(value -> {
        writes++;
        known.merge(name, value, Math::max);
      });
    }

    private void query(String name) {
      long least = known.getOrDefault(name, 0L);
      long began = simulator.now();
      reading++;
      CompletionStage<Long> read = cache.queryAsync(new Counters.Value(name));
      read.whenComplete((value, failure) -> reading--).thenAccept(value -> {
        hits += simulator.now() == began ? 1 : 0;
        known.merge(name, value, Math::max);
        if (value < least && !simulator.dataLost()) {
          simulator.violated(new Violation("NoStaleCachedRead", name + " was " + least,
              "a later read got " + value, simulator.now()));
        }
      });
    }

    private CompletionStage<Outcome> submit(byte[] command) {
      return call(new Outcome.Indeterminate("no answer"),
          (to, answer) -> workload.submitter(to.index()).submit(command, answer));
    }

    private CompletionStage<ReadOutcome> read(ReadMode mode, InstanceId least, byte[] query) {
      return call(new ReadOutcome.Unavailable("no answer"), (to, answer) -> to.event(
          () -> to.machine().read(mode, least, CheckedStateMachine.query(query),
              outcome -> answer.accept(outcome instanceof ReadOutcome.Answer got
                  ? new ReadOutcome.Answer(got.index(), CheckedStateMachine.answer(got.result()))
                  : outcome))));
    }

    /** A few requests arrive after their callers have given up. */
    private <T> CompletionStage<T> call(T timedOut, BiConsumer<SimulatedNode, Consumer<T>> send) {
      CompletableFuture<T> result = new CompletableFuture<>();
      SimulatedNode to = nodes.get(node);
      arrival = Math.max(arrival, simulator.now() + random.exponential(MILLI));
      long delay = random.chance(0.01) ? random.nextLong(900 * MILLI) : arrival - simulator.now();
      simulator.after(delay, () -> {
        if (simulator.seconds() < SECONDS) {
          send.accept(to, answer -> later(
              Math.max(MILLI, deafUntil - simulator.now()), () -> result.complete(answer)));
        }
      });
      later(600 * MILLI, () -> {
        if (result.complete(timedOut) && nodes.get(node) == to) {
          node = random.nextInt(nodes.size());
        }
      });
      return result;
    }
  }
}
