package io.synod.election.omega;

import io.synod.api.election.LeaderSupport;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** The members of the configuration, and the process that each of them trusts. */
final class PeerTable {
  private static final int MAX_RESULTS = 64;

  private final Peer self;
  private final Function<NodeId, Peer> newPeer;
  private final Function<Configuration, LeaderSupport> supports;
  private final List<Peer> promoted = new ArrayList<>();
  /** Results of {@link #elects}: each heartbeat asks again about the same few sets of members. */
  private final Map<BitSet, Boolean> electing = new LinkedHashMap<>();
  private Peer[] members = {};
  private LeaderSupport support;

  PeerTable(
      Peer self, Function<NodeId, Peer> newPeer, Function<Configuration, LeaderSupport> supports) {
    this.self = self;
    this.newPeer = newPeer;
    this.supports = supports;
  }

  /**
   * Sets the members. Keeps what is known about a node that stays a member; returns the new
   * members.
   */
  List<Peer> members(Configuration configuration) {
    List<Peer> addedPeers = new ArrayList<>();
    List<Peer> couldNotLead = Arrays.stream(members).filter(peer -> !peer.mayLead()).toList();
    Peer[] next = new Peer[configuration.members().size()];
    self.role(Role.LEARNER);
    for (int i = 0; i < next.length; i++) {
      Member member = configuration.members().get(i);
      Peer known = member.id().equals(self.id()) ? self : find(member.id());
      next[i] = known == null ? newPeer.apply(member.id()) : known;
      next[i].role(member.role());
      if (find(member.id()) == null) {
        addedPeers.add(next[i]);
      }
    }
    promoted.clear();
    for (Peer peer : next) {
      if (couldNotLead.contains(peer) && peer.mayLead()) {
        promoted.add(peer);
      }
    }
    members = next;
    support = supports.apply(configuration);
    electing.clear();
    return addedPeers;
  }

  /** Members that may lead now, but could not under the previous configuration. */
  List<Peer> promoted() {
    return promoted;
  }

  Peer[] members() {
    return members;
  }

  /** The member with that id, or null. With so few members a linear search is the fastest way. */
  Peer find(NodeId id) {
    for (Peer peer : members) {
      if (peer.id().equals(id)) {
        return peer;
      }
    }
    return null;
  }

  boolean has(Peer peer) {
    return find(peer.id()) != null;
  }

  /**
   * Whether no member that may lead now could lead before, so that no known leader can have stayed.
   */
  boolean leadersAreNew(List<Peer> addedPeers) {
    return Arrays.stream(members).filter(Peer::mayLead)
        .allMatch(peer -> promoted.contains(peer) || addedPeers.contains(peer));
  }

  /**
   * The first member that may lead, or null: by (epoch, id), or by id alone if there are new or
   * promoted members, because not all processes know their epochs.
   */
  Peer firstToLead(List<Peer> addedPeers) {
    boolean epochsKnown = addedPeers.isEmpty() && promoted.isEmpty();
    Peer first = null;
    for (Peer peer : members) {
      boolean before = first == null || epochsKnown && peer.precedes(first);
      first = peer.mayLead() && before ? peer : first;
    }
    return first;
  }

  /** Whether this process hears enough others to be elected. */
  boolean hearsQuorum() {
    return elects(heard());
  }

  /** Whether this process, if it leads, hears enough others to decide commands or answer reads. */
  boolean canStayLeader() {
    return support.keeps(ids(heard()));
  }

  /**
   * Whether this process hears most of the others, so that a better candidate is unlikely to appear
   * soon.
   */
  boolean hearsMost() {
    return 2 * heard().cardinality() > (int) Arrays.stream(members).filter(Peer::mayLead).count();
  }

  private BitSet heard() {
    return those(peer -> peer == self || peer.trusted());
  }

  /** The positions of the matching processes among those that take part in the election. */
  private BitSet those(Predicate<Peer> wanted) {
    BitSet found = new BitSet();
    for (int i = 0; i < members.length; i++) {
      if (members[i].mayLead() && wanted.test(members[i])) {
        found.set(i);
      }
    }
    return found;
  }

  private Set<NodeId> ids(BitSet positions) {
    Set<NodeId> ids = new TreeSet<>();
    positions.stream().forEach(i -> ids.add(members[i].id()));
    return ids;
  }

  private boolean elects(BitSet positions) {
    if (electing.size() == MAX_RESULTS) {
      electing.clear();
    }
    return electing.computeIfAbsent(positions, these -> support.elects(ids(these)));
  }

