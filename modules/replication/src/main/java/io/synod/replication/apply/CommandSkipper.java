package io.synod.replication.apply;

import io.synod.api.broadcast.Batch;
import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.format.Feature;
import io.synod.api.message.ReplicationMessage.Skip;
import io.synod.api.message.ReplicationMessage.Skip.SkipStatus;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.PeriodicTask;
import io.synod.peers.timing.Schedule;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.CommandRun;
import io.synod.replication.log.EntryCheck;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.log.LogEntry;
import io.synod.replication.log.LogPosition;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Skips a command that the state machine cannot apply, on all replicas or on none. {@code Replica}
 * calls it. Loop thread only.
 *
 * <p>The rule: a command is skipped if and only if a later entry of the log says so. A replica that
 * finds this entry after it has applied the command stops, because its state is wrong. All other
 * replicas have skipped the command, so the replicas that continue have the same state.
 * <ol>
 * <li>An operator names the command in the settings of the nodes and starts them. They take part in
 * consensus, but apply only the log before the instance of the command; later decisions wait in
 * this class.
 * <li>These nodes tell all others that were started recently, which then wait in the same way. If a
 * replica has applied the command, it says so, and the command is not skipped.
 * <li>Once every member waits, or has not answered for a long time, the leader proposes the entry.
 * The waiting replicas find it among the decisions, skip the command and continue.
 * <li>A replica that starts later, or a new one, may reach the command before the entry. It finds
 * the entry in its own log, which it reads as far ahead as its memory allows. Otherwise a peer
 * tells it before each message from which it can learn the instance of the command. Then it waits
 * there too until it finds the entry: what a peer says is never enough to skip a command.
 * </ol>
 *
 * <p>If a message of step 4 is lost, the replica stops at the command as the others did, and is
 * told about the entry after its next start. A replica that did not answer in step 3 and has
 * applied the command stops when it learns the entry. So in no case do two replicas continue with
 * different states.
 */
public final class CommandSkipper {
  /**
   * A node that has been running for longer did not stop at the command, so it does not wait when
   * others ask.
   */
  private static final long FRESH_NANOS = Duration.ofMinutes(10).toNanos();
  /** If a peer says that the log contains the entry, this node should find it within this time. */
  private static final long REPORTED_ENTRY_NANOS = Duration.ofMinutes(5).toNanos();
  /**
   * If the log does not contain the command after this time, the operator has named a wrong one.
   * The time counts only while there is a leader and this node has applied all decisions, because
   * after a start some commands that acceptors have voted for are not decided yet.
   */
  private static final long ABSENCE_NANOS = Durations.PATIENCE;

  private final NodeContext context;
  private final TotalOrderBroadcast broadcast;
  private final FailureDetector detector;
  private final MachineSide machine;
  private final LeaderForwarder forwarder;
  private final Supplier<Collection<NodeId>> members;
  private final ArrayDeque<Decision> waiting = new ArrayDeque<>();
  private final TreeMap<LogPosition, SkipRequest> requests = new TreeMap<>();
  private boolean reading = true;
  private final PeriodicTask asking;
  private long startedNanos;
  private long deliveredMillis;
  private long waitingBytes;

  private record Decision(InstanceId instance, Value value) {}

  /** A request to skip a command that the log does not contain yet. */
  private static final class SkipRequest {
    private final Set<NodeId> wait = new TreeSet<>();
    private long sinceNanos;
    /** The last time when the log had more decisions to apply, or might have been incomplete. */
    private long absentNanos;
    private boolean proposed;
    /** A peer says that the log contains the entry: wait for it, and do not propose it again. */
    private boolean inLog;
  }

  public CommandSkipper(
      NodeContext context, TotalOrderBroadcast broadcast, MachineSide machine,
      LeaderForwarder forwarder, Supplier<Collection<NodeId>> members, FailureDetector detector) {
    this.context = context;
    this.asking = Schedule.AGREE_ON_SKIP.asLongAs(
        () -> !requests.isEmpty(), context.timers(), this::ask);
    this.broadcast = broadcast;
    this.detector = detector;
    this.machine = machine;
    this.forwarder = forwarder;
    this.members = members;
  }

