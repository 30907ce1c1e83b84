package io.synod.broadcast;

import io.synod.api.effect.Snapshots;
import io.synod.api.model.InstanceId;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotInfo;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Snapshots in memory; what is received is written when the test says so. */
public final class FakeSnapshots implements Snapshots {
  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private Optional<SnapshotInfo> newest = Optional.empty();
  private byte[] content = new byte[0];
  private Runnable pending;
  private Set<InstanceId> kept = Set.of();
  private long logDiskSpace = Long.MAX_VALUE;
  private long freeBytes = Long.MAX_VALUE;
  private long immutableBytes;
  private Optional<UnfinishedCopy> unfinished = Optional.empty();
  private int begun;
  private boolean committed;
  private boolean damaged;

  void have(long last, byte[] bytes) {
    newest = Optional.of(new SnapshotInfo(InstanceId.of(last), bytes.length));
    content = bytes;
  }

  /** The next commit finds a wrong checksum. */
  void damageNext() {
    damaged = true;
  }

  void fillDisk() {
    logDiskSpace = 0;
  }

  void free(long bytes) {
    freeBytes = bytes;
  }

  /** Its own snapshot consists of immutable files. */
  void haveFiles(int bytes) {
    have(1, new byte[bytes]);
    immutableBytes = bytes;
  }

  void unfinished(UnfinishedCopy copy) {
    unfinished = Optional.of(copy);
  }

  @Override
  public Optional<UnfinishedCopy> unfinishedCopy() {
    return unfinished;
  }

  @Override
  public long rewrittenBytes() {
    return content.length - immutableBytes;
  }

  @Override
  public Optional<String> refusalReason(long bytes) {
    return Optional.of("no space").filter(why -> bytes > freeBytes);
  }

  Set<InstanceId> kept() {
    return kept;
  }

  @Override
  public long logDiskSpace() {
    return logDiskSpace;
  }

  @Override
  public void keep(Set<InstanceId> copied) {
    kept = copied;
  }

  int begun() {
    return begun;
  }

  byte[] received() {
    return received.toByteArray();
  }

  /** The last write is on disk. */
  public void written() {
    Runnable done = pending;
    pending = null;
    done.run();
  }

  @Override
  public Optional<SnapshotInfo> newest() {
    return newest;
  }

  @Override
  public void readChunk(InstanceId last, long offset, int maxBytes, Consumer<byte[]> then) {
    boolean there = newest.map(s -> s.last().equals(last)).orElse(false);
    int end = (int) Math.min(content.length, offset + maxBytes);
    then.accept(there ? Arrays.copyOfRange(content, (int) offset, end) : null);
  }

  @Override
  public void beginReceive(InstanceId last, long length) {
    begun++;
    committed = false;
    received.reset();
  }

  @Override
  public void cancelReceive() {
    if (!committed) {
      received.reset();
    }
  }

  @Override
  public void receiveChunk(byte[] bytes, Consumer<Long> then) {
    received.writeBytes(bytes);
    pending = () -> then.accept((long) received.size());
  }

  @Override
  public void commitReceived(Consumer<Boolean> then) {
    boolean good = !damaged;
    committed = good;
    damaged = false;
    pending = () -> then.accept(good);
  }

  @Override
  public void write(InstanceId last, SnapshotContent what, Writing done) {
    throw new AssertionError("broadcast takes no snapshots");
  }

  @Override
  public void restoreLatest(Reader reader) {
    throw new AssertionError("broadcast restores nothing");
  }
}
