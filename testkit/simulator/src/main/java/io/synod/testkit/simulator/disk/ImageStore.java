package io.synod.testkit.simulator.disk;

import io.synod.api.model.InstanceId;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.StorageException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The snapshots of a simulated disk as a store, for one run. Only the newest outlasts a crash. */
public final class ImageStore implements SnapshotStore {
  private final SimulatedDisk disk;
  private final Runnable crashPoint;
  private final TreeMap<InstanceId, SnapshotImage> images = new TreeMap<>();
  private final Set<InstanceId> unfinished = new TreeSet<>();

  /** {@code crashPoint} is called immediately before and after a commit. */
  public ImageStore(SimulatedDisk disk, Runnable crashPoint) {
    this.disk = disk;
    this.crashPoint = crashPoint;
    seeDamage();
  }

  /** A fault replaces the newest image at any time. */
  private void seeDamage() {
    Optional.ofNullable(disk.snapshot()).ifPresent(image -> images.put(image.last(), image));
  }

  @Override
  public Optional<SnapshotInfo> newest() {
    return Optional.ofNullable(images.lastEntry()).map(newest -> newest.getValue().info());
  }

  @Override
  public Sink create(InstanceId last) {
    if (!unfinished.add(last)) { // the file store would write both into one file
      throw new IllegalStateException("two snapshots as of " + last + " are written at a time");
    }
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    return new Sink() {
      @Override
      public OutputStream stream() {
        return content;
      }

      @Override
      public SnapshotInfo commit() {
        SnapshotImage image = SnapshotImage.of(last, content.toByteArray());
        crashPoint.run();
        disk.snapshot(image);
        images.put(last, image);
        crashPoint.run();
        return new SnapshotInfo(last, content.size());
      }

      @Override
      public void close() {
        unfinished.remove(last);
      }
    };
  }

  @Override
  public InputStream openNewest() throws StorageException {
    seeDamage();
    SnapshotImage newest = images.lastEntry().getValue();
    return new ByteArrayInputStream(newest.bytes(), 0, newest.verified());
  }

  @Override
  public int read(InstanceId last, long offset, ByteBuffer into) throws StorageException {
    seeDamage();
    SnapshotImage image = images.get(last);
    if (image == null) {
      return -1;
    }
    long left = Math.max(0, image.info().length() - offset);
    byte[] part = image.part(offset, (int) Math.min(into.remaining(), left));
    into.put(part);
    return part.length;
  }

  @Override
  public void delete(InstanceId last) {
    crashPoint.run();
    seeDamage();
    images.remove(last);
    disk.fallBackTo(images.isEmpty() ? null : images.lastEntry().getValue());
  }

  @Override
  public void deleteOlderThan(InstanceId last) {
    images.keySet().removeIf(older -> older.before(last) && older.before(images.lastKey()));
  }

  @Override
  public void close() {}
}
