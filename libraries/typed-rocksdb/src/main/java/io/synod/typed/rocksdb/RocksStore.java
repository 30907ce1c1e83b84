package io.synod.typed.rocksdb;

import io.synod.api.replication.DiskStateMachine;
import io.synod.typed.bytes.Overlay;
import io.synod.typed.bytes.SortedBytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;

/**
 * The data of a {@link DiskStateMachine} in RocksDB. Changes collect in the heap until the end of a
 * batch. They also stay there while another thread writes a checkpoint, so no command waits for
 * a flush. For the state machine's thread. Errors are {@link UncheckedIOException}s.
 */
public final class RocksStore implements SortedBytes.Store {
  /** What a checkpoint has held back is written in such steps, to keep the turns short. */
  private static final long STEP_BYTES = 512 << 10;

  private final RocksBudget budget;
  private final StateDatabase database;
  private final Queue<Runnable> deletions = new ArrayDeque<>();
  private final EmptyRanges empty;
  private final Sweeper sweeper;
  private Overlay changes;
  private Optional<Running> checkpoint = Optional.empty();
  /** The bytes of changes at the end of the last batch. */
  private long held;
  /** What the budget knows of: these, and the changes before a checkpoint. */
  private long reported;

  /** The content at one moment, for any thread. The state machine must release it. */
  public record View(SortedBytes content, Runnable release) {}

  /** A checkpoint, and the changes before it that it must write first. */
  private record Running(Overlay before, FutureTask<DiskStateMachine.Remainder> task) {}

  public RocksStore(Path directory) throws IOException {
    this(directory, RocksBudget.PROCESS);
  }

  RocksStore(Path directory, RocksBudget budget) throws IOException {
    this(directory, budget, System::nanoTime);
  }

  RocksStore(Path directory, RocksBudget budget, LongSupplier nanos) throws IOException {
    this.budget = budget;
    this.database = new StateDatabase(directory, budget);
    this.changes = new Overlay(database);
    this.empty = new EmptyRanges(nanos);
    this.sweeper = new Sweeper(database, budget, nanos);
  }

  /** Unpacks the native library ahead. If that fails, the first opening tries again. */
  public static void warmUp() {
    whyUnusable(Path.of(System.getProperty("java.io.tmpdir")));
  }

  /** Why this process can open no store below that directory. Loads the native library. */
  public static Optional<String> whyUnusable(Path data) {
    try {
      RocksBudget.ofProcess();
      StateDatabase.loadLibrary(data);
      return Optional.empty();
    } catch (IllegalArgumentException | IOException e) {
      return Optional.of(e.getMessage());
    }
  }

  /** See {@link DiskStateMachine#isImmutable}. */
  public static boolean isImmutable(String file) {
    return isTable(file) || file.startsWith("OPTIONS-");
  }

  static boolean isTable(String file) {
    return file.endsWith(".sst");
  }

  @Override
  public byte[] get(byte[] key) {
    return changes.get(key);
  }

  @Override
  public void scan(byte[] from, byte[] to, BiPredicate<byte[], byte[]> more) {
    empty.scan(changes, from, to, more);
  }

  @Override
  public void put(byte[] key, byte[] value) {
    changes.put(key, value);
    if (value != null) {
      empty.filled(key);
    }
    long most = budget.heapOfOne(reported);
    if (changes.bytes() > most) {
      write(Math.max(0, most - STEP_BYTES));
    }
  }

  /** Frees the space of a range of keys that is never read or written again. */
  public void abandon(byte[] from, byte[] to) {
    changes.discard(from, to);
    deletions.add(() -> {
      database.deleteRange(from, to);
      sweeper.request();
    });
  }

  /** See {@link DiskStateMachine#reclaimSpace}, also for the thread. */
  public boolean reclaimSpace(long roomBytes, boolean diskIsFull) throws IOException {
    return sweeper.step(roomBytes, diskIsFull);
  }

  /** Throws the first error of the database, if there was one. */
  public void requireSound() {
    database.requireSound();
  }

  public void endOfBatch() {
    if (checkpoint.map(running -> running.task.isDone()).orElse(true)) {
      write(Math.max(0, held - STEP_BYTES));
    }
    held = changes.bytes();
    report(held + checkpoint.map(running -> running.before.bytes()).orElse(0L));
  }

  private void report(long bytes) {
    budget.holds(bytes - reported);
    reported = bytes;
  }

  private void write(long leftBytes) {
    checkpoint.ifPresent(running -> complete(running.task));
    changes.moveOver(database);
    checkpoint = Optional.empty();
    while (!deletions.isEmpty()) {
      deletions.remove().run();
    }
    database.take(changes, leftBytes);
  }

  /** See {@link DiskStateMachine#snapshotFiles}. */
  public DiskStateMachine.Remainder snapshotFiles(Path target) {
    write(Long.MAX_VALUE);
    Overlay before = changes;
    FutureTask<DiskStateMachine.Remainder> task =
        new FutureTask<>(() -> database.checkpoint(before, target));
    checkpoint = Optional.of(new Running(before, task));
    changes = new Overlay(before);
    return () -> complete(task).finish();
  }

  /** Runs the checkpoint, or waits for the thread that does. The result throws its failure. */
  private static DiskStateMachine.Remainder complete(FutureTask<DiskStateMachine.Remainder> task) {
    task.run();
    try {
      return task.get();
    } catch (ExecutionException e) {
      return () -> {
        throw new IOException(e.getCause().getMessage(), e.getCause());
      };
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while a checkpoint was written", e);
    }
  }

  public View view() {
    return database.view(stored -> changes.over(
        checkpoint.isPresent() ? checkpoint.get().before.over(stored) : stored));
  }

  public void close() {
    report(0);
    database.close();
  }
}
