package io.synod.testkit.simulator.disk;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.FaultCounts;
import io.synod.testkit.simulator.world.SeededRandom;

/** The current delays and faults of disks, shared by all disks of a simulated cluster. */
public final class DiskFaults {
  private static final long FASTEST = EventSimulator.MILLI / 10;
  private static final long USUAL = EventSimulator.MILLI;
  private static final long HANGING = 4 * EventSimulator.SECOND;

  private final FaultCounts counts;
  private double slowChance;
  private long slowMean;
  private double failure;
  private double hanging;
  private double failingSnapshots;
  private boolean scattered;
  private boolean losesAll;
  private boolean torn;

  public DiskFaults() {
    this(new FaultCounts());
  }

  public DiskFaults(FaultCounts counts) {
    this.counts = counts;
  }

  public FaultCounts counts() {
    return counts;
  }

  public void slow(double chance, long mean) {
    slowChance = chance;
    slowMean = mean;
  }

  public void failing(double chance) {
    failure = chance;
  }

  /** Some snapshots cannot be written because the state machine fails. */
  public void failingSnapshots(double chance) {
    failingSnapshots = chance;
  }

  /** Some forces take many seconds. */
  public void hanging(double chance) {
    hanging = chance;
  }

  /** A crash keeps any subset of the unforced records, like a loss of power. */
  public void scattered() {
    scattered = true;
  }

  boolean isScattered() {
    return scattered;
  }

  /** A crash may keep part of an unforced record. */
  public void torn() {
    torn = true;
  }

  boolean isTorn() {
    return torn;
  }

  public void heal() {
    slowChance = 0;
    failure = 0;
    hanging = 0;
    failingSnapshots = 0;
  }

  /** Whether the next force fails. */
  boolean fails(SeededRandom random) {
    return counts.happens(FaultKind.FAILING_DISK, failure, random);
  }

  /** Whether the next snapshot fails. */
  boolean snapshotFails(SeededRandom random) {
    return counts.happens(FaultKind.FAILING_SNAPSHOT, failingSnapshots, random);
  }

  /** How long the next force takes. */
  long force(SeededRandom random) {
    if (counts.happens(FaultKind.HANGING_DISK, hanging, random)) {
      return EventSimulator.SECOND + random.exponential(HANGING);
    }
    return latency(random);
  }

  /** The duration of an operation in the background. */
  long latency(SeededRandom random) {
    long usual = FASTEST + random.nextLong(USUAL);
    return counts.happens(FaultKind.SLOW_DISK, slowChance, random)
        ? usual + random.exponential(slowMean) : usual;
  }

  /** From now on, no record survives a crash unless it was forced. */
  public void loseAllUnforced() {
    losesAll = true;
  }

  boolean losesAllUnforced() {
    return losesAll;
  }
}
