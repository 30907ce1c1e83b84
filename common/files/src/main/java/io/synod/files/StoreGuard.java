package io.synod.files;

import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.security.Descriptors;
import io.synod.security.SafeLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Puts back the files of a running store that another program has deleted or replaced. Writes to a
 * deleted file succeed, so the loss would otherwise show at the next start, when the data is gone.
 * A thread looks at the names; a write makes no further system call. Thread-safe.
 */
public final class StoreGuard implements AutoCloseable {
  /** By directory. Static, like the locks of these directories. */
  private static final Map<Path, StoreGuard> OF_PROCESS = new ConcurrentHashMap<>();

  private static final SafeLog LOG = SafeLog.of(StoreGuard.class);

  /** Keeps an idle host with thousands of groups idle. */
  private static final int FILES_PER_SECOND = 500;

  /** Long enough for an alert. */
  private static final int WARNING_SECONDS = 900;

  /** A process that is about to be refused also holds the lock, but only for a moment. */
  private static final int CHECKS_FOR_SECOND_OWNER = 3;

  /** It holds at most this part of the descriptors, and half as many outside the journal. */
  private static final int PART = 8;
  private static final long MARGIN_BYTES = 256L << 20;

  /** What keeps other processes out of the directory. */
  public interface Claim {
    /** Tells other processes that this one runs with the directory. */
    void announce();

    boolean isIntact() throws IOException;

    /** Whether another process held the lock at the last call of {@link #isIntact}. */
    boolean isContested();

    /** Fails if the directory belongs to somebody else by now. */
    void renew() throws IOException;
  }

  /** Looks after files that are not written through a {@link Disk}. */
  public interface Part {
    /** Returns whether something was lost and is written again; throws if it stays lost. */
    boolean mend() throws IOException;
  }

  private final Disk disk;
  private final Path store;
  private final Claim claim;
  private final Optional<Object> device;
  private final Map<Path, HeldFile> files = new ConcurrentHashMap<>();
  private final Map<Path, Part> parts = new ConcurrentHashMap<>();
  private final AtomicInteger held = new AtomicInteger();
  private final AtomicLong secondsSinceRepair = new AtomicLong();
  private final CountDownLatch closed = new CountDownLatch(1);

  /** Taken after the lock of a file. The lock of the guard comes before both. */
  private final Object repairing = new Object();
  private volatile boolean running;
  private volatile Optional<Path> lastRepair = Optional.empty();
  private volatile Optional<String> loss = Optional.empty();
  private volatile Optional<String> secondOwner = Optional.empty();
  private int contestedChecks;

  private StoreGuard(Disk disk, Path store, Claim claim) {
    this.disk = disk;
    this.store = store;
    this.claim = claim;
    this.device = deviceOf(store);
  }

  /** For a store that was just locked. It repairs nothing before {@link #start}. */
  public static StoreGuard open(Disk disk, Path store, Claim claim) {
    StoreGuard guard = new StoreGuard(disk, store, claim);
    // Windows has no numbers for files, and does not let the store rename one that is held.
    if (disk instanceof OsDisk && guard.device.isPresent()) {
      guard.extendTo(store);
    }
    return guard;
  }

