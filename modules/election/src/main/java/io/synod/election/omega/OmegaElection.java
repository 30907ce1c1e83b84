package io.synod.election.omega;

import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.message.ElectionMessage;
import io.synod.api.message.ElectionMessage.Alive;
import io.synod.api.message.ElectionMessage.Recovered;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.liveness.PeerRecords;
import io.synod.peers.timing.Schedule;
import io.synod.peers.timing.TimerKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Ω with epochs (Deconstructing Paxos, figures 17 and 28): trusts the candidate with the lowest
 * (epoch, id) among the processes that it hears. {@link OmegaOptions} describes the differences
 * between the elections that use this class.
 */
final class OmegaElection implements WeakLeaderElection {
  private final NodeContext context;
  private final OmegaTimeouts timeouts;
  private final OmegaOptions options;
  private final Peer self;
  private final PeerTable peers;
  private final PeerRecords records;
  private Consumer<Optional<NodeId>> listener = leader -> {};
  private Optional<NodeId> leader = Optional.empty();
  /** The output of Ω; null if there is none. */
  private Peer trusted;
  private Set<NodeId> suspected = new TreeSet<>();
  private boolean eligible = true;
  private boolean started;
  /** The assumed leader after a change of members, before any leader was heard; usually null. */
  private Peer assumed;
  /** Whether a quorum was heard, or the first timeout has passed. */
  private boolean settled;
  /** Nodes that are no members, with the tick of the last answer to each. */
  private final Map<NodeId, Long> answered = new TreeMap<>();
  private long lastTick;
  /** The time of the last message to the others. */
  private long announcedNanos;
  private long ticks;
  private long waited;
  private long unconfirmedNanos;
  /** How long this process has been leading while it heard too few others to be elected. */
  private long weak;
  /** How much longer this process leaves the leadership to a rival that it does not hear. */
  private long yielding;

  OmegaElection(
      NodeContext context, OmegaTimeouts timeouts, Function<Configuration, LeaderSupport> support) {
    this.context = context;
    this.records = PeerRecords.of(context);
    this.timeouts = timeouts;
    this.options = timeouts.options();
    this.self = newPeer(context.self());
    this.peers = new PeerTable(self, this::newPeer, support);
    peers.members(context.initialConfiguration());
  }

  private Peer newPeer(NodeId id) {
    return new Peer(id, new AdaptiveTimeout(timeouts, context.random().nextDouble()));
  }

  @Override
  public Optional<NodeId> leader() {
    return leader;
  }

  @Override
  public void onChange(Consumer<Optional<NodeId>> newListener) {
    listener = newListener;
  }

  @Override
  public void start(long epoch) {
    if (started) {
      throw new IllegalStateException("the election of " + self.id() + " is already started");
    }
    started = true;
    self.atLeastEpoch(options.countsStarts() ? epoch : 0);
    lastTick = context.clock().nanos();
    toOthers(new Recovered(peers.epochs(true)));
    update(true);
    if (!options.slowStart()) {
      // after the current step, in which the caller may still say that this process may not lead
      TimerKind.DEADLINE.after(context.timers(), 0, this::settle);
    }
    Schedule.ELECT.repeat(context.timers(), timeouts.tick(), this::tick);
  }

  private void settle() {
    settled = true;
    update(true);
  }

  @Override
  public void eligible(boolean mayLead) {
    if (options.keepsLeader() && mayLead && !eligible) {
      keepLeaderBefore(self);
    }
    eligible = mayLead;
    update(false);
  }

  @Override
  public void members(Configuration configuration) {
    Peer inPlace = leader.map(peers::find).orElse(null);
    boolean wasMember = peers.has(self);
    answered.clear();
    List<Peer> addedPeers = peers.members(configuration);
    boolean stays = inPlace != null && peers.has(inPlace) && inPlace.mayLead();
    boolean moved = !(wasMember && peers.has(self)) || peers.leadersAreNew(addedPeers);
    if (started && !stays && moved) {
      assumed = peers.firstToLead(addedPeers);
      peers.promoted().forEach(promoted -> greet(promoted, assumed));
      inPlace = assumed;
    }
    for (Peer addedPeer : addedPeers) {
      greet(addedPeer, inPlace);
    }
    for (Peer promoted : peers.promoted()) {
      rankAfter(promoted, inPlace);
    }
    update(true);
  }

  /**
   * New members are expected to trust the current leader, and rank after it, until they send a
   * message. If no leader stays, all processes assume that the first member that may lead now is
   * the leader, so that they agree without a message. The previous leader continues until it hears
   * of another one.
   */
  private void greet(Peer addedPeer, Peer inPlace) {
    rankAfter(addedPeer, inPlace);
    if (inPlace != null && inPlace.mayLead() && addedPeer != self) {
      addedPeer.assumeFollows(inPlace.id());
      addedPeer.candidate(addedPeer == assumed && addedPeer == inPlace);
    }
  }

