package io.synod.passive;

import static io.synod.passive.Samples.ballot;
import static io.synod.passive.Samples.value;
import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage.ConfigurationActive;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.BallotStarted;
import io.synod.api.message.RegisterMessage.ConfirmLeadership;
import io.synod.api.message.RegisterMessage.LeadershipConfirmed;
import io.synod.api.message.RegisterMessage.Nack;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.RequestReadLease;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.message.StoreCheckMessage.AnnounceStore;
import io.synod.api.message.StoreCheckMessage.KnownStore;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Role;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.DurableRecord;
import io.synod.reconfig.log.LogReconfigPlugin;
import io.synod.testkit.fake.LayerHarness;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Figure 18, step by step, with two processes and one disk. */
class PassiveAcceptorProxyTest {
  private static final NodeId D1 = NodeId.of("d1");
  private static final Incarnation DISK = new Incarnation(0xd);
  private static final Ballot B1 = ballot(1, N1);
  private static final Ballot B2 = ballot(2, N2);
  private static final Era ONE = new Era(1);
  /** More megabytes than a block may grow by. */
  private static final int LARGE = 16;
  private static final Configuration ON_DISK = new Configuration(
      List.of(
          new Member(N1, LayerHarness.STORE, URI.create("node://h:1"), Role.PROPOSER),
          new Member(N2, LayerHarness.STORE, URI.create("node://h:2"), Role.PROPOSER),
          new Member(D1, DISK, URI.create("disk:///d1"), Role.PASSIVE)),
      "majority");

  private final SharedDisk disk = new SharedDisk();
  private final Process one = new Process(N1);
  private final Process two = new Process(N2);

  /** A process and the answers of the disk. */
  private final class Process {
    private final NodeId id;
    private final List<Message> heard = new ArrayList<>();
    private final List<String> log;
    private final PassiveAcceptorProxy passiveAcceptorProxy;

    Process(NodeId id) {
      this(id, LayerHarness.STORE);
    }

    Process(NodeId id, Incarnation store) {
      this.id = id;
      LayerHarness harness = new LayerHarness(id, store);
      this.log = harness.notes();
      this.passiveAcceptorProxy = new PassiveAcceptorProxy(
          harness.context(Settings.DEFAULTS), D1, new LogReconfigPlugin()::create, heard::add);
    }

    void open() {
      passiveAcceptorProxy.opened(DISK, disk.own(id));
      turn();
      heard.clear();
    }

    /** What comes of that message. */
    List<Message> asks(Message... messages) {
      heard.clear();
      for (Message message : messages) {
        passiveAcceptorProxy.onMessage(message);
      }
      turn();
      return List.copyOf(heard);
    }

    private void turn() {
      Optional<BlockUpdate> update = passiveAcceptorProxy.next();
      while (update.isPresent()) {
        disk.write(id, update.get());
        passiveAcceptorProxy.done(disk.read(id, update.get()));
        update = passiveAcceptorProxy.next();
      }
      if (!passiveAcceptorProxy.isOpen()) {
        passiveAcceptorProxy.opened(DISK, disk.own(id));
      }
    }
  }

  private static Prepare prepare(Ballot ballot) {
    return new Prepare(ballot, Era.ZERO, InstanceId.FIRST);
  }

  private static StartBallot startBallot(Ballot ballot, Era era, long low) {
    return new StartBallot(new Phase1c(ballot, era, ON_DISK, InstanceId.of(low), List.of()));
  }

  private static Accept accept(Ballot ballot, long first, int tag) {
    return new Accept(ballot, InstanceId.of(first), List.of(value(tag)), InstanceId.NONE);
  }

  @BeforeEach
  void open() {
    one.open();
    two.open();
  }

  @Test
  void oneProposerReadsAndWrites() {
    assertThat(one.asks(prepare(B1)).get(0)).isInstanceOf(Promise.class);
    assertThat(one.asks(startBallot(B1, Era.ZERO, 1))).containsExactly(
        new BallotStarted(B1, DISK, InstanceId.NONE));
    assertThat(one.asks(accept(B1, 1, 7), accept(B1, 2, 8))).containsExactly(
        new Accepted(B1, DISK, InstanceId.of(1)), new Accepted(B1, DISK, InstanceId.of(2)));
    assertThat(disk.writes()).as("many instances, one write").isEqualTo(3);
  }

