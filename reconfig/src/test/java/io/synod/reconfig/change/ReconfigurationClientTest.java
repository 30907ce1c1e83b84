package io.synod.reconfig.change;

import static io.synod.api.membership.ChangeOutcome.Refused.Kind.BUSY;
import static io.synod.api.membership.ChangeOutcome.Refused.Kind.UNAVAILABLE;
import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static io.synod.testkit.fake.LayerHarness.N4;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.format.Formats;
import io.synod.api.membership.Cancellation;
import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.message.ReconfigMessage.ChangeSignal;
import io.synod.api.message.ReconfigMessage.PendingChange;
import io.synod.api.message.ReconfigMessage.ReconfigurationProgress;
import io.synod.api.message.ReconfigMessage.RequestReconfiguration;
import io.synod.api.message.ReconfigMessage.Signal;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.transport.PeerAddress;
import io.synod.reconfig.log.LogReconfigPlugin;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.FakeElection;
import io.synod.testkit.fake.ForbiddenPlaces;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.Majorities;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that receives a request for a change asks the leader until it knows the outcome. */
@SuppressWarnings("deprecation") // these parts are deprecated only for users
class ReconfigurationClientTest {
  private static final Change ADD_N4 =
      new Change.Add(Seat.of(N4, PeerAddress.parse("n4:1")));
  private static final Configuration FOUR = LayerHarness.members("n1", "n2", "n3", "n4");

  private final LayerHarness harness = new LayerHarness();
  private final FakeBroadcast broadcast = new FakeBroadcast();
  private final List<String> doing = new ArrayList<>();
  private final List<ChangeOutcome> outcomes = new ArrayList<>();
  private final List<ReconfigurationClient.Elsewhere> announced = new ArrayList<>();
  private ConfigurationSource configurations;
  private ReconfigurationClient client;
  private ReconfigurationServer server;

  @BeforeEach
  void following() {
    followingIn(LayerHarness.THREE);
  }

  private void followingIn(Configuration initial) {
    NodeContext context = harness.context(initial, Settings.DEFAULTS);
    configurations = new LogReconfigPlugin().create(context);
    ActiveConfiguration tracker =
        new ActiveConfiguration(context, configurations, broadcast, Map::of, id -> false,
            book -> {}, new ForbiddenPlaces());
    tracker.start();
    ProtocolStack layers = new ProtocolStack(
        context, true, true, Majorities.of(context), configurations, null, null,
        BallotOnly.of(() -> Ballot.BOTTOM), new FakeElection(), broadcast, null, null);
    client = new ReconfigurationClient(context, layers.configurations(), layers.election(),
        layers.broadcast(), tracker, () -> Optional.of("n2 is silent"));
    server = new ReconfigurationServer(context, layers.configurations(), layers.broadcast(),
        Coordinators.of(context, layers, tracker), wanted -> Optional.empty(),
        Formats.ofPeers((peer, feature) -> !peer.equals(N3)), () -> announced);
  }

  private void ask(Change change) {
    ask(Optional.empty(), change);
  }

  private void ask(Optional<Era> expected, Change change) {
    client.change(expected, change, new ReconfigurationClient.Listener() {
      @Override
      public void doing(String what) {
        doing.add(what);
      }

      @Override
      public void done(ChangeOutcome outcome) {
        outcomes.add(outcome);
      }
    });
  }

  private List<RequestReconfiguration> asked() {
    return harness.takeSent().stream().filter(sent -> sent.to().equals(N2))
        .map(LayerHarness.Sent::message).filter(RequestReconfiguration.class::isInstance)
        .map(RequestReconfiguration.class::cast)
        .toList();
  }

  private void news(RequestReconfiguration ask, String what, ChangeOutcome outcome) {
    client.onProgress(N2,
        new ReconfigurationProgress(ask.number(), what, Optional.ofNullable(outcome)));
  }

  @Test
  void theRequestIsRepeatedUntilTheOutcomeIsKnown() {
    ask(ADD_N4);
    RequestReconfiguration first = asked().get(0);
    assertThat(first.expected()).isEqualTo(Era.ZERO);
    assertThat(first.wanted()).isEqualTo(FOUR);
    harness.advance(250);
    assertThat(asked()).as("again, under the same number").hasSize(2).containsOnly(first);
    news(first, "n4 was not heard", null);
    news(first, "n4 was not heard", null);
    assertThat(doing).containsExactly("n4 was not heard");
    ChangeOutcome active = new ChangeOutcome.Active(new Era(1), FOUR, List.of());
    news(first, "", active);
    news(first, "", active);
    assertThat(outcomes).containsExactly(active);
    harness.advance(500);
    assertThat(asked()).isEmpty();
  }

