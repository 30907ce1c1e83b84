package io.synod.api.consensus;

import io.synod.api.consensus.ConfigurationsToRead.NextConfiguration;
import io.synod.api.consensus.ProposerPhase.Idle;
import io.synod.api.consensus.ProposerPhase.Learning;
import io.synod.api.consensus.ProposerPhase.Reading;
import io.synod.api.consensus.ProposerPhase.Registering;
import io.synod.api.consensus.ProposerPhase.Writing;
import io.synod.api.consensus.RoundBasedConsensus.Status;
import io.synod.api.event.AcceptorsNeeded;
import io.synod.api.event.ConsensusEvent;
import io.synod.api.event.ConsensusEvent.ConfigurationSwitched;
import io.synod.api.event.ConsensusEvent.DecisionsMissing;
import io.synod.api.event.ConsensusEvent.EarlierBallotsSettled;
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
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Value;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.Phase1Outcome;
import io.synod.api.register.RoundBasedRegister;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The base of a consensus module. The subclass is figure 6 or 21 of Deconstructing Paxos: it says
 * when to read, and what to write. This class adds what the figures leave out: unique ballots,
 * missing decisions, changes of members and the confirmation of reads. It also reports commits and
 * aborts. Loop thread only. A subclass calls the protected methods only from those that it
 * overrides.
 */
public abstract class AbstractConsensus implements RoundBasedConsensus {
  private final BallotGenerator ballots;
  private final RoundBasedRegister register;
  private final ConfigurationSource configurations;
  /** The values from {@code undecided} on that are written; those that wait follow them. */
  private final ArrayDeque<Value> written = new ArrayDeque<>();
  private final ArrayDeque<Value> waiting = new ArrayDeque<>();
  private final LeadershipChecks confirms = new LeadershipChecks();
  private Consumer<ConsensusEvent> events;
  private ProposerPhase phase = new Idle();
  /** It has reported that it may propose, and has not been deposed since. */
  private boolean ready;
  private Ballot ballot;
  /** The last ballot that this proposer has registered at a master. */
  private Ballot registered = Ballot.BOTTOM;
  private Ballot closed;
  /** The era of the current ballot, or the highest era whose acceptors are being read. */
  private Era era = Era.ZERO;
  private Era openedIn = Era.ZERO;
  private Configuration opened;
  private InstanceId undecided = InstanceId.FIRST;

  /** Creates an idle proposer; {@code self} and {@code store} are those of the node's context. */
  protected AbstractConsensus(
      NodeId self, Incarnation store, RoundBasedRegister register,
      ConfigurationSource configurations) {
    this.ballots = new BallotGenerator(self, store, configurations);
    this.register = register;
    this.configurations = configurations;
  }

  /**
   * A read has committed; a new leader always begins with one. Returns the values for the 1c, which
   * writes them. They must begin with {@code found}, which earlier ballots may have chosen. Values
   * taken from {@link #proposals} may follow, unless they change the members.
   */
  protected abstract List<Value> onRead(List<Value> found);

  /**
   * Proposals wait, and the 1c of the ballot is sent: {@link #write} them, {@link #readAgain}, or
   * wait. Called after each read, proposal and decision.
   *
   * @param justRead whether this call directly follows {@link #onRead}
   */
  protected abstract void onProposals(boolean justRead);

  /** Whether a new era begins with a read. By default its 1c carries the undecided values over. */
  protected boolean readsInNextEra() {
    return false;
  }

  /** The proposed values that are not written yet. Remove those that you write, oldest first. */
  protected final Queue<Value> proposals() {
    return waiting;
  }

  /** Whether written values are not decided yet. */
  protected final boolean isWriting() {
    return !written.isEmpty();
  }

  /** The configuration in which the current ballot writes. */
  protected final Configuration configuration() {
    return opened;
  }

  /** read(k) in the next ballot. Only in {@link #onProposals}, and not while it is writing. */
  protected final void readAgain() {
    Invariant.check(phase instanceof Writing && !isWriting(), "read in %s, %s", ballot, phase);
    readInPlace();
  }

  /** write(k, v) at the next instance. Only in {@link #onProposals}. */
  protected final void write(Value value) {
    Invariant.check(phase instanceof Writing, "write in %s, %s", ballot, phase);
    register.write(undecided.plus(written.size()), value);
    written.add(value);
    onWritten(value);
  }

  @Override
  public void onEvent(Consumer<ConsensusEvent> receiver) {
    events = receiver;
  }

