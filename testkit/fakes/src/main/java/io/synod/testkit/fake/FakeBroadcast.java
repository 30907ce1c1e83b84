package io.synod.testkit.fake;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.event.BroadcastEvent;
import io.synod.api.event.ConsensusEvent;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Reconfigure;
import io.synod.api.storage.DurableRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** Leads when told to; takes entries while it has room; gives read indices when told to. */
public final class FakeBroadcast implements TotalOrderBroadcast {
  private final List<byte[]> taken = new ArrayList<>();
  private final List<LongConsumer> indices = new ArrayList<>();
  private final List<Reconfigure> changes = new ArrayList<>();
  private final Map<NodeId, NodeProgress> progress = new TreeMap<>();
  private final Set<NodeId> joiningNodes = new TreeSet<>();
  private final Set<NodeId> silent = new TreeSet<>();
  private SubmitResult changeAdmission = SubmitResult.ACCEPTED;
  private InstanceId decided = InstanceId.NONE;
  private final List<NodeId> reportedTo = new ArrayList<>();
  private final List<String> decisionsHeard = new ArrayList<>();
  private int reports;
  private int undelivered;
  private boolean leading;
  private int room = Integer.MAX_VALUE;
  private long leaseIndex = -1;

  public void leading(boolean now) {
    leading = now;
  }

  public List<String> decisionsHeard() {
    return decisionsHeard;
  }

  public void room(int entries) {
    room = entries;
  }

  public List<byte[]> take() {
    List<byte[]> entries = List.copyOf(taken);
    taken.clear();
    return entries;
  }

  public int indicesAsked() {
    return indices.size();
  }

  /** The oldest question for an index is answered. */
  public void index(long index) {
    indices.remove(0).accept(index);
  }

  @Override
  public SubmitResult broadcast(byte[] message) {
    if (!leading) {
      return SubmitResult.NOT_LEADER;
    } else if (room == 0) {
      return SubmitResult.OVERLOADED;
    }
    room--;
    taken.add(message);
    return SubmitResult.ACCEPTED;
  }

  @Override
  public boolean leading() {
    return leading;
  }

  @Override
  public void readIndex(LongConsumer then) {
    if (leading) {
      indices.add(then);
    } else {
      then.accept(-1);
    }
  }

  @Override
  public void readIndexUnderLease(LongConsumer then) {
    if (leaseIndex >= 0 && leading) {
      then.accept(leaseIndex);
    } else {
      readIndex(then);
    }
  }

  /** Holds a lease and gives this index at once. */
  public void leased(long index) {
    leaseIndex = index;
  }

  private static AssertionError notHere() {
    return new AssertionError("not asked by the replica");
  }

  @Override
  public void onEvent(Consumer<BroadcastEvent> receiver) {
    throw notHere();
  }

  @Override
  public void handle(ConsensusEvent event) {
    throw notHere();
  }

  @Override
  public void snapshotRestored() {
    throw notHere();
  }

  @Override
  public void lead(boolean now) {
    throw notHere();
  }

  @Override
  public InstanceId decided() {
    return decided;
  }

  public void decided(long upTo) {
    decided = InstanceId.of(upTo);
  }

  @Override
  public SubmitResult reconfigure(Reconfigure change) {
    if (changeAdmission == SubmitResult.ACCEPTED) {
      changes.add(change);
    }
    return changeAdmission;
  }

  /** What it answers to a change. */
  public void changes(SubmitResult result) {
    changeAdmission = result;
  }

  public List<Reconfigure> changes() {
    return changes;
  }

  @Override
  public void report() {
    reports++;
  }

  @Override
  public void reportTo(NodeId node) {
    reportedTo.add(node);
  }

  public List<NodeId> reportedTo() {
    return reportedTo;
  }

  public int reports() {
    return reports;
  }

  @Override
  public Optional<NodeProgress> progressOf(NodeId peer) {
    return Optional.ofNullable(progress.get(peer));
  }

  @Override
  public OptionalLong sinceLastHeard(NodeId peer) {
    return progress.containsKey(peer) && !silent.contains(peer)
        ? OptionalLong.of(0) : OptionalLong.empty();
  }

  /** A peer says nothing any more. */
  public void silent(NodeId peer) {
    silent.add(peer);
  }

  /** It does again. */
  public void speaks(NodeId peer) {
    silent.remove(peer);
  }

  /** A peer has said this of itself. */
  public void heard(NodeId peer, long upTo, Incarnation store, Era active) {
    progress.put(peer, new NodeProgress(InstanceId.of(upTo), InstanceId.of(1), store, active));
  }

  @Override
  public void setJoining(NodeId node, boolean joining) {
    if (joining) {
      joiningNodes.add(node);
    } else {
      joiningNodes.remove(node);
    }
  }

  public Set<NodeId> joiningNodes() {
    return joiningNodes;
  }

  @Override
  public Ballot highestDecidedBallot() {
    throw notHere();
  }

  @Override
  public InstanceId delivered() {
    return decided.plus(-undelivered);
  }

  /** So many of the decided instances wait for their delivery. */
  public void undelivered(int count) {
    undelivered = count;
  }

  @Override
  public InstanceId firstIndex() {
    throw notHere();
  }

  @Override
  public void recover(DurableRecord record) {
    throw notHere();
  }

  @Override
  public void start(InstanceId snapshot) {
    throw notHere();
  }

  @Override
  public void markDecided() {
    throw notHere();
  }

  @Override
  public void snapshotTaken(InstanceId last) {
    throw notHere();
  }

  @Override
  public void onMessage(NodeId from, BroadcastMessage message) {
    throw notHere();
  }

  @Override
  public void onDecisions(NodeId from, Ballot ballot, InstanceId upTo) {
    decisionsHeard.add(from + " " + ballot + " " + upTo);
  }

  @Override
  public void awaited() {}

  @Override
  public void limitUndecided(LongSupplier bytes) {}

  @Override
  public void timeFrom(TimeSource source) {
    throw notHere();
  }

  @Override
  public Optional<InstanceId> leadingSince() {
    throw notHere();
  }

  @Override
  public void proposeLogTime() {
    throw notHere();
  }

  @Override
  public void endOfTurn() {
    throw notHere();
  }
}