  @Test
  void aNodeThatTakesOverWhileItsNewAddressIsTriedDoesNotConfirmTheChange() {
    ask(new Change.Replace(N1, Seat.of(N1, PeerAddress.parse("elsewhere:1"))));
    long number = asked().get(0).number();

    client.onSignal(N1, new ChangeSignal(number, Signal.READY));

    assertThat(harness.takeSent())
        .containsExactly(new LayerHarness.Sent(N1, new ChangeSignal(number, Signal.CANCELLED)));
    assertThat(outcomes).singleElement().isInstanceOfSatisfying(ChangeOutcome.Refused.class,
        refused -> assertThat(refused.reason()).contains("does n1 listen at elsewhere:1?"));
  }

  @Test
  void aChangeIsComputedFromAnActiveEraThatTheLogHasNotMade() {
    configurations.activate(new Era(1), FOUR);
    ask(new Change.Remove(N3));
    ask(Optional.of(new Era(1)), new Change.Remove(N3));

    assertThat(asked()).hasSize(2).allSatisfy(request -> {
      assertThat(request.expected()).isEqualTo(new Era(1));
      assertThat(request.wanted().ids()).containsExactly(N1, N2, N4);
    });
  }

  @Test
  void aChangeWaitsAMomentForTheEraThatItNames() {
    ask(Optional.of(new Era(1)), new Change.Remove(N3));
    ask(Optional.of(new Era(2)), new Change.Remove(N3));
    harness.advance(500);
    assertThat(asked()).isEmpty();

    configurations.activate(new Era(1), FOUR);
    harness.advance(600);
    assertThat(asked()).extracting(request -> request.wanted().ids())
        .containsOnly(List.of(N1, N2, N4));
    assertThat(outcomes).containsExactly(
        new ChangeOutcome.Refused("the last era is 1, not 2, as far as n1 knows"));
  }

  @Test
  void theLeaderRefusesWhatAnEarlierReleaseHasComputedFromAnOlderEra() {
    broadcast.leading(true);
    RequestReconfiguration request =
        new RequestReconfiguration(7, Era.ZERO, LayerHarness.members("n3", "n4"));
    server.onRequest(N3, request);
    announced.add(new ReconfigurationClient.Elsewhere(N3, new PendingChange(7, ADD_N4.text())));
    server.onRequest(N3, request);

    assertThat(harness.takeSent()).map(sent -> sent.message().toString()).satisfiesExactly(
        first -> assertThat(first).contains("waiting for n3"),
        second -> assertThat(second).contains("Refused", "also alter the members [n1, n2]"));
  }

  @Test
  void anImpossibleChangeIsRefusedAtOnce() {
    ask(new Change.Remove(N4));
    assertThat(outcomes).containsExactly(
        new ChangeOutcome.Refused("n4 is not a member; the members are [n1, n2, n3]"));
    assertThat(asked()).isEmpty();
  }

  @Test
  void aForbiddenPassiveAcceptorIsRefusedAtOnce() {
    ask(new Change.Add(Seat.parse("d1@disk:///etc")));
    assertThat(outcomes).containsExactly(new ChangeOutcome.Refused("d1 is not allowed here"));
    assertThat(asked()).isEmpty();
  }

  @Test
  void anAnswerOfAFormerLeaderIsIgnored() {
    ask(ADD_N4);
    RequestReconfiguration first = asked().get(0);
    news(first, "", new ChangeOutcome.NotLeader(Optional.empty()));
    assertThat(outcomes).isEmpty();
    harness.advance(100);
    assertThat(asked()).containsExactly(first);
  }

  private List<ChangeSignal> signals() {
    return harness.takeSent().stream().map(LayerHarness.Sent::message)
        .filter(ChangeSignal.class::isInstance)
        .map(ChangeSignal.class::cast).toList();
  }

  @Test
  void withoutALeaderAChangeIsRefusedAndNotProposedLater() {
    ask(ADD_N4);
    RequestReconfiguration first = asked().get(0);
    harness.advance(5_100);
    assertThat(outcomes).containsExactly(
        new ChangeOutcome.Refused("nothing was changed: n2 is silent", UNAVAILABLE));
    signals();
    client.onSignal(N2, new ChangeSignal(first.number(), Signal.READY));
    assertThat(signals()).containsExactly(new ChangeSignal(first.number(), Signal.CANCELLED));
  }

