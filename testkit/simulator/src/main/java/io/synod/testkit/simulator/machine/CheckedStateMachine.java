package io.synod.testkit.simulator.machine;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.LogicalState;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.testkit.oracle.Command;
import io.synod.testkit.oracle.MachineObserver;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.world.TraceHash;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The state machine that every simulated node replicates: a ledger around the state machine under
 * test. The ledger counts the commands and computes a digest of them in order, so that missing,
 * duplicated and exchanged commands are detected. It reports each step of the machine to the
 * oracles. Answers consist of the count and the machine's own answer. Some commands set a deadline,
 * which the log's time must reach. Each command emits its count.
 */
public final class CheckedStateMachine implements StateMachine {
  private static final byte BROKEN = 2;
  /** Followed by a number of zeros, the zeros, and an ordinary command. */
  private static final byte PADDED = 3;
  private static final int COMMAND_HEADER = 17;
  private static final int SNAPSHOT_HEADER = 4 * Long.BYTES;
  private static final long SHORTEST_DEADLINE = 100;
  private static final int DEADLINES = 7;

  private final NodeRun run;
  private final Observer observer;
  private final WatchedMachine machine;
  private InstanceId instance = InstanceId.NONE;
  private long count;
  private long calls;
  private long notes;
  private long digest;
  private long deadline;
  private boolean showsOtherState;
  private FarDeadline far = new FarDeadline();

  public CheckedStateMachine(
      NodeRun run, Observer observer, Application application, MachineObserver watcher) {
    this.run = run;
    this.observer = observer;
    this.machine = new WatchedMachine(run, application, watcher);
  }

  /** Before its first command. */
  public CheckedStateMachine with(FarDeadline ofGroup) {
    far = ofGroup;
    return this;
  }

  /** While this is set, only its logical state differs from that of the other replicas. */
  public void showOtherState(boolean other) {
    showsOtherState = other;
  }

  /** A command of the machine together with its identity in the ledger. */
  public static byte[] encode(Command command, byte[] content) {
    ByteBuffer bytes = ByteBuffer.allocate(COMMAND_HEADER + content.length);
    bytes.put((byte) (command.session() ? 1 : 0));
    bytes.putLong(command.origin()).putLong(command.sequence()).put(content);
    return bytes.array();
  }

  /** A command that no replica can apply. */
  public static byte[] broken() {
    return new byte[] {BROKEN};
  }

  /** The same command with that size in bytes, if it is smaller; the application sees no change. */
  public static byte[] padded(byte[] command, int size) {
    int zeros = size - command.length - 1 - Integer.BYTES;
    return zeros < 0 ? command : ByteBuffer.allocate(size).put(PADDED).putInt(zeros)
        .position(size - command.length).put(command).array();
  }

  /** A query of the machine; null asks only for the count. */
  public static byte[] query(byte[] content) {
    return content == null ? new byte[0]
        : ByteBuffer.allocate(1 + content.length).put((byte) 1).put(content).array();
  }

  public static long count(byte[] result) {
    return ByteBuffer.wrap(result).getLong();
  }

  /** The machine's own part of an answer. */
  public static byte[] answer(byte[] result) {
    return Arrays.copyOfRange(result, Long.BYTES, result.length);
  }

  public long count() {
    return count;
  }

  public long digest() {
    return digest;
  }

  /** The number of commands that this instance has applied itself. */
  public long calls() {
    return calls;
  }

  /** Compares the machine's state now, regardless of when this was done last. */
  public void compareState() {
    machine.hash(point());
  }

  /** Reads which command this is, and leaves the part for the machine. */
  public static Command identity(ByteBuffer command) {
    byte kind = command.get();
    if (kind == PADDED) {
      int zeros = command.getInt();
      return identity(command.position(command.position() + zeros));
    }
    if (kind == BROKEN) {
      throw new BrokenCommand();
    }
    return new Command(command.getLong(), command.getLong(), kind == 1);
  }

