package io.synod.testkit.simulator.node;

import io.synod.api.effect.Snapshots;
import io.synod.api.model.InstanceId;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotInfo;
import io.synod.testkit.simulator.disk.CorruptionFoundException;
import io.synod.testkit.simulator.disk.SimulatedDisk;
import io.synod.testkit.simulator.disk.SnapshotImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The snapshots of one run of a node on its simulated disk. Their content is written when the
 * background work ends, after the state has changed, so that an inconsistent view is detected.
 */
public final class SimulatedSnapshots implements Snapshots {
  private final SimulatedDisk disk;
  private final Later later;
  private final Runnable crashPoint;
  private final long logMemory;
  private final Map<InstanceId, SnapshotImage> kept = new TreeMap<>();
  private ByteArrayOutputStream receiving;
  private InstanceId receivingLast = InstanceId.NONE;

  /** Runs a task as a turn of this run after a delay. */
  public interface Later {
    void run(long delay, Runnable turn);
  }

  /** {@code crashPoint} is called immediately before and after a snapshot becomes the newest. */
  public SimulatedSnapshots(SimulatedDisk disk, Later later, Runnable crashPoint, long logMemory) {
    this.logMemory = logMemory;
    this.disk = disk;
    this.later = later;
    this.crashPoint = crashPoint;
  }

  @Override
  public Optional<SnapshotInfo> newest() {
    return Optional.ofNullable(disk.snapshot()).map(SnapshotImage::info);
  }

  @Override
  public long logMemory() {
    return logMemory;
  }

  @Override
  public void write(InstanceId last, SnapshotContent content, Writing done) {
    later.run(disk.background(1 << 16), () -> {
      if (disk.snapshotFails()) {
        done.failed("a fault of the run", new IOException("a fault of the run"));
        return;
      }
      SnapshotImage complete = SnapshotImage.of(last, bytes(content));
      becomeNewest(complete);
      done.written(complete.info());
    });
  }

  private void becomeNewest(SnapshotImage complete) {
    crashPoint.run();
    disk.snapshot(complete);
    crashPoint.run();
  }

  private static byte[] bytes(SnapshotContent content) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      content.writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }

  @Override
  public void readChunk(
      InstanceId last, long offset, int maxBytes, Consumer<byte[]> then) {
    later.run(disk.background(maxBytes), () -> {
      SnapshotImage held = kept.getOrDefault(last, disk.snapshot());
      boolean there = held != null && held.last().equals(last);
      then.accept(there ? part(held, offset, maxBytes) : null);
    });
  }

  @Override
  public void keep(Set<InstanceId> copied) {
    Optional.ofNullable(disk.snapshot()).ifPresent(newest -> kept.put(newest.last(), newest));
    kept.keySet().retainAll(copied);
  }

  private static byte[] part(SnapshotImage held, long offset, int maxBytes) {
    try {
      return held.part(offset, maxBytes);
    } catch (CorruptionFoundException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void beginReceive(InstanceId last, long length) {
    receiving = new ByteArrayOutputStream();
    receivingLast = last;
  }

  @Override
  public void receiveChunk(byte[] bytes, Consumer<Long> then) {
    ByteArrayOutputStream into = receiving;
    later.run(disk.background(bytes.length), () -> {
      into.writeBytes(bytes);
      then.accept((long) into.size());
    });
  }

  @Override
  public void commitReceived(Consumer<Boolean> then) {
    ByteArrayOutputStream received = receiving;
    InstanceId last = receivingLast;
    later.run(disk.background(1 << 16), () -> {
      SnapshotImage whole = SnapshotImage.received(last, received.toByteArray());
      if (whole != null) {
        becomeNewest(whole);
      }
      then.accept(whole != null);
    });
  }

  @Override
  public void restoreLatest(Reader reader) {
    SnapshotImage newest = disk.snapshot();
    try {
      reader.read(new ByteArrayInputStream(newest.bytes(), 0, newest.verified()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
