package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.io.Input;
import io.synod.api.format.Feature;
import io.synod.api.heap.HeapUse;
import io.synod.api.log.Position;
import io.synod.api.node.ClusterAccess;
import io.synod.api.node.NodeListener;
import io.synod.api.node.OpenWork;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.ComparedOutcomes;
import io.synod.api.replication.LogicalState;
import io.synod.api.replication.StateMachine;
import io.synod.api.replication.UnskippableCommandException;
import io.synod.api.storage.SnapshotContent;
import io.synod.typed.bytes.SortedBytes;
import io.synod.typed.cache.Leases;
import io.synod.typed.codec.AllowedValues;
import io.synod.typed.codec.Announcement;
import io.synod.typed.codec.Codec;
import io.synod.typed.codec.ComparedState;
import io.synod.typed.codec.FormatHistory;
import io.synod.typed.codec.InitialCopy;
import io.synod.typed.codec.InitialState;
import io.synod.typed.codec.RefusedByApplicationException;
import io.synod.typed.codec.ReplicatedState;
import io.synod.typed.codec.SnapshotReader;
import io.synod.typed.codec.SnapshotWriter;
import io.synod.typed.commit.AskWhereabouts;
import io.synod.typed.commit.BackupHold;
import io.synod.typed.commit.OwnFinisher;
import io.synod.typed.commit.RecordsSignal;
import io.synod.typed.commit.Retire;
import io.synod.typed.commit.TransactionClient;
import io.synod.typed.commit.Transactions;
import io.synod.typed.commit.Whereabouts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Replicates one record as the state of an application; see {@link Types}. All replicas reject
 * commands that are malformed, unknown, or newer than the active version. Each replica announces
 * its version, which becomes active when all replicas run it.
 *
 * <p>The leader writes its {@link Layout} into the log. From then on a replica stops if its own
 * layout does not fit, or if a constructor refuses a command that the log contains.
 *
 * <p>A snapshot begins on the state machine's thread, which applies nothing meanwhile. It goes
 * through all that can change, and only notes the immutable values. Another thread does the rest,
 * and the snapshot fails unless an equal state can be restored from it. Keep a large state in
 * {@linkplain Table tables} on disk.
 *
 * @param <S> the state
 */
public final class TypedStateMachine<S> implements StateMachine {
  /** Java 17 needs as long to find that a command lacks these interfaces as to decode it. */
  private static final ClassValue<Boolean> IS_ORDINARY = new ClassValue<>() {
    @Override
    protected Boolean computeValue(Class<?> type) {
      return Command.class.isAssignableFrom(type) && Stream.of(
          Wrapping.class, Executed.class, Housekeeping.class, Positioned.class, Corrected.class)
          .noneMatch(special -> special.isAssignableFrom(type));
    }
  };

  private final Types<S> types;
  private final Supplier<Codec> codecOfLoop;
  private final Layout layout;
  private final OwnRelease release;
  private final VersionActivation activation;
  private final InitialState origin;
  private final SnapshotWriter snapshots;
  private final Optional<SortedBytes.Store> disk;
  private Tables tables;
  private Guards guards;
  private RecordsSignal records = new RecordsSignal();
  private Optional<ClusterAccess> access = Optional.empty();
  private ReplicatedState now;
  /**
   * The copy of the initial state, kept for an import. Empty as soon as this machine runs with that
   * copy, or has another state.
   */
  private Optional<InitialCopy> initialCopy;
  /**
   * The values that snapshots may have: those that the last applied command allowed, so that all
   * replicas write equal bytes.
   */
  private AllowedValues allowedValues;
  private FormatHistory history = FormatHistory.EARLIER;
  /** The heap that the state needs, as of the last snapshot that was written or restored. */
  private volatile long heapBytes;
  /** The node has said that a member may read only format 1 of snapshots. Not replicated. */
  private boolean besideOlderSynod;

  /**
   * Begins with {@code initial}, which must be equal at all replicas: one that applies the log to
   * another state stops. The state machine uses a copy, whose collections can be changed even if
   * those of {@code initial} cannot.
   *
   * @throws IllegalArgumentException if a type has no number, or a field has an unknown type
   */
  public TypedStateMachine(Types<S> types, S initial) {
    this(types, initial, Optional.empty(), Tables.Source.INITIAL);
  }

