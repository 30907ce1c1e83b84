package io.synod.register;

import io.synod.api.event.AcceptorEvent;
import io.synod.api.event.AcceptorEvent.StoreNamed;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.BallotStarted;
import io.synod.api.message.RegisterMessage.ConfirmLeadership;
import io.synod.api.message.RegisterMessage.LeadershipConfirmed;
import io.synod.api.message.RegisterMessage.Nack;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.ReadLeaseGranted;
import io.synod.api.message.RegisterMessage.Request;
import io.synod.api.message.RegisterMessage.RequestReadLease;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Role;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.DecidedUpTo;
import io.synod.api.storage.DurableRecord.Promised;
import io.synod.api.storage.DurableRecord.StoredPhase1c;
import io.synod.api.storage.DurableRecord.Voted;
import io.synod.register.proposer.RegisterSettings;
import io.synod.register.readlease.AcceptorLease;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The acceptor (Deconstructing Paxos, figures 5 and 12; Phase1b, Phase1c and Phase2b of PCon). The
 * node calls it for each request of a proposer. The acceptor either changes its state, persists the
 * change and answers; or it refuses with a Nack; or it ignores a request that is not valid now, and
 * the proposer sends that again. Passive acceptors run the same code through
 * {@code io.synod.passive.PassiveAcceptorProxy}.
 */
public final class PaxosAcceptor implements LocalAcceptor {
  /** What surrounds the commands of a window, which may fill all of it. */
  private static final long HEADER_BYTES = 16 << 10;

  private final NodeContext context;
  private final ConfigurationSource configurations;
  /** Receives what must survive a crash. */
  private final Consumer<DurableRecord> journal;
  private final AcceptorLease lease;
  private final int maxVotes;
  private final long bytesWhileBehind;
  private Consumer<AcceptorEvent> events = event -> {};
  private boolean firstStore;
  /** The ballot whose votes go to all acceptors; a restart forgets it. */
  private Ballot votesToAll = Ballot.BOTTOM;
  private boolean answered;
  /** False during the replay, when the acceptor must not send any answer. */
  private boolean hasReceivedRequest;

  // The state that survives a restart. The replay changes it with the same methods as the running
  // acceptor: promise, store and castVotes.
  private Ballot promised = Ballot.BOTTOM;
  private final TreeMap<InstanceId, Vote> votes = new TreeMap<>();
  /** The total size of the values in {@link #votes}. */
  private long voteBytes;
  /** The last stored 1c, without its safe values. */
  private Optional<Phase1c> last1c = Optional.empty();
  private Era adopted = Era.ZERO;
  /** The votes below it are deleted, because the log or a snapshot has the decided values. */
  private InstanceId firstVote = InstanceId.FIRST;
  private InstanceId decidedBelow = InstanceId.FIRST;
  /** From the 1c up to here, each instance has a vote in the ballot of the 1c or is decided. */
  private InstanceId contiguous = InstanceId.NONE;
  /** The journal says that all instances up to here are decided. */
  private InstanceId marked = InstanceId.NONE;

  /**
   * Creates an acceptor without promises. Its store does not count as the first under its id until
   * {@link #confirmFirstStore} is called.
   */
  public PaxosAcceptor(NodeContext context, ConfigurationSource configurations,
      AcceptorKind kind) {
    this.context = context;
    this.configurations = configurations;
    this.journal = kind == AcceptorKind.STABLE ? context.effects()::persist : record -> {};
    this.lease = new AcceptorLease(context);
    this.maxVotes = RegisterSettings.MAX_VOTES.in(context.settings());
    this.bytesWhileBehind = 2 * context.settings().get(RegisterSettings.STREAM_BYTES);
  }

  @Override
  public void recover(DurableRecord record) {
    if (record instanceof Promised p) {
      promise(p.ballot());
    } else if (record instanceof Voted v) {
      castVotes(v.ballot(), v.first(), v.values());
    } else if (record instanceof StoredPhase1c s) {
      store(s.phase1c());
    } else if (record instanceof DecidedUpTo d) {
      marked = InstanceId.max(marked, d.upTo());
    } else if (record instanceof DurableRecord.Checkpoint c) {
      restore(c);
    }
    if (last1c.isPresent()) {
      // Before the restart this acceptor may have granted a lease, but only to the proposer of its
      // highest promise, because a lease prevents promises to others. Without a 1c it has granted
      // none.
      lease.mayHaveGranted(promised.proposer());
    }
  }