  @Override
  public void handle(RegisterEvent event) {
    if (event instanceof ReadEnded e) {
      onReadEnded(e.outcome());
    } else if (event instanceof Chosen e) {
      onChosen(e.ballot(), e.upTo());
    } else if (event instanceof BallotStored e) {
      onStored(e.ballot());
    } else if (event instanceof PrefixDurable e) {
      onPrefixDurable(e.ballot());
    } else if (event instanceof LeadershipConfirmed e) {
      onConfirmed(e.upTo());
    } else if (event instanceof NextBallotNeeded e) {
      onNextBallotNeeded(e.ballot());
    } else if (event instanceof WriteAborted e && e.ballot().equals(ballot)) {
      depose(e.higher());
    }
  }

  @Override
  public Status status() {
    if (phase instanceof Idle) {
      return Status.IDLE;
    }
    return ready ? Status.READY : Status.PREPARING;
  }

  @Override
  public Optional<Ballot> ballot() {
    return Optional.ofNullable(ballot);
  }

  @Override
  public int inFlight() {
    return written.size() + waiting.size();
  }

  @Override
  public long inFlightBytes() {
    return inFlight() == 0 ? 0 // as before most proposals
        : Stream.concat(written.stream(), waiting.stream()).mapToLong(Value::size).sum();
  }

  @Override
  public void lead(InstanceId from) {
    resign();
    undecided = from;
    beginBallot(ballots.next());
    boolean atMaster = !configurations.decidedByLog(configurations.activeConfiguration());
    configurations.register(ballot, whenRegistered(atMaster, this::read));
  }

  /** The answer counts only while this proposer still waits for it. */
  private Consumer<ConfigurationSource.MasterReply> whenRegistered(
      boolean atMaster, Runnable then) {
    Ballot which = ballot;
    return reply -> {
      if (which.equals(ballot) && phase instanceof Registering) {
        registered = atMaster ? which : registered;
        continueUnlessSuperseded(which, reply, then);
      }
    };
  }

  /**
   * No era that names the master is read before the master has registered this leader: only then is
   * it known which eras follow it in lower ballots. Returns true if the read must begin again.
   */
  private boolean registersFor(Configuration toRead) {
    if (configurations.decidedByLog(toRead) || leads(registered)) {
      return false;
    }
    phase = new Registering(configurations.active());
    configurations.registerAtMaster(ballot, whenRegistered(true, this::readInPlace));
    return true;
  }

  private void beginBallot(Ballot next) {
    ballots.begin(next);
    ballot = next;
    closed = null; // a read ends everything that the register waits for
    phase = new Registering(configurations.active());
    confirms.reading();
  }

  /** The source of configurations has answered: continues unless it knows a higher ballot. */
  private void continueUnlessSuperseded(
      Ballot which, ConfigurationSource.MasterReply reply, Runnable then) {
    if (leads(which) && !leads(reply.highest()) && ballot.before(reply.highest())) {
      // report it like a refused read: the owner of that ballot may have stopped long ago
      ready = false;
      depose(reply.highest());
    } else if (leads(which)) { // otherwise the answer belongs to an earlier ballot
      learnActive(reply.active());
      then.run();
    }
  }

  private boolean leads(Ballot which) {
    return ballot != null && which.sameLeader(ballot);
  }

  /** Returns true if that is new. */
  private boolean learnActive(Era active) {
    boolean isNew = configurations.active().compareTo(active) < 0;
    if (isNew) {
      configurations.activate(active, configurations.configuration(active), events);
    }
    return isNew;
  }

  private void readInPlace() {
    beginBallot(ballot.nextForSameLeader());
    read();
  }

  /** Figure 6, line 4: reads all instances from the first undecided one on. */
  private void read() {
    era = configurations.active();
    if (!registersFor(configurations.configuration(era))) {
      phase = new Reading(era, List.of());
      register.read(ballot, era, configurations.configuration(era), undecided);
    }
  }

  private void onReadEnded(Phase1Outcome outcome) {
    if (!outcome.ballot().equals(ballot)) {
      return;
    }
    if (outcome instanceof Phase1Outcome.Aborted aborted) {
      depose(aborted.higher());
    } else if (outcome instanceof Phase1Outcome.Retry) {
      readInPlace();
    } else if (outcome instanceof Phase1Outcome.Committed committed
        && phase instanceof Reading reading) {
      committed.configurations().forEach(configurations::learn);
      phase = new Learning(reading, committed);
      if (!learnActive(committed.active())) { // otherwise this node may no longer lead
        openWhenLearned();
      }
    }
  }

