package io.synod.storage.file;

import io.synod.api.model.InstanceId;
import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.Disk;
import io.synod.files.DiskFile;
import io.synod.files.FilePool;
import io.synod.files.LogFiles;
import io.synod.files.Manifest;
import io.synod.files.OsDisk;
import io.synod.files.SnapshotFile;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads a node's directory without changing or locking it, and continues behind damage where that
 * is possible. Used by {@code log verify} and {@code log dump}. The node may be running: records
 * that it appends meanwhile may or may not be seen, and are never reported as damage. One
 * inspection by one thread; blocks.
 */
public final class JournalInspector {
  /** Receives what is found, in the order of positions; damage is reported where it occurs. */
  public interface Visitor {
    /** The snapshot that a journal with this first record needs; NONE if it needs none. */
    default InstanceId needsSnapshot(ByteBuffer first) {
      return InstanceId.NONE;
    }

    /** Called with an intact record; the bytes are valid during the call. */
    default void record(Entry entry, ByteBuffer bytes) throws StorageException {}

    /** Called with a damaged place. */
    default void damaged(Damaged place) throws StorageException {}
  }

  /**
   * The journal of another storage plugin; its stores have the same identity file and snapshots.
   */
  public interface OtherJournal {
    /** The plugin's name, as in the identity file of its stores. */
    String name();

    /**
     * Reads all records in order without changing anything; the node must not be running.
     *
     * @throws StorageException if the journal is damaged, or ends before the record
     *     {@code durable}
     */
    void read(Path directory, StoreIdentity identity, long durable, Journal.Visitor visitor)
        throws StorageException;
  }

  /**
   * The location of a record.
   *
   * @param position its number in the journal
   * @param offset where its frame starts in the file
   * @param length of its bytes, without the frame
   */
  public record Entry(long position, Path file, long offset, int length) {}

  /** A damaged place, with one sentence that says what is wrong. */
  public record Damaged(Path file, long offset, String what) {}

  /**
   * The result of an inspection.
   *
   * @param records number of intact records in the journal
   * @param snapshots number of intact snapshots
   * @param damaged number of damaged places in the journal and snapshots
   * @param tornTail whether bytes follow that were never reported durable; a start removes them
   */
  public record Report(
      StoreIdentity identity, long records, int snapshots, int damaged,
      Optional<Damaged> firstDamaged, boolean tornTail) {}

  private final Disk disk = new OsDisk();
  private final StoreFiles files;
  private final StoreIdentity identity;
  private final Visitor visitor;
  private final SegmentScanner scanner;
  private long records;
  private int snapshots;
  private int damages;
  private Damaged first;
  private boolean tornTail;
  private long expected;
  private long durable;
  private InstanceId needed = InstanceId.NONE;

  private JournalInspector(Path directory, StoreIdentity identity, Visitor visitor) {
    this.files = new StoreFiles(directory);
    this.identity = identity;
    this.visitor = visitor;
    this.scanner = new SegmentScanner(new Frames(identity));
  }

  private static JournalInspector ofStore(Path directory, String kind, Visitor visitor)
      throws StorageException {
    StoreFiles files = new StoreFiles(directory);
    if (!Files.exists(files.identity())) {
      throw new StorageException("directory " + directory
          + " holds no store (there is no file 'identity'): name the data directory of a node");
    }
    return new JournalInspector(directory, IdentityFile.ofStore(files.identity(), kind), visitor);
  }

  /**
   * Reads the directory of a replica in a host, which has no journal and no identity file. Empty if
   * it has no snapshot. Fails if the header of the newest one is damaged, or if it is older than
   * {@code needed}.
   */
  public static Optional<Report> inspectSnapshots(
      Path directory, InstanceId needed, Visitor visitor) throws StorageException {
    StoreFiles files = new StoreFiles(directory);
    Map.Entry<Long, Path> newest = Files.exists(directory) ? files.snapshots().lastEntry() : null;
    if ((newest == null ? 0 : newest.getKey()) < needed.number()) {
      throw FileErrorMessages.missing(files.snapshot(needed.number()), "the journal needs it");
    } else if (newest == null) {
      return Optional.empty();
    }
    try (DiskFile file = new OsDisk().read(newest.getValue())) {
      StoreIdentity owner = FileHeader.ownerOf(file, newest.getValue());
      return Optional.of(new JournalInspector(directory, owner, visitor).report());
    } catch (IOException e) {
      throw unreadable(newest.getValue(), e);
    }
  }