  /** The members that send heartbeats, and have stopped to do so. */
  Set<NodeId> suspected() {
    Set<NodeId> ids = new TreeSet<>();
    for (Peer peer : members) {
      if (peer.isSuspected() && !peer.isPassiveVoter()) {
        ids.add(peer.id());
      }
    }
    return ids.isEmpty() ? Collections.emptySet() : Collections.unmodifiableSet(ids);
  }

  /** The other processes that stand for election. */
  Set<NodeId> candidates() {
    return ids(those(peer -> peer != self && peer.candidate()));
  }

  /** Whether a process that may lead is suspected, and no other one stands for election. */
  boolean suspectsAllRivals() {
    return !those(Peer::isSuspected).isEmpty() && candidates().isEmpty();
  }

  /** Whether another process than this one reports that it trusts {@code leader}. */
  boolean hasFollower(Peer leader) {
    return !those(peer -> peer != self && leader.id().equals(peer.report())).isEmpty();
  }

  /**
   * The acceptors that this process omits from its heartbeats while it follows {@code leader}:
   * those that it does not hear, if that leader could go on alone.
   */
  Set<NodeId> unheardFor(Peer leader) {
    BitSet unheard = those(peer -> peer != self && peer.isMainAcceptor() && !peer.trusted());
    return !unheard.isEmpty() && needsNoSupport(leader)
        ? ids(unheard) : Collections.emptySortedSet();
  }

  /** The leader's side of {@link #unheardFor}. */
  boolean isHeardByFollower(NodeId acceptor) {
    return needsNoSupport(self)
        && !those(peer -> self.id().equals(peer.report()) && peer.lists(acceptor)).isEmpty();
  }

  private boolean needsNoSupport(Peer leader) {
    return elects(those(peer -> peer == leader));
  }

  /** The candidate with the lowest (epoch, id), or null. */
  Peer lowestCandidate() {
    Peer lowest = null;
    for (Peer peer : members) {
      boolean isCandidate = peer.candidate() && peer.mayLead();
      if (isCandidate && (lowest == null || peer.precedes(lowest))) {
        lowest = peer;
      }
    }
    return lowest;
  }

  /**
   * A leader that is no longer a candidate because it hears too few others, but still leads because
   * there is no other candidate; or null.
   *
   * @param selfLeads whether this process leads and may continue
   */
  Peer lastingLeader(boolean selfLeads) {
    for (Peer peer : members) {
      boolean reached = peer == self ? selfLeads && canStayLeader() : peer.trusted();
      if (peer.mayLead() && peer.stillLeads() && reached) {
        return peer;
      }
    }
    return null;
  }

  /** The process that enough others report as trusted, {@code preferred} first; or null. */
  Peer confirmed(Peer preferred, Optional<NodeId> leader) {
    if (preferred != null && isConfirmed(preferred, leader)) {
      return preferred;
    }
    for (Peer peer : members) {
      if (isConfirmed(peer, leader)) {
        return peer;
      }
    }
    return null;
  }

  private boolean isConfirmed(Peer peer, Optional<NodeId> leader) {
    if (!peer.mayLead()) {
      return false;
    }
    BitSet reports = those(other -> peer.id().equals(other.report()));
    if (reports.isEmpty()) {
      return false;
    }
    boolean leads = leader.equals(Optional.of(peer.id())) || peer.stillLeads();
    return elects(reports) || leads && support.keeps(ids(reports));
  }

  /**
   * Keeps the maximum of each epoch; ignores ids of other nodes and invalid numbers. A node that is
   * no member takes the epochs as they are, because the members never learn of its own.
   */
  void merge(Map<NodeId, Long> epochs) {
    boolean isMember = has(self);
    for (Map.Entry<NodeId, Long> entry : epochs.entrySet()) {
      Peer peer = find(entry.getKey());
      long epoch = entry.getValue();
      if (peer != null && epoch <= Peer.MAX_EPOCH) {
        peer.epoch(Math.max(epoch, isMember ? peer.epoch() : 0));
      }
    }
  }

  /** All epochs; without this process's own one unless {@code withSelf}. */
  SortedMap<NodeId, Long> epochs(boolean withSelf) {
    SortedMap<NodeId, Long> epochs = new TreeMap<>();
    for (Peer peer : members) {
      if (peer != self || withSelf) {
        epochs.put(peer.id(), peer.epoch());
      }
    }
    return epochs;
  }
}