  @Test
  void aChangeThatMayHaveBeenProposedIsNotReportedAsRefused() {
    ask(ADD_N4);
    RequestReconfiguration first = asked().get(0);
    client.onSignal(N2, new ChangeSignal(first.number(), Signal.READY));
    assertThat(signals()).containsExactly(new ChangeSignal(first.number(), Signal.PROPOSE));
    client.onProgress(N4, new ReconfigurationProgress(
        first.number(), "", Optional.of(new ChangeOutcome.Refused("no quorum answers"))));
    assertThat(outcomes).singleElement().isInstanceOfSatisfying(
        ChangeOutcome.Indeterminate.class,
        i -> assertThat(i.reason()).endsWith("no quorum answers"));
  }

  private Cancellation cancel(List<ReconfigurationClient.Elsewhere> elsewhere) {
    List<Cancellation> done = new ArrayList<>();
    client.cancel(elsewhere, done::add);
    harness.advance(3_100);
    assertThat(done).hasSize(1);
    return done.get(0);
  }

  @Test
  void aChangeIsCancelledUntilItMayBeProposed() {
    ask(ADD_N4);
    assertThat(cancel(List.of()).cancelled()).containsExactly("add n4@n4:1");
    assertThat(outcomes).containsExactly(
        new ChangeOutcome.Refused("it was cancelled; nothing was changed"));
    outcomes.clear();
    harness.takeSent();
    ask(ADD_N4);
    client.onSignal(N2, new ChangeSignal(asked().get(0).number(), Signal.READY));
    Cancellation late = cancel(List.of());
    assertThat(late.cancelled()).isEmpty();
    assertThat(late.failures()).singleElement().asString().startsWith("too late: 'add n4@n4:1'");
    assertThat(outcomes).isEmpty();
  }

  @Test
  void aChangeCanBeCancelledThroughAnotherNode() {
    var other =
        new ReconfigurationClient.Elsewhere(N2, new PendingChange(7, "remove n3"));
    assertThat(cancel(List.of(other)).failures()).singleElement().asString()
        .startsWith("n2, which received the request 'remove n3', does not answer");
    assertThat(signals()).contains(new ChangeSignal(7, Signal.CANCEL));
    List<Cancellation> done = new ArrayList<>();
    client.cancel(List.of(other), done::add);
    client.onSignal(N2, new ChangeSignal(7, Signal.CANCELLED));
    assertThat(done).containsExactly(new Cancellation(List.of("remove n3"), List.of()));
  }

  @Test
  void afterAMissedChangeTheRequestIsRepeatedForTheLatestEra() {
    ask(ADD_N4);
    RequestReconfiguration first = asked().get(0);
    Configuration two = LayerHarness.members("n1", "n2");
    configurations.decided(new Reconfigure(Era.ZERO, two).encode());
    news(first, "", new ChangeOutcome.Refused("the last era is 1, not 0"));
    assertThat(outcomes).isEmpty();
    RequestReconfiguration second = asked().get(0);
    assertThat(second.expected()).isEqualTo(new Era(1));
    assertThat(second.wanted().ids()).containsExactly(NodeId.of("n1"), N2, N4);
  }

  @Test
  void aRepeatedRequestCausesOneChange() {
    broadcast.leading(true);
    RequestReconfiguration ask = new RequestReconfiguration(7, new Era(3), FOUR);
    server.onRequest(N2, ask);
    server.onRequest(N2, ask);
    List<Object> answers = new ArrayList<>();
    harness.takeSent().forEach(sent -> answers.add(sent.message()));
    assertThat(answers).isNotEmpty().allSatisfy(answer -> assertThat(answer).isEqualTo(
        new ReconfigurationProgress(7, "", Optional.of(
            new ChangeOutcome.Refused("the last era is 0, not 3", BUSY)))));
  }

  private static final RequestReconfiguration REMOVE_N3 =
      new RequestReconfiguration(7, Era.ZERO, LayerHarness.members("n1", "n2"));

  /** The leader n1 hears n2 and n3. */
  private void leading() {
    broadcast.leading(true);
    broadcast.heard(N2, 0, new Incarnation(2), Era.ZERO);
    broadcast.heard(LayerHarness.N3, 0, new Incarnation(3), Era.ZERO);
  }

  private void askAgainAndAgain(int millis) {
    for (int i = 0; i < millis; i += 100) {
      server.onRequest(N2, REMOVE_N3);
      harness.advance(100);
    }
  }

  private Optional<ChangeOutcome> told() {
    return harness.takeSent().stream().map(LayerHarness.Sent::message)
        .filter(ReconfigurationProgress.class::isInstance)
        .flatMap(news -> ((ReconfigurationProgress) news).outcome().stream()).findFirst();
  }