  @Test
  void aHigherBallotInAnotherBlockRefusesTheWrite() {
    one.asks(prepare(B1));
    one.asks(startBallot(B1, Era.ZERO, 1));
    two.asks(prepare(B2));
    assertThat(one.asks(accept(B1, 1, 7))).containsExactly(new Nack(B1, DISK, B2));
    assertThat(one.asks(new ConfirmLeadership(B1, 1))).as("nor is it the highest any more")
        .contains(new Nack(B1, DISK, B2));
  }

  @Test
  void readReturnsTheVotesOfOthers() {
    one.asks(prepare(B1));
    one.asks(startBallot(B1, Era.ZERO, 1));
    one.asks(accept(B1, 1, 7));
    Promise promise = (Promise) two.asks(prepare(B2)).get(0);
    assertThat(promise.votes()).containsExactly(new Vote(InstanceId.FIRST, B1, value(7)));
    assertThat(promise.adopted()).isEqualTo(Era.ZERO);
    assertThat(promise.decidedBelow()).isEqualTo(InstanceId.FIRST);
  }

  @Test
  void aLateVoteInALowerBallotDoesNotCount() {
    one.asks(prepare(B1));
    one.asks(startBallot(B1, Era.ZERO, 1));
    two.asks(prepare(B2));
    two.asks(startBallot(B2, Era.ZERO, 1));
    two.asks(accept(B2, 1, 8));
    assertThat(one.asks(accept(B1, 1, 7))).allMatch(said -> said instanceof Nack);
    Ballot b3 = ballot(3, N1);
    Promise promise = (Promise) one.asks(prepare(b3)).get(0);
    assertThat(promise.votes()).as("the highest round over all blocks")
        .containsExactly(new Vote(InstanceId.FIRST, B2, value(8)));
  }

  @Test
  void aRestartedProcessKnowsItsVotes() {
    one.asks(prepare(B1));
    one.asks(startBallot(B1, Era.ZERO, 1));
    one.asks(accept(B1, 1, 7));
    Process again = new Process(N1);
    again.open();
    assertThat(again.asks(new ConfirmLeadership(B1, 1)))
        .containsExactly(new LeadershipConfirmed(B1, DISK, 1));
    Promise promise = (Promise) again.asks(prepare(ballot(2, N1))).get(0);
    assertThat(promise.votes()).containsExactly(new Vote(InstanceId.FIRST, B1, value(7)));
  }

  @Test
  void noLaterEraIsOverlooked() {
    one.asks(prepare(B1));
    two.asks(prepare(B2));
    two.asks(startBallot(B2, ONE, 5));
    Ballot b3 = ballot(3, N1);
    Promise promise = (Promise) one.asks(prepare(b3)).get(0);
    assertThat(promise.adopted()).isEqualTo(ONE);
    assertThat(promise.configurations()).containsEntry(ONE, ON_DISK);
    assertThat(promise.decidedBelow()).isEqualTo(InstanceId.of(5));
    assertThat(one.asks(startBallot(b3, Era.ZERO, 5))).as("an era that was left").isEmpty();
  }

  @Test
  void anActiveEraIsRecordedForLaterProcesses() {
    assertThat(one.asks(new ConfigurationActive(ONE, ON_DISK)))
        .containsExactly(new NodeProgress(InstanceId.NONE, InstanceId.FIRST, DISK, ONE));
    Promise promise = (Promise) two.asks(prepare(B2)).get(0);
    assertThat(promise.active()).isEqualTo(ONE);
  }

  @Test
  void thePrefixOfAQuorumIsReported() {
    one.passiveAcceptorProxy.retention().durablePrefix(InstanceId.of(3), InstanceId.of(4));
    assertThat(one.asks(startBallot(B1, Era.ZERO, 5)))
        .contains(new BallotStarted(B1, DISK, InstanceId.of(4)));
    Promise promise = (Promise) two.asks(prepare(B2)).get(0);
    assertThat(promise.firstVote()).as("all hold what is below").isEqualTo(InstanceId.of(4));
  }

