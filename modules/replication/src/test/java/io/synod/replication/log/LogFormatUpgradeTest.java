package io.synod.replication.log;

import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.format.Feature;
import io.synod.api.format.LevelSettings;
import io.synod.api.message.ReplicationMessage.AllowedLevel;
import io.synod.api.message.ReplicationMessage.LogFormat;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.LayerHarness;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The node n1 leads. */
class LogFormatUpgradeTest {
  private static final int HIGHEST = Feature.HIGHEST_LEVEL;
  private static final LogFormat QUESTION = new LogFormat(HIGHEST, true);

  private final LayerHarness harness = new LayerHarness();
  private final FakeBroadcast broadcast = new FakeBroadcast();
  private int format;
  private boolean complete = true;
  private Optional<Integer> hostsLevel = Optional.empty();
  private KnownConfigurations eras = KnownConfigurations.initial(LayerHarness.THREE);
  private PeerFormats peers;
  private LogFormatUpgrade upgrade;

  private final class Log implements LogFormatUpgrade.Log {
    @Override
    public int format() {
      return format;
    }

    @Override
    public ClusterId cluster() {
      return new ClusterId(7);
    }

    @Override
    public boolean isComplete() {
      return complete;
    }
  }

  private void lead(int level, String key) {
    format = level;
    NodeContext context = harness.context(Settings.DEFAULTS.with(LevelSettings.FINALIZE, key));
    peers = new PeerFormats(context, () -> format);
    upgrade = new LogFormatUpgrade(context, () -> eras, broadcast, new Log(), peers, hostsLevel);
    broadcast.leading(true);
    upgrade.start();
    upgrade.endOfTurn();
  }

  @Test
  void aPeerThatHasEndedGetsNothingNewUntilItHasNamedItsRelease() {
    lead(HIGHEST - 1, LevelSettings.MANUAL);
    runs(N2, HIGHEST);
    assertThat(peers.peerReads(N2, Feature.MACHINE_PROGRESS)).isTrue();

    peers.onDown(N2);

    assertThat(peers.peerReads(N2, Feature.MACHINE_PROGRESS)).isFalse();
  }

  private void runs(NodeId peer, int level) {
    upgrade.onMessage(peer, new LogFormat(level, false));
  }

  private void allows(NodeId peer, int level) {
    peers.onAllowed(peer, new AllowedLevel(level, false));
    runs(peer, HIGHEST);
  }

  private void allAllowEverything() {
    allows(N2, HIGHEST);
    allows(N3, HIGHEST);
  }

  @Test
  void aNewLogGetsTheHighestLevelWhateverTheKeysSay() {
    lead(1, LevelSettings.MANUAL);
    assertThat(harness.takeSent())
        .containsExactly(new LayerHarness.Sent(N2, QUESTION), new LayerHarness.Sent(N3, QUESTION));
    allows(N2, 0);
    assertThat(broadcast.take()).as("nothing is known of n3").isEmpty();
    allows(N3, 0);
    assertThat(broadcast.take()).containsExactly(LogEntry.format(HIGHEST));
  }

  @Test
  void aLogThatIsNotAppliedYetIsNotTakenForANewOne() {
    complete = false;
    lead(1, LevelSettings.DEFAULT);
    allAllowEverything();
    assertThat(broadcast.take()).isEmpty();
  }

  @Test
  void theEarliestReleaseLimitsTheLevel() {
    lead(2, LevelSettings.AUTO);
    allows(N2, HIGHEST);
    runs(N3, 3);
    assertThat(broadcast.take()).containsExactly(LogEntry.format(3));
  }

  @Test
  void byDefaultTheLevelRisesTo4AndThenTheLeaderIsQuiet() {
    lead(3, LevelSettings.DEFAULT);
    allAllowEverything();
    assertThat(broadcast.take()).containsExactly(LogEntry.format(4));
    format = 4;
    harness.takeSent();
    harness.advance(5000);
    assertThat(broadcast.take()).isEmpty();
    assertThat(harness.takeSent()).isEmpty();
  }

  @Test
  void theMostCautiousMemberCounts() {
    lead(4, LevelSettings.AUTO);
    allows(N2, HIGHEST);
    runs(N3, HIGHEST); // the message with its key is lost
    allows(N3, 0);
    assertThat(broadcast.take()).isEmpty();
    allows(N3, HIGHEST);
    assertThat(broadcast.take()).containsExactly(LogEntry.format(HIGHEST));
  }

