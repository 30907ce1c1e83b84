package io.synod.testkit.simulator.node;

import io.synod.api.broadcast.JournaledLog;
import io.synod.api.effect.Effects;
import io.synod.api.effect.Links;
import io.synod.api.effect.MessageHandler;
import io.synod.api.effect.PluginServices;
import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.MessageCodec;
import io.synod.node.DurabilityRule;
import io.synod.node.JournalValues;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.disk.RecordDisk;
import io.synod.testkit.simulator.disk.SimulatedDisk;
import io.synod.testkit.simulator.world.CrashSignal;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The simulated disk and network of a node. What is written and sent when is decided by the same
 * {@link DurabilityRule} as in production. Each effect is a point at which a crash may be planned,
 * and is reported to the observers.
 */
public final class SimulatedEffects implements Effects, DurabilityRule.Output {
  /** Small, so that a read often needs several spans. */
  private static final int SPAN_BYTES = 1 << 10;

  private final NodeRun run;
  private final RecordDisk disk;
  private final MessageCodec codec;
  private final Observer observer;
  private final Outlet outlet;
  private final DurabilityRule rule;
  private final Deque<Appended> unforced = new ArrayDeque<>();
  private final Deque<Forcing> forcing = new ArrayDeque<>();
  private final Deque<DurabilityRule.Sync> releasable = new ArrayDeque<>();
  private Optional<JournalValues> values = Optional.empty();
  private long forced;
  private long steps;
  private boolean hasPersisted;
  private int stepsToCrash = -1;
  private FaultKind crashKind = FaultKind.CRASH_AT_EFFECT;

  private record Appended(long position, DurableRecord record) {}

  private record Forcing(long position, DurabilityRule.Sync sync) {}

  /** Where messages to others leave, and who hears of the disk. */
  public interface Outlet extends SimulatedDisk.ForceListener {
    /** One message leaves for the network. */
    void leave(NodeId to, Message message);

    /** A message leaves for the network without waiting behind the others. */
    default void leaveAhead(NodeId to, Message message) {
      leave(to, message);
    }
  }

  public SimulatedEffects(
      NodeRun run, RecordDisk disk, MessageCodec codec, Observer observer, Outlet outlet) {
    this.run = run;
    this.disk = disk;
    this.codec = codec;
    this.observer = observer;
    this.outlet = outlet;
    this.rule = new DurabilityRule(run.node(), run.stable(), this);
  }

  @Override
  public void persist(DurableRecord record) {
    crashPoint();
    observer.persisted(run, record);
    hasPersisted = true;
    rule.persist(record);
  }

  /** Before the replay: lets the node read its journal. {@code later} runs a turn after a read. */
  public JournaledLog readJournal(Consumer<Runnable> later) {
    values = Optional.of(new JournalValues(this, work -> later.accept(result(work)), SPAN_BYTES));
    return values.get();
  }

  private Runnable result(JournalValues.Work work) {
    try {
      return work.run((first, last, visitor) ->
          disk.read(first, last, (position, bytes) -> visitor.accept(decode(codec, bytes))));
    } catch (StorageException e) {
      return () -> {
        throw new UncheckedIOException(e);
      };
    }
  }

  static DurableRecord decode(MessageCodec codec, ByteBuffer bytes) {
    try {
      return codec.decodeRecord(bytes);
    } catch (MessageCodec.MalformedException e) {
      throw new IllegalStateException("the codec does not read the record that it wrote", e);
    }
  }

  /** The replay has reached that record. */
  public DurableRecord recovered(long position, ByteBuffer bytes) {
    DurableRecord record = decode(codec, bytes);
    values.ifPresent(index -> index.add(record, position, bytes.remaining()));
    observer.recovered(run, record);
    return record;
  }

  /** Whether this run has written any record. */
  boolean hasPersisted() {
    return hasPersisted;
  }

  @Override
  public void sendAfterSync(NodeId to, Message message) {
    observer.queued(run, to, message);
    rule.sendAfterSync(to, message);
  }

