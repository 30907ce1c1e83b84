package io.synod.runtime.node;

import io.synod.api.effect.Snapshots;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotInfo;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;

/** State machine and snapshots of a {@link Rehearsal}, whose log is too short for a snapshot. */
final class NoState implements StateMachine, Snapshots {
  @Override
  public byte[] apply(Context context, ByteBuffer command) {
    return new byte[0];
  }

  @Override
  public byte[] query(ByteBuffer query) {
    return new byte[0];
  }

  @Override
  public SnapshotContent snapshot() {
    return out -> {};
  }

  @Override
  public void restore(InputStream snapshot) {}

  @Override
  public Optional<SnapshotInfo> newest() {
    return Optional.empty();
  }

  @Override
  public void write(InstanceId last, SnapshotContent content, Writing then) {}

  @Override
  public void readChunk(InstanceId last, long offset, int maxBytes, Consumer<byte[]> then) {}

  @Override
  public void beginReceive(InstanceId last, long length) {}

  @Override
  public void receiveChunk(byte[] bytes, Consumer<Long> then) {}

  @Override
  public void commitReceived(Consumer<Boolean> then) {}

  @Override
  public void restoreLatest(Reader reader) {}
}