  @Override
  public void confirmFirstStore(boolean first) {
    firstStore = first;
  }

  @Override
  public void onEvent(Consumer<AcceptorEvent> receiver) {
    events = receiver;
  }

  @Override
  public boolean hasAnswered() {
    return answered;
  }

  @Override
  public boolean isVoter() {
    return last1c.filter(phase1c -> names(phase1c.configuration())).isPresent();
  }

  /**
   * Whether the configuration names exactly this store, and not only the first one under its id.
   */
  private boolean names(Configuration configuration) {
    return configuration.votes(context.self(), incarnation(), false);
  }

  @Override
  public void onRequest(NodeId from, Request request) {
    if (!request.ballot().proposer().equals(from)) {
      return; // forged or sent to the wrong node: only the owner of a ballot sends requests in it
    }
    hasReceivedRequest = true;
    if (request.ballot().before(promised)) {
      refuse(from, request.ballot());
    } else if (opensBallot(request) && lease.keepsOut(from)) {
      // no Nack, which would only make that proposer use a higher ballot; it will send the request
      // again
      return;
    } else if (request instanceof Accept accept) {
      phase2b(from, accept);
    } else if (request instanceof Prepare prepare) {
      phase1b(from, prepare);
    } else if (request instanceof StartBallot startBallot) {
      phase1c(from, startBallot);
    } else if (request instanceof ConfirmLeadership confirmLeadership) {
      confirm(from, confirmLeadership);
    } else if (request instanceof RequestReadLease wanted) {
      lease(from, wanted);
    } else {
      throw Invariant.broken("request %s of %s is of no known kind", request, from);
    }
  }

  /**
   * A store that has no vote yet does not answer, so that it does not disturb the current leader.
   * A new member, above all an auxiliary, has its vote before it stores its first 1c.
   */
  private void refuse(NodeId from, Ballot late) {
    if (firstStore || isVoter()
        || configurations.known(configurations.active()).filter(this::names).isPresent()) {
      context.effects().sendNow(from, new Nack(late, incarnation(), promised));
    }
  }

  private static boolean opensBallot(Request request) {
    return request instanceof Prepare || request instanceof StartBallot;
  }

  /**
   * On READ(k): promises the ballot and reports the votes. Answers repeated 1a's until the 1c
   * arrives.
   */
  private void phase1b(NodeId from, Prepare prepare) {
    if (hasPhase1c(prepare.ballot())) {
      // An old duplicate, whose proposer ignores this Nack. Or the proposer has lost its promise
      // with an old copy of its store and uses the ballot again: the Nack makes it choose a higher
      // one.
      refuse(from, prepare.ballot());
      return;
    }
    if (promised.before(prepare.ballot())) {
      promise(prepare.ballot());
      journal.accept(new Promised(prepare.ballot()));
    }
    mark();
    answered = true;
    InstanceId firstReported = InstanceId.max(prepare.from(), firstVote);
    context.effects().sendAfterSync(from, new Promise(
        prepare.ballot(), incarnation(), firstStore, firstVote, decidedBelow,
        configurations.active(),
        adopted, configurationsAbove(prepare.era()), votesFrom(firstReported)));
  }

  /** Configurations for a proposer that has missed changes. */
  private Map<Era, Configuration> configurationsAbove(Era era) {
    Map<Era, Configuration> above = new TreeMap<>(configurations.eras().configurations());
    above.keySet().removeIf(known -> known.compareTo(era) <= 0);
    return above;
  }

