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
import io.synod.node.store.CheckResult.Reason;
import io.synod.node.store.StoreEvent.Admitted;
import io.synod.node.store.StoreEvent.Refused;
import io.synod.node.store.StoreEvent.Replaced;
import io.synod.peers.retransmission.Retransmission;
import io.synod.reconfig.rules.Suspension;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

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
final class NewStoreCheck {
  /** More peers than this must not be missing, so that {@link #isEnough} is quick. */
  private static final int MAX_UNMET = 4;
  /** No store has this incarnation, so as the first one of a member it confirms none. */
  private static final Incarnation UNKNOWN_STORE = Incarnation.FIRST_STORE;

  private final NodeContext context;
  private final QuorumSystem initialQuorums;
  private final boolean remembered;
  private final Supplier<Configuration> active;
  private final BooleanSupplier isVoter;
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
  private State state = State.NOT_ASKING;

  private enum State {
    /** Before the start; or no initial member; or restarted without its votes. */
    NOT_ASKING,
    ASKING,
    /** Enough peers have met this store first. */
    CONFIRMED,
    /** That is on disk, and the acceptor knows it. */
    PASSED,
    /** There was an earlier store. */
    REFUSED,
    /** Refused, and enough peers know it; see {@link Replaced}. */
    REPLACED
  }

  /**
   * Does nothing before {@link #start}.
   *
   * @param remembered whether peers still know the stores that they have met after a crash
   * @param isVoter whether the acceptor has a vote already
   */
  NewStoreCheck(
      NodeContext context, QuorumSystem initialQuorums, boolean remembered,
      Supplier<Configuration> active, BooleanSupplier isVoter, PeerNetwork network,
      Consumer<StoreEvent> events) {
    this.active = active;
    this.isVoter = isVoter;
    this.context = context;
    this.initialQuorums = initialQuorums;
    this.remembered = remembered;
    this.events = events;
    this.founding = new Founding(context, network, this::proceed);
    this.resend = new Retransmission(context.timers(), context.clock(), this::introduceAgain);
  }

  void recover(DurableRecord record) {
    if (record instanceof PeerStoreSeen m) {
      seenStores.put(m.node(), m.incarnation());
    } else if (record instanceof DurableRecord.StoreConfirmed) {
      state = State.CONFIRMED;
    } else if (record instanceof DurableRecord.Checkpoint c) {
      seenStores.putAll(c.seenStores());
      if (c.admitted()) {
        state = State.CONFIRMED;
      }
    }
  }

  /** After changes of members, all peers without memory may have restarted in turn. */
  void members(Configuration configuration) {
    earlier = earlier.or(() -> configuration.member(context.self()).map(Member::incarnation)
        .filter(named -> !remembered && !named.equals(Incarnation.FIRST_STORE)
            && !named.equals(context.incarnation())));
    if (!configuration.sameQuorums(context.initialConfiguration())) {
      founding.laterMemberExists();
    }
    giveUpIfNeedless();
  }

  /** Whether that era has no use for a first store of this node: it names this one, or none. */
  boolean isNeedlessIn(Configuration era) {
    return !Suspension.countsOn(era, context.self()) || remembered && era.member(context.self())
        .filter(self -> self.incarnation().equals(context.incarnation())).isPresent();
  }

  private void giveUpIfNeedless() {
    if (isWaiting() && isNeedlessIn(active.get())) {
      refuse(context.self(), UNKNOWN_STORE);
    }
  }

  CheckResult result() {
    return switch (state) {
      case PASSED -> CheckResult.PASSED;
      case CONFIRMED -> new CheckResult.Waiting(Reason.NOT_ON_DISK, new TreeSet<>());
      case ASKING -> new CheckResult.Waiting(whyAsking(), unmet());
      case NOT_ASKING, REFUSED, REPLACED -> new CheckResult.Refused(Reason.NOT_FIRST_STORE);
    };
  }

