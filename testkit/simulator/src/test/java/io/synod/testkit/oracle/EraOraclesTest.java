package io.synod.testkit.oracle;

import static io.synod.testkit.oracle.Recorded.L1;
import static io.synod.testkit.oracle.Recorded.L2;
import static io.synod.testkit.oracle.Recorded.L3;
import static io.synod.testkit.oracle.Recorded.LOW;
import static io.synod.testkit.oracle.Recorded.N1;
import static io.synod.testkit.oracle.Recorded.N2;
import static io.synod.testkit.oracle.Recorded.THREE;
import static io.synod.testkit.oracle.Recorded.at;
import static io.synod.testkit.oracle.Recorded.value;

import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.BallotStarted;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Value;
import io.synod.testkit.oracle.ballot.DecidedBelowFromPhase1c;
import io.synod.testkit.oracle.ballot.LostAcceptorIsSilent;
import io.synod.testkit.oracle.era.AllConfigurationsRead;
import io.synod.testkit.oracle.era.BallotClosedBeforeNext;
import io.synod.testkit.oracle.era.ConfigurationChosenBelowBallot;
import io.synod.testkit.oracle.era.EraChosenWithPrefix;
import io.synod.testkit.oracle.era.NextBallotKeepsWindow;
import io.synod.testkit.oracle.era.NoLowerThanAdopted;
import io.synod.testkit.oracle.era.NoStaleEra;
import io.synod.testkit.oracle.history.BallotHistory;
import io.synod.testkit.oracle.history.ConfigurationHistory;
import io.synod.testkit.oracle.history.Reconfigurations.Made;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * The rules of reconfiguration; each oracle accepts a correct run over two eras and finds a
 * violation.
 */
class EraOraclesTest {
  private static final Era ONE = Era.ZERO.next();
  private static final Ballot NEXT = LOW.nextForSameLeader();
  private static final Ballot NEW = new Ballot(2, N2, 0);
  private static final NodeRun L4 = new NodeRun(NodeId.of("n4"), new Incarnation(14), 1, true);
  private static final NodeRun L5 = new NodeRun(NodeId.of("n5"), new Incarnation(15), 1, true);
  private static final NodeRun L6 = new NodeRun(NodeId.of("n6"), new Incarnation(16), 1, true);
  private static final Configuration OTHERS = new Configuration(
      List.of(member(L4), member(L5), member(L6)), "majority");
  private static final Value RECONFIGURE = Value.of(new byte[] {2, 1});

  private final Recorded findings = new Recorded();
  private final BallotHistory ledger = Recorded.ledger();
  private final ConfigurationHistory eras = new ConfigurationHistory(ledger, value ->
      value.equals(RECONFIGURE) ? Optional.of(new Made(ONE, OTHERS)) : Optional.empty());
  private final Observers all = new Observers(List.of(
      new DecidedBelowFromPhase1c(findings, ledger), new BallotClosedBeforeNext(findings, ledger),
      new LostAcceptorIsSilent(findings, eras), eras, new NextBallotKeepsWindow(findings, eras),
      new EraChosenWithPrefix(findings, eras), new ConfigurationChosenBelowBallot(findings, eras),
      new AllConfigurationsRead(findings, eras), new NoLowerThanAdopted(findings, eras),
      new NoStaleEra(findings, eras), ledger));

  private static Member member(NodeRun run) {
    Member initialMember = Member.initial(run.node().name(), "a:1");
    return new Member(run.node(), run.incarnation(), initialMember.acceptor(),
        initialMember.role());
  }

  private void send(NodeRun from, Message message) {
    all.sent(from, N1, message);
  }

  private void phase1c(Ballot ballot, Era era, long low, Value... window) {
    send(L1, new StartBallot(new Phase1c(
        ballot, era, era.equals(Era.ZERO) ? THREE : OTHERS, at(low), List.of(window))));
  }

  private void propose(Ballot ballot, long first, Value... values) {
    send(L1, new Accept(ballot, at(first), List.of(values), InstanceId.NONE));
  }

  private void promise(Ballot ballot, Era active, Era adopted, NodeRun... runs) {
    for (NodeRun run : runs) {
      send(run, new Promise(
          ballot, run.incarnation(), false, at(1), at(3), active, adopted, Map.of(),
          List.of()));
    }
  }

