package io.synod.replication.apply;

import io.synod.api.broadcast.Batch;
import io.synod.api.format.Feature;
import io.synod.api.membership.MemberGoal;
import io.synod.api.model.ClusterId;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Value;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.ComparedOutcomes;
import io.synod.api.replication.Limits;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.Outcome.Rejected.Reason;
import io.synod.api.replication.StateMachine;
import io.synod.replication.log.CommandRun;
import io.synod.replication.log.EntryCheck;
import io.synod.replication.log.LogEntry;
import io.synod.replication.log.LogPosition;
import io.synod.replication.log.NumberedGoal;
import io.synod.replication.session.Session;
import io.synod.replication.session.SessionTable;
import io.synod.replication.session.TooLarge;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Applies decided values to the state machine, and keeps the rest of the replicated state:
 * sessions, limits, the goal and the log format. All of this depends on the log alone. It runs on
 * the machine's thread, for {@link MachineSide}.
 */
public final class Applier implements StateMachine.Context, ComparedOutcomes {
  private static final int MAX_REASON = 1_000;
  private static final byte[] EMPTY = {};

  private final StateMachine machine;
  private final SessionTable sessions;
  private final Callers callers;
  private final OriginCheck origin;
  private final OldEntries old;
  private final BooleanSupplier diskIsFull;
  private final StoredGoal goal = new StoredGoal();
  private final Batch.Visitor visitor = (number, entry) -> apply(entry);
  private InstanceId applied = InstanceId.NONE;
  private InstanceId lastCommand = InstanceId.NONE;
  private long commands;
  private long calls;
  private long notes;
  private long deletions;
  private InstanceId instance = InstanceId.NONE;
  private long timeMillis;
  private Limits limits = Limits.DEFAULT;
  private long limitsSet;
  private int format = 1;
  private TokenFloor tokens = TokenFloor.NONE;
  private ClusterId cluster = ClusterId.NONE;
  private final BatchEffects effects = new BatchEffects();
  private BatchEffects.Receiver followers = (time, value, indexes, events) -> {};
  /** Null if nobody compares them. */
  private ResultHasher results;
  /** Null unless it stands for the next event or result. */
  private byte[] comparedAs;
  private LongConsumer verifier = request -> {};
  /** The position of the entry or command that is being applied, in its instance. */
  private int index;
  private int nextIndex;
  /** The state machine has not returned yet. */
  private boolean applying;
  private final TreeSet<LogPosition> skipped = new TreeSet<>();

  /** Takes the results of the entries. */
  public interface Callers {
    void opened(long nonce, long session);

    /** The log has decided these commands from that one on, now or earlier. */
    void answered(long session, long sequence, List<Outcome> outcomes);

    void expired(long session);
  }

  /**
   * Begins with an empty log.
   *
   * @param oldTimeoutMillis the session timeout of {@link OldEntries}
   * @param diskIsFull when to count {@link #deletions}, which costs a call of the machine each
   */
  public Applier(StateMachine machine, SessionTable sessions, Callers callers,
      long oldTimeoutMillis, BooleanSupplier diskIsFull) {
    this.diskIsFull = diskIsFull;
    this.old = new OldEntries(sessions, oldTimeoutMillis);
    this.machine = machine;
    this.sessions = sessions;
    this.callers = callers;
    this.origin = new OriginCheck(machine);
  }

  @Override
  public InstanceId instance() {
    return instance;
  }

  @Override
  public int index() {
    return index;
  }

  @Override
  public void emit(byte[] event) {
    if (applying) {
      effects.emit(index, event, comparedAs);
      comparedAs = null;
    }
  }

  @Override
  public void compareNextAs(byte[] bytes) {
    comparedAs = bytes;
  }

  @Override
  public void wantMembers(MemberGoal wanted) {
    if (applying) {
      goal.setByCommand(wanted, format);
    }
  }

  StoredGoal goal() {
    return goal;
  }

  @Override
  public long timeMillis() {
    return timeMillis;
  }

  @Override
  public Limits limits() {
    return limits;
  }

  /** Entries of a later kind have no effect. */
  @Override
  public int logFormat() {
    return format;
  }

  @Override
  public long tokenFloor() {
    return tokens.value();
  }

  /** This state becomes that of a new cluster. The old format has no place for the floor. */
  public void beginCluster(long wallMillis) {
    tokens = tokens.next(wallMillis, applied);
    cluster = ClusterId.NONE;
    goal.restore(NumberedGoal.UNSET); // it names the nodes of the old cluster
    old.end();
  }

  /** Before the first entry of a log, or of a restored one; the same at every replica. */
  public void raiseTokens(long floor) {
    if (floor > tokens.value()) {
      tokens = new TokenFloor(floor, applied);
    }
  }

  /** Calls {@code listener} at each entry that asks for a hash of the state, with its number. */
  public void onVerify(LongConsumer listener) {
    verifier = listener;
  }

  /** Before the first value or snapshot: sets where the results are hashed. */
  public void hashResultsIn(ResultHasher hashes) {
    results = hashes;
  }

