package io.synod.runtime.store;

import io.synod.api.model.InstanceId;
import io.synod.api.storage.ContentHash;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.Journal;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.api.transport.MessageCodec;
import io.synod.codec.KryoCodec;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Everything that a node reads from its store. Two stores with equal content have the same vote.
 *
 * @param snapshot the newest one
 * @param digest SHA-256 of the records and the snapshot
 */
public record StoreContent(
    StoreIdentity identity, long records, Optional<SnapshotInfo> snapshot, String digest) {

  /** Receives the bytes of the newest snapshot. */
  interface SnapshotVisitor {
    void snapshot(InstanceId last, InputStream content) throws IOException;
  }

  /** Reads a store that was just opened. Refuses one with which no node could start. */
  public static StoreContent read(Storage storage, Journal.Visitor records) throws IOException {
    return read(storage, records, (last, content) -> { });
  }

  static StoreContent read(Storage storage, Journal.Visitor records, SnapshotVisitor snapshots)
      throws IOException {
    Tally tally = new Tally(records);
    storage.journal().replay(tally);
    Optional<SnapshotInfo> newest = storage.snapshots().newest();
    if (newest.map(SnapshotInfo::last).orElse(InstanceId.NONE).before(tally.needed)) {
      throw new StorageException("a snapshot is missing: the journal needs the one as of instance "
          + tally.needed + " or a later one");
    }
    if (newest.isPresent()) {
      try (InputStream in = new DigestInputStream(storage.snapshots().openNewest(), tally.digest)) {
        snapshots.snapshot(newest.get().last(), in);
        in.transferTo(OutputStream.nullOutputStream());
      }
    }
    return new StoreContent(
        storage.identity(), tally.count, newest, HexFormat.of().formatHex(tally.digest.digest()));
  }

  /** Reads a journal whose records are not those of a replica, and so need no snapshot. */
  public static StoreContent read(StoreIdentity identity, Journal journal, Journal.Visitor records)
      throws StorageException {
    Tally tally = new Tally(records);
    journal.replay(tally::add);
    return new StoreContent(
        identity, tally.count, Optional.empty(), HexFormat.of().formatHex(tally.digest.digest()));
  }

  /** The content of a host that also has this replica. */
  public StoreContent and(StoreContent replica) {
    String both = digest + replica.digest + replica.snapshot.map(SnapshotInfo::last);
    return new StoreContent(identity, records + replica.records, snapshot, HexFormat.of()
        .formatHex(ContentHash.newDigest().digest(both.getBytes(StandardCharsets.UTF_8))));
  }

  /** Whether the other store has the same content. Storages may count lengths differently. */
  boolean isSameAs(StoreContent other) {
    return identity.equals(other.identity) && digest.equals(other.digest)
        && snapshot.map(SnapshotInfo::last).equals(other.snapshot.map(SnapshotInfo::last));
  }

  static DurableRecord decode(MessageCodec codec, long position, ByteBuffer bytes)
      throws StorageException {
    try {
      return codec.decodeRecord(bytes.duplicate());
    } catch (MessageCodec.MalformedException e) {
      throw new StorageException(
          "the record at position " + position + " cannot be read: " + e.getMessage(), e);
    }
  }

  private static final class Tally implements Journal.Visitor {
    private final Journal.Visitor next;
    private final MessageDigest digest;
    private InstanceId needed = InstanceId.NONE;
    private long count;

    Tally(Journal.Visitor next) {
      this.next = next;
      this.digest = ContentHash.newDigest();
    }

    @Override
    public void record(long position, ByteBuffer bytes) throws StorageException {
      if (count == 0) {
        needed = decode(new KryoCodec(), position, bytes).needsSnapshot();
      }
      add(position, bytes);
    }

    void add(long position, ByteBuffer bytes) throws StorageException {
      count++;
      digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, bytes.remaining()));
      digest.update(bytes.duplicate());
      next.record(position, bytes);
    }
  }
}
