package io.synod.host.journal;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;

/** A journal that promises no more than the interface does. A sync forces within the call. */
final class FakeJournal implements Journal {
  final TreeMap<Long, byte[]> records = new TreeMap<>();
  long recordsRead;
  /** So many more appends succeed; then the power fails. */
  int appendsLeft = Integer.MAX_VALUE;
  private final TreeSet<Long> checkpoints = new TreeSet<>();
  /** Of the last drop. A crash may leave any end of them. */
  private final TreeMap<Long, byte[]> dropped = new TreeMap<>();
  private long last;
  private long durable;

  static final class PowerLoss extends StorageException {
    private static final long serialVersionUID = 1L;

    PowerLoss() {
      super("the power has failed");
    }
  }

  /** Loses some records that were not forced, and undoes a part of the last drop. */
  void crash(Random random) {
    last = durable + (random.nextBoolean() ? 0 : random.nextLong(last - durable + 1));
    durable = last;
    records.tailMap(last, false).clear();
    checkpoints.tailSet(last, false).clear();
    if (!dropped.isEmpty() && random.nextBoolean()) {
      records.putAll(dropped.tailMap(dropped.firstKey() + random.nextInt(dropped.size())));
    }
    dropped.clear();
    appendsLeft = Integer.MAX_VALUE;
  }

  long last() {
    return last;
  }

  long bytes() {
    return records.values().stream().mapToLong(record -> record.length).sum();
  }

  @Override
  public Optional<Reader> reader() {
    return Optional.of((first, end, visitor) -> {
      if (end > durable || !records.containsKey(first)) {
        throw new StorageException("the records " + first + " to " + end + " are not on the disk");
      }
      for (long position = first; position <= end; position++) {
        recordsRead++;
        visitor.record(position, ByteBuffer.wrap(records.get(position)));
      }
    });
  }

  @Override
  public void replay(Visitor visitor) throws StorageException {
    for (Map.Entry<Long, byte[]> record : records.entrySet()) {
      ByteBuffer bytes = ByteBuffer.wrap(record.getValue());
      if (bytes.equals(SharedRecord.header(SharedRecord.Kind.START, 0))) {
        checkpoints.add(record.getKey());
      }
      visitor.record(record.getKey(), bytes);
    }
  }

  @Override
  public long append(ByteBuffer record) throws StorageException {
    if (appendsLeft-- <= 0) {
      throw new PowerLoss();
    }
    byte[] copy = new byte[record.remaining()];
    record.get(record.position(), copy);
    records.put(++last, copy);
    return last;
  }

  @Override
  public long appendCheckpoint(ByteBuffer record) throws StorageException {
    checkpoints.add(append(record));
    return last;
  }

  @Override
  public void sync(SyncListener listener) {
    durable = last;
    listener.durable(last);
  }

  @Override
  public void dropBefore(long position) {
    if (!checkpoints.contains(position)) {
      throw new IllegalArgumentException("record " + position + " is not a checkpoint");
    }
    dropped.clear();
    dropped.putAll(records.headMap(position));
    records.headMap(position).clear();
    checkpoints.headSet(position).clear();
  }

  @Override
  public void close() {}
}