  /** Below that level, releases word some results differently. */
  private boolean hashesResults() {
    return results != null && Feature.RESULT_COMPARISON.isIn(format);
  }

  /** Sets who gets each value when it is applied. */
  public void onApplied(BatchEffects.Receiver receiver) {
    followers = receiver;
  }

  /** Stops a node whose release cannot read the entries that may follow. */
  static void checkFormat(int version, InstanceId at) {
    if (version > Feature.HIGHEST_LEVEL) {
      throw new IllegalStateException(SnapshotHead.tooNew(version) + " (instance " + at + ")");
    }
  }

  private void raiseFormat(int version) {
    checkFormat(version, instance);
    format = Math.max(format, version);
  }

  public AppliedState state() {
    return new AppliedState(applied, lastCommand, commands, notes, deletions, timeMillis, limits,
        limitsSet, format, tokens, cluster, goal.numbered(), origin.stage());
  }

  public InstanceId applied() {
    return applied;
  }

  /** How many commands the state machine has applied or rejected since the start. */
  long calls() {
    return calls;
  }

  OriginCheck origin() {
    return origin;
  }

  public SessionTable sessions() {
    return sessions;
  }

  public void deliver(InstanceId at, Value value) {
    Invariant.check(at.minus(applied) == 1, "instance %s delivered after %s", at, applied);
    instance = at;
    if (value.kind() == Value.Kind.BATCH && Batch.isWellFormed(value)) {
      advanceTime(Math.max(timeMillis, Batch.timeMillis(value)));
      if (old.includes(value)) {
        old.apply(this, value, (position, context, command) -> {
          index = position;
          outcome(context, command);
        });
      } else {
        nextIndex = 0;
        Batch.forEach(value, visitor);
        sessions.expire(instance, timeMillis, limits.sessionTimeoutMillis());
      }
    }
    if (effects.reachedMachine()) {
      lastCommand = at;
      UserCode.endOfBatch(machine, this);
    }
    applied = at;
    if (hashesResults()) {
      results.end(at, effects.comparedEvents());
    }
    effects.handOver(followers, timeMillis, value);
  }

  private void advanceTime(long to) {
    if (sparesIdleSessions()) {
      sessions.rested(to - timeMillis, limits.sessionTimeoutMillis());
    }
    timeMillis = to;
  }

  /** Whether sessions outlast the time in which their owners had no reason to renew them. */
  private boolean sparesIdleSessions() {
    return Feature.IDLE_SESSIONS.isIn(format);
  }

  public StateMachine machine() {
    return machine;
  }

  OldEntries old() {
    return old;
  }

  /**
   * An invalid entry has no effect. That depends on its bytes alone, so it is the same at every
   * replica.
   */
  private void apply(ByteBuffer bytes) {
    int at = nextIndex;
    nextIndex += CommandRun.positions(bytes);
    if (!EntryCheck.isValid(bytes, format)) {
      origin.read(bytes);
      return;
    }
    index = at;
    byte type = bytes.get();
    switch (type) {
      case LogEntry.COMMAND, LogEntry.TOO_LARGE, LogEntry.RUN -> commands(type, bytes);
      case LogEntry.OPEN -> open(bytes);
      case LogEntry.KEEP_ALIVE -> keepAlive(bytes.getLong());
      case LogEntry.NOTE -> note(bytes);
      case LogEntry.LIMITS -> setLimits(bytes);
      case LogEntry.GOAL -> NumberedGoal.in(bytes).ifPresent(goal::setByEntry);
      case LogEntry.VERIFY -> verifier.accept(bytes.getLong());
      case LogEntry.FORMAT -> raiseFormat(bytes.getInt());
      case LogEntry.CLUSTER ->
          cluster = cluster.isKnown() ? cluster : new ClusterId(bytes.getLong());
      case LogEntry.SKIP -> checkSkipped(LogEntry.skip(bytes));
      default -> throw Invariant.broken("entry of kind %s in instance %s", type, instance);
    }
  }

  private void commands(byte type, ByteBuffer bytes) {
    int start = bytes.position() - 1;
    long number = bytes.getLong();
    long first = bytes.getLong();
    long answered = bytes.getLong();
    Session session = sessions.get(number);
    // The client has received answers to commands that this log does not contain, for example
    // because the cluster was restored from a backup. Its session cannot continue.
    if (session == null || answered - 1 > session.last()) {
      callers.expired(number);
      return;
    }
    session.touch(timeMillis);
    session.answered(answered);
    long from = Math.max(first, session.firstKept());
    List<Outcome> outcomes = new ArrayList<>(nextIndex - index);
    if (type == LogEntry.RUN) {
      CommandRun.forEach(index, bytes.position(start), (position, same, sequence, command) -> {
        index = position;
        decide(session, sequence, LogEntry.COMMAND, command, outcomes);
      });
    } else {
      decide(session, first, type, bytes, outcomes);
    }
    sessions.limitResults(instance, limits.keptResultBytes());
    if (!outcomes.isEmpty()) {
      callers.answered(number, from, outcomes);
    }
  }

