package io.synod.reconfig.change;

import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static io.synod.testkit.fake.LayerHarness.N4;
import static io.synod.testkit.fake.LayerHarness.STORE;
import static io.synod.testkit.fake.LayerHarness.THREE;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.event.ConfigurationActivated;
import io.synod.api.message.ReconfigMessage.ConfigurationActive;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.PassiveAcceptors;
import io.synod.api.storage.DurableRecord.Activated;
import io.synod.api.transport.PeerAddress;
import io.synod.reconfig.log.LogReconfigPlugin;
import io.synod.reconfig.master.MasterCommand;
import io.synod.reconfig.master.MasterReconfigPlugin;
import io.synod.reconfig.master.MasterState;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.LayerHarness;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node that learns of an active era records it and informs the members. */
@SuppressWarnings("deprecation") // ActiveConfiguration is deprecated only for users
class ActiveConfigurationTest {
  private static final Era ONE = new Era(1);
  private static final Era TWO = new Era(2);
  private static final Configuration LATER = LayerHarness.members("n1", "n3", "n4");

  private final LayerHarness harness = new LayerHarness();
  private final FakeBroadcast broadcast = new FakeBroadcast();
  private final NodeContext context = harness.context(Settings.DEFAULTS);
  private final ConfigurationSource configurations = new LogReconfigPlugin().create(context);
  private final List<Configuration> activated = new ArrayList<>();
  private final List<Map<NodeId, PeerAddress>> books = new ArrayList<>();
  private final Map<NodeId, Incarnation> seenStores = new TreeMap<>();
  private final ActiveConfiguration tracker =
      new ActiveConfiguration(context, configurations, broadcast, () -> seenStores, id -> false,
          books::add, PassiveAcceptors.NONE);

  @BeforeEach
  void started() {
    tracker.start();
  }

  private void receive(NodeId from, Era era, Configuration configuration) {
    tracker.onMessage(from, new ConfigurationActive(era, configuration))
        .ifPresent(this::onActivated);
  }

  /** As the core of the node does. */
  private void onActivated(ConfigurationActivated event) {
    activated.add(event.configuration());
    tracker.activated(event.era(), event.configuration());
    tracker.announce(event.era(), event.configuration());
  }

  @Test
  void theAddressesOfTheActiveEraArePassedToTheNetwork() {
    assertThat(books).singleElement().satisfies(book -> assertThat(book)
        .containsOnlyKeys(N1, N2, N3).containsEntry(N2, PeerAddress.parse("n2:1")));
  }

  @Test
  void anActiveEraCountsAsRecordedWhenItIsOnDisk() {
    receive(N2, ONE, LATER);
    assertThat(harness.takePersisted()).containsExactly(new Activated(ONE, LATER));
    assertThat(configurations.active()).isEqualTo(ONE);
    assertThat(tracker.recorded(N1, ONE)).as("not on disk yet").isFalse();
    harness.forced();
    assertThat(tracker.recorded(N1, ONE)).isTrue();
    assertThat(tracker.recorded(N1, TWO)).isFalse();
  }

  @Test
  void theRecordedEraOfAPeerIsKnownFromItsReport() {
    assertThat(tracker.recorded(N2, Era.ZERO)).as("never heard").isFalse();
    broadcast.heard(N2, 1, new Incarnation(2), ONE);
    assertThat(tracker.recorded(N2, ONE)).isTrue();
    assertThat(tracker.recorded(N2, TWO)).isFalse();
  }

  @Test
  void anActiveEraIsSentToOldAndNewMembers() {
    receive(N2, ONE, LATER);
    ConfigurationActive news = new ConfigurationActive(ONE, LATER);
    assertThat(harness.takeSent()).containsExactly(
        new LayerHarness.Sent(N2, news), new LayerHarness.Sent(N3, news),
        new LayerHarness.Sent(N4, news));
    assertThat(broadcast.reports()).isEqualTo(1);
    assertThat(activated).containsExactly(LATER);
  }

  @Test
  void anEraIsAnnouncedWithItsOwnConfigurationIfTheNextOneIsActiveAlready() {
    configurations.activate(ONE, LATER);
    configurations.activate(TWO, THREE);
    onActivated(new ConfigurationActivated(ONE, LATER));
    assertThat(harness.takeSent()).extracting(LayerHarness.Sent::message)
        .containsOnly(new ConfigurationActive(ONE, LATER));
  }

