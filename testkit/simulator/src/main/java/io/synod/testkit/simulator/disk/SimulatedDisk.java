package io.synod.testkit.simulator.disk;

import io.synod.api.effect.EventLog;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Invariant;
import io.synod.api.model.NodeId;
import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.serving.space.DiskSpace;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import io.synod.testkit.simulator.world.TraceHash;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The disk of one node: a journal, the newest snapshot, and the identity of the store. Appended
 * records are in a cache until a force has completed. Volatile storage loses everything at a crash.
 * If the disk refuses a write, a {@link StorageException} ends the turn and the node stops, like a
 * real one.
 */
public final class SimulatedDisk implements RecordDisk {
  private final EventSimulator simulator;
  private final SeededRandom random;
  private final SeededRandom snapshots;
  private final boolean stable;
  private final DiskFaults faults;
  private JournalImage journal = new JournalImage();
  private Incarnation incarnation = Incarnation.FIRST_STORE;
  private long appended;
  private long durable;
  private long forcing;
  private long generation;
  private Force running;
  private long dropBefore;
  private boolean almostFull;
  private long room = Long.MAX_VALUE;
  private long size = Long.MAX_VALUE;
  private long longestForce;
  private long backgroundUntil;
  private long stalledUntil;
  private SnapshotImage snapshot;
  private Optional<SimulatedFiles> files = Optional.empty();

  public SimulatedDisk(EventSimulator simulator, String name, boolean stable, DiskFaults faults) {
    this.simulator = simulator;
    this.random = simulator.stream("disk " + name);
    this.snapshots = simulator.stream("snapshots " + name);
    this.stable = stable;
    this.faults = faults;
  }

  /** Opens the store; returns true if this has created it. */
  public boolean open() {
    if (!incarnation.equals(Incarnation.FIRST_STORE)) {
      return false;
    }
    incarnation = new Incarnation(1 + random.nextLong(Long.MAX_VALUE - 1));
    return true;
  }

  /** A copy of all files at this moment. */
  public Copy copy() {
    return new Copy(incarnation, journal.copy(), snapshot, files.map(SimulatedFiles::copy));
  }

  /** Replaces everything by that copy; the node must be down. */
  public void restore(Copy copy) {
    wipe();
    incarnation = copy.incarnation;
    journal = copy.journal.copy();
    // Records that were not forced when the copy was made may be missing.
    journal.crash(random, faults);
    snapshot = copy.snapshot;
    files = copy.files.map(SimulatedFiles::copy);
  }

  /** A copy of all files at one moment. */
  public record Copy(Incarnation incarnation, JournalImage journal, SnapshotImage snapshot,
      Optional<SimulatedFiles> files) {}

  /** The files of a state on disk, and the log files. */
  public SimulatedFiles files() {
    files = files.or(() -> Optional.of(new SimulatedFiles()));
    return files.orElseThrow();
  }

  public Incarnation incarnation() {
    return incarnation;
  }

  /** Appends a record to the cache and returns its position. */
  @Override
  public long append(ByteBuffer record, boolean checkpoint) {
    take(record.remaining());
    journal.append(++appended, durable, checkpoint, record);
    return appended;
  }

  private void take(int bytes) {
    if (freeBytes() < bytes) {
      faults.counts().add(FaultKind.FULL_DISK);
      throw new UncheckedIOException(new DiskFaultException("no space is left on the disk"));
    }
    room -= room == Long.MAX_VALUE ? 0 : bytes;
  }

  /** No force ends within that time, also not the one that is under way. */
  public void stall(long nanos) {
    stalledUntil = simulator.now() + nanos;
    if (running != null) {
      running = new Force(running.listener, running.fails);
      complete(running, nanos);
    }
  }

  /** Limits the free space to {@code bytes}. */
  public void fill(int bytes) {
    room = bytes;
  }

  /** Until {@link #heal}, only a part of the reserve is free. No write fails. */
  public void fillToReserve() {
    almostFull = true;
  }

  public boolean isAlmostFull() {
    return almostFull;
  }

  /** Whether a fault limits the free space. */
  public boolean isLimited() {
    return freeBytes() != Long.MAX_VALUE;
  }

  /** The rules of real nodes for this disk, which is so small that its reserve has 1 to 8 kB. */
  public DiskSpace space(NodeId self, LongSupplier nanos) {
    long total = 1L << 13 + snapshots.nextInt(4);
    return new DiskSpace(
        self, new DiskSpace.Size(total, total / 32, false),
        () -> almostFull ? total / 8 : freeBytes(), nanos, EventLog.NONE);
  }

  /** Until {@link #heal}, journal and snapshot together may have so many bytes. */
  public void shrinkTo(long bytes) {
    size = bytes;
  }

  private long freeBytes() {
    return size == Long.MAX_VALUE ? room : Math.max(0,
        Math.min(room, size - journal.bytes() - (snapshot == null ? 0 : snapshot.bytes().length)));
  }

  /** Ends the lack of space. */
  public void free() {
    room = Long.MAX_VALUE;
  }

  /**
   * Forces all records appended so far; the listener is told each time the durable position rises.
   */
  @Override
  public void sync(ForceListener listener) {
    if (running != null) {
      return; // the listener asks again when this one ends
    }
    boolean writes = stable && durable < appended;
    forcing = appended;
    running = new Force(listener, writes && faults.fails(random));
    long latency =
        writes ? Math.max(faults.force(random), stalledUntil - simulator.now()) : 0;
    longestForce = Math.max(longestForce, latency);
    complete(running, latency);
  }

