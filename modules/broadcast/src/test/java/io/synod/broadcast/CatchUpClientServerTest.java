package io.synod.broadcast;

import static io.synod.broadcast.Samples.RIVAL;
import static io.synod.broadcast.Samples.value;
import static io.synod.broadcast.Samples.values;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.JournaledLog;
import io.synod.api.message.BroadcastMessage.Decisions;
import io.synod.api.message.BroadcastMessage.FetchDecisions;
import io.synod.api.message.BroadcastMessage.FetchSnapshotChunk;
import io.synod.api.message.BroadcastMessage.SnapshotChunk;
import io.synod.api.message.BroadcastMessage.SnapshotOffer;
import io.synod.api.plugin.Settings;
import io.synod.testkit.fake.LayerHarness;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node sends decisions or its snapshot to a peer that is behind. */
class CatchUpClientServerTest {
  private static final int MAX = 100;

  private final LayerHarness harness = new LayerHarness();
  private final FakeSnapshots snapshots = new FakeSnapshots();
  private final DecidedLog log = new DecidedLog(0);
  private JournaledLog journal = JournaledLog.NONE;
  private final CatchUpServer server =
      new CatchUpServer(harness.context(Settings.DEFAULTS), snapshots, log, () -> journal,
          () -> RIVAL, MAX);

  @BeforeEach
  void fiveDecisionsTwoOfThemOnlyInTheSnapshot() {
    for (int i = 1; i <= 5; i++) {
      log.append(at(i), value(i));
    }
    log.snapshotAt(at(2));
    snapshots.have(2, new byte[250]);
  }

  private Object answer() {
    return harness.takeSent().stream().map(sent -> {
      assertThat(sent.to()).isEqualTo(N2);
      return sent.message();
    }).reduce((a, b) -> {
      throw new AssertionError("one answer for one question");
    }).orElse(null);
  }

  @Test
  void decisionsAreSentFromTheRequestedInstance() {
    server.onCatchUp(N2, new FetchDecisions(at(4), 1 << 20));
    assertThat(answer()).isEqualTo(new Decisions(RIVAL, at(4), values(4, 5), at(5)));
  }

  @Test
  void decisionsThatAreNeitherInMemoryNorInTheSnapshotComeFromTheJournal() {
    journal = new FakeJournal(5);
    log.shrinkTo(0);
    server.onCatchUp(N2, new FetchDecisions(at(3), MAX));
    assertThat(answer()).isEqualTo(new Decisions(RIVAL, at(3), values(3), at(5)));
    server.onCatchUp(N2, new FetchDecisions(at(2), MAX));
    assertThat(answer()).isEqualTo(new SnapshotOffer(RIVAL, at(2), 250));
  }

  @Test
  void anAnswerRespectsTheLimitsOfBothNodes() {
    int two = 2 * value(1).size();
    server.onCatchUp(N2, new FetchDecisions(at(3), two));
    assertThat(answer()).isEqualTo(new Decisions(RIVAL, at(3), values(3, 4), at(5)));
    server.onFetch(N2, new FetchSnapshotChunk(at(2), 0, 1 << 20));
    assertThat(((SnapshotChunk) answer()).bytes()).hasSize(MAX);
  }

  @Test
  void aRequestBeyondTheLogIsAnsweredWithItsEnd() {
    server.onCatchUp(N2, new FetchDecisions(at(9), 100));
    assertThat(answer()).isEqualTo(new Decisions(RIVAL, at(9), values(), at(5)));
  }

  @Test
  void aSnapshotIsOfferedIfTheDecisionsAreDeleted() {
    server.onCatchUp(N2, new FetchDecisions(at(2), 100));
    assertThat(answer()).isEqualTo(new SnapshotOffer(RIVAL, at(2), 250));
  }

  @Test
  void anOlderSnapshotIsNotOffered() {
    log.snapshotAt(at(4));
    server.onCatchUp(N2, new FetchDecisions(at(3), 100));
    assertThat(answer()).isNull();
  }

  @Test
  void chunksAreServedByOffsetToTheEnd() {
    server.onFetch(N2, new FetchSnapshotChunk(at(2), 200, 100));
    SnapshotChunk chunk = (SnapshotChunk) answer();
    assertThat(chunk.offset()).isEqualTo(200);
    assertThat(chunk.length()).isEqualTo(250);
    assertThat(chunk.bytes()).hasSize(50);
  }

  @Test
  void aRequestForADeletedSnapshotReturnsAnEmptyChunk() {
    server.onFetch(N2, new FetchSnapshotChunk(at(1), 0, 100));
    assertThat(((SnapshotChunk) answer()).bytes()).isEmpty();
  }
}
