package io.synod.api.replication;

import io.synod.api.node.ClusterAccess;
import io.synod.api.node.NodeListener;
import io.synod.api.node.OpenWork;
import io.synod.api.storage.SnapshotContent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Forwards all calls of {@link StateMachine} to another one. A decorator extends it and overrides
 * some of them. That of a {@link DiskStateMachine} must implement this interface, too.
 *
 * <p>A node warns about other decorators that hide methods, but only if reflection finds the inner
 * machine in a field, also within a lambda, an {@code Optional}, an {@code AtomicReference}, an
 * array or a list of one. Otherwise nothing warns, and a backup of all groups may contain only a
 * part of a transaction.
 */
public abstract class ForwardingStateMachine implements StateMachine {
  /** For decorators. */
  protected ForwardingStateMachine() {}

  /** Receives the calls. */
  protected abstract StateMachine inner();

  @Override
  public byte[] apply(Context context, ByteBuffer command) {
    return inner().apply(context, command);
  }

  @Override
  public Extras extras() {
    return inner().extras();
  }

  @Override
  public void endOfBatch(Context context) {
    inner().endOfBatch(context);
  }

  @Override
  public boolean isForMembers(byte[] command) {
    return inner().isForMembers(command);
  }

  @Override
  public boolean freesSpace(byte[] command) {
    return inner().freesSpace(command);
  }

  @Override
  public byte[] admit(byte[] command) {
    return inner().admit(command);
  }

  @Override
  public Optional<byte[]> note(Cluster cluster) {
    return inner().note(cluster);
  }

  @Override
  public boolean awaitsNotes(Cluster cluster) {
    return inner().awaitsNotes(cluster);
  }

  @Override
  public Optional<byte[]> beforeDeletion() {
    return inner().beforeDeletion();
  }

  @Override
  public Optional<NodeListener> background(ClusterAccess replica) {
    return inner().background(replica);
  }

  @Override
  public OpenWork openWork(long nowMillis) {
    return inner().openWork(nowMillis);
  }

  @Override
  public Optional<byte[]> holdForBackup(long backup, Duration time) {
    return inner().holdForBackup(backup, time);
  }

  @Override
  public void applyNote(ByteBuffer note) {
    inner().applyNote(note);
  }

  @Override
  public Optional<byte[]> describeOrigin() {
    return inner().describeOrigin();
  }

  @Override
  public void acceptOrigin(byte[] ofCluster) {
    inner().acceptOrigin(ofCluster);
  }

  @Override
  public byte[] query(ByteBuffer query) {
    return inner().query(query);
  }

  @Override
  public byte[] query(Context context, ByteBuffer query) {
    return inner().query(context, query);
  }

  @Override
  public OptionalLong nextDeadlineMillis(long timeMillis) {
    return inner().nextDeadlineMillis(timeMillis);
  }

  @Override
  public SnapshotContent snapshot() {
    return inner().snapshot();
  }

  @Override
  public Optional<LogicalState> logicalState(Context context) {
    return inner().logicalState(context);
  }

  @Override
  public Optional<InputStream> openState(Context context) {
    return inner().openState(context);
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    inner().restore(snapshot);
  }
}
