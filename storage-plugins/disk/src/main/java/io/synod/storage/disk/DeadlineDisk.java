package io.synod.storage.disk;

import io.synod.files.Disk;
import io.synod.files.DiskFile;
import io.synod.files.ForwardingDisk;
import io.synod.files.ForwardingFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Begins no change after a deadline, even if an earlier part of the same step took too long. */
final class DeadlineDisk extends ForwardingDisk {
  private final WriteDeadline deadline;

  DeadlineDisk(Disk disk, WriteDeadline deadline) {
    super(disk);
    this.deadline = deadline;
  }

  @Override
  protected DiskFile wrap(Path path, DiskFile file) {
    return new ForwardingFile(file) {
      @Override
      public void write(ByteBuffer from, long at) throws IOException {
        deadline.check();
        super.write(from, at);
      }

      @Override
      public void truncate(long length) throws IOException {
        deadline.check();
        super.truncate(length);
      }
    };
  }

  @Override
  public DiskFile create(Path path) throws IOException {
    deadline.check();
    return super.create(path);
  }

  @Override
  public void move(Path from, Path to) throws IOException {
    deadline.check();
    super.move(from, to);
  }

  @Override
  public void delete(Path path) throws IOException {
    deadline.check();
    super.delete(path);
  }
}