  /**
   * Fetches decisions that this node lacks, and reads all eras that may have voted. Then it starts
   * the ballot.
   */
  private void openWhenLearned() {
    if (!(phase instanceof Learning learning)
        || !isLearned(learning.read().firstVote(), learning.read())) {
      return;
    }
    Reading reading = learning.reading();
    if (isOutdated(reading)) {
      readInPlace();
      return;
    }
    Phase1Outcome.Committed read = learning.read();
    SafeValues safe = new SafeValues(read);
    Optional<NextConfiguration> further = ConfigurationsToRead.firstUnread(
        reading.from(), reading.others(), configurations, safe, undecided);
    if (further.isPresent()) {
      if (registersFor(further.get().configuration())) {
        return;
      }
      era = further.get().era();
      phase = new Reading(
          reading.from(), Stream.concat(reading.others().stream(), further.stream()).toList());
      events.accept(new AcceptorsNeeded(further.get().configuration()));
      register.readConfiguration(further.get().configuration());
      return;
    }
    List<Value> decided = safe.decidedFrom(undecided);
    if (!decided.isEmpty()) {
      report(decided);
    } else if (isLearned(read.decidedBelow(), read)) {
      open(read, safe, isFollowedByLog(reading.from()) && reading.others().stream()
          .allMatch(other -> configurations.decidedByLog(other.configuration())));
    }
  }

  /**
   * Whether a later era has become active since the read began. A higher ballot may have activated
   * it after the promises were given, so they do not show that ballot. Its 1c is at a write quorum
   * of that era: a new read meets it.
   */
  private boolean isOutdated(Reading reading) {
    return reading.from().compareTo(configurations.active()) < 0;
  }

  /** These values are decided, starting with the first undecided instance. */
  private void report(List<Value> decided) {
    InstanceId first = undecided;
    undecided = first.plus(decided.size());
    events.accept(new ConsensusEvent.Decided(ballot, first, decided));
  }

  private boolean isLearned(InstanceId below, Phase1Outcome.Committed read) {
    boolean learned = !undecided.before(below);
    if (!learned) {
      events.accept(new DecisionsMissing(below.plus(-1), read.holder()));
    }
    return learned;
  }

  /**
   * Phase 1c: the votes found are the safe values, gaps get SKIP, and at later instances every
   * value is safe. The era is the highest one that is active or was decided below this
   * ballot; no acceptor has adopted a higher one.
   */
  private void open(Phase1Outcome.Committed read, SafeValues safe, boolean readConfirms) {
    era = Era.max(configurations.active(), configurations.latestDecided());
    Invariant.check(
        era.compareTo(read.adopted()) >= 0, "era %s is below one adopted, %s", era, read.adopted());
    written.clear();
    opened = configurations.configuration(era);
    written.addAll(onRead(safe.window(undecided)));
    boolean another = !era.equals(openedIn);
    sendPhase1c();
    boolean first = !ready;
    ready = true;
    onConfirmed(confirms.read(readConfirms));
    if (first) {
      events.accept(new ConsensusEvent.Ready(ballot));
    } else if (another) {
      events.accept(new ConfigurationSwitched(ballot, era));
    }
    offerProposals(true);
  }

  private void sendPhase1c() {
    phase = new Writing();
    confirms.phase1cSent(era);
    written.forEach(this::onWritten);
    opened = configurations.configuration(era);
    openedIn = era;
    register.startBallot(new Phase1c(ballot, era, opened, undecided, List.copyOf(written)),
        configurations.active().compareTo(era) < 0, !configurations.decidedByLog(opened));
  }

  /** An era may be forgotten once a later one is active. */
  private boolean isFollowedByLog(Era which) {
    return configurations.known(which).map(configurations::decidedByLog)
        .orElseGet(configurations::decidedByLog);
  }

  /**
   * Once the next era is decided, in this ballot or a lower one, the proposer continues in it with
   * the next ballot; no other ballot can lie between the two. The 1c of that ballot contains all
   * values that are not known to be decided, also those that came from the current 1c.
   */
  private void switchIfNextEraDecided() {
    if (!(phase instanceof Writing) || era.compareTo(configurations.latestDecided()) >= 0) {
      return;
    }
    // With a master, the new era may replace acceptors that do not answer: then a classic round
    // might never end without the new era.
    boolean mayNotEnd = !written.isEmpty() && !isFollowedByLog(era);
    if (!readsInNextEra() || mayNotEnd) {
      era = configurations.latestDecided();
      startNextBallot();
      events.accept(new ConfigurationSwitched(ballot, era));
    } else if (written.isEmpty()) {
      readInPlace();
    }
  }

  private void startNextBallot() {
    closed = ballot;
    ballot = ballot.nextForSameLeader();
    ballots.begin(ballot);
    sendPhase1c();
  }

  /**
   * The next ballot can use other acceptors. Its 1c tells them which instances are decided, so that
   * they need not learn those.
   */
  private void onNextBallotNeeded(Ballot which) {
    if (which.equals(ballot) && phase instanceof Writing) {
      // repeats the write but not the read, because no other proposer has written since
      startNextBallot();
    }
  }