  /**
   * Stores a 1c: one durable record contains the promise, the votes for the safe values, the era
   * and {@code decidedBelow}. So BallotStarted also acknowledges those votes.
   */
  private void phase1c(NodeId from, StartBallot startBallot) {
    Phase1c phase1c = startBallot.phase1c();
    boolean fresh = !hasPhase1c(startBallot.ballot());
    if (fresh) {
      if (phase1c.era().compareTo(adopted) < 0) {
        return; // an old era: the proposer has not read all eras that it must read
      }
      if (!phase1c.configuration().votes(context.self(), incarnation(), firstStore)) {
        return; // this store has no vote in that era
      }
      boolean namedBefore = isVoter();
      forgetIfAuxiliary(phase1c);
      store(phase1c);
      journal.accept(new StoredPhase1c(phase1c));
      configurations.learn(phase1c.era(), phase1c.configuration());
      if (!namedBefore && isVoter()) {
        events.accept(new StoreNamed());
      }
    }
    answered = true;
    votesToAll = startBallot.votesToAll() ? startBallot.ballot() : votesToAll;
    sendStored(from, startBallot.ballot());
    if (fresh && !phase1c.safeValues().isEmpty()) {
      sendVoteToOthers(from, accepted(startBallot.ballot()));
    }
  }

  /**
   * Cheap Paxos: an auxiliary may delete its votes of eras before the active one, because the main
   * acceptors of that era hold everything that was decided before. It keeps the promise, the eras
   * and {@code decidedBelow}.
   */
  private void forgetIfAuxiliary(Phase1c phase1c) {
    if (phase1c.configuration().isAuxiliary(context.self())
        && adopted.compareTo(configurations.active()) < 0) {
      removeBefore(phase1c.firstUndecided());
    }
  }

  /**
   * Reports the durable decided prefix too: the era becomes active only when a write quorum has it.
   */
  private void sendStored(NodeId to, Ballot ballot) {
    mark();
    context.effects()
        .sendAfterSync(to, new BallotStarted(ballot, incarnation(), firstVote.plus(-1)));
  }

  /**
   * Other nodes may rely on a decided value only if this node still knows after a restart that it
   * is decided.
   */
  private void mark() {
    InstanceId upTo = firstVote.plus(-1);
    if (marked.before(upTo)) {
      marked = upTo;
      journal.accept(new DecidedUpTo(upTo));
    }
  }

  /**
   * On WRITE(k, v): votes in a ballot whose 1c is stored, and answers up to which instance it has
   * voted.
   */
  private void phase2b(NodeId from, Accept accept) {
    if (!hasPhase1c(accept.ballot())) {
      return; // the 1c is late or lost; the proposer will send it again
    }
    answered = true;
    InstanceId first = accept.first();
    List<Value> values = accept.values();
    int known = knownAlready(accept);
    boolean isNew = known < values.size() && withinWindow(accept) && !isTooFarBehind();
    if (isNew) {
      List<Value> fresh = known == 0 ? values : values.subList(known, values.size());
      InstanceId start = first.plus(known);
      castVotes(accept.ballot(), start, fresh);
      journal.accept(new Voted(accept.ballot(), start, fresh));
    }
    acknowledge(from, accept.ballot(), isNew);
  }

  /**
   * Sends the 2b to all nodes that count votes. The answer to a repeated request goes to the
   * proposer only; a node that missed a 2b learns the decision from the leader.
   */
  private void acknowledge(NodeId proposer, Ballot ballot, boolean isNew) {
    Accepted answer = accepted(ballot);
    if (isNew) {
      sendVoteToOthers(proposer, answer);
    }
    context.effects().sendAfterSync(proposer, answer);
  }

  private void sendVoteToOthers(NodeId proposer, Accepted answer) {
    if (!answer.ballot().equals(votesToAll)) {
      return;
    }
    Configuration voters = last1c.orElseThrow().configuration();
    for (NodeId learner : voters.acceptors()) {
      if (!learner.equals(proposer) && !voters.isAuxiliary(learner)) {
        context.effects().sendAfterSync(learner, answer);
      }
    }
  }

  /**
   * Refuses values far beyond the known instances; they are invalid, or will arrive by catch-up.
   * All votes together must fit into one promise and into one checkpoint.
   */
  private boolean withinWindow(Accept accept) {
    long bytes = 0;
    for (int i = 0; i < accept.values().size(); i++) {
      bytes += accept.values().get(i).size();
    }
    return voteBytes + bytes <= Phase1c.MAX_WINDOW_BYTES + HEADER_BYTES
        && votes.size() + accept.values().size() <= maxVotes
        && accept.last().minus(contiguous) <= maxVotes;
  }

