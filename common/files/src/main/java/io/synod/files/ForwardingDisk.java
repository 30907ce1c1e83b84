package io.synod.files;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Forwards all operations to another disk and wraps each file that it opens. Subclasses override
 * what else they change.
 */
public abstract class ForwardingDisk implements Disk {
  private final Disk disk;

  /** Forwards to {@code disk}. */
  protected ForwardingDisk(Disk disk) {
    this.disk = disk;
  }

  /** The file to use in place of {@code file}, which was just opened. */
  protected DiskFile wrap(Path path, DiskFile file) throws IOException {
    return file;
  }

  @Override
  public DiskFile read(Path path) throws IOException {
    return wrap(path, disk.read(path));
  }

  @Override
  public DiskFile update(Path path) throws IOException {
    return wrap(path, disk.update(path));
  }

  @Override
  public DiskFile create(Path path) throws IOException {
    return wrap(path, disk.create(path));
  }

  @Override
  public void move(Path from, Path to) throws IOException {
    disk.move(from, to);
  }

  @Override
  public void link(Path existing, Path name) throws IOException {
    disk.link(existing, name);
  }

  @Override
  public void delete(Path path) throws IOException {
    disk.delete(path);
  }

  @Override
  public void forceDirectory(Path directory) throws IOException {
    disk.forceDirectory(directory);
  }

  @Override
  public long freeSpace(Path directory) throws IOException {
    return disk.freeSpace(directory);
  }
}
