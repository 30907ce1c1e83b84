package io.synod.testkit.simulator.host;

import io.synod.api.effect.Timers;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import io.synod.testkit.simulator.world.SimulatedClock;
import io.synod.testkit.simulator.world.SimulatedTimers;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The loop of a host or a replica. A turn runs the tasks that wait when it begins. */
final class SimulatedLoop {
  /** Threads need time to wake, so the order of turns of different loops varies. */
  private static final long WAKING = 500_000;

  private final EventSimulator simulator;
  private final SeededRandom random;
  private final LongSupplier turnCost;
  private final Consumer<Runnable> turns;
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private boolean scheduled;
  private boolean ended;
  private long pausedAt;
  private long pausedUntil;

  /** {@code turns} runs the tasks of a turn, with whatever comes before and after them. */
  SimulatedLoop(EventSimulator simulator, SeededRandom random, LongSupplier turnCost,
      Consumer<Runnable> turns) {
    this.turnCost = turnCost;
    this.simulator = simulator;
    this.random = random;
    this.turns = turns;
  }

  void post(Runnable task) {
    if (!ended) {
      tasks.add(task);
      if (!scheduled) {
        scheduled = true;
        simulator.after(random.nextLong(WAKING + turnCost.getAsLong()), this::turn);
      }
    }
  }

  Timers timers(SimulatedClock clock) {
    return new SimulatedTimers(simulator, clock, this::runs, this::post);
  }

  private void turn() {
    if (simulator.now() < pausedUntil) {
      simulator.after(pausedUntil - simulator.now(), this::turn);
      return;
    }
    scheduled = false;
    if (!ended) {
      int waiting = tasks.size();
      turns.accept(() -> {
        for (int i = 0; i < waiting && !ended; i++) {
          tasks.remove().run();
        }
      });
    }
  }

  void pause(long nanos) {
    pausedAt = pausedFor() > 0 ? pausedAt : simulator.now();
    pausedUntil = Math.max(pausedUntil, simulator.now() + nanos);
  }

  /** For how long the present pause has lasted; 0 if there is none. */
  long pausedFor() {
    return simulator.now() < pausedUntil ? simulator.now() - pausedAt : 0;
  }

  boolean hasTasks() {
    return !tasks.isEmpty();
  }

  boolean runs() {
    return !ended;
  }

  void end() {
    ended = true;
    tasks.clear();
  }
}