  /** A node that lacks the log before its ballot keeps all votes in memory until it has it. */
  private boolean isTooFarBehind() {
    return voteBytes > bytesWhileBehind && firstVote.before(decidedBelow)
        && last1c.orElseThrow().configuration().member(context.self())
            .filter(self -> self.role() == Role.ACCEPTOR).isPresent();
  }

  /**
   * The number of values at the start of the request that are decided here or voted for in this
   * ballot.
   */
  private int knownAlready(Accept accept) {
    InstanceId covered = contiguous;
    if (covered.before(accept.first())) {
      return 0;
    }
    return (int) Math.min(accept.values().size(), covered.minus(accept.first()) + 1);
  }

  /**
   * Requires the stored 1c: a promise alone does not show that this store has a vote in the ballot.
   */
  private void confirm(NodeId from, ConfirmLeadership confirmLeadership) {
    if (promised.equals(confirmLeadership.ballot())
        && hasPhase1c(confirmLeadership.ballot())) {
      answered = true;
      context.effects().sendNow(
          from, new LeadershipConfirmed(confirmLeadership.ballot(), incarnation(),
              confirmLeadership.round()));
    }
  }

  /**
   * The answer is sent when the 1c is on disk, because after a restart the 1c shows who may hold
   * the lease.
   */
  private void lease(NodeId from, RequestReadLease wanted) {
    if (promised.equals(wanted.ballot()) && hasPhase1c(wanted.ballot())
        && lease.grant(from, wanted.nanos())) {
      answered = true;
      context.effects().sendAfterSync(from,
          new ReadLeaseGranted(wanted.ballot(), incarnation(), wanted.number()));
    }
  }

  private Accepted accepted(Ballot ballot) {
    return new Accepted(ballot, incarnation(), contiguous);
  }

  private Incarnation incarnation() {
    return context.incarnation();
  }

  @Override
  public Optional<Phase1c> currentBallot() {
    return last1c;
  }

  @Override
  public Ballot promised() {
    return promised;
  }

  /** The highest era of a stored 1c. */
  public Era adopted() {
    return adopted;
  }

  @Override
  public Value voteIn(Ballot ballot, InstanceId instance) {
    Vote vote = votes.get(instance);
    return vote != null && vote.ballot().equals(ballot) ? vote.value() : null;
  }

  @Override
  public Value vote(InstanceId instance) {
    Vote vote = votes.get(instance);
    return vote == null ? null : vote.value();
  }

  @Override
  public Value newest() {
    return vote(contiguous);
  }

  @Override
  public void discardVotesUpTo(InstanceId upTo) {
    if (upTo.before(firstVote)) {
      return;
    }
    InstanceId contiguousBefore = contiguous;
    InstanceId firstVoteBefore = firstVote;
    firstVote = upTo.next();
    removeBefore(firstVote);
    decidedBelow = InstanceId.max(decidedBelow, firstVote);
    if (last1c.isPresent() && contiguous.before(upTo)) {
      contiguous = upTo;
      extendContiguous();
    }
    if (!hasReceivedRequest || last1c.isEmpty()) {
      return;
    }
    Phase1c phase1c = last1c.get();
    if (!phase1c.ballot().equals(promised)) {
      return;
    }
    NodeId proposer = phase1c.ballot().proposer();
    if (firstVoteBefore.before(phase1c.firstUndecided())
        && !firstVote.before(phase1c.firstUndecided())) {
      // the proposer may be waiting for this to activate an era
      sendStored(proposer, phase1c.ballot());
    }
    if (contiguousBefore.before(contiguous)) {
      // Decisions that were learned from peers have closed a gap: the proposer may continue to send
      // values.
      acknowledge(proposer, phase1c.ballot(), true);
    }
  }

  @Override
  public boolean hasVotes() {
    return !votes.isEmpty();
  }

  public int voteCount() {
    return votes.size();
  }

  public long voteBytes() {
    return voteBytes;
  }

  @Override
  public boolean forgetVotesUpTo(InstanceId upTo) {
    if (votes.isEmpty() || upTo.before(votes.firstKey())) {
      return false;
    }
    firstVote = upTo.next();
    removeBefore(firstVote);
    decidedBelow = InstanceId.max(decidedBelow, firstVote);
    marked = InstanceId.max(marked, upTo); // a replay must not take the deleted votes as decided
    last1c = last1c.map(stored -> withoutValues(stored, firstVote));
    contiguous = InstanceId.max(contiguous, upTo);
    extendContiguous();
    return true;
  }