  /** The vote may have lost on disks that the new era does not have. */
  @Test
  void thePrefixForANewEraIsReportedOnlyWithoutItsVotes() {
    one.asks(startBallot(B1, Era.ZERO, 1));
    one.asks(accept(B1, 1, 1));
    StartBallot opening = startBallot(B1.nextForSameLeader(), ONE, 2);
    one.asks(opening);
    one.passiveAcceptorProxy.retention().durablePrefix(InstanceId.NONE, InstanceId.of(1));
    assertThat(one.asks(opening))
        .contains(new BallotStarted(opening.ballot(), DISK, InstanceId.of(1)));
    Promise promise = (Promise) two.asks(prepare(B2)).get(0);
    assertThat(promise.firstVote()).isEqualTo(InstanceId.of(2));
    assertThat(promise.votes()).isEmpty();
  }

  /** The first vote that a reader finds after a 1c with one new value. */
  private InstanceId firstVoteAfterA1c(long room) {
    one.asks(startBallot(B1, Era.ZERO, 1));
    one.asks(accept(B1, 1, 1));
    one.passiveAcceptorProxy.retention().ownPrefix(InstanceId.of(1));
    one.passiveAcceptorProxy.retention().room(room);
    one.asks(new StartBallot(new Phase1c(
        B1.nextForSameLeader(), Era.ZERO, ON_DISK, InstanceId.of(2), List.of(value(2)))));
    return ((Promise) two.asks(prepare(B2)).get(0)).firstVote();
  }

  @Test
  void votesThatOnlyThisProcessHasOnDiskGiveWayToA1cWithoutRoom() {
    assertThat(firstVoteAfterA1c(1)).isEqualTo(InstanceId.of(2));
  }

  @Test
  void votesThatAnotherProcessMayNeedStayWhileThereIsRoom() {
    assertThat(firstVoteAfterA1c(1000)).isEqualTo(InstanceId.FIRST);
  }

  @Test
  void itKnowsTheFirstStoreOfAProcess() {
    Incarnation first = new Incarnation(21);
    Incarnation second = new Incarnation(22);
    assertThat(one.asks(new AnnounceStore(first))).contains(new KnownStore(first, first));
    assertThat(one.asks(new AnnounceStore(second))).contains(new KnownStore(second, first));
    one.open();
    assertThat(one.asks(new AnnounceStore(second))).as("after a restart, too")
        .contains(new KnownStore(second, first));
  }

  /** It may have replaced the store to which the processes announced themselves. */
  @Test
  void aStoreOfALaterEraConfirmsNoEmptiedProcess() {
    one.asks(new ConfigurationActive(ONE, ON_DISK), startBallot(B1, ONE, 1));
    List<Member> members = new ArrayList<>(ON_DISK.members());
    members.replaceAll(member -> member.id().equals(N2)
        ? new Member(N2, LayerHarness.STORE, URI.create("node://h:2"), Role.ACCEPTOR) : member);
    two.asks(new ConfigurationActive(new Era(2), ON_DISK.members(members)));

    assertThat(knownAfterEmptying(N1)).as("has led").containsExactly(LayerHarness.STORE);
    assertThat(knownAfterEmptying(N2)).as("has a vote").containsExactly(LayerHarness.STORE);
  }

  /** On shared storage, it would take the lease for writing from the leader. */
  @Test
  void aProposerThatOnlyFollowsDoesNotRecordItsStore() {
    one.asks(new ConfigurationActive(ONE, ON_DISK), startBallot(B1, ONE, 1));
    two.asks(new ConfigurationActive(ONE, ON_DISK));
    two.passiveAcceptorProxy.look();
    two.asks();

    assertThat(knownAfterEmptying(N2)).singleElement().isNotEqualTo(LayerHarness.STORE);
  }

  /** Shared storage does not record the store in such a step. */
  @Test
  void aRefusedStepConfirmsNoStore() {
    two.asks(prepare(B2));
    AnnounceStore announce = new AnnounceStore(LayerHarness.STORE);

    assertThat(one.asks(announce, prepare(B1))).noneMatch(KnownStore.class::isInstance);
    assertThat(one.asks(announce)).contains(new KnownStore(LayerHarness.STORE, LayerHarness.STORE));
  }

