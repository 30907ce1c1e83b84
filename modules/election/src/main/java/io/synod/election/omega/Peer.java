package io.synod.election.omega;

import io.synod.api.message.ElectionMessage.Alive;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;

/**
 * What this process knows about one process. It also has a Peer for itself, for its epoch and role.
 */
final class Peer {
  /** Larger epochs in messages are ignored, so that one wrong number cannot stay forever. */
  static final long MAX_EPOCH = 1L << 53;

  private final NodeId id;
  private final AdaptiveTimeout timeout;
  private Role role = Role.LEARNER;
  private long epoch;
  /** Set for each message, and checked at the next tick. */
  private boolean heard;
  private boolean aliveHeard;
  private boolean trusted;
  private boolean candidate;
  private boolean suspected;
  private boolean missed;
  private long silence;
  private NodeId report;
  private long reportAge;
  private Alive lastWord;
  private Set<NodeId> listed = Collections.emptySortedSet();

  Peer(NodeId id, AdaptiveTimeout timeout) {
    this.id = id;
    this.timeout = timeout;
  }

  NodeId id() {
    return id;
  }

  void role(Role newRole) {
    role = newRole;
  }

  /**
   * Whether it votes but takes no part in the election: an auxiliary (Cheap Paxos), or an acceptor
   * that is no process. It counts as reachable for every leader.
   */
  boolean isPassiveVoter() {
    return role.votes() && !role.leads();
  }

  /** Whether it may lead, and takes part in the election. */
  boolean mayLead() {
    return role.leads();
  }

  boolean isMainAcceptor() {
    return role == Role.ACCEPTOR;
  }

  long epoch() {
    return epoch;
  }

  void atLeastEpoch(long least) {
    epoch = Math.max(epoch, Math.min(least, MAX_EPOCH));
  }

  void epoch(long reported) {
    epoch = reported;
  }

  /** Whether this process precedes {@code other} in the order of (epoch, id). */
  boolean precedes(Peer other) {
    return epoch != other.epoch ? epoch < other.epoch : id.compareTo(other.id) < 0;
  }

  /** Raises the epoch to the lowest one with which this process ranks after {@code other}. */
  void rankAfter(Peer other) {
    atLeastEpoch(id.compareTo(other.id) < 0 ? other.epoch + 1 : other.epoch);
  }

  void onHeartbeat() {
    heard = true;
  }

  /** Whether this process is trusted, that is, not suspected. */
  boolean trusted() {
    return trusted;
  }

  boolean candidate() {
    return candidate;
  }

  void candidate(boolean isCandidate) {
    candidate = isCandidate;
  }

  /**
   * Whether it trusts itself although it is no candidate: it still leads, because there is no other
   * candidate.
   */
  boolean stillLeads() {
    return !candidate && id.equals(report);
  }

  /**
   * The process that it trusts according to its last report; null if there is none or it is too
   * old.
   */
  NodeId report() {
    return report;
  }

  void report(NodeId newReport) {
    report = newReport;
  }

  /** Whether its last heartbeat had an epoch for that process. */
  boolean lists(NodeId other) {
    return listed.contains(other);
  }

  /** Its last heartbeat, unless its process has ended since. */
  Optional<Alive> lastWord() {
    return Optional.ofNullable(lastWord);
  }

  void lastWord(Alive heartbeat) {
    lastWord = heartbeat;
  }

  void alive(Set<NodeId> withEpoch, NodeId trustedByIt) {
    heard = true;
    aliveHeard = true;
    missed = false;
    trust();
    listed = withEpoch;
    candidate = withEpoch.contains(id);
    report = trustedByIt;
    reportAge = 0;
  }

  /**
   * A new member: assumed to run and to trust {@code leader}, until it sends a message or the
   * timeout passes.
   */
  void assumeFollows(NodeId leader) {
    trust();
    report = leader;
    reportAge = 0;
  }

  /**
   * The process has restarted: its earlier reports are invalid, and it was right to suspect it
   * meanwhile.
   */
  void recovered() {
    lastWord = null;
    heard = true;
    suspected = false;
    missed = false;
    trust();
    forgetWord();
  }

  /**
   * Some time has passed.
   *
   * @param counted the part of {@code elapsed} that counts as silence of the peer; while this
   *     process was suspended, messages of the peer may have arrived that are not handled yet
   * @return whether the peer is suspected from now on
   */
  boolean tick(long elapsed, long counted) {
    ageReport(timeout.isBeyond(elapsed) ? elapsed : counted);
    if (heard) {
      heard = false;
      trust();
      silence = 0;
      timeout.healthy(elapsed);
      return false;
    }
    silence = Math.min(Long.MAX_VALUE / 2, silence + counted);
    if (!trusted || silence < timeout.nanos()) {
      return false;
    }
    suspect();
    return true;
  }

  /** Its process seems to have ended. Returns whether it is suspected from now on. */
  boolean down() {
    lastWord = null;
    heard = false;
    boolean wasTrusted = trusted;
    if (wasTrusted) {
      suspect();
    }
    return wasTrusted;
  }

  private void suspect() {
    trusted = false;
    suspected = true;
    missed = true;
    forgetWord();
  }

  boolean isSuspected() {
    return suspected;
  }

  /**
   * Whether it has been suspected since its last heartbeat. Other messages end a suspicion, but do
   * not say whether it is still a candidate.
   */
  boolean isMissed() {
    return missed;
  }

  long silence() {
    return silence;
  }

  private void trust() {
    if (suspected) {
      timeout.wasTooShort(silence);
    }
    suspected = false;
    trusted = true;
    silence = 0;
  }

  private void ageReport(long elapsed) {
    if (!aliveHeard) {
      reportAge += elapsed;
    }
    aliveHeard = false;
    if (reportAge >= timeout.nanos()) {
      report = null;
      reportAge = 0;
    }
  }

  private void forgetWord() {
    candidate = false;
    report = null;
  }
}
