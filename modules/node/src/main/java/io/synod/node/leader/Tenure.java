package io.synod.node.leader;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.timing.Schedule;
import io.synod.replication.apply.AppliedState;
import io.synod.replication.limits.ReplicationSettings;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Does this node lead, as far as its application is concerned? The election cannot tell: it counts
 * auxiliaries and disks as supporters, and an idle leader never meets the ballot of its successor.
 * So while the application asks, a quorum must keep confirming the leader as for a linearizable
 * read. Otherwise the fencing token ends, whatever the election says. Loop thread only.
 */
public final class Tenure {
  private static final int CHECKS_PER_TIMEOUT = 5;

  private final ProtocolStack layers;
  private final NodeContext context;
  private final TotalOrderBroadcast log;
  private final FailureDetector detector;
  private final Supplier<AppliedState> applied;
  private final long timeout;
  private boolean watched;
  /** Null while this node does not lead. */
  private Term term;

  /** {@code tokens} gives the fencing token for an applied instance. */
  public Tenure(ProtocolStack layers, FailureDetector detector, Supplier<AppliedState> applied) {
    this.layers = layers;
    this.context = layers.context();
    this.log = layers.broadcast();
    this.detector = detector;
    this.applied = applied;
    this.timeout = context.settings().nanos(ReplicationSettings.QUORUM_TIMEOUT);
  }

  /** Sets whether the application acts on the leadership. If not, no quorum is asked. */
  public void watch(boolean wanted) {
    if (wanted && !watched && term != null) {
      term.confirmedAt = now();
    }
    watched = wanted;
  }

  public boolean isWatched() {
    return watched;
  }

  /** The fencing token of this node, if it leads and has applied what earlier leaders decided. */
  public Optional<Long> token() {
    return delivered().filter(first -> !applied.get().instance().before(first))
        .map(first -> applied.get().tokens().tokenOf(first));
  }

  /** This node while it has a token, or else another one that is elected and heard. */
  public Optional<NodeId> leader() {
    return token().isPresent() ? Optional.of(context.self()) : layers.election().leader()
        .filter(other -> !other.equals(context.self()) && detector.hears(other));
  }

  /** The first instance of this leadership, once it is delivered. */
  private Optional<InstanceId> delivered() {
    follow();
    return term == null ? Optional.empty()
        : term.begin.filter(first -> !log.delivered().before(first));
  }

  /** Lets a leader without a token propose an entry, whose instance gives one. */
  public void requestToken() {
    if (delivered().isEmpty() && log.leading() && (term == null || term.begin.isPresent())) {
      log.proposeLogTime();
    }
  }

  /** Before the broadcast ends its turn. */
  public void endOfTurn() {
    if (watched) {
      requestToken();
    }
  }

  private void follow() {
    Optional<InstanceId> since = log.leadingSince();
    if (since.isEmpty() || term == null || !term.since.equals(since.get())) {
      term = since.map(Term::new).orElse(null);
    }
    if (term != null && (watched || term.begin.isEmpty())) {
      term.keepChecking();
    }
  }

  /**
   * Whether a quorum would tell of a successor unasked, so that a group in a host may sleep.
   * Auxiliaries tell nothing. Nor do disks, so they count only if all rivals would.
   */
  private boolean isVouchedFor() {
    Configuration active = layers.configurations().activeConfiguration();
    Predicate<NodeId> tells =
        id -> id.equals(context.self()) || detector.records().isVouchedFor(id);
    Set<NodeId> present = new TreeSet<>(active.acceptors());
    present.removeIf(tells.negate());
    if (active.ids().stream().filter(active::mayLead).allMatch(tells)) {
      active.passive().stream().map(Member::id).filter(detector::isAlive).forEach(present::add);
    }
    present.removeIf(active::isAuxiliary);
    return QuorumSystem.hasBothQuorums(layers.quorums().apply(active), present);
  }

  private long now() {
    return context.clock().nanos();
  }

  /** The time from one phase 1 until the broadcast stops leading. */
  private final class Term {
    private final InstanceId since;
    /** The instance that gives the token; empty from a time-out until a quorum answers again. */
    private Optional<InstanceId> begin;
    private long confirmedAt = now();
    private boolean asking;
    private boolean planned;

    Term(InstanceId since) {
      this.since = since;
      this.begin = Optional.of(since);
    }

    void keepChecking() {
      long left = confirmedAt + timeout - now();
      if (left <= 0 && begin.isPresent()) {
        begin = Optional.empty();
        context.log().info("no quorum has confirmed this leader within "
            + ReplicationSettings.QUORUM_TIMEOUT.key() + ", so its listeners lose the leadership");
      }
      if (!planned) {
        planned = true;
        long period = timeout / CHECKS_PER_TIMEOUT;
        Schedule.CONFIRM_LEADER.next(
            context.timers(), left > 0 ? Math.min(left, period) : period, this::check);
      }
    }

    private void check() {
      follow();
      planned = false;
      long askedAt = now();
      if (term == this && begin.isPresent() && isVouchedFor()) {
        confirmed(askedAt);
      } else if (term == this && !asking) {
        asking = true;
        log.readIndex(index -> {
          asking = false;
          if (index >= 0) {
            confirmed(askedAt);
          }
        });
      }
      follow();
    }

    /** A late answer says nothing about the time since its question. */
    private void confirmed(long askedAt) {
      confirmedAt += Math.max(0, askedAt - confirmedAt);
      if (begin.isEmpty() && now() - askedAt < timeout / 2) {
        begin = Optional.of(log.decided().next());
      }
    }
  }
}
