package io.synod.node.store;

import io.synod.api.message.StoreCheckMessage;
import io.synod.api.message.StoreCheckMessage.AnnounceStore;
import io.synod.api.message.StoreCheckMessage.KnownStore;
import io.synod.api.message.StoreCheckMessage.StoreLost;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.PeerStoreSeen;
import io.synod.node.peers.PeerNetwork;
import io.synod.node.store.StoreEvent.Admitted;
import io.synod.node.store.StoreEvent.Refused;
import io.synod.node.store.StoreEvent.Replaced;
import io.synod.retransmission.Retransmission;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Determines whether this node's store is the first one under its id. An acceptor that has lost its
 * store must not vote: its new store would answer without knowing the old promises. Therefore a new
 * store announces itself, and each peer durably records the first store that it has met under an
 * id.
 *
 * <p>The acceptor may vote when enough peers have met this store first. Other peers may lose their
 * stores too, and then they forget what they have met. So "enough" means: in each write quorum
 * without this node, more than half have met this store first. As long as one write quorum keeps
 * its stores, one of its members would have had to meet two stores of the same id first, so at most
 * one of them votes. If peers forget their records in each crash, all of them must confirm the
 * store: any peer that never crashes knows which store was first.
 */
public final class StoreAdmission {
  /** More peers than this must not be missing, so that {@link #isEnough} is quick. */
  private static final int MAX_UNMET = 4;

  private final NodeContext context;
  private final QuorumSystem initialQuorums;
  private final boolean remembered;
  private final Consumer<StoreEvent> events;
  private final Retransmission resend;
  private final Founding founding;
  /** Announcements that have arrived while this store listened for an existing cluster. */
  private final Map<NodeId, AnnounceStore> early = new TreeMap<>();
  private final Map<NodeId, Incarnation> seenStores = new TreeMap<>();
  private final Set<NodeId> answered = new LinkedHashSet<>();
  private final Set<NodeId> confirmed = new LinkedHashSet<>();
  /** Another store that a configuration has named for this node, and that is therefore older. */
  private Optional<Incarnation> earlier = Optional.empty();
  private boolean asking;
  private boolean admitted;
  private boolean refused;
  private boolean replaced;

  /**
   * {@code remembered} says whether peers still know the stores that they have met after a crash.
   */
  StoreAdmission(
      NodeContext context, QuorumSystem initialQuorums, boolean remembered, PeerNetwork network,
      Consumer<StoreEvent> events) {
    this.context = context;
    this.initialQuorums = initialQuorums;
    this.remembered = remembered;
    this.events = events;
    this.founding = new Founding(context, network, this::proceed);
    this.resend = new Retransmission(context.timers(), context.clock(), this::introduce);
  }

  void recover(DurableRecord record) {
    if (record instanceof PeerStoreSeen m) {
      seenStores.put(m.node(), m.incarnation());
    } else if (record instanceof DurableRecord.StoreConfirmed) {
      admitted = true;
    } else if (record instanceof DurableRecord.Checkpoint c) {
      seenStores.putAll(c.seenStores());
      admitted |= c.admitted();
    }
  }

  /** After changes of members, all peers without memory may have restarted in turn. */
  void members(Configuration configuration) {
    earlier = earlier.or(() -> configuration.member(context.self()).map(Member::incarnation)
        .filter(named -> !remembered && !named.equals(Incarnation.FIRST_STORE)
            && !named.equals(context.incarnation())));
  }

  public boolean isAdmitted() {
    return admitted;
  }

  /**
   * Whether this is a new store of an initial member that has not been confirmed by enough peers
   * yet.
   */
  public boolean isWaiting() {
    return asking && !admitted && !refused && !replaced;
  }

  /** The other initial members that a new store still has to meet, if it waits for them. */
  public Set<NodeId> unmet() {
    Set<NodeId> unmet = new TreeSet<>();
    if (!admitted && !refused && initialQuorums.acceptors().contains(context.self())) {
      unmet.addAll(initialQuorums.acceptors());
      unmet.removeAll(answered);
      unmet.remove(context.self());
    }
    return unmet;
  }

