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
import io.synod.replication.apply.MachineSide;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.log.LogEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
  /** The upper 48 bits of a request that accepts differences. Earlier releases only compare. */
  private static final long ACCEPTS = 0x6163_6365_7074L;

  private final NodeContext context;
  private final MachineSide machine;
  private final LeaderForwarder forwarder;
  private final Supplier<Collection<NodeId>> members;
  private final OwnHashes own;
  private final long timeoutNanos;
  private final Consumer<StateComparison> results;
  /** The requests of this node whose entry is not applied yet, by their random number. */
  private final TreeMap<Long, Request> requests = new TreeMap<>();
  private final List<Check> checks = new ArrayList<>();
  private final PeriodicTask collecting;

  private static final class Request {
    private final long deadline;
    /** Empty for the members. */
    private final Optional<Set<NodeId>> replicas;
    private final Consumer<StateComparison> then;
    private final Consumer<RuntimeException> failed;
    private long sendAt;

    Request(long now, long deadline, Optional<Set<NodeId>> replicas,
        Consumer<StateComparison> then, Consumer<RuntimeException> failed) {
      this.replicas = replicas;
      this.sendAt = now;
      this.deadline = deadline;
      this.then = then;
      this.failed = failed;
    }
  }

  private record Check(
      InstanceId instance, HashCollection answers, List<Consumer<StateComparison>> callers) {}

  /** {@code results} gets each comparison, whichever node has asked for it. */
  StateVerifier(NodeContext context, MachineSide machine, LeaderForwarder forwarder,
      Supplier<Collection<NodeId>> members, OwnHashes own, Consumer<StateComparison> results) {
    this.context = context;
    this.collecting = Schedule.COLLECT_HASHES.asLongAs(
        this::isBusy, context.timers(), this::tick);
    this.machine = machine;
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
    return Feature.STATE_COMPARISON.isIn(machine.state().format()) && forwarder.open()
        && members.get().contains(context.self());
  }

  /** Compares the states; calls one of the two functions, once. */
  public void verify(Consumer<StateComparison> then, Consumer<RuntimeException> failed) {
    request(context.random().nextLong(), Optional.empty(), then, failed);
  }

  /** The same, and each replica accepts the differences that it has known before. */
  public void accept(Consumer<StateComparison> then, Consumer<RuntimeException> failed) {
    request(ACCEPTS << Short.SIZE | context.random().nextLong() >>> (Long.SIZE - Short.SIZE),
        Optional.empty(), then, failed);
  }

  static boolean accepts(long request) {
    return request >>> Short.SIZE == ACCEPTS;
  }

  /** The same for these replicas, which need not be members. Only the caller gets the result. */
  void compare(
      Set<NodeId> replicas, Consumer<StateComparison> then, Consumer<RuntimeException> failed) {
    request(context.random().nextLong(), Optional.of(replicas), then, failed);
  }

  private void request(long number, Optional<Set<NodeId>> replicas,
      Consumer<StateComparison> then, Consumer<RuntimeException> failed) {
    if (!members.get().contains(context.self())) {
      failed.accept(notCompared(context.self() + " keeps no state; ask one of " + members.get()));
      return;
    }
    long now = context.clock().nanos();
    requests.put(number, new Request(now, now + timeoutNanos, replicas, then, failed));
    pursue(number, now);
    collecting.start();
  }

  private static RuntimeException notCompared(String why) {
    return new IllegalStateException("the states were not compared: " + why);
  }

  private void pursue(long number, long now) {
    Request request = requests.get(number);
    boolean supported = Feature.STATE_COMPARISON.isIn(machine.state().format());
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
    Check ofMembers = checks.stream().filter(check -> check.instance.equals(machine.applied()))
        .findFirst().orElseGet(() -> begin(members.get(), List.of(results), now));
    Optional.ofNullable(requests.remove(number)).ifPresent(asked -> asked.replicas.ifPresentOrElse(
        those -> begin(those, List.of(asked.then), now), () -> ofMembers.callers.add(asked.then)));
    collecting.start();
  }

  private Check begin(
      Collection<NodeId> replicas, List<Consumer<StateComparison>> callers, long now) {
    InstanceId at = machine.applied();
    Check check = new Check(
        at, new HashCollection(at, replicas, now, timeoutNanos), new ArrayList<>(callers));
    checks.add(check);
    return check;
  }

  /** Whether a comparison is under way. */
  public boolean isBusy() {
    return !requests.isEmpty() || !checks.isEmpty();
  }

  private void tick() {
    long now = context.clock().nanos();
    List.copyOf(requests.keySet()).forEach(number -> pursue(number, now));
    List.copyOf(checks).forEach(check -> collect(check, now));
  }

  private void collect(Check check, long now) {
    add(check, context.self(), own.at(check.instance), now);
    check.answers.awaited().stream().filter(replica -> !replica.equals(context.self())).forEach(
        replica -> context.effects().sendNow(replica, new RequestStateHash(check.instance)));
  }

  private void add(Check check, NodeId from, StateHash answer, long now) {
    check.answers.add(from, answer, now);
    check.answers.result(now).ifPresent(result -> {
      checks.remove(check);
      check.callers.forEach(caller -> caller.accept(result));
    });
  }

  /** A peer asks for a hash. */
  public void onRequest(NodeId from, RequestStateHash request) {
    context.effects().sendNow(from, own.at(request.instance()));
  }

  /** A peer answers. */
  public void onAnswer(NodeId from, StateHash answer) {
    checks.stream().filter(check -> check.instance.equals(answer.instance())).toList()
        .forEach(check -> add(check, from, answer, context.clock().nanos()));
  }
}