  @Override
  public void propose(Value value) {
    Invariant.check(ready, "propose while %s in %s", status(), ballot);
    waiting.add(value);
    offerProposals(false);
  }

  @Override
  public boolean mayReplacePendingEra(Configuration next) {
    return ready && openedIn.equals(configurations.latestDecided())
        && register.isHandedOverTo(next);
  }

  @Override
  public Era era() {
    return era;
  }

  /** Proposals continue meanwhile: the 1c of the next ballot will contain them. */
  @Override
  public void reconfigureThroughMaster(Reconfigure change) {
    Ballot next = ballot.nextForSameLeader();
    configurations.requestNext(change, next,
        reply -> continueUnlessSuperseded(next, reply, () -> switchToNextEra(next)));
  }

  /** The master has decided the next era in this ballot; a lower one must not use it. */
  private void switchToNextEra(Ballot madeIn) {
    if (isReading() && ballot.before(madeIn)
        && era.compareTo(configurations.latestDecided()) < 0) {
      readInPlace();
    } else {
      switchIfNextEraDecided();
    }
  }

  private boolean isReading() {
    return phase instanceof Registering || phase instanceof Reading;
  }

  private void offerProposals(boolean justRead) {
    if (!waiting.isEmpty() && phase instanceof Writing) {
      onProposals(justRead);
    }
  }

  private void onWritten(Value value) {
    if (value.kind() == Value.Kind.RECONFIGURE && isFollowedByLog(era)) {
      confirms.written(Reconfigure.decode(value));
    }
  }

  private void onStored(Ballot which) {
    if (which.equals(ballot)) {
      events.accept(new EarlierBallotsSettled(which));
      confirms.stored(register);
    }
  }

  private void onPrefixDurable(Ballot which) {
    if (which.equals(ballot)) {
      configurations.markActive(era);
      configurations.activate(era, configurations.configuration(era), events);
    }
  }

  /** One of the values may decide the next era: {@link #resume} continues when that is known. */
  private void onChosen(Ballot which, InstanceId upTo) {
    if (which.equals(ballot) || which.equals(closed)) {
      List<Value> decided = new ArrayList<>(1);
      while (upTo.minus(undecided) >= decided.size() && !written.isEmpty()) {
        decided.add(written.poll());
      }
      if (decided.isEmpty()) {
        resume();
      } else {
        report(decided);
        register.decided(undecided.plus(-1));
      }
    }
  }

  @Override
  public void resume() {
    if (phase instanceof Learning) {
      openWhenLearned();
    } else {
      switchIfNextEraDecided();
      offerProposals(false);
    }
  }

  @Override
  public void onDecided(InstanceId upTo) {
    if (phase instanceof Idle || upTo.before(undecided)) {
      return;
    }
    if (!ready) {
      undecided = upTo.next();
      openWhenLearned();
    } else if (upTo.before(undecided.plus(written.size()))) {
      while (!upTo.before(undecided)) {
        written.poll();
        undecided = undecided.next();
      }
      register.decided(upTo);
      switchIfNextEraDecided();
      offerProposals(false);
    } else {
      // instances beyond our proposals are decided, so another node leads
      depose(ballots.highest());
    }
  }

  @Override
  public void onBallotSeen(Ballot seen) {
    if (ballots.highest().before(seen) && !(phase instanceof Idle)) {
      depose(seen);
    }
    ballots.seen(seen);
  }

  private void depose(Ballot higher) {
    boolean wasReady = ready;
    ballots.seen(higher);
    resign();
    events.accept(new ConsensusEvent.Deposed(higher, wasReady));
  }

  @Override
  public void resign() {
    register.stop();
    phase = new Idle();
    ready = false;
    ballot = null;
    closed = null;
    written.clear();
    waiting.clear();
    confirms.clear();
  }

  @Override
  public long confirm() {
    Invariant.check(ready, "confirm while %s in %s", status(), ballot);
    return confirms.add(register);
  }

  private void onConfirmed(long upTo) {
    if (confirms.confirmed(upTo)) {
      events.accept(new ConsensusEvent.LeadershipConfirmed(upTo));
    }
  }

  @Override
  public boolean holdsLease() {
    return ready && register.holdsLease();
  }

  @Override
  public boolean flush() {
    if (phase instanceof Reading reading && isOutdated(reading)) {
      readInPlace(); // at once: the acceptors of an era that has ended may no longer run
    } else if (phase instanceof Registering waits
        && waits.from().compareTo(configurations.active()) < 0
        && isFollowedByLog(configurations.active())) {
      readInPlace(); // nor may a master that the cluster has left
    }
    return register.flush();
  }
}
