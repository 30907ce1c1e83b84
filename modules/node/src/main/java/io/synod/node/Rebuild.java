package io.synod.node;

import io.synod.api.format.Feature;
import io.synod.api.format.Formats;
import io.synod.api.message.BroadcastMessage.SnapshotChunk;
import io.synod.api.message.Message;
import io.synod.api.message.ReplicationMessage.SnapshotPending;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.node.leader.Leadership;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.PeriodicTask;
import io.synod.peers.timing.Schedule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Replaces the state of this replica by a new snapshot of a peer. The node stops learning, and then
 * catches up with that snapshot like any node that is behind. To the protocol this is a loss of
 * messages, so the acceptor keeps its votes, and a crash leaves one of the two states. Loop thread
 * only.
 */
public final class Rebuild {
  /** Short, because the cluster may need this node as its leader. */
  private static final long OBSTACLE_NANOS = 2 * Durations.ELECTION;
  /** Long enough for a chunk on a slow link, and for the fsync of the copy. */
  private static final long STALLED_NANOS = 2 * Durations.SELDOM;

  private final NodeContext context;
  private final ProtocolStack layers;
  private final Formats formats;
  private final FailureDetector detector;
  private final Leadership leadership;
  private final BooleanSupplier isRestoring;
  private final PeriodicTask watching;
  /** Null unless this replica is being rebuilt. */
  private Attempt attempt;

  private static final class Attempt {
    private final NodeId source;
    private final Consumer<InstanceId> then;
    private final Consumer<RuntimeException> failed;
    private boolean isCopying;
    private long unhinderedAt;
    private long progressAt;

    Attempt(NodeId source, Consumer<InstanceId> then, Consumer<RuntimeException> failed, long now) {
      this.source = source;
      this.then = then;
      this.failed = failed;
      this.unhinderedAt = now;
      this.progressAt = now;
    }
  }

  Rebuild(ProtocolStack layers, Formats formats, FailureDetector detector, Leadership leadership,
      BooleanSupplier isRestoring) {
    this.isRestoring = isRestoring;
    this.leadership = leadership;
    this.context = layers.context();
    this.layers = layers;
    this.formats = formats;
    this.detector = detector;
    this.watching = Schedule.WATCH_REBUILD.asLongAs(this::isBusy, context.timers(), this::tick);
  }

  /** As {@code Node.rebuildFrom}; calls one of the two functions, once. */
  public void from(NodeId source, Consumer<InstanceId> then, Consumer<RuntimeException> failed) {
    Optional<String> refusal = isBusy()
        ? Optional.of("it is being rebuilt from " + attempt.source) : wrongMember(source);
    if (refusal.isPresent()) {
      failed.accept(failure(refusal.get()));
      return;
    }
    attempt = new Attempt(source, then, failed, now());
    context.log().info("rebuilding this replica from " + source + ", as an operator has asked");
    watching.start();
  }

  private Optional<String> wrongMember(NodeId source) {
    List<NodeId> others = new ArrayList<>(layers.configurations().learners());
    if (!others.remove(context.self())) {
      return Optional.of("it keeps no state; the replicas are " + others);
    }
    return others.contains(source) ? Optional.empty()
        : Optional.of("the source must be one of the other replicas " + others + ", not " + source);
  }

  public boolean isBusy() {
    return attempt != null;
  }

  private void tick() {
    if (!isBusy() || isRestoring.getAsBoolean()) { // the copy is complete
      return;
    }
    Optional<String> obstacle = wrongMember(attempt.source).or(this::unfitSource).or(this::advance);
    if (obstacle.isEmpty()) {
      attempt.unhinderedAt = now();
    }
    if (attempt.isCopying && leads()) {
      giveUp("it has become the leader. Try again");
    } else if (obstacle.isPresent() && now() - attempt.unhinderedAt >= OBSTACLE_NANOS) {
      giveUp(obstacle.get());
    } else if (now() - attempt.progressAt >= STALLED_NANOS) {
      giveUp("the copy makes no progress. See the logs of this node and of " + attempt.source);
    }
  }

  private Optional<String> unfitSource() {
    if (!detector.hears(attempt.source)) {
      return Optional.of(attempt.source + " does not answer");
    }
    return attempt.isCopying || formats.peerReads(attempt.source, Feature.REBUILDS)
        ? Optional.empty() : Optional.of(attempt.source + " has an earlier release. Upgrade it");
  }

  /** Takes the next step, or says what hinders it. */
  private Optional<String> advance() {
    leadership.set(Leadership.Reason.REBUILDING, true);
    if (leads() || layers.election().leader().isEmpty()) {
      return Optional.of("another member must lead meanwhile, and none does");
    } else if (!attempt.isCopying) {
      attempt.isCopying = layers.broadcast().continueFromSnapshotOf(Optional.of(attempt.source));
      leadership.set(Leadership.Reason.COPYING, attempt.isCopying);
    }
    return attempt.isCopying ? Optional.empty()
        : Optional.of("it is copying another snapshot, or its broadcast plugin cannot do this");
  }

  private boolean leads() {
    return layers.broadcast().leading()
        || layers.election().leader().equals(Optional.of(context.self()));
  }

  /** Sees the answers to requests for snapshots. */
  void observe(NodeId from, Message message) {
    if (!isBusy() || !from.equals(attempt.source)) {
      return;
    }
    if (message instanceof SnapshotPending pending && !pending.refusal().isEmpty()) {
      giveUp(from + " gives no snapshot, because " + pending.refusal());
    } else if (message instanceof SnapshotPending || message instanceof SnapshotChunk) {
      attempt.progressAt = now();
    }
  }

  /** A snapshot is durable and restored. */
  void installed(InstanceId last) {
    if (isBusy() && attempt.isCopying) {
      context.log().info("this replica has the state of " + attempt.source + " now");
      end().then.accept(last);
    }
  }

  private void giveUp(String why) {
    RuntimeException failure = failure(why);
    context.log().warn(failure.getMessage());
    end().failed.accept(failure);
  }

  private Attempt end() {
    Attempt ended = attempt;
    attempt = null;
    if (ended.isCopying) {
      layers.broadcast().continueFromSnapshotOf(Optional.empty());
    }
    leadership.set(Leadership.Reason.REBUILDING, false);
    leadership.set(Leadership.Reason.COPYING, false);
    return ended;
  }

  private RuntimeException failure(String why) {
    return new IllegalStateException(context.self() + " was not rebuilt: " + why);
  }

  /** Why this node serves no requests. */
  Optional<String> problem() {
    return Optional.ofNullable(attempt).filter(running -> running.isCopying)
        .map(running -> "this replica is being rebuilt from " + running.source + ": wait for that");
  }

  private long now() {
    return context.clock().nanos();
  }
}