  TypedStateMachine(
      Types<S> types, S initial, Optional<SortedBytes.Store> disk, Tables.Source entries) {
    this.disk = disk;
    this.types = types;
    this.codecOfLoop = types.codecs().ofLoop();
    this.layout = Layout.of(types);
    this.release = new OwnRelease(types);
    this.activation = new VersionActivation(layout, release);
    this.snapshots = new SnapshotWriter(types.codecs());
    InitialCopy copy = types.use(
        codec -> new InitialCopy(codec, new ReplicatedState(0, 1, new TreeMap<>(), initial)));
    this.now = copy.state();
    this.allowedValues = copy.needs();
    this.initialCopy = Optional.of(copy);
    this.origin = new InitialState(types.codecs(), now.state());
    this.tables = new Tables(types, now.state(), disk, entries);
    this.guards = new Guards(types, now);
  }

  @Override
  public Optional<byte[]> describeOrigin() {
    return Optional.of(origin.describe(layout.toString()));
  }

  @Override
  public void acceptOrigin(byte[] ofCluster) {
    keepCopy();
    UnaryOperator<Object> reorder = origin.accept(ofCluster,
        text -> layout.conflicts(Layout.parse(text), 1).isEmpty(),
        tables.wereUsed() ? null : tables::fill);
    if (now.number() == 0) {
      now = new ReplicatedState(0, now.version(), now.announced(), reorder.apply(state()));
      guards = new Guards(types, now);
    }
  }

  /**
   * Another release may have other checks in its constructors. So only this node decides whether
   * the command is malformed, and {@link #apply} never has to guess what the other replicas do.
   */
  @Override
  public byte[] admit(byte[] command) {
    try {
      Object decoded = codecOfLoop.get().decode(Object.class, command, types.version());
      if (activation.agreement().isEmpty() && decoded instanceof Corrected<?, ?> corrected) {
        return types.encode(corrected.forEarlierRule());
      }
      return decoded instanceof Command<?, ?> || decoded instanceof Announcement
          ? command : Codec.withoutContent(command);
    } catch (IllegalArgumentException | AssertionError e) {
      return Codec.withoutContent(command);
    }
  }

  @Override
  public byte[] apply(Context context, ByteBuffer command) {
    byte[] result = history == FormatHistory.EARLIER
        ? applyBeforeExactSnapshots(context, command) : applyOrReject(context, command);
    if (allowedValues != AllowedValues.of(context)) { // with G1, the store costs a fence
      allowedValues = AllowedValues.of(context);
    }
    return result;
  }

  private byte[] applyBeforeExactSnapshots(Context context, ByteBuffer command) {
    keepCopy();
    history = historyAt(context);
    try {
      return applyOrReject(context, command);
    } catch (CommandRejectedException e) {
      history = FormatHistory.EARLIER; // a rejection changes nothing
      throw e;
    }
  }

  private byte[] applyOrReject(Context context, ByteBuffer command) {
    activation.agreement().ifPresent(
        known -> release.requireSameEvents(known.layout(), now.version(), context.logFormat()));
    Object decoded = decode(command, context.logFormat());
    if (isOrdinary(decoded)) {
      return applyOrdinary(command(decoded), context);
    } else if (decoded instanceof Announcement announcement) {
      announce(announcement, context.logFormat());
      return result(announcement, now.version(), AllowedValues.BASIC);
    } else if (!(decoded instanceof Command<?, ?>)) {
      throw new CommandRejectedException("the command was not applied: it is of no command type");
    }
    Command<S, ?> content = command(Wrapping.content(command(decoded)));
    if (content instanceof Wrapping<?>
        || decoded instanceof Wrapping<?> && isForMembers(content.getClass())) {
      throw new CommandRejectedException("the command was not applied: it cannot be wrapped");
    }
    guards.check(command(decoded), context);
    try {
      return execute(command(decoded), content, context);
    } catch (CommandRejectedException e) {
      throw e;
    } catch (RuntimeException | Error e) {
      if (content instanceof Executed<?, ?> own && own.whyUnskippable().isPresent()) {
        throw new UnskippableCommandException(own.whyUnskippable().get(), e);
      }
      throw e;
    }
  }