  /** A process that may lead from now on must not replace the current leader. */
  private static void rankAfter(Peer peer, Peer inPlace) {
    if (inPlace != null && inPlace.mayLead() && peer.precedes(inPlace)) {
      peer.rankAfter(inPlace);
    }
  }

  @Override
  public void onHeartbeat(NodeId from) {
    Peer peer = peers.find(from);
    if (peer != null) {
      peer.onHeartbeat();
    }
  }

  @Override
  public void onDown(NodeId id) {
    Peer peer = peers.find(id);
    if (started && peer != null && peer != self && peer.down()) {
      update(false);
    }
  }

  @Override
  public Set<NodeId> suspected() {
    return suspected;
  }

  @Override
  public boolean isHeardByFollower(NodeId acceptor) {
    return peers.isHeardByFollower(acceptor);
  }

  @Override
  public void onMessage(NodeId from, ElectionMessage message) {
    Peer peer = peers.find(from);
    if (peer == null) {
      answerNonMember(from);
      return;
    } else if (peer == self) {
      return;
    }
    peers.merge(message.epochs());
    if (message instanceof Alive alive) {
      peer.lastWord(alive);
      onAlive(peer, alive);
    } else if (message instanceof Recovered) {
      onRecovered(peer);
    }
    update(false);
  }

  /** Tells a node that is not, or no longer, a member who leads; at most once in each tick. */
  private void answerNonMember(NodeId from) {
    if (started && peers.has(self) && !Long.valueOf(ticks).equals(answered.put(from, ticks))) {
      context.effects().sendNow(from, alive());
    }
  }

  private void onAlive(Peer peer, Alive alive) {
    if (predatesMove(peer, alive)) {
      return;
    }
    boolean wasCandidate = peer.candidate();
    if (peer.mayLead() && alive.trusted().equals(Optional.of(peer.id()))) {
      assumed = null;
    }
    peer.alive(alive.epochs().keySet(), alive.trusted().orElse(null));
    if (options.keepsLeader() && !wasCandidate && peer.candidate()) {
      keepLeaderBefore(peer);
    }
  }

  /**
   * A peer that trusts a process which may no longer lead has not heard of the new members yet.
   * What is assumed about it is more recent, and holds as long as any report does.
   */
  private boolean predatesMove(Peer peer, Alive alive) {
    return assumed != null && assumed.id().equals(peer.report()) && alive.trusted().isPresent()
        && alive.trusted().map(peers::find).filter(Peer::mayLead).isEmpty();
  }

  private void onRecovered(Peer peer) {
    peer.recovered();
    if (started) {
      context.effects().sendNow(peer.id(), alive());
    }
  }

  /**
   * A process that comes back, or may lead from now on, must not replace the current leader. Just
   * after a start, the first peer that is heard may look like the leader, although it follows the
   * one that is heard next.
   */
  private void keepLeaderBefore(Peer returned) {
    Peer inPlace = leader.map(peers::find).orElse(null);
    if (inPlace != null && assumed == null && inPlace.candidate() && returned.precedes(inPlace)
        && (returned == self || !returned.id().equals(inPlace.report()))) {
      returned.rankAfter(inPlace);
    }
  }

  /**
   * Epochs spread by maximum: raises the epoch of every process that ranks before the successor.
   */
  @Override
  public void transferTo(NodeId successor) {
    Peer preferred = peers.find(successor);
    if (preferred == null || !preferred.mayLead()) {
      return;
    }
    for (Peer peer : peers.members()) {
      if (peer.precedes(preferred)) {
        peer.rankAfter(preferred);
      }
    }
    update(true);
  }

  @Override
  public Set<NodeId> candidates() {
    return peers.candidates();
  }

  @Override
  public void onDeposed() {
    assumed = null;
    if (options.keepsLeader()) {
      self.atLeastEpoch(self.epoch() + 1);
      // A higher epoch ends no duel with a rival behind a broken link.
      yielding = peers.suspectsAllRivals() ? timeouts.yieldLimit() : 0;
    }
    update(true);
  }

  private void tick() {
    long now = context.clock().nanos();
    long elapsed = Math.max(0, now - lastTick);
    lastTick = now;
    long counted = Math.min(elapsed, timeouts.heartbeat());
    for (Peer peer : peers.members()) {
      if (peer != self && records.isVouchedFor(peer.id())) {
        keepTrusting(peer);
      }
      if (peer != self && peer.tick(elapsed, counted)) {
        noteSilence(peer);
      }
    }
    waited += counted;
    weak = isLeader() && !peers.hearsQuorum() ? weak + counted : 0;
    if (options.keepsLeader()) {
      raiseEpochIfUnconfirmed(counted);
      yieldFor(counted);
    }
    ticks++;
    update(now - announcedNanos >= timeouts.heartbeat() - timeouts.tick() / 2);
  }

