package io.synod.broadcast;

import static io.synod.broadcast.Samples.MINE;
import static io.synod.broadcast.Samples.values;
import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static io.synod.testkit.fake.LayerHarness.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.effect.Snapshots.UnfinishedCopy;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.BroadcastMessage.Decisions;
import io.synod.api.message.BroadcastMessage.FetchSnapshotChunk;
import io.synod.api.message.BroadcastMessage.SnapshotChunk;
import io.synod.api.message.BroadcastMessage.SnapshotOffer;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.testkit.fake.LayerHarness;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * A node that is behind asks one peer at a time until it has all decisions, also if messages are
 * lost.
 */
class CatchUpClientTest {
  private static final int MAX = 100;

  private final LayerHarness harness = new LayerHarness();
  private final FakeSnapshots snapshots = new FakeSnapshots();
  private final List<InstanceId> installed = new ArrayList<>();
  private InstanceId decided = InstanceId.NONE;
  private List<NodeId> near = List.of();
  private final CatchUpClient catchUp = new CatchUpClient(
      harness.context(Settings.DEFAULTS), snapshots, MAX, () -> decided,
      (last, then) -> then.run(), this::install, peer -> peer.equals(N3) ? List.of() : near);

  private void install(InstanceId last, Runnable then) {
    installed.add(last);
    decided = last;
    then.run();
  }

  private void receive(NodeId from, Decisions decisions) {
    InstanceId last = decisions.first().plus(decisions.values().size() - 1L);
    boolean progress = decided.before(last);
    decided = InstanceId.max(decided, last);
    catchUp.onDecisions(from, decisions, progress);
  }

  private static LayerHarness.Sent asks(NodeId peer, long from) {
    return new LayerHarness.Sent(peer, new BroadcastMessage.FetchDecisions(at(from), MAX));
  }

  private static LayerHarness.Sent fetches(NodeId peer, long last, long offset) {
    return new LayerHarness.Sent(peer, new FetchSnapshotChunk(at(last), offset, MAX));
  }

  private void progress(NodeId peer, long upTo) {
    catchUp.onProgress(peer, Samples.progress(upTo, 1));
  }

  private void chunk(NodeId from, long last, long offset, int size) {
    catchUp.onChunk(from, new SnapshotChunk(at(last), 250, offset, new byte[size]));
  }

  @Test
  void aSnapshotComesFromTheOwnSiteIfAReplicaThereAnswers() {
    near = List.of(N3);
    catchUp.behind(at(9), Optional.of(N2));
    catchUp.onOffer(N2, new SnapshotOffer(MINE, at(9), 250));
    catchUp.onOffer(N3, new SnapshotOffer(MINE, at(8), 250));
    assertThat(harness.takeSent()).containsExactly(asks(N2, 1), asks(N3, 1), fetches(N3, 8, 0));
  }

  @Test
  void aSnapshotComesFromAnotherSiteIfTheOwnOneIsSilent() {
    near = List.of(N3);
    catchUp.behind(at(9), Optional.of(N2));
    catchUp.onOffer(N2, new SnapshotOffer(MINE, at(9), 250));
    harness.advance(150);
    catchUp.onOffer(N2, new SnapshotOffer(MINE, at(9), 250));
    assertThat(harness.takeSent())
        .containsExactly(asks(N2, 1), asks(N3, 1), asks(N2, 1), fetches(N2, 9, 0));
  }

  /** Behind by 9, with n2 asked and its snapshot as of 9 begun. */
  private void fetching() {
    progress(N3, 9);
    catchUp.behind(at(9), Optional.of(N2));
    catchUp.onOffer(N2, new SnapshotOffer(MINE, at(9), 250));
    assertThat(harness.takeSent()).containsExactly(asks(N2, 1), fetches(N2, 9, 0));
  }

  @Test
  void theSnapshotOfAPeerReplacesABacklog() {
    decided = at(20);
    progress(N2, 20);
    catchUp.skipBacklog(() -> at(3));
    catchUp.onOffer(N2, new SnapshotOffer(MINE, at(9), 250));
    assertThat(harness.takeSent()).containsExactly(asks(N2, 4), fetches(N2, 9, 0));

    chunk(N2, 9, 0, 250);
    snapshots.written();
    snapshots.written();

    assertThat(installed).containsExactly(at(9));
  }

