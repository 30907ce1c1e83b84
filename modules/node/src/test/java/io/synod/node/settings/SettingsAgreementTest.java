package io.synod.node.settings;

import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static io.synod.testkit.fake.LayerHarness.THREE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.format.Feature;
import io.synod.api.message.ElectionMessage.Alive;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.ReadLeaseGranted;
import io.synod.api.message.RegisterMessage.RequestReadLease;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.message.ReplicationMessage;
import io.synod.api.message.ReplicationMessage.LogFormat;
import io.synod.api.message.StoreCheckMessage.CommonHeartbeat;
import io.synod.api.message.StoreCheckMessage.LogState;
import io.synod.api.message.StoreCheckMessage.RunningSettings;
import io.synod.api.message.StoreCheckMessage.SettingsMessage;
import io.synod.api.model.Authority;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.LogPoint;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.StoreStart;
import io.synod.api.node.NodeStatus;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.reconfig.ForwardingConfigurationSource;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.Activated;
import io.synod.api.storage.DurableRecord.EpochStarted;
import io.synod.api.storage.DurableRecord.StoreConfirmed;
import io.synod.api.storage.DurableRecord.StoredPhase1c;
import io.synod.api.storage.DurableRecord.StoredSetting;
import io.synod.election.lease.LeaseElectionPlugin;
import io.synod.election.omega.OmegaPlugin;
import io.synod.node.NodeCore;
import io.synod.node.RealLayers;
import io.synod.node.Surroundings;
import io.synod.node.store.StoreRefusedException;
import io.synod.quorum.DisklessPlugin;
import io.synod.reconfig.master.MasterSettings;
import io.synod.reconfig.rules.NodeTraits;
import io.synod.testkit.fake.FakeSnapshots;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The node n1, of real layers, with its journal and with the messages of n2 and n3. */
class SettingsAgreementTest {
  private static final Ballot OF_N2 = new Ballot(1, N2, 0);
  private static final Phase1c BEGUN =
      new Phase1c(OF_N2, Era.ZERO, THREE, InstanceId.FIRST, List.of());
  /** What an earlier release has left. */
  private static final List<DurableRecord> OLDER = List.of(new EpochStarted(1),
      new StoreConfirmed(), new Activated(Era.ZERO, THREE), new StoredPhase1c(BEGUN));
  private static final Alive FOR_N2 =
      new Alive(new TreeMap<>(Map.of(LayerHarness.N1, 5L, N2, 1L, N3, 5L)), Optional.of(N2));
  private static final CommonHeartbeat WITHDRAWAL =
      new CommonHeartbeat(new Alive(new TreeMap<>(), Optional.empty()), false, false);

  private final SortedMap<String, String> values = new TreeMap<>(Map.of(
      "synod.register", "stable", "synod.reconfig", "log", "synod.election", "omega",
      "synod.lease.duration", "500ms", "synod.storage", "file"));
  private final List<DurableRecord> journal = new ArrayList<>();
  private LayerHarness harness;
  private Configuration file = THREE;
  private String servers = "master:1";
  private boolean durable;
  private Plugins.Election election = new OmegaPlugin();
  private Duration lease = Duration.ofMillis(500);
  private Optional<Boolean> masterHasKey = Optional.empty();

  /** Unless the storage counts as durable, the acceptor answers without asking its peers. */
  private NodeCore start() {
    harness = new LayerHarness();
    NodeContext context =
        harness.context(file, Settings.DEFAULTS.with(MasterSettings.SERVERS, servers));
    ProtocolStack real = RealLayers.layers(harness.context(THREE, Settings.DEFAULTS),
        !values.get("synod.register").equals("volatile"), new ListMachine(), new FakeSnapshots());
    ConfigurationSource eras = new ForwardingConfigurationSource(real.configurations()) {
      @Override
      public boolean decidedByLog() {
        return values.get("synod.reconfig").equals("log");
      }
    };
    NodeCore core = new NodeCore(new ProtocolStack(context, real.stable(), durable,
        era -> real.quorums().apply(
            era.quorum().equals(DisklessPlugin.NAME) ? era : era.quorum("majority")),
        eras, real.acceptor(), real.register(), real.consensus(), real.election(),
        real.broadcast(), real.machine(), real.snapshots()), Surroundings.none().with(
            new NodeSettings(values, lease, OmegaPlugin::besideAnother, () -> masterHasKey,
            NodeTraits.of(Map.of(Slot.ELECTION, election), context.settings()))));
    journal.forEach(core::recover);
    core.start(journal.isEmpty());
    for (NodeId peer : List.of(N2, N3)) { // a node listens only to peers that have shown a store
      core.onMessage(
          peer, new LogState(new Incarnation(9), StoreStart.NONE, LogPoint.EMPTY, false));
    }
    journal.addAll(harness.takePersisted());
    return core;
  }

