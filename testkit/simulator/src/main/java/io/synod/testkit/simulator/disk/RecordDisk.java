package io.synod.testkit.simulator.disk;

import java.nio.ByteBuffer;

/** Where the records of one node go: a disk of its own, or its part of the journal of a host. */
public interface RecordDisk {
  /** Returns the position of the record. */
  long append(ByteBuffer record, boolean checkpoint);

  /** The position of the last record. */
  long appended();

  /** Does nothing while a force runs: the listener asks again when that one ends. */
  void sync(SimulatedDisk.ForceListener listener);

  void dropBeforeCheckpoint();
}
