package io.synod.files;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Predicate;

/** Tells a {@link StoreGuard} what the store itself does to its files. */
final class GuardedDisk extends ForwardingDisk {
  private final Disk disk;
  private final StoreGuard guard;
  private final Predicate<Path> needed;

  GuardedDisk(Disk disk, StoreGuard guard, Predicate<Path> needed) {
    super(disk);
    this.disk = disk;
    this.guard = guard;
    this.needed = needed;
  }

  @Override
  public DiskFile read(Path path) throws IOException {
    try {
      return disk.read(path);
    } catch (NoSuchFileException e) {
      guard.mend(path);
      return disk.read(path);
    }
  }

  @Override
  public DiskFile update(Path path) throws IOException {
    return open(path, disk::update, disk::update);
  }

  @Override
  public DiskFile map(Path path) throws IOException {
    return open(path, disk::map, disk::map);
  }

  @Override
  public DiskFile direct(Path path) throws IOException {
    return open(path, disk::direct, disk::direct);
  }

  @Override
  public DiskFile create(Path path) throws IOException {
    guard.prepare(path);
    guard.forget(path);
    return open(path, disk::create, disk::update);
  }

  private DiskFile open(Path path, HeldFile.Opener first, HeldFile.Opener again)
      throws IOException {
    if (!needed.test(path)) {
      return first.open(path);
    }
    guard.mend(path);
    return guard.file(path).open(first, again, guard.mayHold(path));
  }

  @Override
  public void move(Path from, Path to) throws IOException {
    guard.prepare(to);
    guard.forget(to);
    if (needed.test(from) && needed.test(to)) {
      guard.move(from, to);
    } else {
      guard.forget(from);
      disk.move(from, to);
      if (needed.test(to)) {
        guard.keep(to);
      }
    }
  }

  @Override
  public void delete(Path path) throws IOException {
    guard.claim();
    guard.forget(path);
    disk.delete(path);
  }
}
