package io.synod.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.Batch;
import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Member;
import io.synod.api.model.Value;
import io.synod.api.replication.Limits;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.replication.apply.Applier;
import io.synod.replication.apply.StateSnapshots;
import io.synod.replication.log.LogEntry;
import io.synod.replication.session.SessionTable;
import io.synod.testkit.fuzz.Fuzz;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Snapshots that peers send, and entries that were decided. */
class ReplicatedStateFuzzTest {
  private static final KnownConfigurations ERAS = KnownConfigurations.initial(new Configuration(
      List.of(Member.initial("n1", "h:1"), Member.initial("n2", "h:2")), "majority"));

  private static final class Echo implements StateMachine {
    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      byte[] copy = new byte[command.remaining()];
      command.get(copy);
      return copy;
    }

    @Override
    public byte[] query(ByteBuffer query) {
      return new byte[0];
    }

    @Override
    public SnapshotContent snapshot() {
      return out -> out.write(7);
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
      assertThat(snapshot.readAllBytes().length).isNotNegative();
    }
  }

  private static Applier applier() {
    return new Applier(new Echo(), new SessionTable(), new Applier.Callers() {
      @Override
      public void opened(long nonce, long session) {}

      @Override
      public void answered(long session, long sequence, List<Outcome> outcomes) {}

      @Override
      public void expired(long session) {}
    }, 300_000, () -> false);
  }

  private static List<byte[]> batches() {
    byte[] command = LogEntry.command(5, 1, 0, new byte[] {1, 2, 3});
    return List.of(
        Batch.encode(100, List.of(
            LogEntry.limits(0, Limits.DEFAULT), LogEntry.open(9, 5, InstanceId.NONE), command))
            .bytes(),
        Batch.encode(200, List.of(command, LogEntry.keepAlive(5))).bytes());
  }

  @Test
  void anyDecidedBytesAreAppliedOrHaveNoEffect() throws Exception {
    Applier applier = applier();
    new Fuzz(1, batches()).check(10_000, bytes -> {
      Value value;
      try {
        value = Value.of(bytes);
      } catch (IllegalArgumentException e) {
        return; // no such value is voted for
      }
      applier.deliver(applier.applied().next(), value);
    });
  }

  @Test
  void anySnapshotIsReadOrRefusedAsDamaged() throws Exception {
    Applier applier = applier();
    for (byte[] batch : batches()) {
      applier.deliver(applier.applied().next(), Value.of(batch));
    }
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    new StateSnapshots(applier).take(ERAS).writeTo(snapshot);
    new Fuzz(1, List.of(snapshot.toByteArray())).check(5_000,
        bytes -> new StateSnapshots(applier()).restore(new ByteArrayInputStream(bytes)),
        IOException.class);
  }
}
