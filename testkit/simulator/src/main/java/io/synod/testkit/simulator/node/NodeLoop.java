package io.synod.testkit.simulator.node;

import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * When the events of a node run: at once, or together in one turn when it is no longer busy or
 * paused.
 */
final class NodeLoop {
  private final EventSimulator simulator;
  private final SeededRandom pace;
  private final Consumer<Runnable> turns;
  private final Deque<Runnable> inbox = new ArrayDeque<>();
  private long busyUntil;
  private long turnCost;
  private boolean inTurn;

  /** {@code turns} runs the events of a turn, and ends the turn. */
  NodeLoop(EventSimulator simulator, SeededRandom pace, Consumer<Runnable> turns) {
    this.simulator = simulator;
    this.pace = pace;
    this.turns = turns;
  }

  boolean busy() {
    return simulator.now() < busyUntil || !inbox.isEmpty();
  }

  void post(Runnable event) {
    if (busy() || inTurn) {
      if (inbox.isEmpty()) {
        simulator.after(busyUntil - simulator.now(), this::drain);
      }
      inbox.add(event);
    } else {
      run(event);
    }
  }

  void drain() {
    if (inbox.isEmpty()) {
      return;
    }
    if (simulator.now() < busyUntil) {
      simulator.after(busyUntil - simulator.now(), this::drain);
      return;
    }
    run(() -> {
      while (!inbox.isEmpty()) {
        inbox.remove().run();
      }
    });
  }

  void run(Runnable event) {
    inTurn = true;
    turns.accept(event);
    inTurn = false;
    if (turnCost > 0) {
      pause(pace.nextLong(turnCost));
    }
  }

  void pause(long nanos) {
    busyUntil = Math.max(busyUntil, simulator.now() + nanos);
  }

  void endPause() {
    busyUntil = simulator.now();
  }

  void turnCost(long nanos) {
    turnCost = nanos;
  }

  /** The process has ended. */
  void clear() {
    inbox.clear();
  }
}
