package io.synod.host;

import io.synod.api.format.Feature;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.plugin.FixedLimit;
import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.host.directory.Changes;
import io.synod.host.directory.Entries;
import io.synod.host.directory.Wire;
import io.synod.host.replica.Unloaded;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a host stores about itself: its copy of the directory, the replicas that it has created or
 * unloaded, and its mark. Each record can be replayed twice, so a checkpoint simply writes all of
 * them again.
 */
public final class HostRecords {
  private static final FixedLimit LEAST_REWRITE = new FixedLimit(1 << 20, 1 << 10);
  private static final FixedLimit GROUPS_PER_RECORD = new FixedLimit(1_000, 1);

  private final HostContext context;
  private final Content content = new Content();
  /** So many changes are in the journal, but not in the entries. */
  private int merging;
  private long bytes;
  private long rewriteAt;

  /** A replica has a store here. */
  record Created(long number, String group, Incarnation incarnation) {}

  /** {@code bytes} is the heap that the state needs; empty before level 7. */
  record Stored(Unloaded rest, OptionalLong bytes) {}

  /** {@code token} is that of a start which the master has not confirmed; otherwise 0. */
  record Mark(long number, long token) {}

  /** What the records say. */
  public static final class Content {
    private final Entries entries = new Entries();
    private final SortedMap<Long, Created> created = new TreeMap<>();
    private final SortedMap<Long, Stored> unloaded = new TreeMap<>();
    private Mark mark = new Mark(0, 0);
    private Optional<String> oldCopy = Optional.empty();

    /** Reads the own journal of a host, and returns its size. */
    public long replay(Journal journal) throws StorageException {
      long[] bytes = new long[1];
      journal.replay((position, record) -> {
        bytes[0] += record.remaining();
        add(record);
      });
      return bytes[0];
    }

    /** Reads the next record of that journal. */
    public void add(ByteBuffer record) throws StorageException {
      try {
        Wire.decode(Wire.of(record), this::read).run();
      } catch (IllegalArgumentException e) {
        throw new StorageException("a record of the host cannot be read: " + e.getMessage(), e);
      }
    }

    private Runnable read(DataInputStream in) throws IOException {
      int tag = in.readUnsignedByte();
      if (tag == 'D') {
        Changes changes = Changes.readFrom(in);
        return () -> entries.merge(changes);
      } else if (tag == 'C') {
        Created replica = new Created(in.readLong(), in.readUTF(), new Incarnation(in.readLong()));
        return () -> created.put(replica.number(), replica);
      } else if (tag == 'E') {
        long number = in.readLong();
        return () -> erase(number);
      } else if (tag == 'U') {
        long number = in.readLong();
        Unloaded rest =
            new Unloaded(in.readLong(), InstanceId.of(in.readLong()), in.readBoolean(), List.of());
        in.readInt();
        Stored stored = new Stored(rest, Wire.size(in));
        return () -> unloaded.put(number, stored);
      } else if (tag == 'L') {
        long number = in.readLong();
        return () -> unloaded.remove(number);
      } else if (tag == 'M') {
        Mark found = new Mark(in.readLong(), in.readLong());
        return () -> mark = found;
      } else if (tag == 'O') {
        String why = in.readUTF();
        return () -> oldCopy = Optional.of(why);
      }
      throw new IOException("no record has the tag " + tag);
    }

    private void erase(long number) {
      created.remove(number);
      unloaded.remove(number);
    }

    public Entries entries() {
      return entries;
    }

    /** Empty unless the replica with that number has a store here. */
    public Optional<Incarnation> storeOf(long number) {
      return Optional.ofNullable(created.get(number)).map(Created::incarnation);
    }

    /** The stores of the replicas that a start would keep, by their numbers. */
    public SortedMap<Long, StoreIdentity> stores() {
      SortedMap<Long, StoreIdentity> stores = new TreeMap<>();
      entries.groups().forEach(group -> group.layout().all().forEach(copy -> storeOf(copy.number())
          .ifPresent(store ->
              stores.put(copy.number(), new StoreIdentity(group.cluster(), copy.id(), store)))));
      return stores;
    }

    /** Whether the host has found out that it has forgotten votes. */
    public boolean isOldCopy() {
      return oldCopy.isPresent();
    }
  }

  HostRecords(HostContext context) {
    this.context = context;
    this.rewriteAt = LEAST_REWRITE.in(context.settings());
  }

  void replay() throws StorageException {
    bytes = content.replay(context.journal());
  }

