package io.synod.election.lease;

import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.message.ElectionMessage;
import io.synod.api.message.ElectionMessage.LeaseGranted;
import io.synod.api.message.ElectionMessage.LeaseReleased;
import io.synod.api.message.ElectionMessage.RequestLease;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.timing.ClockDrift;
import io.synod.peers.timing.Periods;
import io.synod.peers.timing.Schedule;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The election of {@link LeaseElectionPlugin}: requests the lease on leadership while Ω names this
 * node. The package description explains why at most one node holds it.
 */
final class LeaseElection implements WeakLeaderElection {
  private final NodeContext context;
  private final WeakLeaderElection candidates;
  private final NodeId self;
  private final long leaseNanos;
  private final LeaseVote grant;
  private final OwnLease lease;
  private final Function<Configuration, LeaderSupport> supports;
  private Consumer<Optional<NodeId>> listener = leader -> {};
  private Optional<NodeId> leader = Optional.empty();
  private Configuration members;
  private LeaderSupport support;
  private boolean started;
  private boolean eligible = true;
  /**
   * The last node that said that it holds the lease, and the time until which this node believes
   * it.
   */
  private NodeId claimant;
  private long claimedUntil;

  LeaseElection(
      NodeContext context, WeakLeaderElection candidates,
      Function<Configuration, LeaderSupport> supports) {
    this.context = context;
    this.supports = supports;
    this.candidates = candidates;
    this.self = context.self();
    this.leaseNanos = context.settings().nanos(LeaseElectionPlugin.LEASE);
    this.grant = new LeaseVote(context.clock(), leaseNanos);
    this.lease = new OwnLease(
        context.clock(), ClockDrift.usable(leaseNanos, context.settings()),
        context.random().nextLong() >>> 2);
    this.members = context.initialConfiguration();
    this.support = supports.apply(members);
    candidates.onChange(named -> check());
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
    started = true;
    grant.waitLongest();
    candidates.start(epoch);
    tick();
    Schedule.RENEW_LEASE.repeat(
        context.timers(), Periods.of(context.settings()).heartbeat(), this::tick);
  }

  private void tick() {
    check();
    if (wanted()) {
      ask();
      check();
    }
  }

  @Override
  public void eligible(boolean mayLead) {
    eligible = mayLead;
    candidates.eligible(mayLead);
    check();
  }

  /**
   * A node that becomes a voter waits as after a start, because others may have granted a lease
   * without it.
   */
  @Override
  public void members(Configuration configuration) {
    boolean grantedBefore = grants(self);
    members = configuration;
    support = supports.apply(configuration);
    if (started && !grantedBefore && grants(self)) {
      grant.waitLongest();
    }
    candidates.members(configuration);
    check();
  }

  private boolean grants(NodeId id) {
    return support.granters().contains(id);
  }

  private boolean wanted() {
    return started && eligible && members.mayLead(self)
        && candidates.leader().equals(Optional.of(self));
  }

  /**
   * If this node has requested the lease for a long time without success, another candidate gets a
   * chance.
   */
  private void ask() {
    if (lease.unsuccessfulFor(2 * leaseNanos)) {
      release();
      candidates.onDeposed();
      return;
    }
    request();
  }

  private void request() {
    RequestLease asked = new RequestLease(lease.ask(), leaseNanos, isLeader());
    toOthers(asked);
    if (grants(self) && grant.grant(self, asked)) {
      lease.granted(self, asked.number());
    }
  }

  /**
   * The only replica grants the lease to itself, so a late timer need not cost it the leadership.
   * In a host its timers are always late, because only messages keep them quick.
   */
  private boolean renewsAlone() {
    if (!isLeader() || !members.learners().equals(List.of(self))) {
      return false;
    }
    request();
    return lease.holds(support);
  }

  private boolean isLeader() {
    return leader.equals(Optional.of(self));
  }

  private void release() {
    LeaseReleased released = new LeaseReleased(lease.end());
    grant.release(self, released);
    toOthers(released);
  }

  private void toOthers(ElectionMessage message) {
    for (NodeId id : members.learners()) {
      if (!id.equals(self)) {
        context.effects().sendNow(id, message);
      }
    }
  }

  /** Computes the current leader; reads the clock at each call. */
  private void check() {
    boolean holds = wanted() && (lease.holds(support) || renewsAlone());
    if (lease.open() && !wanted()) {
      release();
    }
    boolean claimValid = claimant != null && context.clock().nanos() - claimedUntil < 0;
    Optional<NodeId> next = holds ? Optional.of(self)
        : claimValid ? Optional.of(claimant) : Optional.empty();
    if (next.equals(leader)) {
      return;
    }
    context.log().info(next.map(id -> "the leader is " + id).orElse("no leader is known"));
    leader = next;
    claimant = holds ? null : claimant;
    listener.accept(next);
    if (isLeader()) {
      ask(); // tells the other nodes at once that this node holds the lease
    }
  }

  @Override
  public void onMessage(NodeId from, ElectionMessage message) {
    check();
    if (message instanceof RequestLease asked) {
      onAsked(from, asked);
    } else if (message instanceof LeaseGranted granted) {
      lease.granted(from, granted.number());
    } else if (message instanceof LeaseReleased released) {
      grant.release(from, released);
      dropClaim(from);
    } else {
      candidates.onMessage(from, message);
    }
    check();
  }

  private void onAsked(NodeId from, RequestLease asked) {
    if (started && grants(self) && members.mayLead(from) && grant.grant(from, asked)) {
      context.effects().sendNow(from, new LeaseGranted(asked.number()));
    }
    if (asked.held()) {
      claimant = from;
      claimedUntil = context.clock().nanos() + leaseNanos;
    } else {
      dropClaim(from);
    }
  }

  private void dropClaim(NodeId from) {
    claimant = from.equals(claimant) ? null : claimant;
  }

  /**
   * Called before each message of a peer is handled, so that a lease that has expired is ended
   * first.
   */
  @Override
  public void onHeartbeat(NodeId from) {
    candidates.onHeartbeat(from);
    check();
  }

  @Override
  public void onDown(NodeId peer) {
    candidates.onDown(peer);
  }

  @Override
  public Set<NodeId> suspected() {
    return candidates.suspected();
  }

  @Override
  public boolean isHeardByFollower(NodeId acceptor) {
    return candidates.isHeardByFollower(acceptor);
  }

  @Override
  public void transferTo(NodeId successor) {
    candidates.transferTo(successor);
    check();
  }

  @Override
  public Set<NodeId> candidates() {
    return candidates.candidates();
  }

  @Override
  public void onDeposed() {
    candidates.onDeposed();
    check();
  }
}