  @Override
  public void sendNow(NodeId to, Message message) {
    observer.queued(run, to, message);
    rule.sendNow(to, message);
  }

  @Override
  public void afterSync(Runnable then) {
    rule.afterSync(then);
  }

  @Override
  public PluginServices plugins() {
    return rule.plugins();
  }

  @Override
  public Links links() {
    return rule.links();
  }

  @Override
  public void dropBeforeCheckpoint() {
    rule.dropBeforeCheckpoint();
  }

  @Override
  public void deleteBeforeCheckpoint() {
    values.ifPresent(JournalValues::dropBeforeCheckpoint);
    disk.dropBeforeCheckpoint();
  }

  /** Ends a turn of {@code node}, and as many more as its messages to itself need. */
  public void endTurn(MessageHandler node) throws StorageException {
    do {
      rule.endTurn(new MessageHandler() {
        @Override
        public void onMessage(NodeId from, Message message) {
          crashPoint();
          observer.sent(run, run.node(), message);
          node.onMessage(from, message);
        }

        @Override
        public void endOfTurn() {
          node.endOfTurn();
        }
      });
    } while (rule.pending());
  }

  @Override
  public void append(DurableRecord record) {
    crashPoint();
    ByteBuffer bytes = codec.encodeRecord(record);
    int length = bytes.remaining();
    long position = disk.append(bytes, record.startsSegment());
    values.ifPresent(index -> index.add(record, position, length));
    if (run.stable()) {
      unforced.add(new Appended(position, record));
    } else {
      observer.forced(run, record);
    }
  }

  @Override
  @SuppressWarnings("deprecation") // It implements the method of the network, not that of Effects.
  public void send(NodeId to, Message message) {
    crashPoint();
    observer.sent(run, to, message);
    outlet.leave(to, message);
  }

  @Override
  public void sendAhead(NodeId to, Message message) {
    crashPoint();
    observer.sent(run, to, message);
    outlet.leaveAhead(to, message);
  }

  @Override
  public void flush() {}

  @Override
  public Optional<Runnable> prepare(List<NodeId> to, List<Message> messages) {
    return Optional.of(() -> {
      for (int i = 0; i < to.size(); i++) {
        send(to.get(i), messages.get(i));
      }
    });
  }

  @Override
  public void force(DurabilityRule.Sync sync) {
    crashPoint();
    forcing.add(new Forcing(disk.appended(), sync));
    disk.sync(outlet);
  }

  @Override
  public long forced() {
    return forced;
  }

  /**
   * All records up to {@code position} are on disk: what was prepared leaves. Returns true if the
   * event loop must call {@link #release}.
   */
  public boolean onDisk(long position) {
    while (!unforced.isEmpty() && unforced.peek().position <= position) {
      observer.forced(run, unforced.poll().record);
    }
    while (!forcing.isEmpty() && forcing.peek().position <= position) {
      DurabilityRule.Sync sync = forcing.poll().sync;
      if (sync.onDisk()) {
        releasable.add(sync);
      }
      forced = sync.records();
    }
    if (!forcing.isEmpty()) {
      disk.sync(outlet);
    }
    return !releasable.isEmpty();
  }

  /** Lets everything leave that waited for the disk. */
  public void release() {
    while (!releasable.isEmpty()) {
      releasable.poll().release();
    }
  }

  /** Plans a crash so many effects from now. */
  public void crashAfter(int effects) {
    crashAfter(effects, FaultKind.CRASH_AT_EFFECT);
  }

  /** Plans a crash {@code steps} effects from now, on behalf of the fault {@code kind}. */
  void crashAfter(int steps, FaultKind kind) {
    stepsToCrash = steps;
    crashKind = kind;
  }

  /** How many points at which a crash could have been planned have passed. */
  public long steps() {
    return steps;
  }

  /** Something at which a crash may be planned. */
  void crashPoint() {
    steps++;
    if (stepsToCrash >= 0 && stepsToCrash-- == 0) {
      throw new CrashSignal(crashKind);
    }
  }
}