  private static <T> byte[] record(char tag, T value, Wire.Writer<T> writer) {
    return Wire.encode(value, (same, out) -> {
      out.writeByte(tag);
      writer.write(same, out);
    });
  }

  private static byte[] record(Created replica) {
    return record('C', replica, (same, out) -> {
      out.writeLong(same.number());
      out.writeUTF(same.group());
      out.writeLong(same.incarnation().number());
    });
  }

  private static byte[] record(long number, Stored stored) {
    return record('U', stored.rest(), (same, out) -> {
      Wire.unloading(number, out);
      out.writeLong(same.version());
      out.writeLong(same.decided().number());
      out.writeBoolean(same.led());
      out.writeInt(0); // e2ad90da takes it for other code than its own, and starts the replica
      Wire.size(stored.bytes(), out);
    });
  }

  private static byte[] record(Mark mark) {
    return record('M', mark, (same, out) -> {
      out.writeLong(same.number());
      out.writeLong(same.token());
    });
  }

  Entries entries() {
    return content.entries;
  }

  SortedMap<Long, Created> created() {
    return Collections.unmodifiableSortedMap(content.created);
  }

  Mark mark() {
    return content.mark;
  }

  Optional<String> oldCopy() {
    return content.oldCopy;
  }

  /** The entries change when that is durable: a removed replica must never be started again. */
  void merge(Changes changes, Runnable then) {
    append(record('D', changes, Changes::writeTo));
    merging++;
    afterSync(() -> {
      content.entries.merge(changes);
      merging--;
      rewriteIfLong();
      then.run();
    });
  }

  void add(Created replica, Runnable then) {
    content.created.put(replica.number(), replica);
    append(record(replica));
    afterSync(then);
  }

  void erased(long number) {
    content.erase(number);
    append(record('E', number, (same, out) -> out.writeLong(same)));
  }

  Optional<Stored> unloaded(long number) {
    return Optional.ofNullable(content.unloaded.get(number));
  }

  /** Without this record the replica would only start needlessly, so nothing waits for it. */
  void unloaded(long number, Unloaded rest, long stateBytes) {
    Stored stored = new Stored(rest, entries().has(Feature.UNLOADED_SIZES)
        ? OptionalLong.of(stateBytes) : OptionalLong.empty());
    content.unloaded.put(number, stored);
    append(record(number, stored));
    rewriteIfLong();
  }

  /** Before a replica starts, so that this is on disk before anything that it writes. */
  void loaded(long number) {
    if (content.unloaded.remove(number) != null) {
      append(record('L', number, Wire::unloading));
    }
  }

  void mark(Mark next, Runnable then) {
    content.mark = next;
    append(record(next));
    rewriteIfLong();
    afterSync(then);
  }

  void oldCopy(String why, Runnable then) {
    content.oldCopy = Optional.of(why);
    append(record('O', why, (same, out) -> out.writeUTF(same)));
    afterSync(then);
  }

  private void rewriteIfLong() {
    if (bytes < rewriteAt || merging > 0 || content.oldCopy.isPresent()) {
      return;
    }
    try {
      bytes = 0;
      long checkpoint = context.journal().appendCheckpoint(ByteBuffer.wrap(record(content.mark)));
      long version = -1;
      while (version < content.entries.version()) {
        Changes page = content.entries.after(version, GROUPS_PER_RECORD.in(context.settings()));
        append(record('D', page, Changes::writeTo));
        version = page.version();
      }
      content.created.values().forEach(replica -> append(record(replica)));
      content.unloaded.forEach((number, stored) -> append(record(number, stored)));
      rewriteAt = Math.max(LEAST_REWRITE.in(context.settings()), 2 * bytes);
      afterSync(() -> drop(checkpoint));
    } catch (StorageException e) {
      throw failure(e);
    }
  }

  private void drop(long checkpoint) {
    try {
      context.journal().dropBefore(checkpoint);
    } catch (StorageException e) {
      throw failure(e);
    }
  }

  private void append(byte[] record) {
    bytes += record.length;
    try {
      context.journal().append(ByteBuffer.wrap(record));
    } catch (StorageException e) {
      throw failure(e);
    }
  }

  /** Waits for the records of all replicas, too. */
  void afterSync(Runnable then) {
    context.journal().sync(new Journal.SyncListener() {
      @Override
      public void durable(long position) {
        context.environment().post(then);
      }

      @Override
      public void failed(StorageException cause) {
        context.environment().post(() -> {
          throw failure(cause);
        });
      }
    });
  }

  private static HostStoppedException failure(StorageException cause) {
    return new HostStoppedException(cause.getMessage(), cause);
  }
}