  /** A peer that sleeps in a host says nothing until it changes its mind, so its word stands. */
  private void keepTrusting(Peer peer) {
    peer.onHeartbeat();
    peer.lastWord().ifPresent(word -> onAlive(peer, word));
  }

  /** A rival that is heard again keeps the leadership by its rank. */
  private void yieldFor(long counted) {
    if (yielding > 0) {
      yielding = peers.candidates().isEmpty() ? Math.max(0, yielding - counted) : 0;
      keepLeaderBefore(self);
    }
  }

  private void raiseEpochIfUnconfirmed(long counted) {
    boolean unconfirmed = trusted == self && leader.isEmpty() && peers.hearsQuorum();
    unconfirmedNanos = unconfirmed ? unconfirmedNanos + counted : 0;
    if (unconfirmedNanos >= timeouts.unconfirmedLimit()) {
      unconfirmedNanos = 0;
      self.atLeastEpoch(self.epoch() + 1);
    }
  }

  /**
   * Computes the trusted process and the leader from the peers, epochs and reports. Only this
   * method does that.
   */
  private void update(boolean announce) {
    if (!started) {
      return;
    }
    suspected = peers.suspected();
    settled = settled || waited >= timeouts.timeout()
        || peers.hearsMost() && peers.hearsQuorum();
    boolean willing = eligible && yielding == 0;
    boolean isCandidate = willing && self.mayLead() && settled && hearsEnough();
    boolean sameCandidacy = isCandidate == self.candidate();
    self.candidate(isCandidate);
    Peer before = trusted;
    trusted = settled ? peers.lowestCandidate() : null;
    if (trusted == null && options.onlyConnected()) {
      trusted = peers.lastingLeader(willing && isLeader());
    }
    // a node that is not a member hears too few others to report a leader
    self.report(trusted == null || !peers.has(self) ? null : trusted.id());
    if (announce || trusted != before || !sameCandidacy) {
      toOthers(alive());
    }
    Peer confirmed = confirmed();
    if (confirmed != self || !isOnlyCutOff()) {
      changeLeader(confirmed);
    }
  }

  /**
   * Whether the others still follow the leader that this process suspects. It may need no support
   * to take over, but waits until that leader has had time to go on without it.
   */
  private boolean isOnlyCutOff() {
    Peer inPlace = leader.map(peers::find).orElse(null);
    return options.keepsLeader() && inPlace != null && inPlace.isMissed()
        && inPlace.silence() < timeouts.max() && peers.hasFollower(inPlace)
        && !peers.hasFollower(self);
  }

  /**
   * A leader that hears only a read quorum or only a write quorum can still answer reads or decide
   * commands, but could not be elected. It continues for some time. When the others have had time
   * to notice the same failures, it is no longer a candidate, so that a process that hears both
   * quorums can lead.
   */
  private boolean hearsEnough() {
    return !options.onlyConnected() || peers.hearsQuorum()
        || isLeader() && weak < timeouts.max() && peers.canStayLeader();
  }

  private boolean isLeader() {
    return leader.equals(Optional.of(self.id()));
  }

  private Peer confirmed() {
    Peer peer = switch (options.confirmation()) {
      case SELF -> trusted;
      case QUORUM -> peers.confirmed(trusted, leader);
      case LEADER_CLAIM -> {
        Peer confirmed = peers.confirmed(trusted, leader);
        yield confirmed == null && claimsLeadership(trusted) ? trusted : confirmed;
      }
    };
    return peer == self && trusted != self ? null : peer;
  }

  private boolean claimsLeadership(Peer peer) {
    return peer != null && peer != self && peer.id().equals(peer.report());
  }

  private void changeLeader(Peer peer) {
    Optional<NodeId> next = Optional.ofNullable(peer).map(Peer::id);
    boolean staysLeader = assumed != null && isLeader();
    if (next.equals(leader) || staysLeader) {
      return;
    }
    context.log().info(next.map(id -> "the leader is " + id).orElse("no leader is known"));
    leader = next;
    listener.accept(next);
  }

  private void noteSilence(Peer peer) {
    if (!peer.isPassiveVoter()) {
      long millis = peer.silence() / 1_000_000;
      context.log().info("no heartbeat from " + peer.id() + " for " + millis + " ms");
    }
  }

  private Alive alive() {
    Map<NodeId, Long> epochs = peers.epochs(self.candidate());
    if (trusted != null && trusted != self) {
      epochs.keySet().removeAll(peers.unheardFor(trusted));
    }
    return new Alive(epochs, Optional.ofNullable(self.report()));
  }

  private void toOthers(ElectionMessage message) {
    announcedNanos = context.clock().nanos();
    if (self.isPassiveVoter()) {
      return;
    }
    for (Peer peer : peers.members()) {
      if (peer != self && !peer.isPassiveVoter()) {
        context.effects().sendNow(peer.id(), message);
      }
    }
  }
}
