package io.synod.reconfig.change;

import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.ChangeOutcome;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.model.Reconfigure;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.PassiveAcceptors;
import io.synod.api.transport.PeerAddress;
import io.synod.quorum.FlexiblePlugin;
import io.synod.reconfig.ChangeSettings;
import io.synod.reconfig.log.LogReconfigPlugin;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.FakeElection;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.Majorities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;

/** The coordinator at n1, which leads three members that answer. */
@SuppressWarnings("deprecation") // ActiveConfiguration is deprecated only for users
abstract class CoordinatorFixture {
  static final Era ONE = new Era(1);
  static final Incarnation FOUND = new Incarnation(2);
  static final Incarnation WIPED = new Incarnation(22);
  static final Incarnation FOURTH = new Incarnation(4);
  static final Configuration WANTED = LayerHarness.members("n1", "n2", "n4");
  static final Settings SETTINGS = Settings.DEFAULTS
      .with(ChangeSettings.MEMBERSHIP_TIMEOUT, Duration.ofSeconds(1))
      .with(FlexiblePlugin.READ, 1).with(FlexiblePlugin.WRITE, 1);

  final LayerHarness harness = new LayerHarness();
  final FakeBroadcast broadcast = new FakeBroadcast();
  final FakeElection election = new FakeElection();
  final NodeContext context = harness.context(SETTINGS);
  final ConfigurationSource configurations = new LogReconfigPlugin().create(context);
  final Map<NodeId, Incarnation> seenStores = new TreeMap<>(Map.of(N2, FOUND));
  final List<ChangeOutcome> outcomes = new ArrayList<>();
  Ballot ballot = new Ballot(1, N1, 0);
  final List<NodeId> leftBehind = new ArrayList<>();
  final Coordinators.Compared compared = new Coordinators.Compared();
  Map<NodeId, PeerAddress> addresses;
  ActiveConfiguration tracker;
  ReconfigurationCoordinator reconfiguration;

  @BeforeEach
  void leading() {
    tracker =
        new ActiveConfiguration(context, configurations, broadcast, () -> seenStores, id -> false,
            book -> addresses = book, PassiveAcceptors.NONE);
    tracker.start();
    reconfiguration = reconfiguration(context);
    broadcast.leading(true);
    broadcast.decided(9);
    broadcast.heard(N2, 9, FOUND, Era.ZERO);
    broadcast.heard(N3, 9, new Incarnation(3), Era.ZERO);
  }

  ReconfigurationCoordinator reconfiguration(NodeContext withTimeout) {
    FlexiblePlugin flexible = new FlexiblePlugin();
    return Coordinators.of(
        withTimeout,
        new ProtocolStack(
            withTimeout, true, true,
            configuration -> configuration.quorum().equals(flexible.name())
                ? flexible.create(configuration.acceptors(), SETTINGS)
                : Majorities.of(context).apply(configuration.quorum().equals("own")
                    ? configuration.quorum("majority") : configuration),
            configurations, null, null, BallotOnly.of(() -> ballot), election, broadcast, null,
            null),
        tracker, leftBehind::contains, compared);
  }

  void change(Configuration wanted) {
    reconfiguration.change(Era.ZERO, wanted, outcomes::add);
    harness.advance(100);
  }

  void activate(Era era, Configuration configuration) {
    configurations.activate(era, configuration);
    tracker.activated(era, configuration);
  }

  String refusal() {
    assertThat(outcomes).hasSize(1);
    assertThat(broadcast.changes()).as("nothing was proposed").isEmpty();
    assertThat(broadcast.joiningNodes()).as("nobody is told of decisions for it").isEmpty();
    assertThat(configurations.latestDecided()).isEqualTo(Era.ZERO);
    return ((ChangeOutcome.Refused) outcomes.get(0)).reason();
  }

  /** What was proposed is chosen. */
  Configuration chosen() {
    assertThat(broadcast.changes()).hasSize(1);
    Reconfigure proposed = broadcast.changes().get(0);
    configurations.decided(proposed.encode());
    return proposed.configuration();
  }

  void recorded(NodeId id, Incarnation store) {
    broadcast.heard(id, 9, store, ONE);
    harness.advance(100);
  }
}
