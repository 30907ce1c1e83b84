package io.synod.testkit.simulator.fault;

import io.synod.testkit.simulator.disk.SimulatedDisk;
import java.util.function.BooleanSupplier;

/** The data directory of one machine, as faults change it. The budget has permitted each loss. */
public interface Store {
  /** The disk of its journal. */
  SimulatedDisk disk();

  /** Returns false if there is nothing to damage yet. */
  boolean flipBit();

  /** Returns false if there is nothing to damage yet. */
  boolean loseSector();

  /** Deletes everything, while the machine is down. */
  void wipe();

  /** Copies all files, while the machine runs. */
  OldCopy copy();

  /**
   * A copy of all files.
   *
   * @param fits whether the machine still has the store that was copied
   * @param putBack replaces the store, while the machine is down
   */
  record OldCopy(BooleanSupplier fits, Runnable putBack) {}
}
