package io.synod.node.time;

import static io.synod.node.time.LogClock.MILLI;

import io.synod.api.message.ReplicationMessage;
import io.synod.api.message.ReplicationMessage.RequestTime;
import io.synod.api.message.ReplicationMessage.TimeReply;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import java.util.Collection;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Asks the other replicas for their time, answers them, and keeps the last answer of each. */
final class PeerClocks {
  static final long NOT_REQUESTED = 0;

  private final NodeContext context;
  private final Replicas replicas;
  private final LogClock clock;
  private final StoredOffset offset;
  private final Map<NodeId, PeerTime> replies = new TreeMap<>();
  private long newestReported = Long.MIN_VALUE;

  PeerClocks(NodeContext context, Replicas replicas, LogClock clock, StoredOffset offset) {
    this.context = context;
    this.replicas = replicas;
    this.clock = clock;
    this.offset = offset;
  }

  Map<NodeId, PeerTime> replies() {
    return replies;
  }

  /**
   * The replicas ask each other. A node that does not know the time also asks before it becomes a
   * member, and it asks the replicas of the era before: all members may be new.
   */
  void ask() {
    boolean replica = replicas.all().contains(context.self());
    if (replicas.active().isAuxiliary(context.self()) || clock.running() && !replica) {
      return;
    }
    toOthers(clock.running() ? new TreeSet<>(replicas.all()) : replicas.presentAndFormer(),
        new RequestTime(now()));
  }

  /** Tells the others the time that this node has just found out. */
  void announce() {
    toOthers(replicas.all(), tell(NOT_REQUESTED));
  }

  private void toOthers(Collection<NodeId> nodes, ReplicationMessage message) {
    for (NodeId node : nodes) {
      if (!node.equals(context.self())) {
        context.effects().sendNow(node, message);
      }
    }
  }

  void onRequest(NodeId from, RequestTime question) {
    context.effects().sendNow(from, tell(question.nanos()));
  }

  private TimeReply tell(long asked) {
    return new TimeReply(
        asked, context.clock().wallMillis(), clock.entryMillis(),
        clock.running() ? clock.age(now())
            : offset.isCertain() ? PeerTime.RESTARTED : PeerTime.UNCERTAIN,
        offset.shownMillis());
  }

  void onReply(NodeId from, TimeReply time) {
    long now = now();
    if (time.asked() == NOT_REQUESTED) {
      // The message understates the age by the time that it took; only the answer to a request
      // shows how long it took.
      if (time.ageNanos() >= 0) {
        clock.onReportedAge(time.entryMillis(), time.ageNanos(), now);
      }
      context.effects().sendNow(from, new RequestTime(now));
      return;
    }
    PeerTime answer = new PeerTime(time, now);
    useAge(answer, now);
    PeerTime before = replies.get(from);
    boolean late = before != null && time.asked() - before.time().asked() < 0;
    if (!late && answer.arrivedWithin(PeerTime.FRESH_NANOS)) {
      replies.put(from, answer);
      newestReported = Math.max(newestReported, time.entryMillis());
    }
  }

  /** Tells the clock what the answers so far say about the age of the newest entry. */
  void useAges(long now) {
    replies.values().forEach(answer -> useAge(answer, now));
  }

  private void useAge(PeerTime answer, long now) {
    if (answer.hasExactAge()) {
      clock.onReportedAge(answer.time().entryMillis(), answer.ageNanos(now), now);
    }
  }

  /** Nodes that had the entry with this time earlier may have reported its age. */
  OptionalLong reportedAge(long millis, long now) {
    if (millis > newestReported) {
      return OptionalLong.empty(); // the usual case under load
    }
    return replies.values().stream()
        .filter(t -> t.time().entryMillis() == millis && t.hasExactAge())
        .mapToLong(t -> t.ageNanos(now)).max();
  }

  /** Whether a peer estimates a later log time than this one. */
  boolean anyAfter(long millis, long now) {
    return replies.values().stream().filter(PeerTime::knowsAge)
        .anyMatch(t -> t.time().entryMillis() + t.ageNanos(now) / MILLI > millis);
  }

  /** The peers whose last answer has arrived since that moment. */
  Stream<NodeId> answeredSince(long nanos) {
    return replies.keySet().stream().filter(node -> replies.get(node).atNanos() - nanos >= 0);
  }

  private long now() {
    return context.clock().nanos();
  }
}
