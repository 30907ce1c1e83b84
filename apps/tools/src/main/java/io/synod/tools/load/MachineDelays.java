package io.synod.tools.load;

import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Makes the state machines of one cluster wait, as if they used a database. Thread-safe. */
public final class MachineDelays {
  /** The mean time between two stalls, as a multiple of one: so they take a third of the time. */
  private static final int GAP = 2;
  private static final int NO_LEADER = -1;

  private final int waitMillis;
  private final int stallMillis;
  private volatile int leader = NO_LEADER;

  /**
   * No state machine stalls before one {@link #leads}.
   *
   * @param waitMillis what each command takes at each replica
   * @param stallMillis the length of the stalls of each follower; 0 for none
   */
  public MachineDelays(int waitMillis, int stallMillis) {
    this.waitMillis = waitMillis;
    this.stallMillis = stallMillis;
  }

  /** Reads what {@link #text} has written. */
  public static MachineDelays of(String text) {
    String[] parts = text.split(",", -1);
    return new MachineDelays(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
  }

  /** As an argument for another process. */
  public String text() {
    return waitMillis + "," + stallMillis;
  }

  public boolean slowsEachCommand() {
    return waitMillis > 0;
  }

  public void leads(int node) {
    leader = node;
  }

  /** What the state machine of that node runs for each command, on one thread at a time. */
  public Runnable at(int node) {
    return waitMillis == 0 && stallMillis == 0 ? () -> {} : new Delay(node);
  }

  /** The commands that one state machine applies in a second without replication. Blocks. */
  public double rateAlone(long millis) {
    long began = System.nanoTime();
    long commands = 0;
    do {
      pause(waitMillis);
      commands++;
    } while (System.nanoTime() - began < TimeUnit.MILLISECONDS.toNanos(millis));
    return 1e9 * commands / (System.nanoTime() - began);
  }

  private static void pause(long millis) {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    for (long left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }

  private final class Delay implements Runnable {
    private final int node;
    private final SplittableRandom random;
    private long nextStall = System.nanoTime();

    Delay(int node) {
      this.node = node;
      this.random = new SplittableRandom(node);
    }

    @Override
    public void run() {
      pause(waitMillis);
      if (leader != NO_LEADER && leader != node && System.nanoTime() - nextStall >= 0) {
        pause(stallMillis);
        nextStall = System.nanoTime()
            + (long) (random.nextExponential() * GAP * TimeUnit.MILLISECONDS.toNanos(stallMillis));
      }
    }
  }
}
