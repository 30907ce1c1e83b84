package io.synod.testkit.simulator.disk;

import io.synod.api.storage.Journal;
import io.synod.api.storage.Journal.SyncListener;
import io.synod.api.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** The journal of a simulated disk as the API has it, from one start to the next crash. */
public final class SimulatedJournal implements Journal, SimulatedDisk.ForceListener {
  private final SimulatedDisk disk;
  private final Runnable crashPoint;
  private final Deque<Waiting> waiting = new ArrayDeque<>();

  private record Waiting(long position, SyncListener listener) {}

  /** {@code crashPoint} is called before each change. Listeners must not throw. */
  public SimulatedJournal(SimulatedDisk disk, Runnable crashPoint) {
    this.disk = disk;
    this.crashPoint = crashPoint;
  }

  @Override
  public void replay(Visitor visitor) throws StorageException {
    List<ByteBuffer> records = new ArrayList<>();
    disk.replay(records::add);
    long position = disk.journal().oldest();
    for (ByteBuffer record : records) {
      visitor.record(position++, record);
    }
  }

  @Override
  public Optional<Reader> reader() {
    return Optional.of((first, last, visitor) -> {
      for (long position = first; position <= last; position++) {
        visitor.record(position, disk.journal().read(position));
      }
    });
  }

  @Override
  public long append(ByteBuffer record) {
    crashPoint.run();
    return disk.append(record, false);
  }

  @Override
  public long appendCheckpoint(ByteBuffer record) {
    crashPoint.run();
    return disk.append(record, true);
  }

  @Override
  public void sync(SyncListener listener) {
    crashPoint.run();
    waiting.add(new Waiting(disk.appended(), listener));
    disk.sync(this);
  }

  @Override
  public void durable(long position) {
    List<Waiting> done = new ArrayList<>();
    while (!waiting.isEmpty() && waiting.peek().position() <= position) {
      done.add(waiting.remove());
    }
    if (!waiting.isEmpty()) {
      disk.sync(this); // before a listener can crash the host
    }
    done.forEach(each -> each.listener().durable(position));
  }

  @Override
  public void failed() {
    List<Waiting> all = List.copyOf(waiting);
    waiting.clear();
    all.forEach(each -> each.listener().failed(new StorageException("an fsync has failed")));
  }

  @Override
  public void dropBefore(long position) {
    crashPoint.run();
    if (position > disk.journal().oldest()) {
      disk.dropBefore(position);
    }
  }

  @Override
  public void close() {}
}
