package io.synod.testkit.decorator;

import io.synod.api.effect.LogArchive;
import io.synod.api.effect.Snapshots;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotInfo;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Forwards all calls about snapshots. Subclasses override some of them. */
public abstract class ForwardingSnapshots implements Snapshots {
  protected final Snapshots inner;

  /** Forwards to {@code inner}. */
  protected ForwardingSnapshots(Snapshots inner) {
    this.inner = inner;
  }

  @Override
  public Optional<SnapshotInfo> newest() {
    return inner.newest();
  }

  @Override
  public Optional<String> refusalReason(long bytes) {
    return inner.refusalReason(bytes);
  }

  @Override
  public void captureFiles(int level) {
    inner.captureFiles(level);
  }

  @Override
  public void readLatest(Reader reader) {
    inner.readLatest(reader);
  }

  @Override
  public long rewrittenBytes() {
    return inner.rewrittenBytes();
  }

  @Override
  public LogArchive archive() {
    return inner.archive();
  }

  @Override
  public long readAheadBytes() {
    return inner.readAheadBytes();
  }

  @Override
  public Optional<UnfinishedCopy> unfinishedCopy() {
    return inner.unfinishedCopy();
  }

  @Override
  public long logMemory() {
    return inner.logMemory();
  }

  @Override
  public long logDiskSpace() {
    return inner.logDiskSpace();
  }

  @Override
  public double logShare() {
    return inner.logShare();
  }

  @Override
  public void write(InstanceId last, SnapshotContent content, Writing done) {
    inner.write(last, content, done);
  }

  @Override
  public void readChunk(InstanceId last, long offset, int maxBytes, Consumer<byte[]> then) {
    inner.readChunk(last, offset, maxBytes, then);
  }

  @Override
  public void keep(Set<InstanceId> copied) {
    inner.keep(copied);
  }

  @Override
  public void beginReceive(InstanceId last, long length) {
    inner.beginReceive(last, length);
  }

  @Override
  public void beginReceive(NodeId source, InstanceId last, long length) {
    inner.beginReceive(source, last, length);
  }

  @Override
  public void cancelReceive() {
    inner.cancelReceive();
  }

  @Override
  public void receiveChunk(byte[] bytes, Consumer<Long> then) {
    inner.receiveChunk(bytes, then);
  }

  @Override
  public void commitReceived(Consumer<Boolean> then) {
    inner.commitReceived(then);
  }

  @Override
  public void restoreLatest(Reader reader) {
    inner.restoreLatest(reader);
  }

  @Override
  public void restoreReceived(Reader reader) {
    inner.restoreReceived(reader);
  }

  @Override
  public void hash(SnapshotContent content, Consumer<String> then, Consumer<Throwable> failed) {
    inner.hash(content, then, failed);
  }

  @Override
  public boolean keepsDeletedFiles() {
    return inner.keepsDeletedFiles();
  }

  @Override
  public boolean isDiskFull() {
    return inner.isDiskFull();
  }
}