  private void stored(Ballot ballot, NodeRun... runs) {
    for (NodeRun run : runs) {
      send(run, new BallotStarted(ballot, run.incarnation(), at(0)));
    }
  }

  private void voted(Ballot ballot, long upTo, NodeRun... runs) {
    for (NodeRun run : runs) {
      send(run, new Accepted(ballot, run.incarnation(), at(upTo)));
    }
  }

  /** Era 0: value 1 and the Reconfigure are chosen in LOW, value 3 is proposed. */
  private void eraZero() {
    promise(LOW, Era.ZERO, Era.ZERO, L1, L2);
    phase1c(LOW, Era.ZERO, 1);
    stored(LOW, L1, L2);
    propose(LOW, 1, value(1), RECONFIGURE, value(3));
    voted(LOW, 2, L1, L2);
  }

  /** The leader of LOW continues in the next ballot, in era 1. */
  private void eraOne() {
    eraZero();
    phase1c(NEXT, ONE, 3, value(3));
    stored(NEXT, L4, L5);
    findings.green();
  }

  @Test
  void aChangeOfEraAndALaterLeaderAreAccepted() {
    eraOne();
    promise(NEW, ONE, ONE, L4, L5);
    phase1c(NEW, ONE, 3, value(3));
    stored(NEW, L4, L6);
    voted(NEW, 3, L4, L6);
    findings.green();
  }

  @Test
  void aNewLeaderThatReadsAllErasIsAccepted() {
    eraZero();
    promise(NEW, Era.ZERO, Era.ZERO, L2, L3, L5, L6);
    phase1c(NEW, Era.ZERO, 1, value(1), RECONFIGURE);
    findings.green();
  }

  @Test
  void aDecidedBelowLowerThanTheStored1cIsFound() {
    promise(LOW, Era.ZERO, Era.ZERO, L1, L2);
    phase1c(LOW, Era.ZERO, 1);
    propose(LOW, 1, value(1), value(2));
    voted(LOW, 2, L1, L2);
    promise(NEW, Era.ZERO, Era.ZERO, L1, L2);
    phase1c(NEW, Era.ZERO, 3);
    stored(NEW, L1);
    findings.green();
    send(L1, new Promise(
        new Ballot(3, N1, 0), L1.incarnation(), false, at(1), at(1), Era.ZERO, Era.ZERO, Map.of(),
        List.of()));
    findings.red(DecidedBelowFromPhase1c.class, "reports decidedBelow 1");
  }

  @Test
  void aChangeOfEraThatDropsAProposalIsFound() {
    eraZero();
    phase1c(NEXT, ONE, 3);
    findings.red(NextBallotKeepsWindow.class, "at instance 3");
  }

  @Test
  void aChangeOfEraThatDropsASafeValueIsFound() {
    promise(LOW, Era.ZERO, Era.ZERO, L1, L2, L4, L5);
    phase1c(LOW, Era.ZERO, 1, value(1), RECONFIGURE, value(3));
    voted(LOW, 2, L1, L2);
    phase1c(NEXT, ONE, 3, value(4));
    findings.red(NextBallotKeepsWindow.class, "treated " + value(3));
  }

  @Test
  void aProposalInAClosedBallotIsFound() {
    eraOne();
    propose(LOW, 3, value(3));
    findings.green();
    propose(LOW, 4, value(4));
    findings.red(BallotClosedBeforeNext.class, "then proposed");
  }

  @Test
  void anEraThatIsNotChosenIsFound() {
    promise(LOW, Era.ZERO, Era.ZERO, L1, L2);
    phase1c(LOW, Era.ZERO, 1);
    propose(LOW, 1, value(1), RECONFIGURE);
    voted(LOW, 1, L1, L2);
    phase1c(NEXT, ONE, 2, RECONFIGURE);
    findings.red(EraChosenWithPrefix.class, "up to 1");
  }

  @Test
  void anEraWithAnotherConfigurationIsFound() {
    eraZero();
    Configuration wrong = new Configuration(List.of(member(L4)), "majority");
    send(L1, new StartBallot(new Phase1c(NEXT, ONE, wrong, at(3), List.of(value(3)))));
    findings.red(EraChosenWithPrefix.class, "instance 2 made it with");
  }

