package io.synod.storage.file;

import io.synod.files.Disk;
import io.synod.files.DiskFile;
import io.synod.security.SafeLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Prepares the file of the next segment in advance, on a separate thread. Its blocks are already
 * allocated and written, so a force does not change metadata and costs about half as much as for a
 * growing file. The files of dropped segments are used again, because writing zeros and deleting
 * files would delay the forces that commands wait for. Zeros are written only if there is no such
 * file, because Java has no portable way to reserve blocks.
 */
final class SegmentAllocator implements AutoCloseable {
  private static final int SLICE = 1 << 20;
  /**
   * Limits the amount of dirty zeros, so that they never delay the journal's own forces for long.
   */
  private static final int FORCED_TOGETHER = 4 << 20;
  /** More than one snapshot usually drops. */
  private static final int MAX_SPARE = 8;
  /** Files are kept only while there is disk space for this many more. */
  private static final int ROOM = 16;
  private static final SafeLog LOG = SafeLog.of(SegmentAllocator.class);

  private final Disk disk;
  private final StoreFiles files;
  private final long bytes;
  private final ExecutorService executor;
  /**
   * Used by the thread of the executor, and after its end by the thread that calls {@link #close}.
   */
  private final Deque<Path> spare = new ArrayDeque<>();
  private long spares;
  private volatile boolean closing;
  private Future<DiskFile> next;

  SegmentAllocator(Disk disk, StoreFiles files, long bytes, String node) {
    this.disk = disk;
    this.files = files;
    this.bytes = bytes;
    this.executor = Executors.newSingleThreadExecutor(task -> {
      Thread thread = new Thread(task, "synod-segments-" + node);
      thread.setDaemon(true);
      return thread;
    });
  }

  /** Starts to prepare the next segment. */
  void prepare() {
    next = executor.submit(this::allocate);
  }

  /**
   * Waits for the prepared file and returns it. It has at least {@code least} bytes, all allocated
   * and forced, and may hold an earlier segment. If the preparation failed, it is tried again,
   * because disk space may have become free.
   */
  DiskFile take(long least) throws IOException {
    DiskFile file = prepared();
    if (file == null) {
      file = allocate();
    }
    if (file.size() < least) {
      fill(file, file.size(), least);
    }
    return file;
  }

  private DiskFile prepared() throws IOException {
    try {
      return next.get();
    } catch (ExecutionException | CancellationException e) {
      LOG.info("cannot prepare {} in advance; the node tries again when it needs the file: {}",
          files.prepared(), e.getMessage());
      return null;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for " + files.prepared(), e);
    }
  }

  private DiskFile allocate() throws IOException {
    DiskFile file = open();
    try {
      if (file.size() < bytes) {
        fill(file, file.size(), bytes);
      }
      return file;
    } catch (IOException e) {
      file.close();
      disk.delete(files.prepared());
      throw e;
    }
  }

  private DiskFile open() throws IOException {
    Path old = spare.poll();
    if (old == null) {
      return disk.create(files.prepared());
    }
    disk.move(old, files.prepared());
    return disk.update(files.prepared());
  }

  private void fill(DiskFile file, long from, long to) throws IOException {
    ByteBuffer zeros = ByteBuffer.allocateDirect((int) Math.min(SLICE, to - from));
    for (long at = from; at < to; at += SLICE) {
      if (closing) {
        throw new IOException("the journal is being closed");
      }
      zeros.clear().limit((int) Math.min(zeros.capacity(), to - at));
      file.write(zeros, at);
      if ((at - from + SLICE) % FORCED_TOGETHER == 0) {
        file.force(true);
      }
    }
    file.force(true);
  }

  /**
   * Accepts dropped segments. Their files are used again or deleted later, in this order. Files
   * that cannot be renamed or deleted are handled again at the next start.
   */
  void release(List<Path> paths) {
    executor.execute(() -> paths.forEach(this::release));
  }

  private void release(Path path) {
    boolean hasSpace = hasSpace();
    if (!hasSpace) {
      deleteSpare();
    }
    if (!hasSpace || spare.size() == MAX_SPARE) {
      delete(path);
      return;
    }
    Path kept = files.spare(spares++);
    try {
      disk.move(path, kept);
      spare.add(kept);
    } catch (IOException e) {
      LOG.warn("{} is no longer needed but cannot be renamed; see that the user of this node may"
          + " write to the directory: {}", path, e.getMessage());
    }
  }

  private boolean hasSpace() {
    try {
      return disk.freeSpace(files.directory()) > ROOM * bytes;
    } catch (IOException e) {
      return false; // deleting is always safe
    }
  }

  private void deleteSpare() {
    spare.forEach(this::delete);
    spare.clear();
  }

  private void delete(Path path) {
    try {
      disk.delete(path);
    } catch (IOException e) {
      LOG.warn("{} is no longer needed but cannot be deleted; see that the user of this node may"
          + " write to the directory: {}", path, e.getMessage());
    }
  }

  /** Waits for the current operation, then removes prepared and spare files. */
  @Override
  public void close() {
    closing = true;
    executor.shutdown();
    try {
      while (!executor.awaitTermination(1, TimeUnit.MINUTES)) {
        LOG.warn("the node cannot stop yet: its disk has not answered for a minute ({})",
            files.directory());
      }
      deleteSpare();
      if (next != null) {
        next.get().close();
        disk.delete(files.prepared());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | IOException e) {
      LOG.debug("{} is left over, the next start removes it", files.prepared(), e);
    }
  }
}
