package io.synod.testkit.decorator;

import io.synod.api.replication.LogicalState;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;

/** Forwards all calls to another state machine. Subclasses override some of them. */
public abstract class ForwardingMachine implements StateMachine {
  protected final StateMachine inner;

  /** Forwards to {@code inner}. */
  protected ForwardingMachine(StateMachine inner) {
    this.inner = inner;
  }

  @Override
  public byte[] apply(Context context, ByteBuffer command) {
    return inner.apply(context, command);
  }

  @Override
  public void endOfBatch(Context context) {
    inner.endOfBatch(context);
  }

  @Override
  public boolean isForMembers(byte[] command) {
    return inner.isForMembers(command);
  }

  @Override
  public byte[] admit(byte[] command) {
    return inner.admit(command);
  }

  @Override
  public Optional<byte[]> note(Cluster cluster) {
    return inner.note(cluster);
  }

  @Override
  public void applyNote(ByteBuffer note) {
    inner.applyNote(note);
  }

  @Override
  public byte[] query(ByteBuffer query) {
    return inner.query(query);
  }

  @Override
  public byte[] query(Context context, ByteBuffer query) {
    return inner.query(context, query);
  }

  @Override
  public OptionalLong nextDeadlineMillis(long timeMillis) {
    return inner.nextDeadlineMillis(timeMillis);
  }

  @Override
  public SnapshotContent snapshot() {
    return inner.snapshot();
  }

  @Override
  public Optional<LogicalState> logicalState(Context context) {
    return inner.logicalState(context);
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    inner.restore(snapshot);
  }
}