  @Test
  void anEraLearnedFromAboveIsFound() {
    promise(LOW, Era.ZERO, Era.ZERO, L1, L2);
    phase1c(LOW, Era.ZERO, 1);
    promise(NEW, Era.ZERO, Era.ZERO, L2, L3);
    phase1c(NEW, Era.ZERO, 1);
    propose(NEW, 1, value(1), RECONFIGURE);
    voted(NEW, 2, L2, L3);
    findings.green();
    phase1c(NEXT, ONE, 3);
    findings.red(ConfigurationChosenBelowBallot.class, "no ballot below (1,n1,1)");
  }

  @Test
  void anEraThatIsNotReadIsFound() {
    eraZero();
    promise(NEW, Era.ZERO, Era.ZERO, L2, L3, L5);
    phase1c(NEW, Era.ZERO, 1, value(1), RECONFIGURE);
    findings.red(AllConfigurationsRead.class, "makes era 1");
  }

  @Test
  void aDecidedEraThatIsNotReadIsFound() {
    eraZero();
    promise(NEW, Era.ZERO, Era.ZERO, L2, L3);
    phase1c(NEW, Era.ZERO, 3);
    findings.red(AllConfigurationsRead.class, "the prefix below 3");
  }

  @Test
  void anEraBelowThatOfAStored1cIsFound() {
    eraZero();
    phase1c(NEXT, ONE, 3, value(3));
    promise(NEW, Era.ZERO, ONE, L2, L3);
    promise(NEW, Era.ZERO, Era.ZERO, L4, L5);
    phase1c(NEW, Era.ZERO, 1, value(1), RECONFIGURE);
    findings.red(NoLowerThanAdopted.class, "its 1c uses era 0");
  }

  @Test
  void anEraBelowTheActiveOneIsFound() {
    eraOne();
    promise(NEW, Era.ZERO, Era.ZERO, L2, L3, L5, L6);
    phase1c(NEW, Era.ZERO, 1, value(1), RECONFIGURE);
    findings.red(NoStaleEra.class, "era 1 is active by ballot (1,n1,1)");
  }

  @Test
  void anOlderEraInAHigherBallotIsFound() {
    eraZero();
    phase1c(NEXT, ONE, 3, value(3));
    stored(NEXT, L4);
    promise(NEW, Era.ZERO, Era.ZERO, L2, L3, L5, L6);
    phase1c(NEW, Era.ZERO, 1, value(1), RECONFIGURE);
    findings.green();
    stored(NEXT, L5);
    findings.red(NoStaleEra.class, "uses era 0");
  }

  @Test
  void anEmptyStoreThatPromisesAsTheFirstStoreIsFound() {
    eraZero();
    promise(NEW, Era.ZERO, Era.ZERO, blank(L1));
    findings.green();
    send(blank(L1), new Promise(
        NEW, blank(L1).incarnation(), true, at(1), at(3), Era.ZERO, Era.ZERO, Map.of(),
        List.of()));
    findings.red(LostAcceptorIsSilent.class, "as that of an initial member");
  }

  @Test
  void anEmptyStoreThatVotesIsFound() {
    eraZero();
    voted(LOW, 1, blank(L1));
    findings.red(LostAcceptorIsSilent.class, "of n1");
  }

  @Test
  void anAnswerWithTheIncarnationOfAnotherStoreIsFound() {
    send(L1, new Promise(
        LOW, L2.incarnation(), false, at(1), at(1), Era.ZERO, Era.ZERO, Map.of(), List.of()));
    findings.red(LostAcceptorIsSilent.class, "it answered as store");
  }

  @Test
  void aNewStoreNamedInTheNextEraMayAnswer() {
    promise(LOW, Era.ZERO, Era.ZERO, L4);
    NodeRun again = blank(L4);
    promise(LOW, Era.ZERO, Era.ZERO, L1, L2);
    phase1c(LOW, Era.ZERO, 1);
    Configuration renewed = new Configuration(
        List.of(member(again), member(L5), member(L6)), "majority");
    send(L1, new StartBallot(new Phase1c(NEXT, Era.ZERO, renewed, at(1), List.of())));
    stored(NEXT, again);
    promise(NEW, Era.ZERO, Era.ZERO, again);
    findings.green();
    stored(NEXT, L4);
    findings.red(LostAcceptorIsSilent.class, "names the store 63");
  }

  private static NodeRun blank(NodeRun run) {
    return new NodeRun(run.node(), new Incarnation(99), run.number() + 1, run.stable());
  }
}
