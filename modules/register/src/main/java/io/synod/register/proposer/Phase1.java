package io.synod.register.proposer;

import io.synod.api.effect.Effects;
import io.synod.api.event.RegisterEvent;
import io.synod.api.event.RegisterEvent.ReadEnded;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.NodeContext;
import io.synod.api.register.Phase1Outcome;
import io.synod.peers.retransmission.AskedPeers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Phase 1, read(k) (figures 5 and 12; phase 1 of PCon): sends READ to all acceptors and waits for
 * ackREAD of a read quorum, in each configuration whose acceptors may have voted. If n of the
 * ballot is new, this node's own acceptor is asked first: once its promise is on disk, this process
 * cannot use the same ballot again after a restart.
 */
final class Phase1 {
  private final NodeId self;
  private final Prepare request;
  private final RecoveredProcesses lost;
  private final boolean isNewNumber;
  private final Effects effects;
  private final AskedPeers asked;
  private final Consumer<RegisterEvent> events;
  private final List<Part> parts = new ArrayList<>();
  private final Set<NodeId> acceptors = new LinkedHashSet<>();
  private final Set<NodeId> left = new TreeSet<>();
  private final Map<Store, Promise> promises = new LinkedHashMap<>();
  /**
   * The promise of this node's own acceptor is on disk, whether or not its store has a vote in the
   * configurations that are read.
   */
  private boolean ownAnswered;

  /** Promises are counted by the store that gave them. */
  private record Store(NodeId id, Incarnation incarnation, boolean firstStore) {
    boolean votesIn(Part part) {
      return part.configuration().votes(id, incarnation, firstStore);
    }
  }

  private record Part(Configuration configuration, QuorumSystem quorums) {
    boolean isReadBy(Set<Store> stores) {
      Set<NodeId> counted = new TreeSet<>();
      for (Store store : stores) {
        if (store.votesIn(this)) {
          counted.add(store.id());
        }
      }
      return quorums.isReadQuorum(counted);
    }
  }

  /**
   * Creates a read; {@code lost} are the stores known to have lost their memory before it begins.
   * {@code isNewNumber} is true until this node's own acceptor has promised a ballot with the same
   * n.
   */
  Phase1(
      Prepare request, RecoveredProcesses lost, boolean isNewNumber,
      NodeContext context, Consumer<RegisterEvent> events) {
    this.self = context.self();
    this.request = request;
    this.lost = lost;
    this.isNewNumber = isNewNumber;
    this.effects = context.effects();
    this.asked = new AskedPeers(effects.links(), context.clock());
    this.events = events;
  }

  Ballot ballot() {
    return request.ballot();
  }

  /** Also requires a read quorum of this configuration. */
  void also(Configuration configuration, QuorumSystem quorums) {
    parts.add(new Part(configuration, quorums.excluding(lost.in(configuration))));
    acceptors.addAll(configuration.acceptors());
    acceptors.add(self); // its promise prevents this process from using the ballot again
  }

  /** These acceptors are not asked until another one does not answer. */
  void leave(Set<NodeId> reserve) {
    left.addAll(reserve);
  }

  /**
   * Called after a time without enough answers: asks the acceptors in reserve too. True if there
   * are any.
   */
  boolean called() {
    return !ownFirst() && !areAnswersUnderWay() && callReserve();
  }

  /** The acceptors in reserve are asked from now on. True if there are any. */
  boolean callReserve() {
    boolean any = !left.isEmpty();
    left.clear();
    return any;
  }

  /** Whether acceptors are in reserve, while one of these has not answered. */
  boolean awaitsAnyOf(Set<NodeId> nodes) {
    return !left.isEmpty()
        && nodes.stream().anyMatch(id -> acceptors.contains(id) && !answered(id));
  }

  private boolean areAnswersUnderWay() {
    List<NodeId> awaited =
        acceptors.stream().filter(id -> !answered(id) && !left.contains(id)).toList();
    return !awaited.isEmpty() && awaited.stream().allMatch(asked::isUnderWay);
  }

  private boolean ownFirst() {
    return isNewNumber && acceptors.contains(self) && !ownAnswered;
  }

  /** Sends the request to all acceptors that have not answered and may be asked. */
  void ask() {
    boolean ownFirst = ownFirst();
    acceptors.forEach(id -> {
      if (!answered(id) && !left.contains(id) && (!ownFirst || id.equals(self))) {
        asked.ask(id, () -> effects.sendNow(id, request));
      }
    });
  }

  private boolean hasVote(NodeId id) {
    return parts.stream().anyMatch(part -> part.configuration().acceptors().contains(id));
  }

  private boolean answered(NodeId id) {
    if (ownAnswered && id.equals(self) && !hasVote(id)) {
      return true;
    }
    for (Store store : promises.keySet()) {
      if (store.id().equals(id)) {
        return true;
      }
    }
    return false;
  }

  /** ackREAD. True if this promise completes the read. */
  boolean onPromise(NodeId from, Promise promise) {
    Store store = new Store(from, promise.incarnation(), promise.firstStore());
    boolean counts = parts.stream().anyMatch(store::votesIn);
    boolean complete = isComplete();
    boolean counted = counts && promises.putIfAbsent(store, promise) == null;
    if (from.equals(self) && isNewNumber && !ownAnswered) {
      ownAnswered = true;
      ask();
    }
    return counted && !complete && isComplete();
  }

  boolean isComplete() {
    return parts.stream().allMatch(part -> part.isReadBy(promises.keySet()));
  }

  void complete() {
    end(merge());
  }

  /** Whether a read that began now would need fewer answers. */
  boolean fewerSuffice(RecoveredProcesses now) {
    return parts.stream().anyMatch(
        part -> part.quorums().excluding(now.in(part.configuration())) != part.quorums());
  }

  void startOver() {
    end(new Phase1Outcome.Retry(ballot()));
  }

  void abort(Ballot higher) {
    end(new Phase1Outcome.Aborted(ballot(), higher));
  }

  private void end(Phase1Outcome outcome) {
    events.accept(new ReadEnded(outcome));
  }

  private Phase1Outcome.Committed merge() {
    return Phase1Outcome.Committed.of(
        ballot(), promises, store -> Optional.of(store.id()).filter(this::serves));
  }

  /**
   * Passive acceptors keep no log, so the proposer must fetch what they have deleted from another
   * member. An auxiliary process has one while it is about to get another role.
   */
  private boolean serves(NodeId id) {
    return parts.stream()
        .allMatch(part -> part.configuration().member(id).map(Member::isProcess).orElse(true));
  }
}
