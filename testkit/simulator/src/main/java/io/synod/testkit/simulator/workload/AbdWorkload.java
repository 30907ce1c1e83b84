package io.synod.testkit.simulator.workload;

import io.synod.testkit.simulator.SimulationOptions;
import io.synod.testkit.simulator.world.SeededRandom;

/**
 * The operations of clients of atomic registers.
 *
 * @param thinkNanos the average pause of a client after an answer
 * @param writer the index of the only node that receives writes; -1: all nodes do
 * @param snapshots whether most reads are snapshots of several registers
 */
public record AbdWorkload(
    int clients, long thinkNanos, int registers, double reads, int writer, boolean snapshots) {
  /** The check of snapshots cannot take one register at a time, so it bears fewer clients. */
  private static final int MAX_SNAPSHOT_CLIENTS = 5;

  /** Only reads and writes. */
  public AbdWorkload(int clients, long thinkNanos, int registers, double reads, int writer) {
    this(clients, thinkNanos, registers, reads, writer, false);
  }

  /** A similar load with snapshots. */
  public AbdWorkload withSnapshots() {
    return new AbdWorkload(Math.min(clients, MAX_SNAPSHOT_CLIENTS), thinkNanos,
        Math.max(2, registers), Math.min(reads, 0.5), writer, true);
  }

  /** Draws how many clients use the same registers, and the share of reads. */
  public static AbdWorkload drawn(SimulationOptions options, int writer, SeededRandom random) {
    long think = options.thinkNanos() / 2 + random.nextLong(options.thinkNanos());
    return new AbdWorkload(
        options.clients(), 1 + think / (1L << random.nextInt(5)),
        1 + random.nextInt(4), 0.2 + random.nextDouble(0.7), writer);
  }
}
