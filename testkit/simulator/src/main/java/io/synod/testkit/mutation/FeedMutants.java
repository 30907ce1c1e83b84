package io.synod.testkit.mutation;

import io.synod.api.broadcast.Batch;
import io.synod.api.effect.AppliedValue;
import io.synod.api.effect.LogArchive;
import io.synod.api.effect.Snapshots;
import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.api.replication.ReplicatedStateMachine.LogReader;
import io.synod.replication.log.CommandRun;
import io.synod.testkit.decorator.ForwardingReplica;
import io.synod.testkit.decorator.ForwardingSnapshots;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.ForwardingProcess;
import io.synod.testkit.simulator.node.DiskParts;
import java.util.List;
import java.util.function.UnaryOperator;

/** Mutants of following the log. The rules are in docs/protocol.md. */
final class FeedMutants {
  /** A read of the log at a sound replica. */
  private interface Read {
    void after(Position position, LogReader then);
  }

  private interface Change {
    void read(Read sound, Position after, LogReader then);
  }

  private FeedMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant("retries-followed", "consumers also get commands without an effect",
            "only applied commands appear (B1)",
            onDisk(parts -> parts.snapshots(FeedMutants::withAllCommands))),
        new Mutant("silent-gap", "a read continues where the log begins",
            "a consumer is told that its position is gone (B2)",
            reading((sound, after, then) -> sound.after(after, outcome -> {
              if (outcome instanceof LogOutcome.Truncated gone) {
                sound.after(gone.first(), then);
              } else {
                then.accept(outcome);
              }
            }))),
        new Mutant("position-unchecked", "the digest of a position is ignored",
            "a position of another history is refused (B3)",
            reading((sound, after, then) ->
                sound.after(new Position("", after.instance(), after.index(), 0), then))));
  }

  private static DiskParts onDisk(Alteration alteration) {
    return new DiskParts(UnaryOperator.identity(), UnaryOperator.identity(), alteration);
  }

  private static DiskParts reading(Change change) {
    return onDisk(parts -> parts.process(process -> new ForwardingProcess(process) {
      @Override
      public ReplicatedStateMachine machine() {
        return new ForwardingReplica(process.machine()) {
          @Override
          public void readLog(String cluster, Position after, int maxBytes, LogReader then) {
            change.read((from, to) -> inner.readLog(cluster, from, maxBytes, to), after, then);
          }
        };
      }
    }));
  }

  /** The archive shares each value with the memory, from which the consumers then read. */
  private static Snapshots withAllCommands(Snapshots sound) {
    LogArchive marking = new LogArchive() {
      @Override
      public void append(AppliedValue applied) {
        if (Batch.isWellFormed(applied.value())) {
          CommandRun.forEach(applied.value(),
              (index, session, sequence, command) -> applied.commands().set(index));
        }
      }
    };
    return new ForwardingSnapshots(sound) {
      @Override
      public LogArchive archive() {
        return marking;
      }
    };
  }
}
