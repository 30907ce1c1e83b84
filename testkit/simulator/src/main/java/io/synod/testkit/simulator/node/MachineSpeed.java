package io.synod.testkit.simulator.node;

import io.synod.replication.machine.MachineRunner;
import io.synod.replication.machine.Slice;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * How long the calls of the state machines take at one node or host. At first they run within the
 * turn that makes them. Once a time is set, they run as events of their own, also after {@link
 * #heal}, as they do on the threads of a real node.
 */
public final class MachineSpeed {
  /** A thread needs up to that time to wake. */
  private static final long WAKING = 50_000;

  private final EventSimulator simulator;
  private final SeededRandom random;
  private final List<Runnable> held = new ArrayList<>();
  private boolean hasThread;
  private long commandNanos;
  private long otherNanos;
  private long hangsUntil;

  MachineSpeed(EventSimulator simulator, SeededRandom random) {
    this.simulator = simulator;
    this.random = random;
  }

  /** Each command takes that time on average, and so do some of the other calls. */
  public void commandsTake(long nanos) {
    hasThread = true;
    commandNanos = nanos;
    otherNanos = nanos;
  }

  /** As {@link #commandsTake}, but the other calls, such as those for withdrawals, take no time. */
  public void onlyCommandsTake(long nanos) {
    commandsTake(nanos);
    otherNanos = 0;
  }

  /** No call returns for that time. */
  public void hang(long nanos) {
    hasThread = true;
    hangsUntil = Math.max(hangsUntil, simulator.now() + nanos);
    simulator.after(nanos, this::release);
  }

  /** Calls take no time any more. */
  public void heal() {
    commandNanos = 0;
    otherNanos = 0;
    hangsUntil = simulator.now();
    release();
  }

  private void release() {
    if (simulator.now() >= hangsUntil) {
      List<Runnable> due = List.copyOf(held);
      held.clear();
      due.forEach(end -> simulator.after(0, end));
    }
  }

  /**
   * For one start of a replica.
   *
   * @param loop runs a task in a turn of that replica, unless it has stopped
   * @param commands how many its state machine has applied since that start
   */
  public MachineRunner runner(Consumer<Runnable> loop, LongSupplier commands) {
    return new Runner(loop, commands);
  }

  /** The calls are made at the beginning of their time, so the loop could see too much. */
  private final class Runner implements MachineRunner {
    private final Consumer<Runnable> loop;
    private final LongSupplier commands;
    /** The next step of the work that is under way; null if there is none. */
    private Runnable next;
    private long used;
    private long counted;

    Runner(Consumer<Runnable> loop, LongSupplier commands) {
      this.loop = loop;
      this.commands = commands;
    }

    @Override
    public void start(Work work) {
      if (hasThread) {
        simulator.after(0, step(() -> run(work)));
      } else {
        AT_ONCE.start(work);
      }
    }

    private Runnable step(Runnable step) {
      next = step;
      return () -> loop.accept(() -> {
        if (step.equals(next)) {
          next = null;
          step.run();
        }
      });
    }

    private void run(Work work) {
      used = -1;
      Slice.Result result = work.begin().run(this::afterCall, () -> false);
      Runnable end = step(() -> work.end(result));
      simulator.after(used + random.nextLong(WAKING), () -> {
        held.add(end);
        release();
      });
    }

    /** A slice asks for the time before its first call, and after each one. */
    private long afterCall() {
      long applied = commands.getAsLong() - counted;
      counted += applied;
      if (used < 0) {
        used = 0;
      } else {
        long calls = applied > 0 ? applied : random.nextInt(8) / 7;
        long each = applied > 0 ? commandNanos : otherNanos;
        used += calls * (each / 2 + random.nextLong(each + 1));
      }
      return used;
    }

    @Override
    public void await() {
      for (int steps = 0; steps < 2 && next != null; steps++) {
        Runnable step = next;
        next = null;
        step.run();
      }
    }
  }
}