  /** This node's log is read: applies it up to the first command that may have to be skipped. */
  public void start() {
    startedNanos = context.clock().nanos();
    ReplicationSettings.skipped(context.settings()).forEach(this::request);
    reading = false;
    proceed();
  }

  /**
   * While the log is read: applies the oldest decisions until the rest has at most that size, but
   * never passes a command that the settings name and the log has not skipped yet.
   */
  public void applyBeyond(long bytes) {
    while (waitingBytes > bytes && ReplicationSettings.skipped(context.settings()).stream()
        .noneMatch(at -> at.instance().equals(waiting.peek().instance())
            && !machine.skipped().contains(at))) {
      applyNext();
    }
  }

  /** A snapshot has replaced the earlier log. */
  public void restored() {
    waiting.removeIf(decision -> !machine.handed().before(decision.instance()));
    waitingBytes = waiting.stream().mapToLong(decision -> decision.value().size()).sum();
    dropKnown();
    if (!reading) {
      proceed();
    }
  }

  /** Whether the state machine stops, or will stop, before a command that may be skipped. */
  public boolean holdsBack() {
    return !requests.isEmpty() && (!waiting.isEmpty() || getsLog())
        || reading && ReplicationSettings.skipped(context.settings()).stream()
            .anyMatch(at -> machine.handed().before(at.instance()));
  }

  /** An auxiliary gets no log, so it never reaches a command beyond the part that it has. */
  private boolean getsLog() {
    return members.get().contains(context.self());
  }

  /** Applies the decision when it is known which commands to skip in it. */
  public void add(InstanceId instance, Value value) {
    noteTime(value);
    if (!reading && requests.isEmpty() && waiting.isEmpty()) {
      machine.deliver(instance, value);
      return;
    }
    waiting.add(new Decision(instance, value));
    waitingBytes += value.size();
    preview(instance, value);
    if (!reading) {
      proceed();
    }
  }

  /** Looks at a decision that is applied later: it may skip an earlier command. */
  public void preview(InstanceId instance, Value value) {
    if (isBatch(value)) {
      noteTime(value);
      Batch.forEach(value, (index, entry) -> lookAhead(instance, entry));
    }
  }

  private void noteTime(Value value) {
    if (value.kind() == Value.Kind.BATCH && value.size() >= Batch.HEADER
        && Batch.timeMillis(value) > deliveredMillis && Batch.isWellFormed(value)) {
      deliveredMillis = Batch.timeMillis(value);
    }
  }

  /** The log time of the last delivered decision; it advances even while decisions wait here. */
  public long timeMillis() {
    return Math.max(machine.state().timeMillis(), deliveredMillis);
  }

  private static boolean isBatch(Value value) {
    return value.kind() == Value.Kind.BATCH && Batch.isWellFormed(value);
  }

  /** A node whose journal has a later format must stop before it writes to it. */
  private void lookAhead(InstanceId instance, ByteBuffer entry) {
    if (!EntryCheck.isValid(entry, Feature.HIGHEST_LEVEL)) {
      return;
    }
    byte kind = entry.get();
    if (kind == LogEntry.FORMAT) {
      Applier.checkFormat(entry.getInt(), instance);
    } else if (kind == LogEntry.SKIP) {
      LogPosition position = LogEntry.skip(entry);
      if (position.instance().before(instance)) {
        learn(position);
      }
    }
  }

  /** The log says that this command is skipped. */
  private void learn(LogPosition position) {
    if (machine.handed().before(position.instance())) {
      machine.skip(position);
    }
    requests.remove(position);
  }

  private void proceed() {
    while (!waiting.isEmpty() && !stopsAt(waiting.peek().instance())) {
      applyNext();
    }
  }

  private void applyNext() {
    Decision next = waiting.remove();
    waitingBytes -= next.value().size();
    machine.deliver(next.instance(), next.value());
  }

  private boolean stopsAt(InstanceId instance) {
    LogPosition next = requests.ceilingKey(new LogPosition(instance, 0));
    return next != null && next.instance().equals(instance);
  }

