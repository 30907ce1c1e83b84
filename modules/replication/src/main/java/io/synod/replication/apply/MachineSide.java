package io.synod.replication.apply;

import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.model.Value;
import io.synod.api.plugin.FixedLimit;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.LogPosition;
import io.synod.replication.machine.Call;
import io.synod.replication.machine.MachineCalls;
import io.synod.replication.session.SessionTable;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The {@link Applier} as the loop sees it: decided values go in, and their results come back later,
 * in order, each with the {@link AppliedState} after it. Loop thread only.
 */
public final class MachineSide {
  /** The memory of a waiting value besides its bytes. */
  private static final int VALUE_OVERHEAD = 128;
  private static final int PART_OF_LOG_MEMORY = 8;
  private static final FixedLimit LEAST_BACKLOG = new FixedLimit(64 << 10, 2 << 10);
  private static final long MOST_BACKLOG = 64 << 20;

  private final MachineCalls calls;
  private final Applier applier;
  private final Applier.Callers callers;
  private final Outside outside;
  private final long leastBacklog;
  private final TreeSet<LogPosition> skipped = new TreeSet<>();
  private final List<Listener> listeners = new ArrayList<>();
  private BatchEffects.Receiver followers = (time, value, indexes, events) -> {};
  private Optional<ResultHashes> results = Optional.empty();
  private AppliedState state;
  private InstanceId handed = InstanceId.NONE;
  /** The machine's thread writes to this one. */
  private Instance applying;

  /**
   * What the rest of the node knows.
   *
   * @param diskIsFull when to count {@link AppliedState#deletions}
   * @param logMemory how many bytes of the log the node may keep in memory
   */
  public record Outside(BooleanSupplier diskIsFull, LongSupplier logMemory) {}

  /** Called after the callers have their answers. */
  public interface Listener {
    /** The state machine has applied an instance with so many commands in that time. */
    void applied(long commands, long nanos);
  }

  /** Begins with an empty log. */
  public MachineSide(Settings settings, MachineCalls calls, StateMachine machine,
      SessionTable sessions, Applier.Callers callers, Outside outside) {
    this.calls = calls;
    this.callers = callers;
    this.outside = outside;
    this.leastBacklog = LEAST_BACKLOG.in(settings);
    this.applier = new Applier(machine, sessions, new ToInstance(),
        settings.get(ReplicationSettings.SESSION_TIMEOUT).toMillis(), () -> applying.isDiskFull);
    applier.raiseTokens(settings.get(TokenFloor.FIRST));
    applier.onApplied((time, value, indexes, events) ->
        later(() -> followers.applied(time, value, indexes, events)));
    this.state = applier.state();
  }

  public MachineCalls calls() {
    return calls;
  }

  /** Only for the code of a call, and for what does not change after the start. */
  public Applier applier() {
    return applier;
  }

  /** From the machine's thread, within an instance: the task runs with its results. */
  public void later(Runnable task) {
    applying.tasks.add(task);
  }

  public AppliedState state() {
    return state;
  }

  public InstanceId applied() {
    return state.instance();
  }

  /** The last instance that is applied, or will be without further ado. */
  public InstanceId handed() {
    return handed;
  }

  /** Whether a value waits, so that a further call needs no slice of its own. */
  public boolean hasBacklog() {
    return applied().before(handed);
  }

  public void listen(Listener listener) {
    listeners.add(listener);
  }

  /** Sets who gets each value when it is applied. */
  public void onApplied(BatchEffects.Receiver receiver) {
    followers = receiver;
  }

  /** Before the first value or snapshot: sets where the hashes of results are kept. */
  public void hashResultsIn(ResultHashes hashes) {
    results = Optional.of(hashes);
    applier.hashResultsIn(new ResultHasher(hashed -> later(() -> hashes.add(hashed))));
  }

  /** How many more bytes of values may wait. */
  public long room() {
    return Math.max(0, backlogLimit() - calls.logBytes());
  }

  public long backlogLimit() {
    return Math.max(leastBacklog,
        Math.min(MOST_BACKLOG, outside.logMemory().getAsLong() / PART_OF_LOG_MEMORY));
  }

  public void deliver(InstanceId at, Value value) {
    handed = InstanceId.max(handed, at);
    calls.decided(at);
    calls.append(new Instance(at, value));
  }

  /** Skips that command when it is reached, which must be after {@link #handed}. */
  void skip(LogPosition position) {
    if (skipped.add(position)) {
      calls.append(Call.of("", () -> applier.skipped().add(position), any -> {}));
    }
  }

  NavigableSet<LogPosition> skipped() {
    return skipped;
  }

  /** The node starts from a snapshot with that head, which is about to be restored. */
  void beginsWith(SnapshotHead head) {
    state = AppliedState.whileRestoring(head);
    handed = head.applied();
    skipped.addAll(head.skipped());
    calls.decided(handed);
  }

  /** A snapshot with that head has replaced the state. */
  void restored(SnapshotHead head, AppliedState after) {
    state = after;
    handed = InstanceId.max(handed, head.applied());
    skipped.addAll(head.skipped());
    results.ifPresent(hashes -> hashes.beginAfter(head.applied()));
    calls.applied(head.applied());
  }

  /** For a stopped store: the state becomes that of a new cluster, with higher fencing tokens. */
  public void beginCluster(long wallMillis, long floor) {
    Invariant.check(calls.isIdle(), "the state machine is at %s of %s", applied(), handed);
    applier.beginCluster(wallMillis);
    applier.raiseTokens(floor);
    state = applier.state();
  }

  private final class Instance extends Call {
    private final InstanceId at;
    private final Value value;
    private final List<Runnable> tasks = new ArrayList<>(2);
    private boolean isDiskFull;
    private final List<Runnable> answers = new ArrayList<>(1);
    private long commands;
    /** Null if a snapshot has replaced the instance. */
    private AppliedState after;

    Instance(InstanceId at, Value value) {
      this.at = at;
      this.value = value;
    }

    @Override
    protected String name() {
      return applier.applying().map(position -> "apply() of command " + position)
          .orElse("instance " + at);
    }

    @Override
    protected int bytes() {
      return VALUE_OVERHEAD + value.size();
    }

    @Override
    protected boolean isAwaited() {
      return false;
    }

    @Override
    protected boolean begin() {
      isDiskFull = outside.diskIsFull().getAsBoolean();
      return true;
    }

    @Override
    protected void run() {
      if (applier.applied().before(at)) {
        applying = this;
        long before = applier.calls();
        applier.deliver(at, value);
        applying = null;
        commands = applier.calls() - before;
        after = applier.state();
      }
    }

    @Override
    protected void end(long usedNanos) {
      if (after != null) {
        state = after;
        calls.applied(at);
        answers.forEach(Runnable::run);
        tasks.forEach(Runnable::run);
        listeners.forEach(listener -> listener.applied(commands, usedNanos));
      }
    }
  }

  private final class ToInstance implements Applier.Callers {
    @Override
    public void opened(long nonce, long session) {
      applying.answers.add(() -> callers.opened(nonce, session));
    }

    @Override
    public void answered(long session, long sequence, List<Outcome> outcomes) {
      applying.answers.add(() -> callers.answered(session, sequence, outcomes));
    }

    @Override
    public void expired(long session) {
      applying.answers.add(() -> callers.expired(session));
    }
  }
}
