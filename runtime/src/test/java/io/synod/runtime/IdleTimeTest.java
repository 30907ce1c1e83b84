package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.model.InstanceId;
import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Deadlines pass while a node is down. */
@Tag("realtime")
class IdleTimeTest extends OwnNodes {
  private static final long LEASE_MILLIS = 500;

  /** Each command takes a lease, and a query tells whether it is held. */
  private static final class Lease extends CountingMachine {
    private long endMillis;

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      endMillis = context.timeMillis() + LEASE_MILLIS;
      return new byte[0];
    }

    @Override
    public OptionalLong nextDeadlineMillis(long timeMillis) {
      return endMillis > timeMillis ? OptionalLong.of(endMillis) : OptionalLong.empty();
    }

    @Override
    public byte[] query(Context context, ByteBuffer query) {
      return new byte[] {(byte) (context.timeMillis() < endMillis ? 1 : 0)};
    }
  }

  @Test
  void theFirstReadAfterARestartFindsNoLeaseThatHasEndedMeanwhile() throws Exception {
    try (Node node = builder().stateMachine(new Lease()).start()) {
      assertThat(node.submit(new byte[1]).toCompletableFuture().get())
          .isInstanceOf(Outcome.Applied.class);
    }
    long ended = System.currentTimeMillis() + 2 * LEASE_MILLIS;
    await().until(() -> System.currentTimeMillis() > ended);
    try (Node node = builder().stateMachine(new Lease()).start()) {
      ReadOutcome first = node.read(ReadMode.LINEARIZABLE, InstanceId.NONE, new byte[0])
          .toCompletableFuture().get();
      assertThat(first).isInstanceOfSatisfying(ReadOutcome.Answer.class,
          held -> assertThat(held.result()).containsExactly(0));
    }
  }
}
