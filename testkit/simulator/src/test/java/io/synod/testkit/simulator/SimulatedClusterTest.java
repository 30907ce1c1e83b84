package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.testkit.simulator.machine.MachineWithFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A correct state machine passes; each violation of the contract is found. */
@Tag("simulation")
class SimulatedClusterTest {
  private static <M extends StateMachine> SimulatedCluster<M> cluster(Supplier<M> machine) {
    return SimulatedCluster.of(machine)
        .commands(random -> Account.bytes(1 + random.nextInt(100)))
        .queries(random -> new byte[] {1})
        .seconds(3).seeds(1, 6).checkOtherJvms(false);
  }

  private static void found(String property, Supplier<? extends StateMachine> machine) {
    assertThatThrownBy(() -> cluster(machine).check())
        .isInstanceOf(AssertionError.class)
        .hasMessageMatching(
            "(?s)(" + property + ") does not hold under variant multi-paxos with seed .*")
        .hasMessageContaining("-Dseed=");
  }

  @Test
  void aCorrectStateMachinePassesWithEveryVariant() {
    for (String variant : Variants.names()) {
      cluster(Account::new).variant(variant).nodes(3).seeds(2, 2).check();
    }
  }

  @Test
  void differentResultsOfReplicasAreFound() {
    AtomicLong clock = new AtomicLong();
    found("SameResult", () -> new Account() {
      @Override
      public byte[] apply(Context context, ByteBuffer command) {
        super.apply(context, command);
        return bytes(clock.incrementAndGet());
      }
    });
  }

  @Test
  void aFailingSeedIsDrawn() throws IOException {
    String message = catchThrowable(() -> cluster(() -> new Account() {
      @Override
      public byte[] query(ByteBuffer query) {
        commands++;
        return bytes(sum);
      }
    }).check()).getMessage();
    Path page = Path.of(message.substring(message.indexOf("diagram: ") + "diagram: ".length()));
    assertThat(page).content().contains("QueryChangesNothing", "<svg");
    Files.delete(page);
  }

  @Test
  void differentStatesWithEqualResultsAreFound() {
    AtomicLong instances = new AtomicLong();
    found("StateByInstance|SnapshotEquivalence", () -> new Account() {
      private final long own = instances.incrementAndGet();

      @Override
      public byte[] apply(Context context, ByteBuffer command) {
        super.apply(context, command);
        commands += own;
        return bytes(1);
      }

      @Override
      public byte[] query(ByteBuffer query) {
        return bytes(1);
      }
    });
  }

  @Test
  void anIncompleteSnapshotIsFound() {
    found("SnapshotEquivalence", () -> new Account() {
      @Override
      public void restore(InputStream snapshot) throws IOException {
        super.restore(snapshot);
        commands = 0;
      }
    });
  }

  @Test
  void aQueryThatChangesTheStateIsFound() {
    found("QueryChangesNothing", () -> new Account() {
      @Override
      public byte[] query(ByteBuffer query) {
        commands++;
        return bytes(sum);
      }
    });
  }

  @Test
  void aCommandThatThrowsIsFoundAndShown() {
    Supplier<Account> machine = () -> new Account() {
      @Override
      public byte[] apply(Context context, ByteBuffer command) {
        if (commands == 20) {
          throw new IllegalArgumentException("twenty is enough");
        }
        return super.apply(context, command);
      }
    };
    found("StateMachine", machine);
    assertThatThrownBy(() -> cluster(machine).check())
        .hasMessageContaining("apply at command number 21")
        .hasMessageContaining("twenty is enough");
  }

  @Test
  void aRejectedCommandMustChangeNothing() {
    cluster(() -> new Account() {
      @Override
      public byte[] apply(Context context, ByteBuffer command) {
        if (commands == 20) {
          throw new CommandRejectedException("twenty is enough");
        }
        return super.apply(context, command);
      }
    }).seeds(1, 2).check();
    found("StateMachine", () -> new Account() {
      @Override
      public byte[] apply(Context context, ByteBuffer command) {
        super.apply(context, command);
        throw new CommandRejectedException("too late");
      }
    });
  }

  @Test
  void aStateMachineThatKeepsItsBufferIsFound() {
    found("SequentialModel", () -> new Account() {
      private ByteBuffer kept = ByteBuffer.allocate(Long.BYTES);

      @Override
      public byte[] apply(Context context, ByteBuffer command) {
        kept = command;
        return super.apply(context, command);
      }

      @Override
      public byte[] query(ByteBuffer query) {
        return bytes(kept.getLong(0));
      }
    });
  }

  @Test
  void aDifferentModelIsFound() {
    assertThatThrownBy(() -> cluster(Account::new).model(() -> new Account() {
      @Override
      public byte[] query(ByteBuffer query) {
        return bytes(Math.min(sum, 1_000));
      }
    }).check()).hasMessageStartingWith("SequentialModel does not hold");
  }

  @Test
  void statesCanBeComparedByADigest() {
    AtomicLong snapshots = new AtomicLong();
    Supplier<Account> machine = () -> new Account() {
      @Override
      public SnapshotContent snapshot() {
        byte[] view = bytes(sum, commands, snapshots.incrementAndGet());
        return out -> out.write(view);
      }
    };
    // Without faults and batches, two replicas are compared before any state is restored.
    assertThatThrownBy(() -> cluster(machine).faults(Set.of()).load(1, 100).check())
        .isInstanceOf(AssertionError.class)
        .hasMessageMatching("(?s)(QueryChangesNothing|StateByInstance) does not hold .*");
    cluster(machine).state(account -> Account.bytes(account.sum, account.commands)).seeds(1, 2)
        .check();
  }

  @Test
  void theSameSeedGivesTheSameRun() {
    assertThat(cluster(Account::new).run(4).traceHash())
        .isEqualTo(cluster(Account::new).run(4).traceHash())
        .isNotEqualTo(cluster(Account::new).run(5).traceHash());
  }

  @Test
  void wrongOptionsAreNamed() {
    assertThatThrownBy(() -> SimulatedCluster.of(Account::new).check())
        .isInstanceOf(IllegalStateException.class).hasMessageContaining(".commands(");
    assertThatThrownBy(() -> cluster(Account::new).seeds(3, 2))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> cluster(Account::new).nodes(10))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> cluster(Account::new).variant("autumn").check())
        .hasMessageContaining("autumn");
  }

  @Test
  void aMachineThatNeedsADirectoryIsRefused() {
    assertThatThrownBy(cluster(() -> new MachineWithFiles(null, () -> false))::check)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("test it with DiskStateMachineContract");
  }
}