  @Test
  void anOperatorOverrulesTheKeysButNoEarlierRelease() {
    lead(3, LevelSettings.MANUAL);
    allows(N2, 0);
    runs(N3, 4);
    upgrade.onRequest(HIGHEST);
    allows(N3, 0);
    assertThat(broadcast.take()).as("a refused request is not kept").isEmpty();
    upgrade.onRequest(HIGHEST + 1);
    assertThat(broadcast.take()).containsExactly(LogEntry.format(HIGHEST));
  }

  @Test
  void aGroupHasTheLevelOfItsHostsAndAsksNobody() {
    hostsLevel = Optional.of(3);
    lead(1, LevelSettings.AUTO);
    allAllowEverything();
    upgrade.onRequest(HIGHEST);
    assertThat(broadcast.take()).containsExactly(LogEntry.format(3));
    upgrade.onHostsLevel(HIGHEST);
    assertThat(broadcast.take()).containsExactly(LogEntry.format(HIGHEST));
    assertThat(harness.takeSent()).isEmpty();
  }

  @Test
  void anAuxiliaryProcessOfAPendingEraCountsAndIsAskedLast() {
    List<Member> members = new ArrayList<>(LayerHarness.THREE.members());
    Member auxiliary = new Member(
        NodeId.of("a"), Incarnation.FIRST_STORE, URI.create("node://a:1"), Role.AUXILIARY);
    members.add(auxiliary);
    members.add(new Member(
        NodeId.of("w"), Incarnation.FIRST_STORE, URI.create("s3://b/w"), Role.AUXILIARY));
    eras = new KnownConfigurations(Era.ZERO, new Era(1), Map.of(
        Era.ZERO, LayerHarness.THREE, new Era(1), LayerHarness.THREE.members(members)));
    lead(1, LevelSettings.DEFAULT);
    harness.takeSent();
    allAllowEverything();
    assertThat(harness.takeSent()).containsExactly(new LayerHarness.Sent(auxiliary.id(), QUESTION));
    runs(auxiliary.id(), 3);
    assertThat(broadcast.take()).as("a witness is no process").containsExactly(LogEntry.format(3));
  }

  @Test
  void aPeerGetsNewMessagesWhileItSaysThatItReadsThem() {
    lead(3, LevelSettings.MANUAL);
    assertThat(peers.peerReads(N2, Feature.CHAIN)).isFalse();
    assertThat(peers.peerReads(N2, Feature.CHAIN)).isFalse();
    assertThat(harness.takeSent()).as("once").containsExactly(new LayerHarness.Sent(N2, QUESTION));
    runs(N2, 4);
    assertThat(peers.peerReads(N2, Feature.CHAIN)).isTrue();
    harness.advance(4000);
    assertThat(peers.peerReads(N2, Feature.CHAIN)).as("it may have gone back").isFalse();
    format = 4;
    assertThat(peers.peerReads(N2, Feature.CHAIN)).isTrue();
  }

  @Test
  void anOldAnswerRaisesNoLevel() {
    lead(3, LevelSettings.AUTO);
    allows(N2, HIGHEST);
    harness.advance(4000);
    allows(N3, HIGHEST);
    assertThat(broadcast.take()).isEmpty();
  }

  @Test
  void onlyAReleaseWithTheKeyIsAskedForIt() {
    lead(3, LevelSettings.DEFAULT);
    harness.takeSent();
    runs(N2, 4);
    runs(N3, HIGHEST);
    assertThat(harness.takeSent())
        .containsExactly(new LayerHarness.Sent(N3, new AllowedLevel(4, true)));
    upgrade.onMessage(N3, new AllowedLevel(4, false));
    assertThat(broadcast.take()).containsExactly(LogEntry.format(4));
  }

  @Test
  void questionsAreAnswered() {
    lead(3, LevelSettings.MANUAL);
    upgrade.onMessage(N2, QUESTION);
    upgrade.onMessage(N2, new AllowedLevel(4, true));
    assertThat(harness.takeSent()).map(LayerHarness.Sent::message)
        .containsExactly(new LogFormat(HIGHEST, false), new AllowedLevel(0, false));
  }
}
