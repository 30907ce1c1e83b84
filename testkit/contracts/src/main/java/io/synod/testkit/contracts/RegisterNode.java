package io.synod.testkit.contracts;

import io.synod.api.event.LayerEventQueue;
import io.synod.api.event.RegisterEvent;
import io.synod.api.event.RegisterEvent.BallotStored;
import io.synod.api.event.RegisterEvent.Chosen;
import io.synod.api.event.RegisterEvent.LeadershipConfirmed;
import io.synod.api.event.RegisterEvent.NextBallotNeeded;
import io.synod.api.event.RegisterEvent.PrefixDurable;
import io.synod.api.event.RegisterEvent.ReadEnded;
import io.synod.api.event.RegisterEvent.WriteAborted;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.plugin.NodeContext;
import io.synod.api.register.Phase1Outcome;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads and writes as a test demands, and records what the register reports. Like a proposer, it
 * moves to its next ballot if the register asks for that. Tests do not see this: in votes and in
 * reports about writes, all ballots (n, p, k) appear as the round (n, p, 0).
 */
final class RegisterNode extends LayerNode {
  private final List<Phase1Outcome> reads = new ArrayList<>();
  private final List<RegisterEvent> told = new ArrayList<>();
  private final List<Value> written = new ArrayList<>();
  private LayerEventQueue events;
  private Phase1c writing;
  private boolean opens;
  private boolean confirmedByWriteQuorum;
  private long unconfirmed;

  RegisterNode(NodeId id, LayerTestCluster<?> world) {
    super(id, world);
  }

  @Override
  void compose(NodeContext context) {
    events = new LayerEventQueue();
    register().onEvent(events.to(this::handle));
    writing = null;
  }

  @Override
  void endOfTurn() {
    events.dispatch();
    super.endOfTurn();
    events.dispatch();
  }

  private void handle(RegisterEvent event) {
    if (event instanceof ReadEnded e) {
      reads.add(inRounds(e.outcome()));
    } else if (event instanceof NextBallotNeeded e) {
      if (writing != null && e.ballot().equals(writing.ballot())) {
        writing = new Phase1c(nextBallot(), writing.era(), writing.configuration(),
            writing.firstUndecided(), written);
        register().startBallot(writing, opens, confirmedByWriteQuorum);
      }
    } else if (event instanceof BallotStored e) {
      tellOnce(new BallotStored(round(e.ballot())));
      if (unconfirmed > 0) {
        register().confirm(unconfirmed);
      }
    } else if (event instanceof Chosen e) {
      tellOnce(new Chosen(round(e.ballot()), e.upTo()));
    } else if (event instanceof PrefixDurable e) {
      tellOnce(new PrefixDurable(round(e.ballot())));
    } else if (event instanceof WriteAborted e) {
      told.add(new WriteAborted(round(e.ballot()), round(e.higher())));
    } else {
      unconfirmed = event.equals(new LeadershipConfirmed(unconfirmed)) ? 0 : unconfirmed;
      told.add(event);
    }
  }

  private void tellOnce(RegisterEvent event) {
    if (!told.contains(event)) {
      told.add(event);
    }
  }

  private static Ballot round(Ballot ballot) {
    return new Ballot(ballot.n(), ballot.proposer(), 0);
  }

  private static Phase1Outcome inRounds(Phase1Outcome outcome) {
    if (outcome instanceof Phase1Outcome.Committed read) {
      return new Phase1Outcome.Committed(read.ballot(), read.firstVote(), read.holder(),
          read.decidedBelow(), read.active(), read.adopted(), read.configurations(),
          read.votes().stream()
              .map(vote -> new Vote(vote.instance(), round(vote.ballot()), vote.value())).toList());
    }
    return outcome instanceof Phase1Outcome.Aborted aborted
        ? new Phase1Outcome.Aborted(aborted.ballot(), round(aborted.higher())) : outcome;
  }

  /** The ballot directly after that of its last 1c. */
  Ballot nextBallot() {
    return writing.ballot().nextForSameLeader();
  }

  /** Its ballots from now on are those of an era that a master follows. */
  void needWriteQuorumToConfirm() {
    confirmedByWriteQuorum = true;
  }

  void confirm(long request) {
    unconfirmed = request;
    turn(() -> register().confirm(request));
  }

  /** Its n-th ballot. */
  Ballot ballot(long n) {
    return new Ballot(n, id(), 0);
  }

  void read(Ballot ballot) {
    turn(() -> register().read(
        ballot, Era.ZERO, world().initialConfiguration(), InstanceId.FIRST));
  }

  void readAlso(Configuration configuration) {
    turn(() -> register().readConfiguration(configuration));
  }

  /** 1c of era 0 from the first instance on. */
  void startBallot(Ballot ballot, Value... window) {
    startBallot(new Phase1c(ballot, Era.ZERO, world().initialConfiguration(), InstanceId.FIRST,
        List.of(window)), false);
  }

  void startBallot(Phase1c phase1c, boolean opens) {
    this.writing = phase1c;
    this.opens = opens;
    written.clear();
    written.addAll(phase1c.safeValues());
    turn(() -> register().startBallot(phase1c, opens, confirmedByWriteQuorum));
  }

  void write(long instance, Value value) {
    written.add(value);
    turn(() -> register().write(InstanceId.of(instance), value));
  }

  /** The outcomes of its reads, in order. */
  List<Phase1Outcome> reads() {
    return List.copyOf(reads);
  }

  /** The reports about its writes, in order. */
  List<RegisterEvent> told() {
    return List.copyOf(told);
  }
}