  private static Optional<Object> deviceOf(Path path) {
    try {
      return Optional.of(Files.getAttribute(path, "unix:dev"));
    } catch (NoSuchFileException e) {
      return Optional.ofNullable(path.getParent()).flatMap(StoreGuard::deviceOf);
    } catch (IOException | UnsupportedOperationException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Makes it the guard of that directory too, as the main store of a host locks all of it. */
  public void extendTo(Path directory) {
    OF_PROCESS.put(directory.toAbsolutePath(), this);
  }

  /** The guard of the open store that has this path, if it has one. */
  public static Optional<StoreGuard> of(Path path) {
    return Stream.iterate(path.toAbsolutePath(), Objects::nonNull, Path::getParent)
        .map(OF_PROCESS::get).filter(Objects::nonNull).findFirst();
  }

  public static Optional<StoreGuard> of(Storage storage) {
    return storage.filesDirectory().flatMap(StoreGuard::of);
  }

  /**
   * Guards the files with these names in a directory, if it is in a store with a guard. From now
   * on they must be written, renamed and deleted only through the result.
   */
  public static Disk over(Disk disk, Path directory, Predicate<String> names) {
    Optional<StoreGuard> guard = of(directory);
    if (guard.isEmpty()) {
      return disk;
    }
    Predicate<Path> needed =
        path -> directory.equals(path.getParent()) && names.test(path.getFileName().toString());
    try {
      for (Path path : Files.isDirectory(directory) ? Disk.list(directory) : List.<Path>of()) {
        if (needed.test(path) && !guard.get().files.containsKey(path)) {
          guard.get().keep(path);
        }
      }
    } catch (IOException e) {
      LOG.warn("the files in {} cannot be watched: {}", directory, e.toString());
    }
    return new GuardedDisk(disk, guard.get(), needed);
  }

  /** A copy must leave space for the writes that go on meanwhile. */
  public static void requireSpace(Disk disk, Path directory, long bytes) throws IOException {
    if (disk.freeSpace(directory) < bytes + Math.min(bytes, MARGIN_BYTES)) {
      throw new IOException("the disk has no space for it");
    }
  }

  /** Adds a check of that directory, or replaces the one before. */
  public void watch(Path directory, Part part) {
    parts.put(directory, part);
  }

  /** The store no longer needs this directory. */
  public void forgetAll(Path directory) throws IOException {
    parts.keySet().removeIf(path -> path.startsWith(directory));
    for (Path path : files.keySet()) {
      if (path.startsWith(directory)) {
        forget(path);
      }
    }
  }

  HeldFile file(Path path) {
    return files.computeIfAbsent(path, name -> new HeldFile(name, held));
  }

  boolean mayHold(Path path) {
    int part = store.equals(path.getParent()) ? PART : 2 * PART;
    return closed.getCount() > 0 && held.get() < Descriptors.ofProcess().limit() / part;
  }

  void keep(Path path) throws IOException {
    file(path).hold(mayHold(path));
  }

  void forget(Path path) throws IOException {
    HeldFile file = files.remove(path);
    if (file != null) {
      file.release();
    }
  }

  void move(Path from, Path to) throws IOException {
    HeldFile file = file(from);
    synchronized (file) {
      mend(from);
      disk.move(from, to);
      files.put(to, file);
      files.remove(from);
      file.renamed(to);
    }
  }

  /** Fails unless this process may change the directory. */
  void claim() throws IOException {
    if (running && !claim.isIntact()) {
      synchronized (repairing) {
        if (!device.equals(deviceOf(store))) {
          throw new IOException("another file system is mounted there now");
        } else if (!claim.isIntact()) {
          recreate(store);
          claim.renew();
          repaired(store);
        }
      }
    }
  }

  /** Before a file gets that name. */
  void prepare(Path path) throws IOException {
    claim();
    if (running) {
      recreate(path.toAbsolutePath().getParent());
    }
  }

  private void recreate(Path directory) throws IOException {
    if (Files.notExists(directory)) {
      OwnerOnlyFiles.restrict(disk.created(directory));
    }
  }

  /** Returns false if the file is in its place, but shorter than the store has made it. */
  boolean mend(Path path) throws IOException {
    HeldFile file = files.get(path);
    if (file == null || !running) {
      return true;
    }
    synchronized (file) {
      HeldFile.State state = file.state();
      if (state == HeldFile.State.GONE) {
        synchronized (repairing) {
          prepare(file.path());
          file.putBack(disk);
          repaired(file.path());
        }
      }
      return state != HeldFile.State.SHORTENED;
    }
  }

  private void repaired(Path path) {
    boolean known = recentRepair().isPresent();
    lastRepair = Optional.of(path);
    secondsSinceRepair.set(0);
    recentRepair().filter(any -> !known).ifPresent(LOG::warn);
  }

  private Optional<String> recentRepair() {
    return lastRepair.filter(last -> secondsSinceRepair.get() < WARNING_SECONDS)
        .map(last -> "files of the data directory were deleted or replaced while in use (such as "
            + last + "), and this process has written them again. Find the program that has"
            + " done it, and keep it out of synod.data");
  }

  /** What an operator must know, as of the last check. Does not block. */
  public Optional<String> warning() {
    return secondOwner.or(() -> loss).or(this::recentRepair);
  }

  /** Whether the last check has found a file that it cannot write again. Does not block. */
  public boolean isDamaged() {
    return loss.isPresent();
  }

  /** A node or host runs with this store from now on. */
  public synchronized void start() {
    running = closed.getCount() > 0;
    if (running) {
      claim.announce();
    }
  }

  /** Waits until the next {@link #check} is due; false if the store is closed instead. */
  public boolean awaitTurn() throws InterruptedException {
    int seconds = 1 + files.size() / FILES_PER_SECOND;
    secondsSinceRepair.addAndGet(seconds);
    return !closed.await(seconds, TimeUnit.SECONDS);
  }

  /** Looks at all files, and puts back what it can. Blocks. */
  public synchronized void check() {
    if (!running) {
      return;
    }
    List<String> losses = new ArrayList<>();
    attempt(store, losses, () -> {
      claim();
      files.keySet().forEach(path -> attempt(path, losses, () -> {
        if (!mend(path)) {
          throw new IOException("it is shorter than it was");
        }
        return false;
      }));
      parts.forEach((path, part) -> attempt(path, losses, part));
      return false;
    });
    Optional<String> now = losses.stream().findFirst();
    now.filter(any -> loss.isEmpty()).ifPresent(LOG::error);
    loss = now;
    noticeSecondOwner();
  }

  /** The warning stays, because only a start shows what the other process has done to the files. */
  private void noticeSecondOwner() {
    contestedChecks = claim.isContested() ? contestedChecks + 1 : 0;
    if (contestedChecks == CHECKS_FOR_SECOND_OWNER) {
      secondOwner = Optional.of("another process has locked the data directory " + store
          + ", probably a second node with the same volume. Stop that process. It may have damaged"
          + " the files, so take a backup now, and see 'A second owner' in docs/repair.md");
      secondOwner.ifPresent(LOG::error);
    }
  }

  private void attempt(Path path, List<String> losses, Part part) {
    try {
      if (part.mend()) {
        repaired(path);
      }
    } catch (StorageException e) {
      losses.add(e.getMessage());
    } catch (IOException | RuntimeException e) {
      losses.add("the file or directory " + path + " was deleted or changed while in use, and"
          + " cannot be written again (" + e.getMessage() + "). The next start may fail, so do not"
          + " stop this process: take a backup now, and see 'Deleted files' in docs/repair.md");
    }
  }

  /** Checks a last time. Call it while the store is still open. Idempotent. */
  @Override
  public synchronized void close() {
    check();
    running = false;
    closed.countDown();
    OF_PROCESS.values().removeIf(this::equals);
    for (Path path : files.keySet()) {
      try {
        forget(path);
      } catch (IOException e) {
        LOG.debug("{} was only read, and cannot be closed", path, e);
      }
    }
  }
}