  @Override
  public DurableRecord.Checkpoint checkpoint(CheckpointContext context) {
    return new DurableRecord.Checkpoint(
        context.epoch(), context.admitted(), context.seenStores(), promised, last1c,
        firstVote, decidedBelow, adopted, context.eras(),
        context.highestDecidedBallot(), context.decided(), votesFrom(context.decided().next()));
  }

  private boolean hasPhase1c(Ballot ballot) {
    return last1c.isPresent() && last1c.get().ballot().equals(ballot);
  }

  private List<Vote> votesFrom(InstanceId from) {
    return new ArrayList<>(votes.tailMap(from, true).values());
  }

  private void promise(Ballot ballot) {
    Invariant.check(
        ballot.compareTo(promised) >= 0, "promise would fall to %s from %s", ballot, promised);
    promised = ballot;
  }

  private void store(Phase1c phase1c) {
    Invariant.check(phase1c.era().compareTo(adopted) >= 0,
        "era of 1c %s is below adopted %s", phase1c, adopted);
    adopted = phase1c.era();
    decidedBelow = InstanceId.max(decidedBelow, phase1c.firstUndecided());
    boolean auxiliary = phase1c.configuration().isAuxiliary(context.self());
    last1c = Optional.of(withoutValues(phase1c, auxiliary ? firstVote : InstanceId.FIRST));
    InstanceId first = InstanceId.max(phase1c.firstUndecided(), firstVote);
    contiguous = first.plus(-1);
    List<Value> values = phase1c.safeValues();
    int decided = (int) Math.min(first.minus(phase1c.firstUndecided()), values.size());
    castVotes(phase1c.ballot(), first, values.subList(decided, values.size()));
  }

  /** An auxiliary has no log, so its 1c must show below which instance it has deleted its votes. */
  private static Phase1c withoutValues(Phase1c phase1c, InstanceId deletedBelow) {
    return new Phase1c(phase1c.ballot(), phase1c.era(), phase1c.configuration(),
        InstanceId.max(phase1c.firstUndecided(), deletedBelow), List.of());
  }

  /** Promises the ballot, and votes in it for these values, starting with that instance. */
  private void castVotes(Ballot ballot, InstanceId first, List<Value> values) {
    promise(ballot);
    for (int i = 0; i < values.size(); i++) {
      InstanceId instance = first.plus(i);
      Value value = values.get(i);
      Vote before = votes.put(instance, new Vote(instance, ballot, value));
      voteBytes += value.size();
      if (before != null) {
        voteBytes -= before.value().size();
        Invariant.check(
            before.ballot().compareTo(ballot) <= 0, "vote in %s after %s", ballot, before);
        Invariant.check(
            !before.ballot().equals(ballot) || before.value().equals(value),
            "second value %s in the ballot of %s", value, before);
      }
    }
    extendContiguous();
  }

  private void removeBefore(InstanceId kept) {
    while (!votes.isEmpty() && votes.firstKey().before(kept)) {
      voteBytes -= votes.remove(votes.firstKey()).value().size();
    }
  }

  private void extendContiguous() {
    if (last1c.isEmpty()) {
      return;
    }
    Ballot ballot = last1c.get().ballot();
    InstanceId next = votes.higherKey(contiguous);
    while (next != null && next.minus(contiguous) == 1 && voteIn(ballot, next) != null) {
      contiguous = next;
      next = votes.higherKey(contiguous);
    }
  }

  private void restore(DurableRecord.Checkpoint c) {
    promised = c.promised();
    last1c = c.phase1c();
    firstVote = c.firstVote();
    decidedBelow = c.decidedBelow();
    adopted = c.adopted();
    marked = InstanceId.max(c.decided(), firstVote.plus(-1));
    votes.clear();
    c.votes().forEach(v -> votes.put(v.instance(), v));
    voteBytes = c.votes().stream().mapToLong(v -> v.value().size()).sum();
    contiguous = last1c.map(x -> InstanceId.max(x.firstUndecided(), firstVote).plus(-1))
        .orElse(InstanceId.NONE);
    extendContiguous();
  }
}