  @Override
  public byte[] apply(Context context, ByteBuffer command) {
    Command applied = identity(command);
    byte[] content = new byte[command.remaining()];
    command.get(content);
    count++;
    calls++;
    context.emit(ByteBuffer.allocate(Long.BYTES).putLong(count).array());
    digest = TraceHash.mix(digest, TraceHash.mix(applied.origin(), applied.sequence()));
    instance = context.instance();
    observer.applied(run, instance, applied, new Observer.Step(count, digest));
    OptionalLong distant = far.onCommand(count, context.timeMillis());
    if (deadline <= context.timeMillis() || distant.isPresent()) {
      deadline = distant.orElse(context.timeMillis() + SHORTEST_DEADLINE * (1 + count % DEADLINES));
      observer.deadline(run, deadline);
    }
    return counted(machine.apply(context, point(), content));
  }

  @Override
  public byte[] admit(byte[] command) {
    return machine.withNotes().filter(any -> command[0] < BROKEN)
        .map(own -> encode(identity(ByteBuffer.wrap(command)),
            own.admit(Arrays.copyOfRange(command, COMMAND_HEADER, command.length))))
        .orElse(command);
  }

  /** A machine that is asked earlier may refuse the snapshots by which it is compared. */
  @Override
  public Optional<byte[]> note(Cluster cluster) {
    return machine.withNotes().filter(any -> cluster.takesNotes())
        .flatMap(own -> own.note(cluster));
  }

  @Override
  public boolean awaitsNotes(Cluster cluster) {
    return machine.withNotes().filter(own -> own.awaitsNotes(cluster)).isPresent();
  }

  @Override
  public void applyNote(ByteBuffer note) {
    byte[] content = new byte[note.remaining()];
    note.get(content);
    notes++;
    machine.applyNote(point(), content);
  }

  @Override
  public Optional<byte[]> describeOrigin() {
    return machine.withNotes().flatMap(StateMachine::describeOrigin);
  }

  @Override
  public void acceptOrigin(byte[] ofCluster) {
    machine.withNotes().ifPresent(own -> own.acceptOrigin(ofCluster));
  }

  @Override
  public OptionalLong nextDeadlineMillis(long timeMillis) {
    far.onLogTime(timeMillis);
    OptionalLong next = machine.nextDeadlineMillis(point(), timeMillis);
    next.ifPresent(at -> observer.deadline(run, at));
    return deadline <= timeMillis || next.isPresent() && next.getAsLong() < deadline
        ? next : OptionalLong.of(deadline);
  }

  @Override
  public byte[] query(ByteBuffer query) {
    throw new UnsupportedOperationException("the replica provides the time");
  }

  @Override
  public byte[] query(Context context, ByteBuffer query) {
    if (!query.hasRemaining()) {
      return counted(new byte[0]);
    }
    query.get();
    byte[] content = new byte[query.remaining()];
    query.get(content);
    return counted(machine.query(context, point(), content));
  }

  private byte[] counted(byte[] answer) {
    return ByteBuffer.allocate(Long.BYTES + answer.length).putLong(count).put(answer).array();
  }

  private MachineObserver.Point point() {
    return new MachineObserver.Point(count + notes, instance);
  }

  @Override
  public SnapshotContent snapshot() {
    byte[] own = ByteBuffer.allocate(SNAPSHOT_HEADER)
        .putLong(count).putLong(digest).putLong(instance.number()).putLong(deadline)
        .array();
    if (machine.withNotes().isPresent()) {
      own = ByteBuffer.allocate(own.length + Long.BYTES).put(own).putLong(notes).array();
    }
    return SnapshotContent.prefixed(own, machine.snapshot(point()));
  }

  @Override
  public Optional<LogicalState> logicalState(Context context) {
    LogicalState inner = machine.logicalState(context).orElse(new LogicalState("none", out -> {}));
    return Optional.of(new LogicalState(inner.version(), SnapshotContent.prefixed(
        ByteBuffer.allocate(Long.BYTES).putLong(showsOtherState ? ~digest : digest).array(),
        inner.content())));
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    DataInputStream in = new DataInputStream(snapshot);
    count = in.readLong();
    digest = in.readLong();
    instance = InstanceId.of(in.readLong());
    deadline = in.readLong();
    notes = machine.withNotes().isPresent() ? in.readLong() : 0;
    machine.restore(point(), in.readAllBytes());
  }
}