  static boolean isOrdinary(Object decoded) {
    return IS_ORDINARY.get(decoded.getClass());
  }

  private byte[] applyOrdinary(Command<S, ?> command, Context log) {
    guards.check(command, log);
    ReplicatedState next = now.applied(log.tokenFloor());
    Object result = tables.change(Tables.Access.WRITE, AllowedValues.of(log),
        () -> RunningCommand.run(
            log::wantMembers, () -> command.apply(state(), next.context(log.timeMillis()))));
    now = next;
    return outcome(command, emit(command, result, log), log);
  }

  private byte[] execute(Command<S, ?> whole, Command<S, ?> content, Context context) {
    Execution execution = new Execution(types, tables, now, context);
    Object result = tables.change(
        access(content, context), AllowedValues.of(context), () -> apply(content, execution));
    if (whole instanceof Wrapping<?>) {
      apply(whole, execution);
    }
    now = execution.after();
    return outcome(content, emit(content, result, context), context);
  }

  private byte[] outcome(Command<S, ?> command, Object result, Context log) {
    return withoutOrders(log, () -> result(command, result, AllowedValues.of(log)));
  }

  /**
   * Returns the bytes of {@code encoding}. See {@link FormatHistory#UPGRADED} for what the replicas
   * compare.
   */
  private byte[] withoutOrders(Context log, Supplier<byte[]> encoding) {
    byte[] bytes = encoding.get();
    if (history == FormatHistory.UPGRADED && log instanceof ComparedOutcomes outcomes) {
      codecOfLoop.get().withoutOrders(encoding).ifPresent(outcomes::compareNextAs);
    }
    return bytes;
  }

  private static Tables.Access access(Command<?, ?> command, Context log) {
    return command instanceof Housekeeping step && step.prepares()
        && Feature.READ_ONLY_PREPARE.isIn(log.logFormat())
        ? Tables.Access.PREPARE : Tables.Access.WRITE;
  }

  private <R> R apply(Command<S, R> command, Execution execution) {
    if (command instanceof Executed<S, R> own) {
      return RunningCommand.run(RunningCommand::refuse, () -> own.execute(state(), execution));
    }
    Context log = execution.log();
    var context = execution.context();
    return RunningCommand.run(log::wantMembers, () -> command instanceof Positioned<S, R> placed
        ? placed.apply(state(), context, new Position("", log.instance(), log.index(), 0))
        : Corrected.apply(command, state(), context, log.logFormat()));
  }

  /** Returns the result for the caller. If it is the list of events, it has those emitted. */
  @SuppressWarnings("unchecked") // the command has returned this result
  private <R> Object emit(Command<S, R> command, Object result, Context context) {
    try {
      List<?> all = command.events(state(), (R) result);
      if (all.isEmpty()) {
        return result;
      }
      List<?> events = release.eventsOf(now.version(), all);
      events.forEach(one -> context.emit(withoutOrders(
          context, () -> release.event(codecOfLoop.get(), one, now.version(), context))));
      return all.equals(result) ? events : result;
    } catch (CommandRejectedException e) {
      throw new IllegalStateException("events() cannot reject a command that is applied", e);
    }
  }

  private Object decode(ByteBuffer command, int logFormat) {
    try {
      return codecOfLoop.get().decode(Object.class, command, now.version(), logFormat);
    } catch (IllegalArgumentException e) {
      if (e.getCause() instanceof RefusedByApplicationException refused) {
        release.refuses(refused, activation.agreement().isPresent());
      }
      throw new CommandRejectedException("the command was not applied: " + e.getMessage());
    }
  }

  private void announce(Announcement announcement, int logFormat) {
    if (Feature.TRANSACTION_EXTENSIONS.isIn(logFormat) && guards.holdBackVersion()) {
      now = now.runs(announcement.replica(), announcement.version()); // the leader activates it
    } else {
      advance(activation.announce(now, announcement));
    }
  }

  @Override
  public Optional<byte[]> note(Cluster cluster) {
    if (now.state() instanceof Transactions.In state) {
      records.lookAt(state);
    }
    besideOlderSynod = !cluster.takesNotes();
    return besideOlderSynod ? Optional.empty()
        : release.dueNote(now, cluster).or(() -> activation.dueNote(now, cluster, guards))
            .or(() -> guards.dueNote(now.number(), cluster)).map(Note::encode);
  }

