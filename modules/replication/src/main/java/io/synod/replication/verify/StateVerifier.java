package io.synod.replication.verify;

import io.synod.api.format.Feature;
import io.synod.api.message.ReplicationMessage.RequestStateHash;
import io.synod.api.message.ReplicationMessage.StateHash;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.StateComparison;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.PeriodicTask;
import io.synod.peers.timing.Schedule;
import io.synod.replication.apply.Applier;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.log.LogEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Compares the states of the replicas. An entry of the log fixes the position. Each replica that
 * applies it hashes its state and asks all others for their hashes, so each can warn of a
 * difference. Nothing stops, because a hash does not tell which state is right. Loop thread only.
 */
public final class StateVerifier {
  /** A duplicate in the log costs another hash. */
  private static final long RESEND_NANOS = Durations.COSTLY_RESEND_MAX;

  private final NodeContext context;
  private final Applier applier;
  private final LeaderForwarder forwarder;
  private final Supplier<Collection<NodeId>> members;
  private final OwnHashes own;
  private final long timeoutNanos;
  private final Consumer<StateComparison> results;
  /** The requests of this node whose entry is not applied yet, by their random number. */
  private final TreeMap<Long, Request> requests = new TreeMap<>();
  private final TreeMap<InstanceId, Check> checks = new TreeMap<>();
  private final PeriodicTask collecting;

  private static final class Request {
    private final long deadline;
    private final Consumer<StateComparison> then;
    private final Consumer<RuntimeException> failed;
    private long sendAt;

    Request(long now, long deadline, Consumer<StateComparison> then,
        Consumer<RuntimeException> failed) {
      this.sendAt = now;
      this.deadline = deadline;
      this.then = then;
      this.failed = failed;
    }
  }

  private record Check(HashCollection answers, List<Consumer<StateComparison>> callers) {}

  /** {@code results} gets each comparison, whichever node has asked for it. */
  StateVerifier(NodeContext context, Applier applier, LeaderForwarder forwarder,
      Supplier<Collection<NodeId>> members, OwnHashes own, Consumer<StateComparison> results) {
    this.context = context;
    this.collecting = Schedule.COLLECT_HASHES.asLongAs(
        this::isBusy, context.timers(), this::tick);
    this.applier = applier;
    this.forwarder = forwarder;
    this.members = members;
    this.own = own;
    this.timeoutNanos = context.settings().nanos(ReplicationSettings.REQUEST_TIMEOUT);
    this.results = results;
  }

  boolean leads() {
    return forwarder.leader().equals(Optional.of(context.self()));
  }

  boolean isPossible() {
    return Feature.STATE_COMPARISON.isIn(applier.logFormat()) && forwarder.open()
        && members.get().contains(context.self());
  }

  /** Compares the states; calls one of the two functions, once. */
  public void verify(Consumer<StateComparison> then, Consumer<RuntimeException> failed) {
    if (!members.get().contains(context.self())) {
      failed.accept(notCompared(context.self() + " keeps no state; ask one of " + members.get()));
      return;
    }
    long now = context.clock().nanos();
    long number = context.random().nextLong();
    requests.put(number, new Request(now, now + timeoutNanos, then, failed));
    pursue(number, now);
    collecting.start();
  }

  private static RuntimeException notCompared(String why) {
    return new IllegalStateException("the states were not compared: " + why);
  }

  private void pursue(long number, long now) {
    Request request = requests.get(number);
    boolean supported = Feature.STATE_COMPARISON.isIn(applier.logFormat());
    if (now - request.deadline >= 0) {
      requests.remove(number);
      request.failed.accept(notCompared(supported || !forwarder.open()
          ? "no quorum answered in time"
          : Feature.STATE_COMPARISON.refusal("that")));
    } else if (supported && now - request.sendAt >= 0 && forwarder.offer(LogEntry.verify(number))) {
      request.sendAt = now + RESEND_NANOS;
    }
  }

  void onEntry(long number) {
    long now = context.clock().nanos();
    own.begin();
    Check check = checks.computeIfAbsent(applier.instance(), at -> new Check(
        new HashCollection(at, members.get(), now, timeoutNanos), new ArrayList<>()));
    Optional.ofNullable(requests.remove(number)).ifPresent(asked -> check.callers.add(asked.then));
    collecting.start();
  }

  /** Whether a comparison is under way. */
  public boolean isBusy() {
    return !requests.isEmpty() || !checks.isEmpty();
  }

  private void tick() {
    long now = context.clock().nanos();
    List.copyOf(requests.keySet()).forEach(number -> pursue(number, now));
    List.copyOf(checks.keySet()).forEach(instance -> collect(instance, now));
  }

  private void collect(InstanceId instance, long now) {
    Check check = checks.get(instance);
    add(context.self(), own.at(instance), now);
    check.answers.awaited().stream().filter(replica -> !replica.equals(context.self()))
        .forEach(replica -> context.effects().sendNow(replica, new RequestStateHash(instance)));
  }

  private void add(NodeId from, StateHash answer, long now) {
    Check check = checks.get(answer.instance());
    check.answers.add(from, answer, now);
    check.answers.result(now).ifPresent(result -> {
      checks.remove(answer.instance());
      results.accept(result);
      check.callers.forEach(caller -> caller.accept(result));
    });
  }

  /** A peer asks for a hash. */
  public void onRequest(NodeId from, RequestStateHash request) {
    context.effects().sendNow(from, own.at(request.instance()));
  }

  /** A peer answers. */
  public void onAnswer(NodeId from, StateHash answer) {
    if (checks.containsKey(answer.instance())) {
      add(from, answer, context.clock().nanos());
    }
  }
}