  @Test
  void aMasterIsAskedWhetherALaterEraHasBecomeActive() {
    Ballot ballot = new Ballot(1, N2, 0);
    MasterState state = MasterState.initial(THREE)
        .apply(new MasterCommand.Make(Era.ZERO, ballot, LATER))
        .apply(new MasterCommand.Complete(ONE));
    ConfigurationSource source = new MasterReconfigPlugin()
        .create(context, (expected, update, then) -> then.accept(state.encode()));
    ActiveConfiguration alone =
        new ActiveConfiguration(context, source, broadcast, () -> seenStores, id -> false,
            book -> {}, PassiveAcceptors.NONE);
    List<ConfigurationActivated> events = new ArrayList<>();
    alone.start();
    alone.askMaster(events::add);
    assertThat(source.active()).as("no later era is known").isEqualTo(Era.ZERO);
    source.learn(ONE, LATER); // from a 1c
    alone.askMaster(events::add);
    assertThat(events).containsExactly(new ConfigurationActivated(ONE, LATER));
  }

  @Test
  void aKnownEraIsNeitherRecordedNorSent() {
    receive(N2, TWO, LATER);
    harness.takePersisted();
    harness.takeSent();
    receive(N2, TWO, LATER);
    receive(N2, ONE, LayerHarness.members("n2", "n3"));
    assertThat(harness.takePersisted()).isEmpty();
    assertThat(harness.takeSent()).isEmpty();
    assertThat(activated).containsExactly(LATER);
    assertThat(configurations.active()).isEqualTo(TWO);
  }

  @Test
  void aSenderOfAKnownEraReceivesAProgressReport() {
    receive(N3, ONE, LATER);
    assertThat(broadcast.reportedTo()).as("news is told to all").isEmpty();
    receive(N2, ONE, LATER);
    assertThat(broadcast.reportedTo()).containsExactly(N2);
  }

  @Test
  void onlyNewAddressesOfProcessesAreAdded() {
    tracker.reachable(THREE);
    assertThat(books).as("known already").hasSize(1);
    tracker.reachable(new Configuration(
        List.of(
            Member.initial("n2", "elsewhere:2"),
            new Member(N4, new Incarnation(4), URI.create("disk://shelf:9"), Role.PASSIVE)),
        "majority"));
    assertThat(books).hasSize(2);
    assertThat(books.get(1)).containsEntry(N2, PeerAddress.parse("elsewhere:2"))
        .containsKeys(N1, N3).doesNotContainKey(N4);
    assertThat(books.get(0)).as("what was given out does not change")
        .containsEntry(N2, PeerAddress.parse("n2:1"));
  }

  @Test
  void theVotingStoreIsTheNamedOrTheFirstOne() {
    Member initialMember = THREE.member(N2).orElseThrow();
    assertThat(tracker.voting(initialMember)).isEmpty();
    seenStores.put(N2, new Incarnation(5));
    assertThat(tracker.voting(initialMember)).contains(new Incarnation(5));
    Member named =
        new Member(N2, new Incarnation(6), initialMember.acceptor(), initialMember.role());
    assertThat(tracker.voting(named)).contains(new Incarnation(6));
    assertThat(tracker.store(N1)).contains(STORE);
    assertThat(tracker.store(N2)).as("not heard").isEmpty();
  }

  @Test
  void aSnapshotContainsTheDecidedAndTheActiveEra() {
    Configuration third = LayerHarness.members("n3", "n4", "n5");
    tracker.restored(new KnownConfigurations(ONE, TWO, Map.of(ONE, LATER, TWO, third)));
    tracker.afterRestore().ifPresent(this::onActivated);
    assertThat(configurations.latestDecided()).isEqualTo(TWO);
    assertThat(configurations.active()).isEqualTo(ONE);
    assertThat(configurations.configuration(TWO)).isEqualTo(third);
    assertThat(harness.takePersisted()).containsExactly(new Activated(ONE, LATER));
    assertThat(activated).containsExactly(LATER);
    assertThat(books.get(books.size() - 1)).containsKey(NodeId.of("n5"));
  }

  @Test
  void anEraRecordedBeforeARestartIsNotRecordedAgain() {
    configurations.recover(new Activated(ONE, LATER));
    configurations.decided(new Reconfigure(Era.ZERO, LATER).encode());
    tracker.start();
    tracker.afterRestore().ifPresent(this::onActivated);
    assertThat(tracker.recorded(N1, ONE)).isTrue();
    assertThat(harness.takePersisted()).isEmpty();
    assertThat(activated).isEmpty();
  }

  @Test
  void aRemovedMemberIsContactedOnlyForSomeSeconds() {
    receive(N2, ONE, LATER);
    tracker.forgetFormerMembers();
    assertThat(tracker.contacts(N2)).isTrue();
    harness.advance(5_000);
    tracker.forgetFormerMembers();
    assertThat(List.of(N2, N3, N4)).filteredOn(tracker::contacts).containsExactly(N3, N4);
  }
}
