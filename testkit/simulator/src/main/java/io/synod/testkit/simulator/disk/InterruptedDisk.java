package io.synod.testkit.simulator.disk;

import io.synod.files.Disk;
import io.synod.files.DiskFile;
import io.synod.files.ForwardingDisk;
import io.synod.files.ForwardingFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/** Lets a process end before any change of its files. */
public final class InterruptedDisk extends ForwardingDisk {
  /** The message of {@link #after}. */
  public static final String NO_POWER = "the power is gone";

  /** Throws if the process ends here. */
  public interface Check {
    void run() throws IOException;
  }

  private final Check before;

  public InterruptedDisk(Disk disk, Check before) {
    super(disk);
    this.before = before;
  }

  /** Makes that many changes, and refuses all later ones. */
  public static Disk after(long changes, Disk disk) {
    AtomicLong left = new AtomicLong(changes);
    return new InterruptedDisk(disk, () -> {
      if (left.decrementAndGet() < 0) {
        throw new IOException(NO_POWER);
      }
    });
  }

  @Override
  public DiskFile create(Path path) throws IOException {
    before.run();
    return super.create(path);
  }

  @Override
  public void move(Path from, Path to) throws IOException {
    before.run();
    super.move(from, to);
  }

  @Override
  public void link(Path existing, Path name) throws IOException {
    before.run();
    super.link(existing, name);
  }

  @Override
  public void delete(Path path) throws IOException {
    before.run();
    super.delete(path);
  }

  @Override
  public void forceDirectory(Path directory) throws IOException {
    before.run();
    super.forceDirectory(directory);
  }

  @Override
  protected DiskFile wrap(Path path, DiskFile file) {
    return new ForwardingFile(file) {
      @Override
      public void write(ByteBuffer from, long at) throws IOException {
        before.run();
        super.write(from, at);
      }

      @Override
      public void truncate(long length) throws IOException {
        before.run();
        super.truncate(length);
      }

      @Override
      public void force(boolean metadata) throws IOException {
        before.run();
        super.force(metadata);
      }
    };
  }
}