  @Test
  void aPeerThatOffersNoSnapshotIsAskedForTheBacklogOnlyOnce() {
    decided = at(20);
    progress(N2, 20);
    catchUp.skipBacklog(() -> at(3));
    harness.advance(10_000);
    catchUp.skipBacklog(() -> at(4));
    receive(N2, new Decisions(MINE, at(5), values(5), at(20)));
    harness.advance(10_000);

    assertThat(harness.takeSent()).containsExactly(asks(N2, 4), asks(N2, 5));
  }

  @Test
  void onePeerIsAskedUntilNoDecisionIsMissing() {
    progress(N2, 4);
    catchUp.behind(at(4), Optional.of(N3));
    assertThat(harness.takeSent()).containsExactly(asks(N3, 1));
    catchUp.behind(at(4), Optional.of(N2));
    assertThat(harness.takeSent()).as("one peer at a time").isEmpty();
    receive(N3, new Decisions(MINE, at(1), values(1, 2), at(4)));
    assertThat(harness.takeSent()).containsExactly(asks(N3, 3));
    receive(N3, new Decisions(MINE, at(3), values(3, 4), at(4)));
    assertThat(harness.takeSent()).isEmpty();
    assertThat(harness.timers()).as("nothing is sent again").isZero();
  }

  @Test
  void aNodeStopsFetchingWhileAChainBringsTheValues() {
    catchUp.behind(at(4), Optional.of(N3));
    harness.takeSent();
    catchUp.onValuesRelayed();
    catchUp.tick();
    harness.advance(400);
    catchUp.tick();
    assertThat(harness.takeSent()).isEmpty();
    harness.advance(100);
    catchUp.tick();
    assertThat(harness.takeSent()).containsExactly(asks(N3, 1));
  }

  @Test
  void aNodeThatIsNotBehindSendsNoRequest() {
    decided = at(4);
    catchUp.behind(at(4), Optional.of(N3));
    progress(N2, 4);
    catchUp.tick();
    catchUp.tick();
    assertThat(harness.takeSent()).isEmpty();
  }

  @Test
  void decisionsThatDoNotArriveAreRequested() {
    decided = at(1);
    catchUp.tick();
    progress(N2, 4);
    decided = at(2);
    catchUp.tick();
    assertThat(harness.takeSent()).as("they still come").isEmpty();
    catchUp.tick();
    assertThat(harness.takeSent()).containsExactly(asks(N2, 3));
    catchUp.tick();
    assertThat(harness.takeSent()).as("one at a time").isEmpty();
  }

  @Test
  void afterASilentPeerTheNextOneIsAsked() {
    progress(N1, 9);
    progress(N2, 9);
    progress(N3, 9);
    catchUp.behind(at(9), Optional.of(N2));
    harness.takeSent();
    harness.advance(100);
    assertThat(harness.takeSent()).containsExactly(asks(N3, 1));
    harness.advance(200);
    assertThat(harness.takeSent()).as("never oneself").containsExactly(asks(N2, 1));
  }

  @Test
  void onlyPeersThatAreAheadAreAsked() {
    decided = at(5);
    progress(N3, 5);
    catchUp.behind(at(9), Optional.of(N2));
    harness.takeSent();
    harness.advance(100);
    assertThat(harness.takeSent()).containsExactly(asks(N2, 6));
  }

  @Test
  void afterAUselessAnswerTheNextPeerIsAskedAtOnce() {
    progress(N3, 9);
    catchUp.behind(at(9), Optional.of(N2));
    harness.takeSent();
    receive(N2, new Decisions(MINE, at(1), values(), at(0)));
    assertThat(harness.takeSent()).containsExactly(asks(N3, 1));
    receive(N3, new Decisions(MINE, at(1), values(), at(0)));
    assertThat(harness.takeSent()).as("when nobody has more").isEmpty();
  }

  @Test
  void aDuplicateAnswerCausesNoSecondRequest() {
    progress(N3, 9);
    catchUp.behind(at(9), Optional.of(N2));
    harness.takeSent();
    for (int copy = 0; copy < 3; copy++) {
      receive(N2, new Decisions(MINE, at(1), values(), at(9)));
    }
    assertThat(harness.takeSent()).isEmpty();
  }