  private void isRefused(String... words) {
    assertThatThrownBy(this::start).isInstanceOf(StoreRefusedException.class)
        .hasMessageContainingAll(words);
    assertThat(harness.takePersisted()).isEmpty();
    assertThat(harness.takeSent()).isEmpty();
  }

  private RunningSettings ofPeer(String key, String value) {
    SortedMap<String, String> theirs = new TreeMap<>(values);
    theirs.put(key, value);
    return new RunningSettings(theirs, true, true);
  }

  private boolean sends(Class<? extends Message> kind) {
    harness.forced();
    return harness.takeSent().stream().anyMatch(sent -> kind.isInstance(sent.message()));
  }

  @Test
  void anOlderStoreRecordsItsSettingsAtItsFirstStart() {
    journal.addAll(OLDER);
    start();
    values.put("synod.reconfig", "master");
    isRefused("synod.reconfig = master", "uses log");
    values.putAll(Map.of("synod.reconfig", "log", "synod.register", "other"));
    isRefused("synod.register = other", "written with stable");
  }

  private void useRegister(String name, String kind) {
    values.remove(RegisterKind.KEY);
    values.putAll(new RegisterKind(name, kind).values());
  }

  private List<String> storedRegisters() {
    return journal.stream().filter(StoredSetting.class::isInstance).map(StoredSetting.class::cast)
        .filter(each -> each.key().equals("synod.register")).map(StoredSetting::value).toList();
  }

  @Test
  void aStoreTakesAnyRegisterOfItsKindAndKeepsTheNameThatEarlierReleasesCompare() {
    journal.addAll(OLDER);
    start();
    useRegister("thrifty", "stable");
    start();
    useRegister("stable", "stable");
    start();
    assertThat(storedRegisters()).containsExactly("stable");
  }

  @Test
  void aStoreWithOnlyTheNameOfAPluginLearnsItsKindFromThatPlugin() {
    journal.addAll(OLDER);
    journal.add(new StoredSetting("synod.register", "thrifty"));
    journal.add(new StoredSetting("synod.reconfig", "log"));
    isRefused("start it with synod.register = thrifty");
    useRegister("thrifty", "stable");
    start();
    useRegister("stable", "stable");
    start();
    useRegister("thrifty", "other");
    isRefused("thrifty (acceptor other)", "written with thrifty (acceptor stable)");
    assertThat(storedRegisters()).containsExactly("thrifty");
  }

  @Test
  void aNewStoreJoinsOnlyPeersWithItsKindOfAcceptor() {
    RunningSettings stable = ofPeer("synod.register", "stable");
    RunningSettings other = ofPeer("synod.register", "other");
    useRegister("thrifty", "stable");
    NodeCore core = start();
    assertThatThrownBy(() -> core.onMessage(N2, other)).hasMessageContaining("other at n2");
    core.onMessage(N2, stable);
    assertThat(harness.takePersisted()).contains(new StoredSetting(RegisterKind.KEY, "stable"));
  }

  @Test
  void otherModulesAreShownButAModeThatTheEraOverridesIsNot() {
    journal.addAll(OLDER);
    journal.add(new Activated(new Era(1), THREE.mode(ConsensusMode.FAST)));
    values.put("synod.consensus", "classic");
    NodeCore core = start();
    core.onMessage(N2, ofPeer("synod.consensus", "fast"));
    core.onMessage(N3, ofPeer("synod.consensus", "figure6"));
    assertThat(core.report().status().warning().orElseThrow())
        .contains("synod.consensus is fast at n1 and figure6 at n3").doesNotContain("n2");
    assertThat(core.members().status().memberStatuses())
        .map(member -> member.setup().orElseThrow().consensus())
        .containsExactly("fast", "fast", "figure6");
  }

  @Test
  void aNodeWithoutTheMasterOfItsClusterFollowsTheLeaderAndWarns() {
    journal.addAll(OLDER);
    journal.add(new Activated(new Era(1), THREE.authority(Authority.MASTER)));
    servers = "";
    assertThat(followsN2(start()).warning().orElseThrow()).contains(
        "synod.master.servers is missing", "cannot lead if the leader fails", "add that key");
  }

  @Test
  void aNodeWithADiskInADisklessClusterGoesOnAndWarns() {
    journal.add(new Activated(new Era(1), THREE.quorum(DisklessPlugin.NAME)));
    values.put("synod.register", "volatile");
    durable = true;
    assertThat(followsN2(start()).warning().orElseThrow()).contains(
        "synod.quorum = diskless contradicts synod.storage", "choose memory",
        "does not get its vote back after a restart");
  }

