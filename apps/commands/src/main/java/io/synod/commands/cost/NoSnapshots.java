package io.synod.commands.cost;

import io.synod.api.effect.Snapshots;
import io.synod.api.model.InstanceId;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotInfo;
import java.util.Optional;
import java.util.function.Consumer;

/** A measurement is too short for a snapshot. */
final class NoSnapshots implements Snapshots {
  @Override
  public Optional<SnapshotInfo> newest() {
    return Optional.empty();
  }

  @Override
  public void restoreLatest(Snapshots.Reader reader) {}

  @Override
  public void write(InstanceId last, SnapshotContent content, Snapshots.Writing then) {
    throw unexpected();
  }

  @Override
  public void readChunk(InstanceId last, long offset, int maxBytes, Consumer<byte[]> then) {
    throw unexpected();
  }

  @Override
  public void beginReceive(InstanceId last, long length) {
    throw unexpected();
  }

  @Override
  public void receiveChunk(byte[] bytes, Consumer<Long> then) {
    throw unexpected();
  }

  @Override
  public void commitReceived(Consumer<Boolean> then) {
    throw unexpected();
  }

  private static IllegalStateException unexpected() {
    return new IllegalStateException("it needs a snapshot in a new cluster");
  }
}
