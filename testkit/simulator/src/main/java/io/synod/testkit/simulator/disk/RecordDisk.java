package io.synod.testkit.simulator.disk;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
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

  /** As {@link Journal.Reader#read}. */
  void read(long first, long last, Journal.Visitor visitor) throws StorageException;
}
