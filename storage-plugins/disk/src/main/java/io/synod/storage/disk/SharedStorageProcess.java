package io.synod.storage.disk;

import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.passive.ProcessNote;
import io.synod.api.plugin.Plugins.PassiveClient;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import io.synod.passive.sharedstorage.LockRecord;
import io.synod.passive.sharedstorage.LockTimings;
import io.synod.passive.sharedstorage.SharedBlock;
import io.synod.passive.sharedstorage.SharedStorageAcceptor;
import io.synod.passive.sharedstorage.StorageOperation;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/**
 * One run of a process at a shared storage under a lease. It executes the operations of {@link
 * SharedStorageAcceptor} on files, each within its time limit, on a thread that a hanging disk may
 * block. No change begins after the time that the lease allows for it, even if an earlier part of
 * the same step has hung: {@link WriteDeadline} is checked immediately before each change.
 *
 * <p>A file of the process records whether its previous run ended cleanly. If it did not, this run
 * takes the lease and the area over before it relies on their content: by then the writes of the
 * previous run are complete, and what it left in the area is on the disk.
 */
final class SharedStorageProcess implements PassiveAcceptorStore {
  /** When the log is longer than this, its merged content replaces it. */
  private static final long LONG_LOG = 16L << 20;

  private final SharedStorageAddress where;
  private final LockTimings times;
  private final Duration timeout;
  private final AbandonableThread thread;
  private final WriteDeadline deadline = new WriteDeadline();
  private final LockRecord run;
  private final SharedStorageAcceptor steps;
  private SharedStorageFiles files;
  private LockRecord seen = LockRecord.NONE;
  private long compacted;
  private StorageException failure;

  /** Opens the files. */
  interface Opening {
    /** May block for any time. */
    SharedStorageFiles open(WriteDeadline guard) throws StorageException;
  }

  private SharedStorageProcess(Terms terms, PassiveClient use) {
    this.where = terms.where();
    this.times = terms.times();
    this.timeout = terms.timeout();
    this.thread = new AbandonableThread(
        where.path(), "write in its address, else " + DiskPlugin.TIMEOUT.key());
    this.run = new LockRecord(use.process(), new SecureRandom().nextLong(), 1, true);
    this.steps = new SharedStorageAcceptor(use.process(), run.run(), times);
  }

  /**
   * The conditions of use.
   *
   * @param timeout the time limit of operations that have no limit of their own
   */
  record Terms(SharedStorageAddress where, LockTimings times, Duration timeout) {}

  /** Opens the storage for a new run of the process. */
  static SharedStorageProcess open(Terms terms, Opening opening, PassiveClient use)
      throws StorageException {
    SharedStorageProcess store = new SharedStorageProcess(terms, use);
    try {
      store.begin(opening);
      return store;
    } catch (StorageException | RuntimeException e) {
      store.failed(e);
      store.close();
      throw e;
    }
  }

  private void begin(Opening opening) throws StorageException {
    files = withTimeout(() -> opening.open(deadline));
    LockRecord before = withTimeout(files.run()::read);
    write(timeout, files.run(), run);
    if (before.held()) {
      steps.take();
      move();
    }
  }

  @Override
  public Incarnation incarnation() {
    return files.incarnation();
  }

  @Override
  public List<DurableRecord> own() throws StorageException {
    var held = steps.area(System.nanoTime());
    return held.isPresent() ? held.get().own()
        : SharedBlock.of(withTimeout(files::records)).own();
  }

  @Override
  public Optional<ClusterId> claim(ClusterId cluster) throws StorageException {
    return Optional.of(thread.call(timeout, () -> files.claim(cluster)));
  }

  @Override
  public Optional<ProcessNote> note() {
    return Optional.of(new TimeoutNote(files.note(), thread, timeout));
  }

  @Override
  public MergedBlocks writeThenRead(BlockUpdate update) throws StorageException {
    return step(() -> steps.begin(update));
  }

  @Override
  public void prepareWrites() throws StorageException {
    step(steps::take);
  }

  private MergedBlocks step(Runnable begin) throws StorageException {
    if (failure != null) {
      throw new StorageException("the disk at " + where.path()
          + " has failed and must be opened again: " + failure.getMessage(), failure);
    }
    try {
      begin.run();
      return move();
    } catch (StorageException | RuntimeException e) {
      throw failed(e);
    }
  }

  private StorageException failed(Exception why) {
    steps.failed();
    deadline.end();
    failure = why instanceof StorageException known ? known
        : new StorageException("at the disk " + where.path() + ": " + why, why);
    return failure;
  }