  /** For longer than the time between two checks of the settings. */
  private NodeStatus followsN2(NodeCore core) {
    for (int beat = 0; beat < 30; beat++) {
      core.onMessage(N2, FOR_N2);
      core.onMessage(N3, FOR_N2);
      harness.advance(50);
    }
    NodeStatus status = core.report().status();
    assertThat(status.leader()).contains(N2);
    return status;
  }

  @Test
  void anElectionThatContradictsTheEraIsReplaced() {
    journal.addAll(OLDER);
    journal.add(new Activated(new Era(1), THREE.authority(Authority.MASTER)));
    election = new LeaseElectionPlugin();
    NodeCore core = start();
    core.onMessage(N2, new LogFormat(Feature.HIGHEST_LEVEL, false));
    harness.advance(100);
    assertThat(sends(CommonHeartbeat.class)).isTrue();
    assertThat(core.report().status().warning().orElseThrow()).contains("all elect with omega");
  }

  @Test
  void anOlderStoreShowsItsRegister() {
    journal.addAll(OLDER);
    values.put("synod.register", "volatile");
    isRefused("synod.register = volatile", "written with stable");
    journal.removeIf(StoredPhase1c.class::isInstance);
    values.put("synod.register", "stable");
    isRefused("written with volatile");
  }

  @Test
  void theMasterShowsWhetherAnOlderStoreHasUsedIt() {
    journal.addAll(OLDER);
    masterHasKey = Optional.of(true);
    isRefused("synod.reconfig = log", "the master has its key");
    masterHasKey = Optional.of(false);
    values.put("synod.reconfig", "master");
    isRefused("synod.reconfig = master", "the master has no key");
  }

  @Test
  void anOlderStoreOfAnotherVariantIsRefusedWithoutAnAnswerOfTheMaster() {
    journal.addAll(OLDER);
    file = THREE.quorum("all");
    values.put("synod.reconfig", "master");
    isRefused("the quorum majority and not all");
  }

  @Test
  void aDoubtfulFirstStartDoesNotPreventTheRightOne() {
    journal.addAll(OLDER);
    values.put("synod.reconfig", "master");
    NodeCore core = start();
    assertThatThrownBy(() -> core.onMessage(N2, ofPeer("synod.reconfig", "log")))
        .hasMessageContaining("synod.reconfig is master at n1 and log at n2");
    values.put("synod.reconfig", "log");
    start();
    assertThat(journal).contains(new StoredSetting("synod.reconfig", "log"));
  }

  @Test
  void aFileMayBeBehindTheEraButNotAheadOfIt() {
    journal.addAll(OLDER);
    start();
    journal.add(new Activated(new Era(1), THREE.authority(Authority.MASTER)));
    start();
    assertThat(harness.notes()).anyMatch(line -> line.contains(
        "synod.reconfig = log is ignored, because the cluster has decided master"));
    values.put("synod.reconfig", "master");
    start();
    values.put("synod.reconfig", "log");
    isRefused("uses master");
  }

  @Test
  void keysThatTheLogHasDecidedOtherwiseCauseWarnings() {
    journal.addAll(OLDER);
    start();
    assertThat(harness.notes()).noneMatch(line -> line.contains("is ignored"));
    file = LayerHarness.members("n1", "n2").quorum("all");
    start();
    assertThat(harness.notes())
        .anyMatch(line -> line.startsWith("synod.members = n1,n2 is ignored"))
        .anyMatch(line -> line.startsWith("synod.quorum = all is ignored"));
  }

  @Test
  void aBallotWithOtherQuorumsInEraZeroIsRejected() {
    journal.addAll(OLDER);
    start().onMessage(N2, new StartBallot(new Phase1c(
        new Ballot(2, N2, 0), Era.ZERO, THREE.quorum("all"), InstanceId.FIRST, List.of())));
    assertThat(harness.takePersisted()).isEmpty();
    assertThat(harness.notes()).anyMatch(line -> line.contains("era 0 has the members"));
  }

  @Test
  void differencesAreNamedWithoutALeaderUntilTheyEnd() {
    journal.addAll(OLDER);
    NodeCore core = start();
    core.onMessage(N2, ofPeer("synod.election", "lease"));
    core.onMessage(N3, ofPeer("synod.storage", "rocksdb"));
    assertThat(core.report().status().warning().orElseThrow())
        .contains("synod.election is omega at n1 and lease at n2").doesNotContain("n3");
    assertThat(core.members().status().memberStatuses())
        .map(member -> member.setup().orElseThrow().storage())
        .containsExactly("file", "file", "rocksdb");
    core.onMessage(N2, ofPeer("synod.election", "omega"));
    assertThat(core.report().status().warning()).isEmpty();
  }

