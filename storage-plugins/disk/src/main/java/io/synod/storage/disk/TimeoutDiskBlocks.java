package io.synod.storage.disk;

import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.passive.ProcessNote;
import io.synod.api.storage.StorageException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Limits the waiting time for operations on the blocks of a disk. The operations run on a separate
 * thread, which a hanging disk may block forever. Until a hanging operation returns, its own area
 * stays locked, because its data may still be written.
 */
final class TimeoutDiskBlocks implements DiskBlocks {
  private final AbandonableThread thread;
  private final String place;
  private final Duration timeout;
  /** Used only by that thread. */
  private DiskBlocks opened;

  /** Opens the blocks. */
  interface Opening {
    /** May block for any time. */
    DiskBlocks open() throws StorageException;
  }

  private TimeoutDiskBlocks(String place, Duration timeout) {
    this.thread = new AbandonableThread(place, DiskPlugin.TIMEOUT.key());
    this.place = place;
    this.timeout = timeout;
  }

  /** Opens the blocks at {@code place}; fails if that takes longer than {@code timeout}. */
  static TimeoutDiskBlocks open(String place, Duration timeout, Opening opening)
      throws StorageException {
    TimeoutDiskBlocks timed = new TimeoutDiskBlocks(place, timeout);
    try {
      timed.call(() -> timed.opened = opening.open());
      return timed;
    } catch (StorageException | RuntimeException e) {
      timed.close();
      throw e;
    }
  }

  private <T> T call(Callable<T> operation) throws StorageException {
    return thread.call(timeout, operation);
  }

  @Override
  public String place() {
    return place;
  }

  @Override
  public Incarnation incarnation() {
    // No synchronization is needed: the blocks were complete before the other thread passed them
    // on.
    return opened.incarnation();
  }

  @Override
  public Map<NodeId, ByteBuffer> exchange(List<BlockWrite> blocks) throws StorageException {
    return call(() -> opened.exchange(blocks));
  }

  @Override
  public Optional<ByteBuffer> log(NodeId area, long generation, long from)
      throws StorageException {
    return call(() -> opened.log(area, generation, from));
  }

  @Override
  public void keepOnly(long generation) throws StorageException {
    call(() -> {
      opened.keepOnly(generation);
      return null;
    });
  }

  @Override
  public Optional<ClusterId> claim(ClusterId cluster) throws StorageException {
    return thread.call(timeout, () -> opened.claim(cluster));
  }

  @Override
  public Optional<ProcessNote> note() {
    return opened.note().map(note -> new TimeoutNote(note, thread, timeout));
  }

  @Override
  public void close() {
    thread.end(timeout, () -> {
      if (opened != null) {
        opened.close();
      }
    });
  }
}