  private MergedBlocks move() throws StorageException {
    long end = System.nanoTime() + times.timeLimit();
    while (true) {
      long now = System.nanoTime();
      StorageOperation operation = steps.next(now);
      if (operation instanceof StorageOperation.Done done) {
        return done.merged();
      } else if (now - end > 0) {
        throw new StorageException("the lease for writing to " + where.path() + " is not"
            + " available: " + seen.process() + " holds it");
      }
      deadline.set(steps.writableUntil(now));
      make(operation, now);
    }
  }

  private void make(StorageOperation operation, long now) throws StorageException {
    if (operation instanceof StorageOperation.Pause pause) {
      pause(now + pause.nanos());
    } else if (operation instanceof StorageOperation.ReadUnlocked readUnlocked) {
      steps.looked(withTimeout(() -> files.look(readUnlocked.votesFrom())));
    } else if (operation instanceof StorageOperation.ReadDurable) {
      steps.found(SharedBlock.of(withTimeout(files::durable)));
    } else if (operation instanceof StorageOperation.ReadLocked) {
      take();
    } else if (operation instanceof StorageOperation.Write write) {
      write(write.records());
    } else {
      makeOfRecord(operation, now);
    }
  }

  private void makeOfRecord(StorageOperation operation, long now) throws StorageException {
    if (operation instanceof StorageOperation.ReadLock) {
      seen = withTimeout(files.lease()::read);
      steps.foundLease(seen, now, System.nanoTime());
    } else if (operation instanceof StorageOperation.WriteLock lease) {
      write(where.write(), files.lease(), lease.record());
      steps.wroteLease(System.nanoTime());
    } else if (operation instanceof StorageOperation.ReadLockRequest) {
      steps.lockRequestRead(withTimeout(files.lockRequest()::read));
    } else if (operation instanceof StorageOperation.WriteLockRequest lockRequest) {
      write(timeout, files.lockRequest(), lockRequest.record());
      steps.lockRequestWritten(System.nanoTime());
    }
  }

  private static void pause(long end) throws StorageException {
    long left = end - System.nanoTime();
    while (left > 0) {
      LockSupport.parkNanos(left);
      if (Thread.currentThread().isInterrupted()) {
        throw new StorageException("interrupted while waiting for the lease for writing");
      }
      left = end - System.nanoTime();
    }
  }

  private void take() throws StorageException {
    List<DurableRecord> records = withTimeout(() -> files.take(run));
    steps.took(SharedBlock.of(records), System.nanoTime());
    compacted = 0;
    compactIfLong();
  }

  private void write(List<DurableRecord> records) throws StorageException {
    append(where.write(), records);
    if (!steps.wrote(System.nanoTime())) {
      throw new StorageException("a write to " + where.path() + " took longer than "
          + where.write().toMillis() + "ms (write of its address): whether it was done in time is"
          + " not known, and if that was all the longer the acceptor may have forgotten something");
    }
    compactIfLong();
  }

  /** No caller waits for this. If it is not done in time, the next holder of the lease does it. */
  private void compactIfLong() throws StorageException {
    long now = System.nanoTime();
    var held = steps.area(now);
    if (held.isPresent() && files.logBytes() > LONG_LOG + 2 * compacted) {
      deadline.set(steps.writableUntil(now));
      append(timeout, List.of(held.get().checkpoint()));
      compacted = files.logBytes();
    }
  }

  private void append(Duration inTime, List<DurableRecord> records) throws StorageException {
    thread.call(inTime, () -> {
      files.write(records);
      return null;
    });
  }

  private void write(Duration inTime, RegisterFile file, LockRecord record)
      throws StorageException {
    thread.call(inTime, () -> {
      file.write(record);
      return null;
    });
  }

  private <T> T withTimeout(Callable<T> operation) throws StorageException {
    return thread.call(timeout, operation);
  }

  /**
   * Releases the lease, so that no other process has to wait for its end, unless the outcome of a
   * write is unknown.
   */
  @Override
  public void close() {
    if (failure == null) {
      letGo();
    }
    deadline.end();
    thread.end(timeout, () -> {
      if (files != null) {
        files.close();
      }
    });
  }

  private void letGo() {
    try {
      long now = System.nanoTime();
      var release = steps.release(now);
      if (release.isPresent() && release.get() instanceof StorageOperation.WriteLock free) {
        deadline.set(steps.writableUntil(now));
        write(where.write(), files.lease(), free.record());
      }
      LockRecord ended = new LockRecord(run.process(), run.run(), 2, false);
      write(timeout, files.run(), ended);
      failed(new StorageException("it is closed"));
    } catch (StorageException | RuntimeException e) {
      failed(e);
    }
  }
}
