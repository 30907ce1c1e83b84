package io.synod.tools.bank;

import io.synod.api.format.Feature;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.replication.StateMachine;
import io.synod.testkit.decorator.ForwardingMachine;
import io.synod.testkit.mutation.Mutant;
import io.synod.typed.blocks.Counters;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The sabotages of the typed code. */
public final class BankMutants {
  /** The last log format in which {@code prepare} may write to a table. */
  private static final int CARELESS_FORMAT = Feature.READ_ONLY_PREPARE.level() - 1;

  private BankMutants() {}

  public static List<Mutant> all() {
    return List.of(
        mutant("aborted-part-writes", "a table keeps what a part wrote before it rejected",
            "an aborted transaction has no effect", around(WritesInPrepare::new)),
        mutant("time-cached", "a client caches an answer that depends on the log time",
            "a cached read is linearizable", around(ContextUnmarked::new)),
        mutant("cache-lease-ends-early", "the leader measures leases with a clock twice as fast",
            "a lease outlasts its use by the holder", around(FastClock::new)),
        mutant("cache-pause-uncounted", "the clock of a client stands while it is paused",
            "a lease outlasts its use by the holder", new Flaw() {
              @Override
              public boolean countsPauses() {
                return false;
              }
            }),
        mutant("locks-ignored", "ordinary commands pass the locks of transactions",
            "a prepared part can commit", new Flaw() {
              @Override
              public boolean respectsLocks() {
                return false;
              }
            }),
        mutant("version-too-early", "the leader counts only itself when it activates a version",
            "a version is active when all members run it", around(OnlyReplica::new)),
        mutant("watch-frozen", "replicas answer a watched query as in the initial state",
            "a watch sees the last change", around(FirstAnswer::new)));
  }

  /** Refuses an unknown name with an IllegalArgumentException. */
  public static Mutant named(String name) {
    return all().stream().filter(mutant -> mutant.name().equals(name)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no mutation of --mix is named '" + name
            + "'; known: " + all().stream().map(Mutant::name).collect(Collectors.joining(", "))));
  }

  private static Mutant mutant(String name, String meaning, String rule, Flaw flaw) {
    return new Mutant(name, meaning, rule, "mix", false, flaw);
  }

  private static Flaw around(UnaryOperator<StateMachine> change) {
    return new Flaw() {
      @Override
      public StateMachine machine(StateMachine sound) {
        return change.apply(sound);
      }
    };
  }

  private record At(InstanceId instance, long timeMillis, int logFormat)
      implements StateMachine.Context {}

  private record Seen(NodeId self, boolean leads, List<NodeId> replicas, boolean takesNotes,
      long nanos) implements StateMachine.Cluster {}

  private static final class WritesInPrepare extends ForwardingMachine {
    WritesInPrepare(StateMachine inner) {
      super(inner);
    }

    @Override
    public byte[] apply(Context log, ByteBuffer command) {
      return super.apply(new At(
          log.instance(), log.timeMillis(), Math.min(CARELESS_FORMAT, log.logFormat())), command);
    }
  }

  private static final class ContextUnmarked extends ForwardingMachine {
    ContextUnmarked(StateMachine inner) {
      super(inner);
    }

    @Override
    public byte[] query(Context context, ByteBuffer query) {
      boolean marked = query.equals(ByteBuffer.wrap(Bank.TYPES.encode(new Bank.Now())));
      byte[] answer = super.query(context, query);
      return marked ? Arrays.copyOf(answer, answer.length - 1) : answer;
    }
  }

  private static final class FirstAnswer extends ForwardingMachine {
    FirstAnswer(StateMachine inner) {
      super(inner);
    }

    @Override
    public byte[] query(Context context, ByteBuffer query) {
      boolean watched = query.equals(ByteBuffer.wrap(Bank.TYPES.encode(Watches.COUNTER)));
      return super.query(context,
          watched ? ByteBuffer.wrap(Bank.TYPES.encode(new Counters.Value("unused"))) : query);
    }
  }

  private static final class FastClock extends ForwardingMachine {
    FastClock(StateMachine inner) {
      super(inner);
    }

    @Override
    public Optional<byte[]> note(Cluster real) {
      return super.note(new Seen(
          real.self(), real.leads(), real.replicas(), real.takesNotes(), 2 * real.nanos()));
    }
  }

  private static final class OnlyReplica extends ForwardingMachine {
    OnlyReplica(StateMachine inner) {
      super(inner);
    }

    @Override
    public Optional<byte[]> note(Cluster real) {
      return super.note(new Seen(
          real.self(), real.leads(), List.of(real.self()), real.takesNotes(), real.nanos()));
    }
  }
}
