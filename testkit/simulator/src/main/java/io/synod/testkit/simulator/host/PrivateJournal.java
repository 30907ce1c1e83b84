package io.synod.testkit.simulator.host;

import io.synod.api.storage.ForwardingJournal;
import io.synod.api.storage.Journal;
import io.synod.api.storage.Journal.SyncListener;
import io.synod.api.storage.StorageException;
import io.synod.host.directory.Wire;
import io.synod.testkit.oracle.ViolationReporter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The oracle for a replay from the shared journal: what a journal of this owner alone would have.
 * That is its records in order, at least those that were forced, from a checkpoint before which it
 * has dropped the others.
 */
final class PrivateJournal {
  private final List<Written> records = new ArrayList<>();
  private long forced;

  /** Where a replay may begin besides the first record; these drops are not forced yet. */
  private final SortedSet<Long> drops = new TreeSet<>();

  private record Written(long position, int hash) {}

  PrivateJournal copy() {
    PrivateJournal copy = new PrivateJournal();
    copy.records.addAll(records);
    copy.forced = forced;
    copy.drops.addAll(drops);
    return copy;
  }

  boolean isForced() {
    return forced > 0;
  }

  /** The view of the owner, which reports a wrong replay. */
  Journal watch(Journal view, String owner, ViolationReporter reporter) {
    return new Watched(view, owner, reporter);
  }

  private boolean permits(List<Written> replayed) {
    if (replayed.isEmpty()) {
      return records.isEmpty() || forced < records.get(0).position();
    }
    int first = records.indexOf(replayed.get(0));
    int end = first + replayed.size();
    return (first == 0 || first > 0 && drops.contains(replayed.get(0).position()))
        && end <= records.size() && records.subList(first, end).equals(replayed)
        && records.get(end - 1).position() >= forced;
  }

  private static String describe(List<Written> list) {
    return list.size() + " records" + (list.isEmpty() ? "" : " at the positions "
        + list.get(0).position() + " to " + list.get(list.size() - 1).position());
  }

  private final class Watched extends ForwardingJournal {
    private final String owner;
    private final ViolationReporter reporter;

    Watched(Journal view, String owner, ViolationReporter reporter) {
      super(view);
      this.owner = owner;
      this.reporter = reporter;
    }

    @Override
    public void replay(Visitor visitor) throws StorageException {
      List<Written> replayed = new ArrayList<>();
      List<ByteBuffer> contents = new ArrayList<>();
      inner.replay((position, bytes) -> {
        replayed.add(new Written(position, bytes.hashCode()));
        contents.add(ByteBuffer.wrap(Wire.of(bytes)));
      });
      if (!permits(replayed)) {
        reporter.violated("ReplayAsPrivate", owner + " has written " + describe(records)
            + ", fsynced up to " + forced, "its replay has " + describe(replayed));
      }
      records.clear();
      records.addAll(replayed);
      drops.clear();
      forced = replayed.isEmpty() ? 0 : replayed.get(replayed.size() - 1).position();
      for (int i = 0; i < replayed.size(); i++) {
        visitor.record(replayed.get(i).position(), contents.get(i));
      }
    }

    @Override
    public long append(ByteBuffer record) throws StorageException {
      return written(record.hashCode(), inner.append(record));
    }

    @Override
    public long appendParts(List<ByteBuffer> parts) {
      throw new UnsupportedOperationException("simulated owners append whole records");
    }

    @Override
    public long appendCheckpoint(ByteBuffer record) throws StorageException {
      return written(record.hashCode(), inner.appendCheckpoint(record));
    }

    private long written(int hash, long position) {
      records.add(new Written(position, hash));
      return position;
    }

    @Override
    public void dropBefore(long position) throws StorageException {
      drops.add(position);
      inner.dropBefore(position);
    }

    @Override
    public void sync(SyncListener listener) {
      long dropped = drops.isEmpty() ? 0 : drops.last();
      inner.sync(new SyncListener() {
        @Override
        public void durable(long position) {
          forced = Math.max(forced, position);
          if (drops.contains(dropped)) {
            records.removeIf(record -> record.position() < dropped);
            drops.headSet(dropped + 1).clear();
          }
          listener.durable(position);
        }

        @Override
        public void failed(StorageException cause) {
          listener.failed(cause);
        }
      });
    }
  }
}