  public Map<NodeId, Incarnation> seenStores() {
    return seenStores;
  }

  /** Starts to ask the peers, unless the store was admitted before a restart. */
  void start() {
    if (admitted) {
      events.accept(new Admitted());
    } else if (matters(context.self())) {
      founding.start();
      asking = true;
      introduce();
      proceed();
    }
  }

  /**
   * That node, which may be this one, knows that era and that much of a log.
   *
   * @param own how that era names this node, if it does and this node knows it
   */
  void clusterExists(NodeId node, Era era, InstanceId decided, Optional<Member> own) {
    founding.exists(node, era, decided);
    if (isLate() && cannotBeFirst() && own.filter(member -> member.role() != Role.LEARNER
        && !member.incarnation().equals(context.incarnation())).isPresent()) {
      refuse(context.self(), Incarnation.FIRST_STORE);
      replaceIfKnown();
    }
  }

  /** The cluster could not have begun without this member, and this store has met nobody. */
  private boolean cannotBeFirst() {
    Set<NodeId> others = new TreeSet<>(initialQuorums.acceptors());
    others.remove(context.self());
    return founding.isTooLate() && seenStores.isEmpty() && !initialQuorums.isWriteQuorum(others);
  }

  /** Why a store that {@link #isWaiting} founds no cluster, if an operator has forbidden it. */
  public Optional<String> obstacle() {
    return founding.obstacle().filter(why -> isWaiting());
  }

  /** Whether this store waits, although other nodes than the initial acceptors have data. */
  public boolean isLate() {
    return isWaiting() && founding.isTooLate();
  }

  private void proceed() {
    if (!asking || founding.isListening()) {
      return;
    }
    early.forEach(this::onIntroduce);
    early.clear();
    if (!refused) {
      settle();
    }
  }

  /**
   * A leader without a vote matters too, because after a loss of its store it might use a ballot
   * twice.
   */
  private boolean matters(NodeId id) {
    return initialQuorums.acceptors().contains(id)
        || context.initialConfiguration().mayLead(id);
  }

  private void introduce() {
    for (NodeId peer : initialQuorums.acceptors()) {
      if (!peer.equals(context.self()) && !answered.contains(peer)) {
        context.effects().sendNow(peer, new AnnounceStore(context.incarnation()));
        resend.start();
      }
    }
  }

  void onMessage(NodeId from, StoreCheckMessage message) {
    if (message instanceof AnnounceStore announceStore) {
      onIntroduce(from, announceStore);
    } else if (message instanceof KnownStore knownStore) {
      onAcknowledge(from, knownStore);
    } else if (message instanceof StoreLost gone) {
      onStoreLost(from, gone);
    } else {
      throw Invariant.broken("message %s of %s is of no known kind", message, from);
    }
  }

  /**
   * Whether this store cannot know which store of that initial member was the first, because it has
   * replaced the store that met it. It must not confirm any: after all other members have replaced
   * their disks, one after the other, an emptied member would vote again.
   */
  boolean hasForgotten(NodeId peer, Configuration active) {
    boolean initial = admitted || active.member(context.self())
        .filter(self -> self.incarnation().equals(Incarnation.FIRST_STORE)).isPresent();
    return remembered && !initial && !seenStores.containsKey(peer) && isProcess(peer);
  }

  private boolean isProcess(NodeId id) {
    return context.initialConfiguration().member(id).filter(Member::isProcess).isPresent();
  }