  private List<Incarnation> knownAfterEmptying(NodeId id) {
    Incarnation emptied = new Incarnation(22);
    Process restarted = new Process(id, emptied);
    restarted.open();
    return restarted.asks(new AnnounceStore(emptied)).stream().filter(KnownStore.class::isInstance)
        .map(answer -> ((KnownStore) answer).known()).toList();
  }

  @Test
  void aNewStoreIsReportedUntilAnEraNamesIt() {
    KnownStore another = new KnownStore(DISK, new Incarnation(0xe));
    one.asks(another);
    assertThat(one.log).singleElement().asString().contains("synod members replace d1 d1@");

    one.asks(new ConfigurationActive(ONE, ON_DISK));
    Process restarted = new Process(N1);
    restarted.open();
    restarted.asks(another);
    assertThat(restarted.log).isEmpty();
  }

  @Test
  void aStepContainsRequestsOfOneBallot() {
    Ballot b3 = ballot(3, N1);
    one.passiveAcceptorProxy.onMessage(prepare(B1));
    one.passiveAcceptorProxy.onMessage(prepare(b3));
    BlockUpdate first = one.passiveAcceptorProxy.next().orElseThrow();
    assertThat(first.ballot()).isEqualTo(B1);
    assertThat(first.records()).contains(new DurableRecord.Promised(B1)).hasSize(1);
    one.passiveAcceptorProxy.done(disk.read(N1, first));
    assertThat(one.passiveAcceptorProxy.next().orElseThrow().ballot()).isEqualTo(b3);
  }

  private static Accept large(int instance) {
    return new Accept(
        B1, InstanceId.of(instance), List.of(Value.of(new byte[1 << 20])), InstanceId.NONE);
  }

  @Test
  void tooManyBytesAreKeptOnlyForTheProcessesThatKeepUp() {
    one.asks(startBallot(B1, Era.ZERO, 1));
    for (int i = 1; i <= LARGE + 2; i++) {
      one.passiveAcceptorProxy.retention().presentPrefix(InstanceId.of(i / 2));
      one.asks(large(i));
    }
    InstanceId first = InstanceId.of(LARGE / 2 + 1);
    assertThat(((Promise) two.asks(prepare(B2)).get(0)).firstVote()).isEqualTo(first);
    one.passiveAcceptorProxy.look();
    assertThat(one.asks()).contains(new NodeProgress(InstanceId.NONE, first, DISK, Era.ZERO));
  }

  @Test
  void aLongBlockIsReplacedByACheckpoint() {
    one.asks(prepare(B1));
    one.asks(startBallot(B1, Era.ZERO, 1));
    for (int i = 1; i < LARGE; i++) {
      one.asks(large(i));
    }
    one.passiveAcceptorProxy.onMessage(large(LARGE));
    BlockUpdate last = one.passiveAcceptorProxy.next().orElseThrow();
    disk.write(N1, last);
    one.passiveAcceptorProxy.done(disk.read(N1, last));
    one.passiveAcceptorProxy.retention()
        .durablePrefix(InstanceId.of(LARGE - 1), InstanceId.of(LARGE - 1));
    one.passiveAcceptorProxy.onMessage(new ConfirmLeadership(B1, 1));
    BlockUpdate update = one.passiveAcceptorProxy.next().orElseThrow();
    assertThat(update.ballot()).isEqualTo(Ballot.BOTTOM);
    DurableRecord.Checkpoint all = (DurableRecord.Checkpoint) update.records().get(0);
    assertThat(all.promised()).isEqualTo(B1);
    assertThat(all.votes()).as("what all hold is gone").hasSize(1);
    one.passiveAcceptorProxy.done(disk.read(N1, update));
    assertThat(one.passiveAcceptorProxy.next()).as("then what was asked").isPresent();
  }

