package io.synod.files;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A file that a running store needs. The system keeps the content of a deleted file while it is
 * open, so it can be written again under its name. Thread-safe.
 */
final class HeldFile {
  private static final int PIECE = 1 << 20;

  /** A start deletes files with such names. */
  private static final String COPY = "journal-restored.tmp";

  /** Opens a file for writing. */
  interface Opener {
    DiskFile open(Path path) throws IOException;
  }

  enum State { IN_PLACE, GONE, SHORTENED }

  private final List<Writer> writers = new ArrayList<>();
  private final AtomicInteger held;
  private Path path;

  /** Null if there was no descriptor to spare. No channel, because an interrupt would close it. */
  private RandomAccessFile content;

  /** Null while the store does not need the file. */
  private Object key;
  private long length;
  /** Later writes may give it its length back, but not its content. */
  private boolean wasShortened;

  /** {@code held} counts the descriptors of all files. */
  HeldFile(Path path, AtomicInteger held) {
    this.path = path;
    this.held = held;
  }

  synchronized Path path() {
    return path;
  }

  synchronized void renamed(Path to) throws IOException {
    path = to;
    wasShortened = false; // the store renames only files that are new, or whose content is obsolete
    hold(content != null);
  }

  /** Takes what has the name now for the right file. */
  synchronized void hold(boolean open) throws IOException {
    BasicFileAttributes now = Files.readAttributes(path, BasicFileAttributes.class);
    RandomAccessFile next = open ? new RandomAccessFile(path.toFile(), "r") : null;
    release();
    content = next;
    held.addAndGet(open ? 1 : 0);
    key = now.fileKey();
    length = now.size();
  }

  synchronized void release() throws IOException {
    key = null;
    try (RandomAccessFile old = content) {
      content = null;
      held.addAndGet(old == null ? 0 : -1);
    }
  }

  /** The result goes on in the copy if the file is put back. */
  synchronized DiskFile open(Opener first, Opener again, boolean mayHold) throws IOException {
    Writer writer = new Writer(first.open(path), again);
    try {
      hold(mayHold || content != null); // an overlay file system may have just made a copy
    } catch (IOException e) {
      writer.close();
      throw e;
    }
    writers.add(writer);
    return writer;
  }

  synchronized State state() throws IOException {
    if (key == null) {
      return State.IN_PLACE;
    }
    try {
      BasicFileAttributes now = Files.readAttributes(path, BasicFileAttributes.class);
      // Some file systems keep the number of a file only while it is open.
      if ((content != null || !writers.isEmpty()) && !key.equals(now.fileKey())) {
        return State.GONE;
      }
      length = Math.max(length, now.size());
      wasShortened |= now.size() < length;
      return wasShortened ? State.SHORTENED : State.IN_PLACE;
    } catch (NoSuchFileException e) {
      return State.GONE;
    }
  }

  /** Writes the file again, durably. One file of a directory at a time. */
  synchronized void putBack(Disk disk) throws IOException {
    if (content == null) {
      throw new IOException("ulimit -n is too low to keep all files open");
    } else if (wasShortened || content.length() < length) {
      throw new IOException("it was also shortened");
    }
    StoreGuard.requireSpace(disk, path.getParent(), content.length());
    Path copy = path.resolveSibling(COPY);
    List<DiskFile> toClose = new ArrayList<>();
    try {
      copyTo(disk, copy);
      for (Writer writer : writers) {
        toClose.add(writer.again.open(copy));
      }
      disk.moveDurably(copy, path);
      hold(true);
      for (int i = 0; i < writers.size(); i++) {
        writers.get(i).file = toClose.set(i, writers.get(i).file);
      }
    } finally {
      for (DiskFile file : toClose) {
        file.close();
      }
      disk.delete(copy);
    }
  }

  private void copyTo(Disk disk, Path copy) throws IOException {
    try (DiskFile target = disk.create(copy)) {
      byte[] piece = new byte[PIECE];
      content.seek(0);
      for (int count = content.read(piece); count >= 0; count = content.read(piece)) {
        target.write(ByteBuffer.wrap(piece, 0, count), content.getFilePointer() - count);
      }
      target.force(true);
    }
  }

  /** Waits while the file is copied, so that the copy misses no write. */
  private final class Writer implements DiskFile {
    private final Opener again;
    private DiskFile file;

    Writer(DiskFile file, Opener again) {
      this.file = file;
      this.again = again;
    }

    @Override
    public void write(ByteBuffer from, long at) throws IOException {
      synchronized (HeldFile.this) {
        long end = at + from.remaining();
        file.write(from, at);
        length = Math.max(length, end);
      }
    }

    @Override
    public void read(ByteBuffer into, long at) throws IOException {
      synchronized (HeldFile.this) {
        file.read(into, at);
      }
    }

    @Override
    public long size() throws IOException {
      synchronized (HeldFile.this) {
        return file.size();
      }
    }

    @Override
    public void truncate(long to) throws IOException {
      synchronized (HeldFile.this) {
        length = Math.min(length, to);
        file.truncate(to);
      }
    }

    @Override
    public void force(boolean metadata) throws IOException {
      synchronized (HeldFile.this) {
        file.force(metadata);
      }
    }

    @Override
    public void close() throws IOException {
      synchronized (HeldFile.this) {
        writers.remove(this);
        file.close();
      }
    }
  }
}
