package io.synod.replication.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.broadcast.Batch;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Limits;
import io.synod.replication.Machines;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.log.LogEntry;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The log sets the limits; nodes only propose. */
class LimitsUpdateTest {
  private final LayerHarness harness = new LayerHarness();
  private final FakeBroadcast broadcast = new FakeBroadcast();
  private final NodeContext context = harness.context(Settings.DEFAULTS
      .with(ReplicationSettings.SESSION_TIMEOUT, Duration.ofSeconds(10)));
  private final MachineSide applier = Machines.side(context, new ListMachine());
  private final LimitsUpdate limitsUpdate =
      new LimitsUpdate(context, broadcast, applier, new LeaderForwarder(context, broadcast),
          limits -> Optional.empty());
  private final List<String> reported = new ArrayList<>();

  private static Limits timeout(long millis) {
    Limits rest = Limits.DEFAULT;
    return new Limits(millis, rest.resultBytes(), rest.keptResultBytes(), rest.dataBytes());
  }

  private void apply(byte[] entry) {
    applier.deliver(applier.applied().next(), Batch.encode(1, List.of(entry)));
    broadcast.decided(applier.applied().number());
  }

  private void change(long millis) {
    limitsUpdate.change(limits -> timeout(millis),
        now -> reported.add("now " + now.sessionTimeoutMillis()), why ->
        reported.add(why.getMessage()));
  }

  @Test
  void theFirstLeaderProposesItsConfigurationOnce() {
    limitsUpdate.endOfTurn();
    assertThat(broadcast.take()).isEmpty();
    broadcast.leading(true);
    limitsUpdate.endOfTurn();
    limitsUpdate.endOfTurn();
    assertThat(broadcast.take()).containsExactly(LogEntry.limits(0, timeout(10_000)));
  }

  @Test
  void aDifferentConfigurationIsLoggedOnceWithTheCommand() {
    apply(LogEntry.limits(0, Limits.DEFAULT));
    limitsUpdate.endOfTurn();
    limitsUpdate.endOfTurn();
    assertThat(harness.notes()).singleElement().asString().contains("synod limits set");
  }

  @Test
  void aChangeIsReportedWhenItIsInTheLog() {
    broadcast.leading(true);
    change(20_000);
    limitsUpdate.check(0);
    assertThat(reported).isEmpty();
    apply(broadcast.take().get(0));
    limitsUpdate.check(0);
    assertThat(reported).containsExactly("now 20000");
  }

  @Test
  void aRequestWithoutLimitsIsDropped() {
    assertThatThrownBy(() -> limitsUpdate.change(limits -> null, now -> { }, why -> { }))
        .isInstanceOf(NullPointerException.class);
    limitsUpdate.check(Duration.ofSeconds(1).toNanos());
  }

  @Test
  void theSecondOfTwoConcurrentChangesFails() {
    change(20_000);
    apply(LogEntry.limits(0, timeout(30_000)));
    limitsUpdate.check(0);
    assertThat(reported).singleElement().asString().contains("another request changed", "30000ms");
  }
}
