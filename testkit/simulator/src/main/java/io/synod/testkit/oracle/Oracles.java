package io.synod.testkit.oracle;

import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.Settings;
import io.synod.peers.timing.Periods;
import io.synod.testkit.oracle.ballot.BallotOfOneRun;
import io.synod.testkit.oracle.ballot.ChosenOnce;
import io.synod.testkit.oracle.ballot.DecidedBelowFromPhase1c;
import io.synod.testkit.oracle.ballot.DecidedIsChosen;
import io.synod.testkit.oracle.ballot.DurableBeforeAnswer;
import io.synod.testkit.oracle.ballot.LostAcceptorIsSilent;
import io.synod.testkit.oracle.ballot.OneValuePerBallot;
import io.synod.testkit.oracle.ballot.P1bInv;
import io.synod.testkit.oracle.ballot.P1cInv;
import io.synod.testkit.oracle.ballot.P2aInv;
import io.synod.testkit.oracle.ballot.PAccInv;
import io.synod.testkit.oracle.ballot.VotesBehindAck;
import io.synod.testkit.oracle.era.AllConfigurationsRead;
import io.synod.testkit.oracle.era.BallotClosedBeforeNext;
import io.synod.testkit.oracle.era.ConfigurationChosenBelowBallot;
import io.synod.testkit.oracle.era.EraChosenWithPrefix;
import io.synod.testkit.oracle.era.NextBallotKeepsWindow;
import io.synod.testkit.oracle.era.NoLowerThanAdopted;
import io.synod.testkit.oracle.era.NoStaleEra;
import io.synod.testkit.oracle.era.RegisteredFirst;
import io.synod.testkit.oracle.history.AcceptorHistory;
import io.synod.testkit.oracle.history.BallotHistory;
import io.synod.testkit.oracle.history.ConfigurationHistory;
import io.synod.testkit.oracle.history.LeaderHistory;
import io.synod.testkit.oracle.history.LeaderQuorums;
import io.synod.testkit.oracle.history.Reconfigurations;
import io.synod.testkit.oracle.history.RegisterHistory;
import io.synod.testkit.oracle.layer.Agreement;
import io.synod.testkit.oracle.layer.EventuallyOneLeader;
import io.synod.testkit.oracle.layer.OneLeaseholder;
import io.synod.testkit.oracle.layer.QuietWhenIdle;
import io.synod.testkit.oracle.layer.ReadCommit;
import io.synod.testkit.oracle.layer.ReadWriteAbort;
import io.synod.testkit.oracle.layer.ReadWriteCommit;
import io.synod.testkit.oracle.layer.StableWhileHealthy;
import io.synod.testkit.oracle.layer.Termination;
import io.synod.testkit.oracle.layer.TotalOrder;
import io.synod.testkit.oracle.layer.Validity;
import io.synod.testkit.oracle.layer.WriteCommit;
import io.synod.testkit.oracle.machine.Durability;
import io.synod.testkit.oracle.machine.ExactlyOnce;
import io.synod.testkit.oracle.machine.Linearizability;
import io.synod.testkit.oracle.machine.NoDivergenceReported;
import io.synod.testkit.oracle.machine.RejectedNotDone;
import io.synod.testkit.oracle.machine.ReplicaDeterminism;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates all oracles, with the ghost state that they share, in the order in which they must see an
 * event.
 */
public final class Oracles {
  private Oracles() {}

  /**
   * The default oracles, including the ghost state at its place in the order.
   *
   * @param initialQuorums the quorums of the first era
   * @param election the name of the election's plugin
   */
  public static List<Observer> all(ViolationReporter reporter, BallotHistory ledger,
      QuorumSystem initialQuorums, Settings settings, String election) {
    List<Observer> all = new ArrayList<>();
    addPcon(all, reporter, ledger);
    addEras(all, reporter, new ConfigurationHistory(ledger, Reconfigurations.inLog()));
    all.add(ledger);
    all.add(new DecidedIsChosen(reporter, ledger));
    addLayers(all, reporter, ledger, LeaderQuorums.readsMeet(initialQuorums), election);
    addClients(all, reporter);
    all.add(new QuietWhenIdle(reporter, Periods.of(settings)));
    return List.copyOf(all);
  }

  /** Acceptors and ballots: Lamport's PCon. */
  private static void addPcon(List<Observer> all, ViolationReporter reporter,
      BallotHistory ledger) {
    AcceptorHistory acceptors = new AcceptorHistory();
    all.add(new DurableBeforeAnswer(reporter, ledger));
    all.add(new VotesBehindAck(reporter, ledger));
    all.add(new BallotOfOneRun(reporter));
    all.add(new PAccInv(reporter, acceptors));
    all.add(acceptors);
    all.add(new P1bInv(reporter, acceptors, ledger));
    all.add(new P1cInv(reporter, ledger));
    all.add(new P2aInv(reporter, ledger));
    all.add(new OneValuePerBallot(reporter, ledger));
    all.add(new ChosenOnce(reporter, ledger));
  }

  /** The rules of reconfiguration. */
  private static void addEras(List<Observer> all, ViolationReporter reporter,
      ConfigurationHistory eras) {
    all.add(new DecidedBelowFromPhase1c(reporter, eras.ballots()));
    all.add(new BallotClosedBeforeNext(reporter, eras.ballots()));
    all.add(new LostAcceptorIsSilent(reporter, eras));
    all.add(eras);
    all.add(new RegisteredFirst(reporter, eras));
    all.add(new NextBallotKeepsWindow(reporter, eras));
    all.add(new EraChosenWithPrefix(reporter, eras));
    all.add(new ConfigurationChosenBelowBallot(reporter, eras));
    all.add(new AllConfigurationsRead(reporter, eras));
    all.add(new NoLowerThanAdopted(reporter, eras));
    all.add(new NoStaleEra(reporter, eras));
  }

  /** Register, consensus, election and total order broadcast, at their interfaces. */
  private static void addLayers(List<Observer> all, ViolationReporter reporter,
      BallotHistory ledger, boolean readsMeet, String election) {
    RegisterHistory registers = new RegisterHistory();
    LeaderHistory leaders = new LeaderHistory();
    all.add(new ReadWriteAbort(reporter, registers));
    all.add(new ReadWriteCommit(
        reporter, registers, era -> readsMeet && ledger.readsMeetFrom(era)));
    all.add(registers);
    all.add(new ReadCommit(reporter, registers));
    all.add(new WriteCommit(reporter, registers));
    all.add(new Validity(reporter));
    all.add(new Agreement(reporter));
    all.add(new Termination(reporter, ledger));
    all.add(leaders);
    all.add(new EventuallyOneLeader(reporter, leaders));
    all.add(new StableWhileHealthy(reporter, leaders, election));
    all.add(new OneLeaseholder(reporter));
    all.add(new TotalOrder(reporter));
  }

  /** What clients and their state machines observe. */
  private static void addClients(List<Observer> all, ViolationReporter reporter) {
    all.add(new ReplicaDeterminism(reporter));
    all.add(new NoDivergenceReported(reporter));
    all.add(new ExactlyOnce(reporter));
    all.add(new RejectedNotDone(reporter));
    all.add(new Linearizability(reporter));
    all.add(new Durability(reporter));
  }
}
