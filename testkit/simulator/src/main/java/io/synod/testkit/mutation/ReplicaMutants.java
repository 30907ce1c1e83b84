package io.synod.testkit.mutation;

import io.synod.api.broadcast.Batch;
import io.synod.api.event.BroadcastEvent;
import io.synod.api.event.BroadcastEvent.Delivered;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Value;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.CommandRun;
import io.synod.testkit.decorator.ForwardingMachine;
import io.synod.testkit.decorator.ForwardingReplica;
import io.synod.testkit.simulator.ForwardingProcess;
import io.synod.testkit.simulator.NodeParts;
import io.synod.testkit.simulator.NodeProcess;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Mutants of the replicated state machine: exactly once, deterministic, correct outcomes. */
final class ReplicaMutants {
  /** On average, one command in this many is treated wrongly. */
  private static final int EVERY = 100;

  private static final long RETRY_NANOS = Duration.ofMillis(30).toNanos();

  private ReplicaMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "apply-twice", "sometimes a command is applied twice",
            "exactly once",
            parts -> parts.machine(ApplyTwice::new)),
        new Mutant(
            "clock-in-apply", "whether a command has effect depends on the node's clock",
            "apply is a function of state and command",
            parts -> parts.machine(machine -> new AskTheClock(machine, parts.context()))),
        new Mutant(
            "dedup-at-propose", "copies of a command in the log take effect: only proposers drop"
                + " them",
            "exactly once, across leaders",
            ReplicaMutants::applyCopies),
        new Mutant(
            "retry-with-new-number", "a node sends an unanswered command under a new number",
            "a retry is the same command",
            parts -> parts.process(replica(machine -> new EarlyTimeout(machine, parts.context())))),
        new Mutant(
            "timeout-as-rejected", "an unknown outcome is reported as a refusal",
            "a refused command never takes effect",
            parts -> parts
                .settings(s -> s.with(ReplicationSettings.REQUEST_TIMEOUT, Duration.ofMillis(300)))
                .process(replica(AllRejected::new))),
        new Mutant(
            "failure-as-result", "a command counts as applied although the state machine threw"
                + " an exception",
            "a replica that cannot apply a command stops until all replicas skip it",
            parts -> parts.machine(FailureIsResult::new)));
  }

  /** Wraps the entry point for commands and reads. */
  static UnaryOperator<NodeProcess> replica(
      UnaryOperator<ReplicatedStateMachine> change) {
    return process -> new ForwardingProcess(process) {
      private final ReplicatedStateMachine changed = change.apply(process.machine());

      @Override
      public ReplicatedStateMachine machine() {
        return changed;
      }
    };
  }

  private static final class ApplyTwice extends ForwardingMachine {
    private int count;

    ApplyTwice(StateMachine inner) {
      super(inner);
    }

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      if (++count % EVERY == 0) {
        inner.apply(context, command.duplicate());
      }
      return inner.apply(context, command);
    }
  }

  private static final class FailureIsResult extends ForwardingMachine {
    FailureIsResult(StateMachine inner) {
      super(inner);
    }

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      try {
        return inner.apply(context, command);
      } catch (IllegalArgumentException e) {
        return new byte[0];
      }
    }
  }

  private static final class AskTheClock extends ForwardingMachine {
    private final NodeContext node;
    private byte[] last;

    AskTheClock(StateMachine inner, NodeContext node) {
      super(inner);
      this.node = node;
    }

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      boolean idle = last != null && node.clock().nanos() / 1_000 % EVERY == 0;
      last = idle ? last : inner.apply(context, command);
      return last;
    }
  }

  private static NodeParts applyCopies(NodeParts parts) {
    StateMachine[] machine = new StateMachine[1];
    return parts
        .machine(inner -> machine[0] = inner)
        .broadcast(OrderMutants.delivering(
            delivery -> new CopiesCount(delivery, machine[0])));
  }

  /** Applies a command again, before its instance is applied, if the log contains it again. */
  private static final class CopiesCount implements Consumer<BroadcastEvent> {
    private final Consumer<BroadcastEvent> inner;
    private final StateMachine machine;
    private final Set<Numbered> seen = new HashSet<>();

    private record Numbered(long session, long sequence) {}

    private record At(InstanceId instance, long timeMillis) implements StateMachine.Context {}

    CopiesCount(Consumer<BroadcastEvent> inner, StateMachine machine) {
      this.inner = inner;
      this.machine = machine;
    }

    @Override
    public void accept(BroadcastEvent event) {
      inner.accept(event);
      if (event instanceof Delivered e && e.value().kind() == Value.Kind.BATCH) {
        At now = new At(e.instance(), Batch.timeMillis(e.value()));
        CommandRun.forEach(e.value(), (index, session, sequence, command) -> {
          if (!seen.add(new Numbered(session, sequence))) {
            machine.apply(now, command);
          }
        });
      }
    }
  }

  private static final class EarlyTimeout extends ForwardingReplica {
    private final NodeContext node;

    EarlyTimeout(ReplicatedStateMachine inner, NodeContext node) {
      super(inner);
      this.node = node;
    }

    @Override
    public void submit(byte[] command, Consumer<Outcome> then) {
      Consumer<Outcome> once = new Consumer<>() {
        private boolean heard;

        @Override
        public void accept(Outcome outcome) {
          if (!heard) {
            heard = true;
            then.accept(outcome);
          }
        }
      };
      inner.submit(command, once);
      node.timers().after(RETRY_NANOS, () -> inner.submit(command, once));
    }
  }

  private static final class AllRejected extends ForwardingReplica {
    AllRejected(ReplicatedStateMachine inner) {
      super(inner);
    }

    @Override
    public void submit(byte[] command, Consumer<Outcome> then) {
      inner.submit(command, outcome -> then.accept(
          outcome instanceof Outcome.Indeterminate unknown
              ? new Outcome.Rejected(Outcome.Rejected.Reason.UNAVAILABLE, unknown.detail())
              : outcome));
    }
  }
}