  /** What a slow store says to a request that is repeated before and after the answer. */
  private List<Message> repeated(Message request) {
    one.heard.clear();
    one.passiveAcceptorProxy.onMessage(request);
    BlockUpdate step = one.passiveAcceptorProxy.next().orElseThrow();
    one.passiveAcceptorProxy.onMessage(request);
    disk.write(N1, step);
    one.passiveAcceptorProxy.done(disk.read(N1, step));
    one.passiveAcceptorProxy.onMessage(request);
    assertThat(one.passiveAcceptorProxy.next()).as("a further access").isEmpty();
    assertThat(one.passiveAcceptorProxy.requestedBytes()).isZero();
    return one.heard;
  }

  @Test
  void repeatedRequestsNeedNoFurtherAccess() {
    one.asks(prepare(B1));
    BallotStarted started = new BallotStarted(B1, DISK, InstanceId.NONE);
    assertThat(repeated(startBallot(B1, Era.ZERO, 1))).containsExactly(started, started, started);
    Accepted votes = new Accepted(B1, DISK, InstanceId.of(1));
    assertThat(repeated(accept(B1, 1, 7))).containsExactly(votes, votes, votes);
    assertThat(one.asks(accept(B1, 1, 7), accept(B1, 2, 8))).as("a new value")
        .containsExactly(votes, new Accepted(B1, DISK, InstanceId.of(2)));
  }

  @Test
  void anAnswerIsNotRepeatedWhenTheStoreWasOpenedAgain() {
    one.asks(prepare(B1));
    one.asks(startBallot(B1, Era.ZERO, 1));
    one.asks(accept(B1, 1, 7));
    one.passiveAcceptorProxy.lost();
    one.open();
    one.passiveAcceptorProxy.onMessage(accept(B1, 1, 7));
    assertThat(one.passiveAcceptorProxy.next()).isPresent();
  }

  /** Otherwise the whole step would fail, again and again. */
  @Test
  void itVotesForAsManyValuesAsTheStoreCanHold() {
    one.asks(prepare(B1));
    one.asks(startBallot(B1, Era.ZERO, 1));
    one.passiveAcceptorProxy.retention().room(500);
    List<Value> values = List.of(Value.of(new byte[200]), Value.of(new byte[200]));
    assertThat(one.asks(new Accept(B1, InstanceId.FIRST, values, InstanceId.NONE)))
        .containsExactly(new Accepted(B1, DISK, InstanceId.FIRST));
    one.passiveAcceptorProxy.retention().room(500);
    assertThat(one.asks(new Accept(B1, InstanceId.FIRST, values, InstanceId.NONE)))
        .containsExactly(new Accepted(B1, DISK, InstanceId.of(2)));
  }

  @Test
  void aFullStoreStillVotesForAChangeOfMembers() {
    one.asks(prepare(B1));
    one.asks(startBallot(B1, Era.ZERO, 1));
    one.passiveAcceptorProxy.retention().room(0);
    Value change = new Reconfigure(
        Era.ZERO, new Configuration(List.of(Member.initial("n1", "n1:1")), "majority")).encode();
    List<Value> values = List.of(change, Value.of(new byte[1]));
    assertThat(one.asks(new Accept(B1, InstanceId.FIRST, values, InstanceId.NONE)))
        .containsExactly(new Accepted(B1, DISK, InstanceId.FIRST));
  }

  @Test
  void itGrantsNoLeases() {
    one.asks(prepare(B1));
    one.asks(startBallot(B1, Era.ZERO, 1));
    assertThat(one.asks(new RequestReadLease(B1, 1, 1_000_000))).isEmpty();
  }

  @Test
  void afterAFailurePendingRequestsGetNoAnswer() {
    one.passiveAcceptorProxy.onMessage(prepare(B1));
    assertThat(one.passiveAcceptorProxy.next()).isPresent();
    assertThat(one.passiveAcceptorProxy.next()).as("one exchange at a time").isEmpty();
    one.passiveAcceptorProxy.lost();
    assertThat(one.passiveAcceptorProxy.next()).isEmpty();
    assertThat(one.heard).isEmpty();
    one.open();
    assertThat(one.asks(prepare(B1)).get(0)).isInstanceOf(Promise.class);
  }
}