  /**
   * Reads everything in the directory. Fails only if the directory is no store or cannot be listed.
   *
   * @param others readers for journals that are not in segments
   */
  public static Report inspect(Path directory, List<OtherJournal> others, Visitor visitor)
      throws StorageException {
    for (OtherJournal other : others) {
      if (IdentityFile.isStore(new StoreFiles(directory).identity(), other.name())) {
        JournalInspector inspector = ofStore(directory, other.name(), visitor);
        inspector.journal(other);
        return inspector.report();
      }
    }
    JournalInspector inspector = ofStore(directory, FileStorage.KIND, visitor);
    inspector.journal();
    return inspector.report();
  }

  private Report report() throws StorageException {
    snapshots();
    return new Report(
        identity, records, snapshots, damages, Optional.ofNullable(first), tornTail);
  }

  private void journal(OtherJournal other) throws StorageException {
    Path directory = files.directory();
    try {
      other.read(directory, identity, slot().durable(), (position, bytes) -> {
        noteNeeded(bytes);
        records++;
        visitor.record(new Entry(position, directory, 0, bytes.remaining()), bytes);
      });
    } catch (StorageException e) {
      damaged(e, directory);
    }
  }

  private void noteNeeded(ByteBuffer record) {
    if (records == 0) {
      needed = visitor.needsSnapshot(record.duplicate());
    }
  }

  private void journal() throws StorageException {
    // Read before the segments are listed, so that records that become durable later are not
    // required.
    DurableEndFile.Slot slot = slot();
    TreeMap<Long, Path> segments = files.segments();
    // Read again afterwards: a running node may have dropped segments in between.
    expected = Math.max(slot.oldest(), slot().oldest());
    segments.headMap(expected).clear();
    if (slot == DurableEndFile.Slot.EMPTY && !segments.isEmpty()) {
      expected = segments.firstKey();
    }
    durable = slot.durable();
    for (Map.Entry<Long, Path> segment : segments.entrySet()) {
      Long next = segments.higherKey(segment.getKey());
      segment(segment.getValue(), segment.getKey(), next == null ? Long.MAX_VALUE : next);
    }
    if (expected <= durable) {
      damaged(files.segment(expected), 0, "records " + expected + " to " + durable
          + " were durable, but are missing");
    }
  }

  private DurableEndFile.Slot slot() throws StorageException {
    try {
      return DurableEndFile.peek(disk, files, identity);
    } catch (StorageException e) {
      if (first == null || !first.file.equals(files.durableEnd())) {
        damaged(e, files.durableEnd());
      }
      return DurableEndFile.Slot.EMPTY;
    }
  }

  private void segment(Path path, long firstRecord, long stop) throws StorageException {
    if (firstRecord > expected) {
      damaged(files.segment(expected), 0,
          "records " + expected + " to " + (firstRecord - 1) + " are missing");
      expected = firstRecord;
    }
    try (DiskFile file = disk.read(path)) {
      scanner.open(file, version(file, path), firstRecord);
      records(path, firstRecord, stop);
    } catch (StorageException e) {
      throw e;
    } catch (NoSuchFileException e) {
      if (slot().oldest() <= firstRecord) {
        damaged(path, 0, "it disappeared while the directory was read");
      }
      giveUp(stop);
    } catch (IOException e) {
      damaged(path, scanner.offset(), "it cannot be read: " + e.getMessage());
      giveUp(stop);
    }
  }

  /** Checks the header. If it is damaged, the records may still be intact. */
  private int version(DiskFile file, Path path) throws StorageException {
    try {
      return FileHeader.read(file, path, FileHeader.SEGMENT, identity).version();
    } catch (StorageException e) {
      damaged(e, path);
      return FileHeader.VERSION;
    }
  }

  private void records(Path path, long firstRecord, long stop) throws IOException {
    boolean lost = false;
    for (boolean on = scanner.next(); ; on = lost ? scanner.skipTo(expected) : scanner.next()) {
      if (on && scanner.kind() == Frames.MARK) {
        durable = Math.max(durable, scanner.position());
      } else if (on && belongs(lost, stop)) {
        visit(path);
        lost = false;
      } else if (expected >= stop || lost && !on || !lost && endsHere(stop)) {
        break;
      } else if (!lost && slot().oldest() > firstRecord) {
        // A running node has dropped the segment in the meantime, and uses its file again.
        giveUp(stop);
        return;
      } else if (!lost && cutShort()) {
        // The start of the next segment, or the end of the journal, shows what is missing.
        return;
      } else if (!lost) {
        damaged(path, scanner.offset(), "record " + expected + " is not whole");
        lost = true;
      }
    }
    if (lost) {
      giveUp(stop);
    }
  }