  private void onIntroduce(NodeId from, AnnounceStore announceStore) {
    if (!matters(from)) {
      return;
    } else if (isWaiting() && !seenStores.containsKey(from) && isProcess(from)) {
      // This store may have replaced the one that met the sender's first store.
      if (founding.isListening()) {
        early.put(from, announceStore);
        return;
      } else if (founding.isTooLate() && earlier.isEmpty()) {
        return;
      }
    }
    Incarnation known = seenStores.putIfAbsent(from, announceStore.incarnation());
    if (known == null) {
      known = announceStore.incarnation();
      context.effects().persist(new PeerStoreSeen(from, known));
    }
    if (!remembered && admitted && !known.equals(announceStore.incarnation())) {
      // The peer has forgotten this store as well, and must not accept a later one as the first.
      context.effects().sendAfterSync(from, new AnnounceStore(context.incarnation()));
    }
    context.effects().sendAfterSync(from, new KnownStore(announceStore.incarnation(), known));
  }

  private void onAcknowledge(NodeId from, KnownStore knownStore) {
    boolean mine = knownStore.asked().equals(context.incarnation());
    boolean over = admitted || replaced || refused && remembered;
    if (over || !mine || !initialQuorums.acceptors().contains(from)) {
      return;
    }
    resend.answered();
    answered.add(from);
    Incarnation known = earlier.orElse(knownStore.known());
    if (!known.equals(context.incarnation())) {
      refuse(from, known);
    } else if (!refused) {
      confirmed.add(from);
      settle();
    }
    replaceIfKnown();
  }

  private void refuse(NodeId peer, Incarnation known) {
    if (!refused) {
      refused = true;
      events.accept(new Refused(peer, known));
    }
    if (remembered) {
      resend.stop();
    }
  }

  /** At least one node of a write quorum, apart from this one, never crashes. */
  private void replaceIfKnown() {
    Set<NodeId> know = new TreeSet<>(answered);
    know.add(context.self());
    if (refused && !remembered && initialQuorums.isWriteQuorum(know)) {
      replaced = true;
      resend.stop();
      events.accept(new Replaced());
    }
  }

  /** No store that answers under that id from now on is the first one. */
  private void onStoreLost(NodeId from, StoreLost gone) {
    if (gone.lost().equals(Incarnation.FIRST_STORE) && !from.equals(context.self())) {
      seenStores.putIfAbsent(from, Incarnation.FIRST_STORE);
    }
  }

  private void settle() {
    Set<NodeId> unmet = new TreeSet<>(initialQuorums.acceptors());
    unmet.removeAll(confirmed);
    unmet.remove(context.self());
    if (!admitted && !founding.isListening() && !cannotBeFirst()
        && (unmet.isEmpty() || remembered && isEnough(unmet))) {
      admitted = true;
      resend.stop();
      context.effects().persist(new DurableRecord.StoreConfirmed());
      context.effects().afterSync(() -> events.accept(new Admitted()));
    }
  }

  /**
   * Whether the peers that have confirmed the store are enough without the {@code unmet} ones. In a
   * write quorum without this node, at least half are unmet exactly if the unmet peers and as many
   * confirmed ones are a write quorum.
   */
  private boolean isEnough(Set<NodeId> unmet) {
    Set<NodeId> reached = new TreeSet<>(confirmed);
    reached.add(context.self());
    Set<NodeId> others = new TreeSet<>(unmet);
    others.add(context.self());
    return initialQuorums.isWriteQuorum(reached) && !initialQuorums.isWriteQuorum(others)
        && unmet.size() <= MAX_UNMET
        && !isQuorumWith(unmet, List.copyOf(confirmed), unmet.size());
  }

  /** Whether {@code those} and at most {@code more} of the {@code others} are a write quorum. */
  private boolean isQuorumWith(Set<NodeId> those, List<NodeId> others, int more) {
    if (initialQuorums.isWriteQuorum(those)) {
      return true;
    }
    for (int i = 0; more > 0 && i < others.size(); i++) {
      Set<NodeId> larger = new TreeSet<>(those);
      larger.add(others.get(i));
      if (isQuorumWith(larger, others.subList(i + 1, others.size()), more - 1)) {
        return true;
      }
    }
    return false;
  }
}
