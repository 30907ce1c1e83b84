package io.synod.testkit.simulator.host;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.testkit.simulator.disk.RecordDisk;
import io.synod.testkit.simulator.disk.SimulatedDisk;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** The records of one replica, in its view of the shared journal. */
final class ReplicaRecords implements RecordDisk {
  private final Journal view;
  private final Journal.Reader reader;
  private long appended;
  private long checkpoint;
  private boolean forcing;

  ReplicaRecords(Journal view) {
    this.view = view;
    this.reader = view.reader().orElseThrow();
  }

  void replay(Consumer<ByteBuffer> visitor) throws StorageException {
    view.replay((position, bytes) -> {
      appended = position;
      visitor.accept(bytes);
    });
  }

  @Override
  public long append(ByteBuffer record, boolean isCheckpoint) {
    try {
      appended = isCheckpoint ? view.appendCheckpoint(record) : view.append(record);
    } catch (StorageException e) {
      throw new UncheckedIOException(e);
    }
    checkpoint = isCheckpoint ? appended : checkpoint;
    return appended;
  }

  @Override
  public long appended() {
    return appended;
  }

  @Override
  public void sync(SimulatedDisk.ForceListener listener) {
    if (forcing) {
      return;
    }
    forcing = true;
    view.sync(new Journal.SyncListener() {
      @Override
      public void durable(long position) {
        forcing = false;
        listener.durable(position);
      }

      @Override
      public void failed(StorageException cause) {
        listener.failed();
      }
    });
  }

  @Override
  public void dropBeforeCheckpoint() {
    try {
      if (checkpoint > 0) {
        view.dropBefore(checkpoint);
      }
    } catch (StorageException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void read(long first, long last, Journal.Visitor visitor) throws StorageException {
    reader.read(first, last, visitor);
  }

  void close() {
    view.close();
  }
}