  private boolean belongs(boolean lost, long stop) {
    long position = scanner.position();
    return position < stop && (position == expected || lost && position > expected);
  }

  private void visit(Path path) throws StorageException {
    noteNeeded(scanner.payload());
    expected = scanner.position() + 1;
    records++;
    visitor.record(new Entry(scanner.position(), path, scanner.offset(), scanner.length()),
        scanner.payload());
  }

  /** Whether the last segment ends with a bad frame that was never reported durable. */
  private boolean endsHere(long stop) throws IOException {
    if (stop != Long.MAX_VALUE) {
      return false;
    }
    long offset = scanner.offset();
    boolean untouched = scanner.untouched();
    while (durable < expected && scanner.skipTo(expected)) {
      if (scanner.kind() == Frames.MARK) {
        durable = Math.max(durable, scanner.position());
      }
    }
    scanner.seek(offset);
    tornTail = durable < expected && !untouched;
    return durable < expected;
  }

  /** Whether nothing follows in this segment, neither intact frames nor damaged ones. */
  private boolean cutShort() throws IOException {
    long offset = scanner.offset();
    boolean nothing = scanner.untouched() && !scanner.skipTo(expected);
    scanner.seek(offset);
    return nothing;
  }

  /** Skips the rest of a segment, which is reported as damaged. */
  private void giveUp(long stop) {
    expected = stop == Long.MAX_VALUE ? Math.max(expected, durable + 1) : stop;
  }

  private void snapshots() throws StorageException {
    TreeMap<Long, Path> found = files.snapshots();
    if (found.isEmpty() ? needed.number() > 0 : found.lastKey() < needed.number()) {
      damaged(files.snapshot(needed.number()), 0, "it is missing, but the journal needs it: it"
          + " holds all that was applied up to instance " + needed);
    }
    for (Map.Entry<Long, Path> snapshot : found.entrySet()) {
      Path path = snapshot.getValue();
      try (SnapshotReader reader =
          SnapshotReader.open(disk, path, identity, snapshot.getKey())) {
        reader.verify();
        if (snapshot.getKey().equals(found.lastKey())) {
          stateFiles(reader, path);
          logFiles(InstanceId.of(snapshot.getKey()));
        }
        snapshots++;
      } catch (StorageException e) {
        // A running node may have deleted it in the meantime.
        if (Files.exists(path)) {
          damaged(e, path);
        }
      }
    }
  }

  private void stateFiles(SnapshotReader reader, Path snapshot) throws StorageException {
    FilePool pool = FilePool.in(files.directory(), disk);
    Manifest manifest;
    try {
      manifest = Manifest.take(new BufferedInputStream(reader.stream()));
    } catch (IOException e) {
      throw unreadable(snapshot, e);
    }
    int before = damages;
    for (SnapshotFile file : manifest.files()) {
      try {
        pool.check(file);
      } catch (IOException e) {
        if (Files.exists(snapshot)) { // otherwise a running node has deleted both
          damaged(unreadable(pool.of(file), e), pool.of(file));
        }
      }
    }
    try {
      pool.checkContent(manifest);
    } catch (IOException e) {
      if (damages == before && Files.exists(snapshot)) {
        damaged(unreadable(snapshot, e), snapshot);
      }
    }
  }

  private void logFiles(InstanceId snapshot) throws StorageException {
    try {
      for (var file : LogFiles.check(files.directory(), snapshot).entrySet()) {
        damaged(file.getKey(), 0, file.getValue());
      }
    } catch (IOException e) {
      throw unreadable(files.directory().resolve(LogFiles.NAME), e);
    }
  }

  private static StorageException unreadable(Path path, IOException cause) {
    return cause instanceof StorageException known
        ? known : FileErrorMessages.unreadable(path, cause);
  }

  private void damaged(StorageException cause, Path path) throws StorageException {
    damaged(path, cause instanceof CorruptionException d ? d.offset() : 0, cause.getMessage());
  }

  private void damaged(Path path, long offset, String what) throws StorageException {
    Damaged place = new Damaged(path, offset, what);
    damages++;
    first = first == null ? place : first;
    visitor.damaged(place);
  }
}