  private void request(LogPosition position) {
    if (!machine.handed().before(position.instance()) || machine.skipped().contains(position)) {
      context.log().info("command " + position + " is " + (machine.skipped().contains(position)
          ? "skipped" : "applied") + " already; remove " + ReplicationSettings.SKIP.key());
    } else if (!requests.containsKey(position)) {
      SkipRequest request = new SkipRequest();
      request.sinceNanos = context.clock().nanos();
      request.absentNanos = request.sinceNanos;
      requests.put(position, request);
      context.log().info("this node applies nothing from instance " + position.instance()
          + " on until all replicas agree to skip command " + position);
      asking.start();
    }
  }

  private void dropKnown() {
    requests.keySet().removeIf(position ->
        !machine.handed().before(position.instance()) || machine.skipped().contains(position));
  }

  private void ask() {
    for (LogPosition position : List.copyOf(requests.keySet())) {
      ask(position, requests.get(position));
    }
  }

  private void ask(LogPosition position, SkipRequest request) {
    boolean reached =
        !waiting.isEmpty() && waiting.peek().instance().equals(position.instance());
    long now = context.clock().nanos();
    long nanos = now - request.sinceNanos;
    if (reached || !forwarder.open() || !machine.handed().equals(broadcast.decided())) {
      request.absentNanos = now;
    }
    if (reached && !isCommand(waiting.peek().value(), position.index())) {
      drop(position, "there is no command at " + position);
    } else if (now - request.absentNanos >= ABSENCE_NANOS) {
      drop(position, "the log ends before " + position);
    } else if (request.inLog && nanos >= REPORTED_ENTRY_NANOS) {
      drop(position, "the log does not say to skip " + position);
    } else if (reached || getsLog()) {
      boolean all = true;
      for (NodeId member : members.get()) {
        if (!member.equals(context.self()) && !request.wait.contains(member)) {
          tell(member, position, SkipStatus.WANTED);
          all &= detector.isGone(member, nanos);
        }
      }
      if (reached && all && !request.inLog && broadcast.leading()) {
        request.proposed = true;
        broadcast.broadcast(LogEntry.skip(position));
      }
    }
  }

  private static boolean isCommand(Value value, int index) {
    boolean[] found = new boolean[1];
    if (isBatch(value)) {
      CommandRun.forEach(value, (at, session, sequence, command) -> found[0] |= at == index);
    }
    return found[0];
  }

  private void drop(LogPosition position, String why) {
    context.log().info(why + ", so nothing is skipped; correct or remove "
        + ReplicationSettings.SKIP.key());
    requests.remove(position);
    proceed();
  }

  private void tell(NodeId to, LogPosition position, SkipStatus status) {
    context.effects().sendNow(to, new Skip(position.instance(), position.index(), status));
  }

  public void onMessage(NodeId from, Skip message) {
    LogPosition position = new LogPosition(message.instance(), message.index());
    switch (message.status()) {
      case WANTED -> onWanted(from, position);
      case WAITS -> {
        if (requests.containsKey(position)) {
          requests.get(position).wait.add(from);
        }
      }
      case APPLIED -> {
        if (requests.containsKey(position) && !requests.get(position).proposed) {
          drop(position, from + " has applied command " + position + ": if it fails here, the cause"
              + " is this node");
        }
      }
      case SKIPPED -> {
        if (machine.handed().before(position.instance()) && !machine.skipped().contains(position)) {
          request(position);
          requests.get(position).inLog = true;
        }
      }
      default -> throw new IllegalStateException("unknown status in " + message);
    }
  }

  private void onWanted(NodeId from, LogPosition position) {
    if (machine.skipped().contains(position)) {
      tell(from, position, SkipStatus.SKIPPED);
    } else if (!machine.applied().before(position.instance())) {
      tell(from, position, SkipStatus.APPLIED);
    } else if (machine.handed().before(position.instance()) // otherwise it may hang there
        && context.clock().nanos() - startedNanos < FRESH_NANOS) {
      request(position);
      tell(from, position, SkipStatus.WAITS);
    }
  }

  /** Tells a node which commands from instance {@code from} on are skipped. */
  public void tellSkipped(NodeId node, InstanceId from) {
    if (!machine.skipped().isEmpty()) {
      machine.skipped().tailSet(new LogPosition(from, 0))
          .forEach(position -> tell(node, position, SkipStatus.SKIPPED));
    }
  }
}