  /** Exactly once: a command takes effect only if it is the next one of its session. */
  private void decide(
      Session session, long sequence, byte type, ByteBuffer bytes, List<Outcome> outcomes) {
    if (session.isNext(sequence)) {
      Outcome outcome =
          type == LogEntry.TOO_LARGE ? TooLarge.withLimit(bytes.getLong()) : outcome(this, bytes);
      session.answer(outcome);
      outcomes.add(outcome);
    } else if (sequence >= session.firstKept() && sequence <= session.last()) {
      outcomes.add(session.kept(sequence));
    }
  }

  private void note(ByteBuffer note) {
    applying = true;
    try {
      UserCode.applyNote(machine, note, instance);
    } finally {
      applying = false;
    }
    notes++;
    deletions += diskIsFull.getAsBoolean() ? 1 : 0;
  }

  private Outcome outcome(StateMachine.Context context, ByteBuffer command) {
    if (!skipped.isEmpty() && skipped.contains(new LogPosition(instance, index))) {
      return new Outcome.Rejected(
          Reason.SKIPPED, "no replica could apply it; an operator told all to skip it");
    }
    deletions += diskIsFull.getAsBoolean() && UserCode.freesSpace(machine, command) ? 1 : 0;
    NumberedGoal goalBefore = goal.numbered();
    byte[] result;
    calls++;
    comparedAs = null;
    applying = true;
    try {
      result = Objects.requireNonNullElse(machine.apply(context, command), EMPTY);
      commands++;
      effects.applied(index);
    } catch (CommandRejectedException e) {
      goal.restore(goalBefore);
      return rejected(shortened(e.getMessage()));
    } catch (RuntimeException | Error e) {
      throw new ApplyFailedException(new LogPosition(instance, index), e);
    } finally {
      applying = false;
    }
    if (hashesResults()) {
      results.result(index, Objects.requireNonNullElse(comparedAs, result));
    }
    return result.length <= limits.resultBytes()
        ? new Outcome.Applied(instance, result.length == 0 ? EMPTY : result.clone())
        : new Outcome.ResultDropped(instance, "it had " + result.length + " bytes; the limit is "
            + limits.resultBytes() + ", which 'synod limits set' changes");
  }

  private Outcome rejected(String reason) {
    effects.rejected();
    if (hashesResults()) {
      results.rejection(index, reason);
    }
    return new Outcome.Rejected(Reason.STATE_MACHINE, reason);
  }

  /**
   * The position of the command that is being applied. Also for another thread: it sees a call that
   * has not returned for some time.
   */
  public Optional<String> applying() {
    return applying ? Optional.of(new LogPosition(instance, index).described()) : Optional.empty();
  }

  private static String shortened(String reason) {
    return reason == null ? ""
        : reason.length() <= MAX_REASON ? reason : reason.substring(0, MAX_REASON);
  }

  /** A client repeats its request until the session is open. */
  private void open(ByteBuffer entry) {
    long nonce = entry.getLong();
    long session = entry.getLong();
    if (sessions.open(session, InstanceId.of(entry.getLong()), timeMillis)) {
      callers.opened(nonce, session);
    }
  }

  /**
   * Takes effect only if the limits have not been set since the request was made, so duplicates
   * have no effect.
   */
  private void setLimits(ByteBuffer entry) {
    if (entry.getLong() == limitsSet) {
      long timeoutBefore = limits.sessionTimeoutMillis();
      limits = LogEntry.limits(entry);
      limitsSet++;
      if (sparesIdleSessions() && limits.sessionTimeoutMillis() < timeoutBefore) {
        sessions.touchAll(timeMillis);
      }
      sessions.limitResults(instance, limits.keptResultBytes());
    }
  }

  /** The commands to skip. One that is added must be later than now. */
  NavigableSet<LogPosition> skipped() {
    return skipped;
  }

  /** A replica that reaches this entry without having skipped the command has applied it. */
  private void checkSkipped(LogPosition position) {
    if (position.instance().before(instance) && !skipped.contains(position)) {
      throw new IllegalStateException("this replica has applied command " + position
          + ", which the others have skipped, so its state is wrong: replace its data as after"
          + " the loss of a disk (docs/repair.md)");
    }
  }

  private void keepAlive(long number) {
    Session session = sessions.get(number);
    if (session == null) {
      callers.expired(number);
    } else {
      session.touch(timeMillis);
    }
  }

  /** A copy of the replicated state of this class, with the eras that the log has decided. */
  SnapshotHead head(KnownConfigurations eras) {
    return new SnapshotHead(format, applied, timeMillis, limitsSet, limits, eras,
        List.copyOf(skipped), tokens, cluster, goal.numbered());
  }

  /** Goes on from that state. Commands that are to be skipped later stay so. */
  void continueAfter(SnapshotHead head) {
    format = head.logFormat();
    applied = head.applied();
    instance = applied;
    timeMillis = head.timeMillis();
    limitsSet = head.limitsSet();
    limits = head.limits();
    skipped.addAll(head.skipped());
    tokens = head.tokens();
    cluster = head.cluster();
    goal.restore(head.goal());
    lastCommand = applied;
  }
}
