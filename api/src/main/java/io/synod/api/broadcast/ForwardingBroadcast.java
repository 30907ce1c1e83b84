package io.synod.api.broadcast;

import io.synod.api.event.BroadcastEvent;
import io.synod.api.event.ConsensusEvent;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.model.Ballot;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Reconfigure;
import io.synod.api.storage.DurableRecord;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;

/**
 * Forwards all calls to another total order broadcast, also those that later releases add.
 * A decorator extends it and overrides some of them.
 */
public abstract class ForwardingBroadcast implements TotalOrderBroadcast {
  /** Receives the calls. */
  protected final TotalOrderBroadcast inner;

  /** Forwards to {@code inner}. */
  protected ForwardingBroadcast(TotalOrderBroadcast inner) {
    this.inner = Objects.requireNonNull(inner, "inner");
  }

  @Override
  public SubmitResult broadcast(byte[] message) {
    return inner.broadcast(message);
  }

  @Override
  public SubmitResult broadcastFenced(byte[] message) {
    return inner.broadcastFenced(message);
  }

  @Override
  public void onEvent(Consumer<BroadcastEvent> receiver) {
    inner.onEvent(receiver);
  }

  @Override
  public void handle(ConsensusEvent event) {
    inner.handle(event);
  }

  @Override
  public void snapshotRestored() {
    inner.snapshotRestored();
  }

  @Override
  public void lead(boolean leading) {
    inner.lead(leading);
  }

  @Override
  public boolean leading() {
    return inner.leading();
  }

  @Override
  public InstanceId decided() {
    return inner.decided();
  }

  @Override
  public InstanceId delivered() {
    return inner.delivered();
  }

  @Override
  public InstanceId firstIndex() {
    return inner.firstIndex();
  }

  @Override
  public void recover(DurableRecord record) {
    inner.recover(record);
  }

  @Override
  public void start(InstanceId snapshot) {
    inner.start(snapshot);
  }

  @Override
  public void markDecided() {
    inner.markDecided();
  }

  @Override
  public void snapshotTaken(InstanceId last) {
    inner.snapshotTaken(last);
  }

  @Override
  public void onMessage(NodeId from, BroadcastMessage message) {
    inner.onMessage(from, message);
  }

  @Override
  public boolean continueFromSnapshotOf(Optional<NodeId> source) {
    return inner.continueFromSnapshotOf(source);
  }

  @Override
  public void onDecisions(NodeId from, Ballot ballot, InstanceId decided) {
    inner.onDecisions(from, ballot, decided);
  }

  @Override
  public void readIndex(LongConsumer then) {
    inner.readIndex(then);
  }

  @Override
  public void awaited() {
    inner.awaited();
  }

  @Override
  public void timeFrom(TimeSource source) {
    inner.timeFrom(source);
  }

  @Override
  public void limitUndecided(LongSupplier bytes) {
    inner.limitUndecided(bytes);
  }

  @Override
  public RunLimit acceptRuns(ToIntFunction<byte[]> commands) {
    return inner.acceptRuns(commands);
  }

  @Override
  public void onRoundTrip(long nanos) {
    inner.onRoundTrip(nanos);
  }

  @Override
  public void onValuesRelayed() {
    inner.onValuesRelayed();
  }

  @Override
  public Optional<InstanceId> leadingSince() {
    return inner.leadingSince();
  }

  @Override
  public void proposeLogTime() {
    inner.proposeLogTime();
  }

  @Override
  public void endOfTurn() {
    inner.endOfTurn();
  }

  @Override
  public SubmitResult reconfigure(Reconfigure change) {
    return inner.reconfigure(change);
  }

  @Override
  public void reportTo(NodeId node) {
    inner.reportTo(node);
  }

  @Override
  public void report() {
    inner.report();
  }

  @Override
  public Optional<BroadcastMessage.NodeProgress> progressOf(NodeId peer) {
    return inner.progressOf(peer);
  }

  @Override
  public OptionalLong sinceLastHeard(NodeId peer) {
    return inner.sinceLastHeard(peer);
  }

  @Override
  public void setJoining(NodeId node, boolean joining) {
    inner.setJoining(node, joining);
  }

  @Override
  public Ballot highestDecidedBallot() {
    return inner.highestDecidedBallot();
  }

  @Override
  public void readIndexUnderLease(LongConsumer then) {
    inner.readIndexUnderLease(then);
  }

  @Override
  public void keepLogWhile(BooleanSupplier needed) {
    inner.keepLogWhile(needed);
  }

  @Override
  public void deliverTo(Receiver receiver) {
    inner.deliverTo(receiver);
  }

  @Override
  public void afterAccepted(LongConsumer receiver) {
    inner.afterAccepted(receiver);
  }
}