  /**
   * A new or restored state must not run its first commands by the rules of an old version. And
   * the first command must follow the layout, or another release could drop it unnoticed.
   */
  @Override
  public boolean awaitsNotes(Cluster cluster) {
    return now.number() == 0 && activation.agreement().isEmpty()
        || release.expectsActivation(now, cluster) && !guards.holdBackVersion();
  }

  @Override
  public void applyNote(ByteBuffer bytes) {
    Note note = Note.readFrom(new Input(bytes(bytes)));
    if (note instanceof Note.LeasesEnded ended) {
      guards.apply(ended);
    } else if (note instanceof Note.Waiting waiting) {
      guards.apply(waiting);
    } else {
      advance(activation.apply(now, note));
    }
  }

  private void advance(ReplicatedState state) {
    if (state.version() != now.version()) {
      guards = new Guards(types, state);
    }
    now = state;
  }

  @Override
  @SuppressWarnings("unchecked") // the state has transactions
  public Optional<NodeListener> background(ClusterAccess replica) {
    access = Optional.of(replica);
    return !(now.state() instanceof Transactions.In) ? Optional.empty()
        : Optional.of(OwnFinisher.of(
            new TypedClient<>((Types<Transactions.In>) types, replica::submit, replica::read),
            replica.groupName(),
            new TransactionClient(name -> Partner.client(types, replica.group(name))), records));
  }

  @Override
  public OpenWork openWork(long nowMillis) {
    return guards.openWork(nowMillis);
  }

  /** Other groups may need the votes of this one. */
  @Override
  public Optional<byte[]> beforeDeletion() {
    return now.state() instanceof Transactions.In ? Optional.of(types.encode(new Retire()))
        : Optional.empty();
  }

  /**
   * A client could activate a version that the replicas do not have, which stops them, or end the
   * transactions of a group for good.
   */
  @Override
  public boolean isForMembers(byte[] command) {
    return Codec.isAnnouncement(command) || isForMembers(types.typeOf(command));
  }

  private static boolean isForMembers(Class<?> command) {
    return command == Retire.class || command == BackupHold.class;
  }

  @Override
  public Optional<byte[]> holdForBackup(long backup, Duration time) {
    return now.state() instanceof Transactions.In
        ? Optional.of(types.encode(new BackupHold(backup, time.toMillis()))) : Optional.empty();
  }

  /** Announcements pass, too: the command that deletes may come with a new version. */
  @Override
  public boolean freesSpace(byte[] command) {
    Object decoded = types.decode(Object.class, command, types.version());
    Object content = decoded instanceof Command<?, ?> outer ? Wrapping.content(outer) : decoded;
    return content instanceof FreesSpace || content instanceof Announcement
        || content instanceof Housekeeping step && step.passesFullDisk();
  }

  @Override
  public byte[] query(ByteBuffer query) {
    throw new UnsupportedOperationException("a typed query needs its context");
  }

  @Override
  public byte[] query(Context context, ByteBuffer query) {
    byte[] bytes = bytes(query);
    if (Codec.isAnnouncement(bytes)) {
      return ExtensionQuery.answer(types, bytes, carried -> answer(context, carried))
          .or(() -> LayoutQuery.answer(types, bytes, now.version()))
          .orElseGet(() -> Partner.describe(types, now.version()));
    }
    return answer(context, bytes);
  }

  private byte[] answer(Context context, byte[] bytes) {
    Query<?, ?> decoded = types.decode(Query.class, bytes, now.version());
    Optional<String> obstacle = guards.obstacle(decoded, context);
    if (obstacle.isPresent()) {
      return types.use(codec -> codec.encodeHeldBack(obstacle.get()));
    } else if (decoded instanceof AskWhereabouts) {
      return result(decoded, Whereabouts.of(context, access), AllowedValues.BASIC);
    }
    Supplier<byte[]> answer = () -> {
      Object value = query(decoded).answer(state(), now.context(context.timeMillis()));
      return types.use(codec -> codec.encodeAnswer(decoded, value, now.version()));
    };
    return now.state() instanceof Leases.In ? ContextUse.marking(answer) : answer.get();
  }

