package io.synod.replication.feed;

import io.synod.api.effect.AppliedValue;
import io.synod.api.effect.LogArchive;
import io.synod.api.format.Feature;
import io.synod.api.message.ReplicationMessage.FeedPart;
import io.synod.api.message.ReplicationMessage.FetchFeed;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.retransmission.Retransmission;
import io.synod.peers.timing.Durations;
import io.synod.replication.log.PeerFormats;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Gives an empty replica the change feed up to the snapshot with which it begins, without applying
 * it. Otherwise consumers would lose their positions when the old replicas leave. The snapshot
 * waits for the copy, and so does a change of members. Loop thread only.
 */
public final class FeedCopy {
  /** Then the next replica is asked. */
  private static final long SILENT_NANOS = 2 * Durations.RESEND_MAX;

  private final NodeContext context;
  private final AppliedLog log;
  private final PeerFormats formats;
  private final Supplier<List<NodeId>> replicas;
  private final Retransmission resend;
  private Optional<NodeId> offerer = Optional.empty();
  /** Null unless a copy runs. */
  private Copy copy;

  private static final class Copy {
    private final InstanceId upTo;
    private final Runnable then;
    /** The first one is asked. */
    private final ArrayDeque<NodeId> sources;
    private InstanceId reached = InstanceId.NONE;
    private long heardAt;

    Copy(InstanceId upTo, Set<NodeId> sources, long now, Runnable then) {
      this.upTo = upTo;
      this.sources = new ArrayDeque<>(sources);
      this.heardAt = now;
      this.then = then;
    }
  }

  /** {@code replicas} gives those that this node hears. */
  public FeedCopy(
      NodeContext context, AppliedLog log, PeerFormats formats, Supplier<List<NodeId>> replicas) {
    this.context = context;
    this.log = log;
    this.formats = formats;
    this.replicas = replicas;
    this.resend = new Retransmission(context.timers(), context.clock(), Durations.COSTLY_RESEND,
        Durations.RESEND_MAX, this::repeat).unless(sent -> !copy.sources.isEmpty()
            && context.effects().links().isUnderWay(copy.sources.getFirst(), sent));
  }

  /** That peer offers a snapshot. Asks for its release now, so that the copy need not wait. */
  public void offeredBy(NodeId peer) {
    offerer = Optional.of(peer);
    if (isEmpty()) {
      formats.peerReads(peer, Feature.FEED_COPIES);
    }
  }

  private boolean isEmpty() {
    return log.last().instance().equals(InstanceId.NONE);
  }

  /** Calls {@code then} when the snapshot up to that instance may be committed. */
  public void upTo(InstanceId snapshot, Runnable then) {
    if (copy != null || !isEmpty()) {
      then.run();
      return;
    }
    Set<NodeId> sources = new LinkedHashSet<>(offerer.stream().toList());
    sources.addAll(replicas.get());
    sources.remove(context.self());
    copy = new Copy(snapshot, sources, context.clock().nanos(), then);
    resend.start();
    ask();
  }

  private void repeat() {
    if (context.clock().nanos() - copy.heardAt >= SILENT_NANOS) {
      nextSource();
    } else {
      ask();
    }
  }

  private void nextSource() {
    copy.sources.removeFirst();
    copy.heardAt = context.clock().nanos();
    resend.answered();
    ask();
  }

  private void ask() {
    if (!isEmpty() || !copy.reached.before(copy.upTo)) {
      end();
    } else if (copy.sources.isEmpty()) {
      context.log().info("no replica has sent the change feed before the snapshot as of instance "
          + copy.upTo + ", so that of this one begins there");
      end();
    } else if (formats.peerLacks(copy.sources.getFirst(), Feature.FEED_COPIES)) {
      nextSource();
    } else if (formats.peerReads(copy.sources.getFirst(), Feature.FEED_COPIES)) {
      context.effects().sendNow(copy.sources.getFirst(),
          new FetchFeed(copy.reached, copy.upTo, log.archive() != LogArchive.NONE));
    }
  }

  private void end() {
    Runnable then = copy.then;
    copy = null;
    resend.stop();
    log.archive().sync(then);
  }

  public void onPart(NodeId from, FeedPart part) {
    if (copy == null || !from.equals(copy.sources.peekFirst())
        || !part.after().equals(copy.reached)) {
      return;
    } else if (!isEmpty()) {
      end();
    } else if (part.values().isEmpty()) {
      nextSource();
    } else if (part.values().stream().allMatch(this::take)) {
      log.archive().sync(() -> {}); // a short disk deletes only durable values
      copy.heardAt = context.clock().nanos();
      resend.answered();
      ask();
    } else {
      context.log().warn(from + " has sent a malformed part of its change feed");
      nextSource();
    }
  }

  private boolean take(byte[] bytes) {
    AppliedValue value;
    try {
      value = AppliedBytes.read(ByteBuffer.wrap(bytes));
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      return false;
    }
    if (!copy.reached.before(value.instance()) || copy.upTo.before(value.instance())) {
      return false;
    }
    log.copied(value);
    copy.reached = value.instance();
    return true;
  }
}