  @Test
  void aQuorumIsNotReportedAsMissingBeforeItCouldAnswer() {
    leading();
    server.onRequest(N2, REMOVE_N3);
    assertThat(harness.takeSent()).map(LayerHarness.Sent::message).contains(
        new ReconfigurationProgress(
            REMOVE_N3.number(), "asking the acceptors whether n1 still leads", Optional.empty()));
  }

  @Test
  void aLeaderWithoutAQuorumRefusesWithinSeconds() {
    leading();
    askAgainAndAgain(3_200);
    assertThat(told()).contains(new ChangeOutcome.Refused(
        "no quorum of the acceptors answers the leader n1; nothing was changed", UNAVAILABLE));
    broadcast.index(0);
    harness.advance(1_000);
    assertThat(broadcast.changes()).as("the quorum came too late").isEmpty();
  }

  /** The longer pause also exceeds the time for which a new member is awaited. */
  @ParameterizedTest
  @ValueSource(ints = {3_500, 12_000})
  void aLeaderBlamesNobodyForItsOwnPause(int millis) {
    leading();
    server.onRequest(N2, new RequestReconfiguration(7, Era.ZERO, FOUR));
    harness.pause(millis);
    harness.advance(500);
    assertThat(told()).isEmpty();
    harness.advance(3_000);
    assertThat(told()).as("silence after the pause").contains(new ChangeOutcome.Refused(
        "no quorum of the acceptors answers the leader n1; nothing was changed", UNAVAILABLE));
  }

  @Test
  void aPlanBlamesNobodyForThePauseOfTheLeader() {
    leading();
    List<Optional<String>> objections = new ArrayList<>();
    server.confirm(objections::add);
    harness.pause(3_500);
    harness.advance(500);
    assertThat(objections).isEmpty();
    harness.advance(3_000);
    assertThat(objections).as("silence after the pause")
        .containsExactly(Optional.of("no quorum of the acceptors answers the leader n1"));
  }

  /** With the default lease, one late write to shared storage stops the leader for 7 s. */
  @Test
  void aChangeAndItsPlanWaitForPassiveAcceptorsUntilALeaseHasExpired() {
    List<Member> members = new ArrayList<>(LayerHarness.THREE.members());
    members.add(new Member(N4, new Incarnation(4), URI.create("leased:///d"), Role.PASSIVE));
    followingIn(LayerHarness.THREE.members(members));
    leading();
    server.onRequest(N2, new RequestReconfiguration(7, Era.ZERO, LayerHarness.THREE));
    List<Optional<String>> objections = new ArrayList<>();
    server.confirm(objections::add);
    harness.advance(8_000);
    assertThat(told()).isEmpty();
    assertThat(objections).isEmpty();
    harness.advance(2_500);
    assertThat(objections).singleElement().matches(Optional::isPresent);
    assertThat(told()).contains(new ChangeOutcome.Refused(
        "no quorum of the acceptors answers the leader n1; nothing was changed", UNAVAILABLE));
  }

  @Test
  void aChangeIsProposedAfterAQuorumAndTheRequesterConfirm() {
    leading();
    askAgainAndAgain(200);
    assertThat(signals()).as("no quorum has answered").isEmpty();
    broadcast.index(0);
    askAgainAndAgain(200);
    assertThat(signals()).containsOnly(new ChangeSignal(7, Signal.READY));
    assertThat(broadcast.changes()).isEmpty();
    server.onSignal(N2, new ChangeSignal(7, Signal.PROPOSE));
    harness.advance(10);
    assertThat(broadcast.changes()).hasSize(1);
  }

  @Test
  void aChangeWhoseRequesterIsSilentIsNotProposed() {
    leading();
    server.onRequest(N2, REMOVE_N3);
    for (int i = 0; i < 60; i++) {
      if (broadcast.indicesAsked() > 0) {
        broadcast.index(0);
      }
      harness.advance(100);
    }
    assertThat(told()).contains(new ChangeOutcome.Refused(
        "n2, which received the request, does not answer the leader n1; nothing was changed",
        UNAVAILABLE));
    assertThat(broadcast.changes()).isEmpty();
  }

  @Test
  void afterACancelledChangeTheNextOneCanStart() {
    leading();
    server.onRequest(N2, REMOVE_N3);
    server.onSignal(N2, new ChangeSignal(7, Signal.CANCELLED));
    assertThat(told()).contains(new ChangeOutcome.Refused("it was cancelled"));
    server.onRequest(N2, new RequestReconfiguration(8, Era.ZERO, LayerHarness.members("n1", "n3")));
    assertThat(told()).isEmpty();
  }
}