  @Test
  void aPeerWithAnotherElectionIsAskedAgainBecauseItsMessageMayBeOld() {
    journal.addAll(OLDER);
    NodeCore core = start();
    core.onMessage(N2, new ReplicationMessage.LogFormat(Feature.HIGHEST_LEVEL, false));
    core.onMessage(N2, new RunningSettings(values, true, false));
    core.onMessage(N2, ofPeer("synod.election", "lease"));
    harness.takeSent();
    harness.advance(1000);
    assertThat(sends(RunningSettings.class)).isTrue();
    core.onMessage(N2, new RunningSettings(values, true, false));
    harness.advance(1000);
    assertThat(sends(RunningSettings.class)).isFalse();
  }

  @Test
  void aNodeThatOnlyHeardOfADifferenceLeavesTheCommonElectionWithItsLeader() {
    journal.addAll(OLDER);
    NodeCore core = start();
    for (int beat = 0; beat < 10; beat++) {
      core.onMessage(N3, new CommonHeartbeat(FOR_N2, false, true));
      core.onMessage(N2, new CommonHeartbeat(FOR_N2, false, false));
      harness.advance(50);
    }
    assertThat(core.report().status().leader()).contains(N2);
    core.onMessage(N2, WITHDRAWAL);
    assertThat(harness.notes()).contains("all members have the same election, which counts again");
  }

  /** Each entry asks all members, and each of them answers. */
  @Test
  void wordsAndWithdrawalsInTurnStartTheCommonElectionOnce() {
    journal.addAll(OLDER);
    NodeCore core = start();
    for (int beat = 0; beat < 10; beat++) {
      core.onMessage(N2, FOR_N2);
      harness.advance(50);
    }
    for (int turn = 0; turn < 10; turn++) {
      core.onMessage(N3, new CommonHeartbeat(FOR_N2, false, true));
      core.onMessage(N2, WITHDRAWAL);
    }
    assertThat(harness.notes()).filteredOn(line -> line.endsWith("which counts again")).hasSize(1);
  }

  /** That node may have got an old word late, and would elect itself. */
  @Test
  void aNodeThatIsAloneInTheCommonElectionIsTold() {
    journal.addAll(OLDER);
    start().onMessage(N2, new CommonHeartbeat(
        new Alive(new TreeMap<>(Map.of(N2, 1L)), Optional.empty()), false, false));
    assertThat(harness.takeSent()).anyMatch(sent -> sent.to().equals(N2)
        && sent.message() instanceof CommonHeartbeat heartbeat && heartbeat.withdraws());
  }

  @Test
  void anEarlierReleaseIsSentNoNewMessage() {
    journal.addAll(OLDER);
    NodeCore core = start();
    core.onMessage(N2, new LogFormat(2, false));
    core.onMessage(N3, new LogFormat(3, false));
    core.onMessage(N3, ofPeer("synod.election", "lease"));
    harness.advance(2000);
    assertThat(harness.takeSent()).filteredOn(sent -> sent.message() instanceof SettingsMessage)
        .isNotEmpty().allMatch(sent -> sent.to().equals(N3));
  }

  @Test
  void noReadLeaseIsGrantedWhileTheDurationsDiffer() {
    journal.addAll(OLDER);
    NodeCore core = start();
    core.onMessage(N3, ofPeer("synod.lease.duration", "1s"));
    core.onMessage(N2, new RequestReadLease(OF_N2, 1, 1000));
    assertThat(sends(ReadLeaseGranted.class)).isFalse();
    core.onMessage(N3, ofPeer("synod.lease.duration", "500ms"));
    core.onMessage(N2, new RequestReadLease(OF_N2, 2, 1000));
    assertThat(sends(ReadLeaseGranted.class)).isTrue();
  }

  @Test
  void aRestartWithAShorterLeaseWaitsForTheFormerOne() {
    journal.addAll(OLDER);
    lease = Duration.ofSeconds(5);
    start();
    lease = Duration.ofMillis(500);
    NodeCore core = start();
    Prepare prepare = new Prepare(new Ballot(2, N3, 0), Era.ZERO, InstanceId.FIRST);
    harness.advance(4900);
    core.onMessage(N3, prepare);
    assertThat(sends(Promise.class)).isFalse();
    harness.advance(200);
    core.onMessage(N3, prepare);
    assertThat(sends(Promise.class)).isTrue();
  }
}
