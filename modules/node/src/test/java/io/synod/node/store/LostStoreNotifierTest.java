package io.synod.node.store;

import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static io.synod.testkit.fake.LayerHarness.STORE;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.StoreCheckMessage.StoreLost;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.reconfig.log.LogReconfigPlugin;
import io.synod.testkit.fake.LayerHarness;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

/** RECOVERED is repeated for a lost store that a configuration names. */
class LostStoreNotifierTest {
  private static final Incarnation BEFORE = new Incarnation(5);

  private final LayerHarness harness = new LayerHarness();
  private final NodeContext context = harness.context(Settings.DEFAULTS);
  private final ConfigurationSource configurations = new LogReconfigPlugin().create(context);
  private final LostStoreNotifier losses = new LostStoreNotifier(context, configurations);

  private static Configuration naming(Incarnation store, Role role) {
    return new Configuration(
        List.of(new Member(N1, store, URI.create("node://n1:1"), role),
            Member.initial("n2", "n2:1")), "diskless");
  }

  @Test
  void aPossibleFirstStoreSendsNoNotice() {
    losses.start();
    harness.advance(1000);
    assertThat(harness.takeSent()).isEmpty();
  }

  @Test
  void aLaterStoreRepeatsItsNoticeToAllMembers() {
    losses.start();
    losses.firstStoreLost();
    for (int round = 0; round < 3; round++) {
      harness.advance(200);
      assertThat(harness.takeSent()).containsExactly(
          new LayerHarness.Sent(N1, new StoreLost(Incarnation.FIRST_STORE)),
          new LayerHarness.Sent(N2, new StoreLost(Incarnation.FIRST_STORE)),
          new LayerHarness.Sent(N3, new StoreLost(Incarnation.FIRST_STORE)));
    }
  }

  @Test
  void aNamedStoreThatWasReplacedIsReportedAsLost() {
    configurations.activate(new Era(1), naming(BEFORE, Role.ACCEPTOR));
    losses.start();
    assertThat(harness.takeSent())
        .containsExactly(new LayerHarness.Sent(N1, new StoreLost(BEFORE)),
            new LayerHarness.Sent(N2, new StoreLost(BEFORE)));
  }

  @Test
  void aNamedStoreOrALearnerSendsNoNotice() {
    configurations.activate(new Era(1), naming(STORE, Role.ACCEPTOR));
    losses.start();
    configurations.activate(new Era(2), naming(BEFORE, Role.LEARNER));
    harness.advance(200);
    assertThat(harness.takeSent()).isEmpty();
  }
}