  private Reason whyAsking() {
    if (founding.isHeldBack()) {
      return Reason.BOOTSTRAP_FORBIDDEN;
    }
    return founding.isTooLate() ? Reason.CLUSTER_EXISTS : Reason.FOUNDING;
  }

  /** The acceptor has been told of {@link Admitted}. */
  void pass() {
    state = State.PASSED;
  }

  /** Whether this is the first store, even if that is not on disk yet. */
  boolean isAdmitted() {
    return state == State.CONFIRMED || state == State.PASSED;
  }

  private boolean isRefused() {
    return state == State.REFUSED || state == State.REPLACED;
  }

  /**
   * Whether this is a new store of an initial member that has not been confirmed by enough peers
   * yet.
   */
  boolean isWaiting() {
    return state == State.ASKING;
  }

  /** The other initial members that a new store still has to meet, if it waits for them. */
  private Set<NodeId> unmet() {
    Set<NodeId> unmet = new TreeSet<>();
    if (initialQuorums.acceptors().contains(context.self())) {
      unmet.addAll(initialQuorums.acceptors());
      unmet.removeAll(answered);
      unmet.remove(context.self());
    }
    return unmet;
  }

  Map<NodeId, Incarnation> seenStores() {
    return seenStores;
  }

  /** Starts to ask the peers, unless the store was admitted before a restart. */
  void start() {
    if (isAdmitted()) {
      events.accept(new Admitted());
    } else if (matters(context.self())) {
      founding.start();
      state = State.ASKING;
      introduce(initialQuorums.acceptors());
      giveUpIfNeedless();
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
    // A file that names only this node says nothing about the era 0 of a caller.
    boolean isShown = !era.equals(Era.ZERO) || active.get().members().size() > 1;
    if (isShown && isWaiting() && cannotBeFirst()
        && own.filter(member -> member.role() != Role.LEARNER
            && !member.incarnation().equals(context.incarnation())).isPresent()) {
      refuse(context.self(), UNKNOWN_STORE);
      replaceIfKnown();
    }
  }

  /** The cluster could not have begun without this member, and this store has met nobody. */
  private boolean cannotBeFirst() {
    Set<NodeId> others = new TreeSet<>(initialQuorums.acceptors());
    others.remove(context.self());
    return founding.isTooLate() && !initialQuorums.isWriteQuorum(others)
        && Collections.disjoint(seenStores.keySet(), context.initialConfiguration().ids());
  }

  /** A node that is no initial acceptor has data of the cluster. */
  void laterMemberExists() {
    founding.laterMemberExists();
  }

  private void proceed() {
    if (state == State.NOT_ASKING || founding.isListening()) {
      return;
    }
    early.forEach(this::meet);
    early.clear();
    if (!isRefused()) {
      settle();
    }
  }

  /**
   * A leader without a vote matters too, because after a loss of its store it might use a ballot
   * twice. A node that has joined without a list knows passive acceptors only from a later era.
   */
  private boolean matters(NodeId id) {
    return initialQuorums.acceptors().contains(id) || context.initialConfiguration().mayLead(id)
        || active.get().passive().stream().anyMatch(member -> member.id().equals(id)
            && member.incarnation().equals(Incarnation.FIRST_STORE));
  }

  private void introduce(Collection<NodeId> peers) {
    for (NodeId peer : peers) {
      if (!peer.equals(context.self())) {
        context.effects().sendNow(peer, new AnnounceStore(context.incarnation()));
        resend.start();
      }
    }
  }

  /** A founder that was removed may never answer. A later era can give this store its vote. */
  private void introduceAgain() {
    List<NodeId> awaited = initialQuorums.acceptors().stream()
        .filter(peer -> !peer.equals(context.self()) && !answered.contains(peer))
        .filter(peer -> !remembered || active.get().member(peer).isPresent()).toList();
    if (awaited.isEmpty()) {
      resend.stop();
    }
    introduce(awaited);
  }

  void onMessage(NodeId from, StoreCheckMessage message) {
    if (message instanceof AnnounceStore announceStore) {
      meet(from, announceStore);
    } else if (message instanceof KnownStore knownStore) {
      onAcknowledge(from, knownStore);
    } else if (message instanceof StoreLost gone) {
      onStoreLost(from, gone);
    } else {
      throw Invariant.broken("message %s of %s is of no known kind", message, from);
    }
  }

  /** Whether the next store of that peer would be recorded as its first. */
  boolean awaitsFirstStoreOf(NodeId peer) {
    return !seenStores.containsKey(peer) && !hasForgotten(peer);
  }

  /**
   * Whether this store cannot know which store of that initial member was the first, because it has
   * replaced the store that met it. It must not confirm any: after all other members have replaced
   * their disks, one after the other, an emptied member would vote again.
   */
  private boolean hasForgotten(NodeId peer) {
    // No era names a learner's store, so a new one in a running cluster counts as a replacement.
    boolean initial = isAdmitted() || active.get().member(context.self())
        .filter(self -> self.role() != Role.LEARNER || !founding.isTooLate())
        .filter(self -> self.incarnation().equals(Incarnation.FIRST_STORE)).isPresent();
    return remembered && !initial && !seenStores.containsKey(peer) && isProcess(peer);
  }

  private boolean isProcess(NodeId id) {
    return context.initialConfiguration().member(id).filter(Member::isProcess).isPresent();
  }

  /** Records the first store of that peer, and tells it which one that is. */
  void meet(NodeId from, AnnounceStore announceStore) {
    if (remembered && isProcess(from) && !Suspension.countsOn(active.get(), from)) {
      return; // a removed founder may return empty, and learns from the era that it need not ask
    } else if (hasForgotten(from)) { // perhaps only since the announcement has begun to wait
      context.effects().sendNow(from, new KnownStore(announceStore.incarnation(), UNKNOWN_STORE));
      return;
    } else if (!matters(from)) {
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
    if (!remembered && isAdmitted() && !known.equals(announceStore.incarnation())) {
      // The peer has forgotten this store as well, and must not accept a later one as the first.
      context.effects().sendAfterSync(from, new AnnounceStore(context.incarnation()));
    }
    context.effects().sendAfterSync(from, new KnownStore(announceStore.incarnation(), known));
  }

  private void onAcknowledge(NodeId from, KnownStore knownStore) {
    boolean mine = knownStore.asked().equals(context.incarnation());
    boolean over = isAdmitted() || state == State.REPLACED || isRefused() && remembered;
    if (over || !mine || !initialQuorums.acceptors().contains(from)) {
      return;
    }
    resend.answered();
    answered.add(from);
    // A store that an era has named needs no admission. An emptied peer would take it for the first
    // one, and this store would then do the same for that peer.
    boolean named = remembered && isVoter.getAsBoolean();
    Incarnation known = earlier.orElse(named ? UNKNOWN_STORE : knownStore.known());
    if (!known.equals(context.incarnation())) {
      refuse(from, known);
    } else if (!isRefused()) {
      confirmed.add(from);
      settle();
    }
    replaceIfKnown();
  }

  private void refuse(NodeId peer, Incarnation known) {
    if (!isRefused()) {
      state = State.REFUSED;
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
    if (isRefused() && !remembered && initialQuorums.isWriteQuorum(know)) {
      state = State.REPLACED;
      resend.stop();
      events.accept(new Replaced());
    }
  }

  /** No store that answers under that id from now on is the first one. */
  private void onStoreLost(NodeId from, StoreLost gone) {
    if (gone.lost().equals(Incarnation.FIRST_STORE) && !from.equals(context.self())) {
      seenStores.putIfAbsent(from, UNKNOWN_STORE);
    }
  }

  private void settle() {
    Set<NodeId> unmet = new TreeSet<>(initialQuorums.acceptors());
    unmet.removeAll(confirmed);
    unmet.remove(context.self());
    if (!isAdmitted() && !founding.isListening() && !cannotBeFirst()
        && (unmet.isEmpty() || remembered && isEnough(unmet))) {
      state = State.CONFIRMED;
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
