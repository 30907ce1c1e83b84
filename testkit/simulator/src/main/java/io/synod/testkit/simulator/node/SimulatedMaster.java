package io.synod.testkit.simulator.node;

import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.reconfig.master.MasterConnection;
import io.synod.reconfig.master.MasterState;
import io.synod.reconfig.master.MasterValues;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The configuration master as a single process that never loses data: a value with compare-and-set,
 * outside the network of the nodes. While there are faults, requests and answers are late, lost and
 * repeated, and the master is sometimes unreachable.
 */
public final class SimulatedMaster {
  private static final long DELAY = EventSimulator.MILLI / 2;
  private static final long PRESENT = 8 * EventSimulator.SECOND;
  private static final long ABSENT = EventSimulator.SECOND;

  private final EventSimulator simulator;
  private final Observer observer;
  private final SeededRandom random;
  private final double loss;
  private final double repetition;
  private Consumer<MasterState> requests = state -> { };
  private boolean faulty;
  private boolean begun;
  private boolean away;
  private long slowness;
  private MasterValues value = MasterValues.NONE;

  /**
   * Creates a master without a value.
   *
   * @param faulty whether faults may occur
   */
  public SimulatedMaster(EventSimulator simulator, Observer observer, boolean faulty) {
    this.simulator = simulator;
    this.observer = observer;
    this.random = simulator.stream("master");
    this.faulty = faulty;
    this.loss = random.nextDouble(0.2);
    this.repetition = random.nextDouble(0.2);
  }

  /**
   * The master as one run of a node sees it; {@code later} runs a turn of that run after a delay.
   */
  CompareAndSetRegister cell(BiConsumer<Long, Runnable> later) {
    return new MasterConnection() {
      @Override
      public void exchange(
          MasterValues expected, MasterValues update, Consumer<MasterValues> then) {
        announce(expected.state(), update.state());
        send(now -> now.equals(expected) ? update : now, then);
      }

      @Override
      public void compareAndSet(byte[] expected, byte[] update, Consumer<byte[]> then) {
        byte[] from = expected.clone();
        byte[] to = update.clone();
        announce(from, to);
        send(now -> Arrays.equals(now.state(), from) ? new MasterValues(to, now.owner()) : now,
            now -> then.accept(now.state().clone()));
      }

      private void send(UnaryOperator<MasterValues> change, Consumer<MasterValues> then) {
        asked(change, current -> {
          if (!lost()) {
            later.accept(delay(), () -> then.accept(current));
          }
        });
      }
    };
  }

  /** Tells {@code listener} each new state that a node asks for, when the request leaves. */
  public void onRequest(Consumer<MasterState> listener) {
    requests = listener;
  }

  /** Makes the master unreachable for all nodes, or reachable again. */
  public void away(boolean gone) {
    away = gone;
  }

  /** Delays each request and each answer by that much more. */
  public void slow(long nanos) {
    slowness = nanos;
  }

  /** Ends all faults of the master. */
  public void heal() {
    faulty = false;
    slowness = 0;
    away = false;
  }

  private void announce(byte[] expected, byte[] update) {
    if (!Arrays.equals(expected, update)) {
      requests.accept(MasterState.decode(update));
    }
  }

  private void asked(UnaryOperator<MasterValues> change, Consumer<MasterValues> then) {
    if (faulty && !begun) {
      begun = true;
      leaveSometimes();
    }
    int copies = lost() ? 0 : faulty && random.chance(repetition) ? 2 : 1;
    for (int i = 0; i < copies; i++) {
      simulator.after(delay(), () -> {
        if (!away) {
          store(change.apply(value));
          then.accept(value);
        }
      });
    }
  }

  private void store(MasterValues update) {
    boolean changed = !Arrays.equals(update.state(), value.state());
    value = update;
    if (changed) {
      observer.master(MasterState.decode(value.state()));
    }
  }

  private boolean lost() {
    return faulty && random.chance(loss);
  }

  private long delay() {
    return slowness + DELAY / 2 + random.exponential(faulty ? 4 * DELAY : DELAY / 2);
  }

  private void leaveSometimes() {
    simulator.after(random.exponential(PRESENT), () -> {
      if (faulty) {
        away = true;
        simulator.after(random.exponential(ABSENT), () -> {
          away = false;
          leaveSometimes();
        });
      }
    });
  }
}