  @Test
  void aSnapshotIsFetchedInChunksAndInstalled() {
    fetching();
    chunk(N2, 9, 0, 100);
    assertThat(harness.takeSent()).as("the disk comes first").isEmpty();
    snapshots.written();
    assertThat(harness.takeSent()).containsExactly(fetches(N2, 9, 100));
    chunk(N2, 9, 100, 100);
    snapshots.written();
    chunk(N2, 9, 200, 50);
    snapshots.written();
    assertThat(installed).isEmpty();
    snapshots.written();
    assertThat(installed).containsExactly(at(9));
    assertThat(snapshots.received()).hasSize(250);
    assertThat(harness.timers()).isZero();
  }

  @Test
  void afterALostChunkTheSnapshotIsResumedAtItsOffset() {
    fetching();
    chunk(N2, 9, 0, 100);
    snapshots.written();
    harness.takeSent();
    harness.advance(100);
    assertThat(harness.takeSent()).containsExactly(asks(N2, 1));
    catchUp.onOffer(N2, new SnapshotOffer(MINE, at(9), 250));
    assertThat(harness.takeSent()).containsExactly(fetches(N2, 9, 100));
    assertThat(snapshots.begun()).isEqualTo(1);
  }

  @Test
  void onASlowLinkEachChunkIsRequestedOnce() {
    fetching();
    for (int offset = 0; offset < 200; offset += 100) {
      harness.advance(1500);
      assertThat(harness.takeSent()).containsOnly(asks(N2, 1));
      chunk(N2, 9, offset, 100);
      catchUp.onOffer(N2, new SnapshotOffer(MINE, at(9), 250));
      snapshots.written();
      catchUp.onOffer(N2, new SnapshotOffer(MINE, at(9), 250));
      assertThat(harness.takeSent()).containsExactly(fetches(N2, 9, offset + 100));
    }
  }

  @Test
  void aVeryLateChunkIsUsedIfNoOtherPeerHasAnswered() {
    fetching();
    harness.advance(2500);
    assertThat(harness.takeSent()).endsWith(asks(N3, 1));
    chunk(N2, 9, 0, 100);
    snapshots.written();
    assertThat(harness.takeSent()).containsExactly(fetches(N2, 9, 100));
  }

  @Test
  void theSecondPeerGetsMoreTimeForAChunk() {
    fetching();
    harness.advance(2500);
    catchUp.onOffer(N3, new SnapshotOffer(MINE, at(9), 250));
    harness.takeSent();
    harness.advance(3900);
    assertThat(harness.takeSent()).containsOnly(asks(N3, 1));
  }

  @Test
  void chunksOfDifferentPeersAreNeverMixed() {
    fetching();
    chunk(N2, 9, 0, 100);
    snapshots.written();
    harness.advance(2500);
    assertThat(harness.takeSent()).endsWith(asks(N3, 1));
    chunk(N3, 9, 100, 100);
    assertThat(snapshots.received()).hasSize(100);
    catchUp.onOffer(N3, new SnapshotOffer(MINE, at(9), 250));
    assertThat(harness.takeSent()).containsExactly(fetches(N3, 9, 0));
    assertThat(snapshots.received()).isEmpty();
  }

  @Test
  void ifASnapshotWasDeletedTheNextOfferIsUsed() {
    fetching();
    chunk(N2, 9, 0, 100);
    snapshots.written();
    harness.takeSent();
    chunk(N2, 9, 100, 0);
    assertThat(snapshots.received()).as("the next copy needs the space").isEmpty();
    assertThat(harness.takeSent()).containsExactly(asks(N3, 1));
    catchUp.onOffer(N3, new SnapshotOffer(MINE, at(9), 250));
    assertThat(harness.takeSent()).containsExactly(fetches(N3, 9, 0));
    assertThat(snapshots.begun()).isEqualTo(2);
    assertThat(snapshots.received()).isEmpty();
  }

  @Test
  void aPartOfASnapshotIsDeletedIfAnotherPeerHasTheDecisions() {
    fetching();
    chunk(N2, 9, 0, 100);
    snapshots.written();
    decided = at(9);
    harness.advance(100);
    assertThat(snapshots.received()).isEmpty();
  }

