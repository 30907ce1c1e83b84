package io.synod.storage.disk;

import io.synod.files.DiskFile;
import io.synod.files.ForwardingDisk;
import io.synod.files.ForwardingFile;
import io.synod.files.OsDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** The real disk, which can be made full, faulty, read-only or hanging. */
final class FaultyDisk extends ForwardingDisk {
  private volatile String failure = "";
  private volatile boolean forcesOnly;
  private volatile CountDownLatch gate = new CountDownLatch(0);
  private final AtomicInteger forces = new AtomicInteger();

  FaultyDisk() {
    super(new OsDisk());
  }

  /** Changes fail with this message; a write in progress is half done. */
  void fail(String words) {
    forcesOnly = false;
    failure = words;
  }

  /** From now on forces fail. */
  void failForces() {
    forcesOnly = true;
    failure = "Input/output error";
  }

  void heal() {
    failure = "";
  }

  /** Forces wait until this latch is released. */
  void hang(CountDownLatch until) {
    gate = until;
  }

  /** Forces of files and directories so far. */
  int forces() {
    return forces.get();
  }

  private void change(boolean force) throws IOException {
    if (force) {
      forces.incrementAndGet();
    }
    if (!failure.isEmpty() && (force || !forcesOnly)) {
      throw new IOException(failure);
    }
  }

  @Override
  protected DiskFile wrap(Path path, DiskFile file) {
    return new ForwardingFile(file) {
      @Override
      public void write(ByteBuffer from, long at) throws IOException {
        if (!failure.isEmpty()) {
          super.write(from.slice(from.position(), from.remaining() / 2), at);
        }
        change(false);
        super.write(from, at);
      }

      @Override
      public void force(boolean metadata) throws IOException {
        try {
          gate.await();
        } catch (InterruptedException e) {
          throw new IOException(e);
        }
        change(true);
        super.force(metadata);
      }
    };
  }

  @Override
  public DiskFile create(Path path) throws IOException {
    change(false);
    return super.create(path);
  }

  @Override
  public void move(Path from, Path to) throws IOException {
    change(false);
    super.move(from, to);
  }

  @Override
  public void delete(Path path) throws IOException {
    change(false);
    super.delete(path);
  }

  @Override
  public void forceDirectory(Path directory) throws IOException {
    change(true);
    super.forceDirectory(directory);
  }
}
