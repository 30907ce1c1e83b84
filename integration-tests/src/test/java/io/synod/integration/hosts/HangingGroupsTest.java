package io.synod.integration.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.host.GroupId;
import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.StateMachine;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class HangingGroupsTest {
  private static final int HANGING = 10;
  private static final int HOSTS = 3;

  @TempDir Path directory;

  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final AtomicInteger held = new AtomicInteger();

  /** Waits for the test in each command that is not empty. */
  private final class Hanging extends ForwardingStateMachine {
    private final StateMachine counter;

    Hanging(StateMachine counter) {
      this.counter = counter;
    }

    @Override
    protected StateMachine inner() {
      return counter;
    }

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      if (command.hasRemaining()) {
        held.incrementAndGet();
        released.join();
      }
      return counter.apply(context, ByteBuffer.allocate(0));
    }
  }

  @Test
  void tenHangingGroupsDoNotStopTheOthers() throws Exception {
    try (CounterHosts hosts = new CounterHosts(directory)) {
      Function<GroupId, StateMachine> counters = hosts.machines;
      hosts.machines = group -> new Hanging(counters.apply(group));
      hosts.start(1, 2, 3);
      List<String> groups =
          hosts.create(Collections.nCopies(HANGING + 2, "multi-paxos").toArray(String[]::new));
      hosts.assertCountTo(1, groups);
      List<String> hanging = groups.subList(0, HANGING);
      try {
        hanging.forEach(group -> hosts.replica(group).submit(new byte[1]));
        await().atMost(CounterHosts.PATIENCE).until(() -> held.get() == HANGING * HOSTS);

        hosts.assertCountTo(2, groups.subList(HANGING, groups.size()));
        assertThat(CounterHosts.join(hosts.replica("g0").status()).backlog().call()).isPresent();
      } finally {
        released.complete(null);
      }
      hosts.assertCountTo(3, hanging);
    }
  }
}