  private void complete(Force force, long delay) {
    long own = generation;
    simulator.after(delay, () -> {
      if (own == generation && force == running) {
        running = null;
        forced(force);
      }
    });
  }

  private void forced(Force force) {
    simulator.trace(TraceHash.mix(forcing, force.fails ? 1 : 0));
    if (force.fails) {
      force.listener.failed();
      return;
    }
    durable = forcing;
    journal.forced(durable);
    drop();
    force.listener.durable(durable);
  }

  /** Deletes everything before the last checkpoint, as soon as the checkpoint is forced. */
  @Override
  public void dropBeforeCheckpoint() {
    dropBefore(journal.lastCheckpoint());
  }

  /** The same for the checkpoint at that position. */
  void dropBefore(long position) {
    dropBefore = position;
    drop();
  }

  @Override
  public void read(long first, long last, Journal.Visitor visitor) throws StorageException {
    Invariant.check(last <= durable, "record %s is read, but only %s are durable", last, durable);
    for (long position = first; position <= last; position++) {
      visitor.record(position, journal.read(position));
    }
  }

  /** The position of the first record that a replay visits. */
  public long oldest() {
    return journal.oldest();
  }

  JournalImage journal() {
    return journal;
  }

  /** The size of the journal. */
  public long journalBytes() {
    return journal.bytes();
  }

  private void drop() {
    if (dropBefore > 0 && dropBefore <= durable) {
      journal.dropBefore(dropBefore);
      dropBefore = 0;
    }
  }

  /** Loses the data that a crash loses. */
  public void crash() {
    generation++;
    running = null;
    dropBefore = 0;
    if (stable) {
      journal.crash(random, faults);
      files.ifPresent(present -> present.crash(random));
    } else {
      wipe();
    }
  }

  /** Shortens a force that would take long, and ends the lack of space. */
  public void heal() {
    almostFull = false;
    free();
    size = Long.MAX_VALUE;
    if (running != null) {
      running = new Force(running.listener, false);
      complete(running, faults.latency(random));
    }
  }

  /** Deletes the store; the next opening creates a new one. */
  public void wipe() {
    journal.clear();
    snapshot = null;
    files = Optional.empty();
    incarnation = Incarnation.FIRST_STORE;
    appended = 0;
    durable = 0;
    forcing = 0;
  }

  /**
   * Reads all records back and removes a torn tail; the remaining records are durable afterwards.
   */
  public void replay(Consumer<ByteBuffer> visitor) throws StorageException {
    appended = journal.replay(visitor);
    durable = appended;
    forcing = appended;
  }

  /** Flips a bit of the journal, the snapshot or a live file; false if there is none yet. */
  public boolean flipBit() {
    if (files.isPresent() && random.nextBoolean() && files.get().flipLiveBit(random)) {
      return true;
    }
    if (snapshot != null && random.nextBoolean()) {
      snapshot = snapshot.flipped(random.nextInt(snapshot.bytes().length * 8));
      return true;
    }
    return journal.flip(random);
  }

  /** Loses a sector of the journal or of the snapshot; false if there is nothing to damage yet. */
  public boolean loseSector() {
    if (snapshot != null && random.nextBoolean()) {
      snapshot = snapshot.flipped(random.nextInt(snapshot.bytes().length * 8));
      return true;
    }
    return journal.loseSector(random);
  }

  public long durable() {
    return durable;
  }

  @Override
  public long appended() {
    return appended;
  }

  /** The number of records on the disk, including damaged ones. */
  int frames() {
    return journal.size();
  }

  public SnapshotImage snapshot() {
    return snapshot;
  }

  /** Adds a snapshot, atomically and durably; the newest one is that of the highest instance. */
  public void snapshot(SnapshotImage complete) {
    take(complete.bytes().length);
    if (snapshot == null || !complete.last().before(snapshot.last())) {
      snapshot = complete;
    }
  }

  /** The newest of the snapshots that a deletion has left; null if there is none. */
  void fallBackTo(SnapshotImage newest) {
    snapshot = newest;
  }

  /** Whether the state machine fails to write the next snapshot. */
  public boolean snapshotFails() {
    return faults.snapshotFails(snapshots);
  }

  /**
   * The time until an operation of {@code bytes} ends in the background, where operations run one
   * after the other.
   */
  public long background(int bytes) {
    long end = simulator.now() + faults.latency(random) + 10L * bytes;
    backgroundUntil = Math.max(end, backgroundUntil + 1);
    return backgroundUntil - simulator.now();
  }

  /** The duration of the longest force since the last call. */
  public long takeLongestForce() {
    long longest = longestForce;
    longestForce = 0;
    return longest;
  }

  /** Receives the results of forces, in the order of positions. */
  public interface ForceListener {
    /** Everything up to that position is durable. */
    void durable(long position);

    /** The journal must not be used any more. */
    void failed();
  }

  /** One force in progress. */
  private static final class Force {
    private final ForceListener listener;
    private final boolean fails;

    Force(ForceListener listener, boolean fails) {
      this.listener = listener;
      this.fails = fails;
    }
  }
}