  @Override
  public OptionalLong nextDeadlineMillis(long timeMillis) {
    return now.state() instanceof Deadlines state ? state.nextDeadlineMillis(timeMillis)
        : OptionalLong.empty();
  }

  @Override
  public SnapshotContent snapshot() {
    if (disk.isPresent()) { // tables in the heap are checked while they are encoded
      SnapshotWriter.requireActive(tables.version(), now.version());
    }
    if (activation.agreement().isEmpty() && allowedValues != AllowedValues.FULL
        && history == FormatHistory.EARLIER) {
      return snapshots.captureEarliest(now, besideOlderSynod, disk.isPresent());
    }
    boolean isComparing = Inspection.isComparing();
    SnapshotWriter.Captured rest = snapshots.capture(
        now, activation.agreement().map(Agreement::encode), allowedValues,
        isComparing ? FormatHistory.EARLIER : history, !isComparing);
    return out -> heapBytes = rest.writeTo(out);
  }

  @Override
  public Optional<LogicalState> logicalState(Context context) {
    return Optional.of(
        new ComparedState(types.codecs(), now, historyAt(context), context, HeapUse::now).view());
  }

  FormatHistory historyAt(Context log) {
    return history.at(log, now.number());
  }

  @Override
  public Extras extras() {
    return new TypedExtras(heapBytes, this::prepareImport, types);
  }

  private void keepCopy() {
    initialCopy.ifPresent(InitialCopy::warnOfLosses);
    initialCopy = Optional.empty();
  }

  /** The copy has split shared objects, and changed classes. So a snapshot takes its place. */
  private void prepareImport(int level) throws IOException {
    Optional<InputStream> snapshot = initialCopy.flatMap(copy -> copy.forImport(snapshots, level));
    if (snapshot.isPresent()) {
      restore(snapshot.get());
    }
    keepCopy();
  }

  /** For a {@link StateCopy}. Pauses the node until all of it is encoded. */
  @Override
  public Optional<InputStream> openState(Context context) {
    Optional<Agreement> forOlder = now.version() == 1 ? Optional.empty()
        : Optional.of(new Agreement(Layout.forClients(types, now.version()), List.of(), 0, 0));
    return Optional.of(StateCopy.streamOf(snapshots.encode(now, forOlder.map(Agreement::encode))));
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    try {
      SnapshotReader reader = new SnapshotReader(snapshot);
      Optional<Agreement> agreed = reader.agreement(Agreement::readFrom);
      release.requireFit(reader.version(), agreed);
      releaseState();
      SnapshotReader.Restored restored = reader.state(types.codecs());
      advance(activation.adopt(restored.state(), agreed));
      allowedValues = restored.allowed();
      history = restored.history();
      heapBytes = restored.heapBytes();
      tables = new Tables(types, now.state(), disk, Tables.Source.SNAPSHOT);
      guards = new Guards(types, now);
    } catch (RuntimeException e) {
      throw SnapshotReader.failure(e);
    }
  }

  /** The heap need not hold two states. If the restore fails, the replica stops anyway. */
  private void releaseState() {
    initialCopy = Optional.empty();
    if (tables != null) {
      tables.dropInitialEntries();
    }
    now = new ReplicatedState(now.number(), now.version(), now.announced(), null);
    tables = null;
    guards = null;
  }

  private byte[] result(Object request, Object result, AllowedValues allowed) {
    return codecOfLoop.get().encodeResult(request, result, now.version(), allowed);
  }

  private static byte[] bytes(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.get(bytes);
    return bytes;
  }

  /** Takes the place of {@code earlier} in a running node, whose finisher stays. */
  void succeed(TypedStateMachine<S> earlier) {
    records = earlier.records;
    access = earlier.access;
  }

  Tables tables() {
    return tables;
  }

  Types<S> types() {
    return types;
  }

  ReplicatedState now() {
    return now;
  }

  S state() {
    return types.state().cast(now.state());
  }

  @SuppressWarnings("unchecked") // the codec has checked that the command is for this state
  private Command<S, ?> command(Object decoded) {
    return (Command<S, ?>) decoded;
  }

  @SuppressWarnings("unchecked") // the codec has checked that the query is for this state
  private Query<S, ?> query(Object decoded) {
    return (Query<S, ?>) decoded;
  }
}