  @Test
  void aDamagedSnapshotIsFetchedFromAnotherPeer() {
    fetching();
    snapshots.damageNext();
    chunk(N2, 9, 0, 250);
    snapshots.written();
    harness.takeSent();
    snapshots.written();
    assertThat(installed).isEmpty();
    assertThat(harness.notes()).last().asString().contains("as of 9 arrived damaged");
    assertThat(harness.takeSent()).containsExactly(asks(N3, 1));
    catchUp.onOffer(N3, new SnapshotOffer(MINE, at(9), 250));
    assertThat(harness.takeSent()).containsExactly(fetches(N3, 9, 0));
    assertThat(snapshots.begun()).isEqualTo(2);
  }

  @Test
  void aNewerSnapshotIsFetchedFromItsStart() {
    fetching();
    chunk(N2, 9, 0, 100);
    snapshots.written();
    harness.takeSent();
    catchUp.onOffer(N2, new SnapshotOffer(MINE, at(12), 250));
    assertThat(harness.takeSent()).containsExactly(fetches(N2, 12, 0));
    assertThat(snapshots.received()).isEmpty();
  }

  @Test
  void duplicateAndUnrelatedChunksAreNotWritten() {
    fetching();
    chunk(N3, 9, 0, 100);
    chunk(N2, 8, 0, 100);
    chunk(N2, 9, 100, 100);
    assertThat(snapshots.received()).isEmpty();
    chunk(N2, 9, 0, 100);
    chunk(N2, 9, 0, 100);
    snapshots.written();
    chunk(N2, 9, 0, 100);
    assertThat(snapshots.received()).hasSize(100);
  }

  @Test
  void aChunkBeyondTheLengthIsRefused() {
    fetching();
    chunk(N2, 9, 0, 251);
    assertThat(snapshots.received()).isEmpty();
    assertThat(harness.takeSent()).containsExactly(asks(N3, 1));
  }

  @Test
  void aSlowDiskCausesNoRequestToAnotherPeer() {
    fetching();
    chunk(N2, 9, 0, 100);
    harness.advance(5000);
    assertThat(harness.takeSent()).isEmpty();
    snapshots.written();
    assertThat(harness.takeSent()).containsExactly(fetches(N2, 9, 100));
  }

  @Test
  void anOfferOfAKnownSnapshotIsIgnored() {
    catchUp.onOffer(N2, new SnapshotOffer(MINE, at(9), 250));
    assertThat(harness.takeSent()).as("nobody was asked").isEmpty();
    decided = at(9);
    catchUp.behind(at(12), Optional.of(N2));
    harness.takeSent();
    catchUp.onOffer(N2, new SnapshotOffer(MINE, at(9), 250));
    assertThat(harness.takeSent()).isEmpty();
  }

  @Test
  void decisionsAfterTheSnapshotAreRequestedNext() {
    catchUp.behind(at(12), Optional.of(N2));
    catchUp.onOffer(N2, new SnapshotOffer(MINE, at(9), 250));
    chunk(N2, 9, 0, 250);
    snapshots.written();
    harness.takeSent();
    snapshots.written();
    assertThat(installed).containsExactly(at(9));
    assertThat(harness.takeSent()).containsExactly(asks(N2, 10));
  }

  @Test
  void filesThatTheNodeHasNeedNoSpace() {
    snapshots.haveFiles(200);
    snapshots.free(50);
    fetching();
    snapshots.unfinished(new UnfinishedCopy(N2, at(9), 200));
    chunk(N2, 9, 0, 10);
    snapshots.written();
    assertThat(harness.takeSent()).containsExactly(fetches(N2, 9, 10));
  }

  @Test
  void aCopyWhoseFilesDoNotFitWaitsAtItsSourceUntilThereIsSpace() {
    snapshots.haveFiles(200);
    fetching();
    snapshots.free(50);
    snapshots.unfinished(new UnfinishedCopy(N2, at(9), 0));
    chunk(N2, 9, 0, 10);
    snapshots.written();
    for (int i = 0; i < 10; i++) {
      harness.advance(400);
      assertThat(harness.takeSent()).containsOnly(asks(N2, 1));
      catchUp.onOffer(N2, new SnapshotOffer(MINE, at(9), 250));
    }
    assertThat(harness.notes()).filteredOn(note -> note.contains("no space")).hasSize(1);
    snapshots.free(250);
    catchUp.onOffer(N2, new SnapshotOffer(MINE, at(9), 250));
    assertThat(harness.takeSent()).containsExactly(fetches(N2, 9, 0));
  }
}
