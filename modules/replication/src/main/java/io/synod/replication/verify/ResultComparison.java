package io.synod.replication.verify;

import io.synod.api.message.ReplicationMessage.RequestResults;
import io.synod.api.message.ReplicationMessage.ResultList;
import io.synod.api.message.ReplicationMessage.ResultSum;
import io.synod.api.message.ReplicationMessage.ResultsMessage;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.liveness.FailureDetector;
import io.synod.replication.apply.ResultHashes;
import io.synod.replication.limits.ReplicationSettings;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Tells the other replicas the sum of the {@link ResultHashes}, and compares theirs. Nothing stops,
 * because the results of a correct program may differ. Loop thread only.
 */
final class ResultComparison {
  private final NodeContext context;
  private final ResultHashes own;
  private final Supplier<Collection<NodeId>> members;
  private final ComparisonSchedule states;
  private final long run;
  private final Map<NodeId, PeerResults> peers = new TreeMap<>();
  private Optional<ResultSum> reported = Optional.empty();

  ResultComparison(NodeContext context, ResultHashes own, Supplier<Collection<NodeId>> members,
      ComparisonSchedule states) {
    this.context = context;
    this.own = own;
    this.members = members;
    this.states = states;
    this.run = context.random().nextLong();
  }

  /** The log is replayed. Its results are nothing new, and the next sum includes them. */
  void start() {
    reported = Optional.of(sum());
  }

  private ResultSum sum() {
    return new ResultSum(run, own.origin(), own.last(), own.sumAt(own.last()).orElseThrow());
  }

  /** Called every second. Unless it {@code repeats} the last sum, it sends only a new one. */
  void report(boolean repeats) {
    peers.entrySet().removeIf(peer -> !isCompared(peer.getKey()) || peer.getValue().isOutdated());
    ResultSum sum = sum();
    if (repeats || !reported.equals(Optional.of(sum))) {
      reported = Optional.of(sum);
      members.get().stream().filter(this::isCompared)
          .forEach(peer -> context.effects().sendNow(peer, sum));
    }
    peers.forEach((id, peer) -> {
      peer.catchUp();
      search(id, peer);
    });
    own.shrink();
  }

  private boolean isCompared(NodeId peer) {
    return !peer.equals(context.self()) && members.get().contains(peer)
        && members.get().contains(context.self());
  }

  void onMessage(NodeId from, ResultsMessage message) {
    if (message instanceof RequestResults request) { // also of a leader that this node joins
      context.effects().sendNow(from, sum());
      context.effects().sendNow(from, own.after(request.after()));
      states.resultsDiffer(request.upTo());
    }
    if (!isCompared(from)) {
      return;
    }
    PeerResults peer = peers.get(from);
    if (message instanceof ResultSum sum) {
      if (peer == null || !peer.isContinuedBy(sum)) {
        peer = new PeerResults(own, sum);
        peers.put(from, peer);
        states.peerHasNewState();
      }
      peer.add(sum);
      search(from, peer);
    } else if (message instanceof ResultList list && peer != null && peer.search(list)) {
      search(from, peer);
      if (peer.question().isEmpty()) {
        context.log().warn(described(from).orElseThrow());
      }
    }
  }

  private void search(NodeId id, PeerResults peer) {
    peer.question().ifPresent(question -> {
      context.effects().sendNow(id, question);
      states.resultsDiffer(question.upTo());
    });
  }

  private Optional<String> described(NodeId peer) {
    return peers.get(peer).difference()
        .map(where -> "the results of " + context.self() + " and " + peer + " differ, " + where);
  }

  /** Begins to compare the results that are kept. */
  ResultAudit audit(NodeId peer, FailureDetector detector) {
    return new ResultAudit(context, detector, own, peer);
  }

  /** The peers that have had another result than this replica. */
  List<NodeId> differing() {
    return peers.keySet().stream().filter(id -> peers.get(id).difference().isPresent()).toList();
  }

  /** Lasts until one of the two replicas restarts, is rebuilt, or leaves. */
  Optional<String> warning() {
    return peers.keySet().stream().flatMap(peer -> described(peer).stream())
        .reduce((one, next) -> one + "; " + next)
        .map(all -> all + ". The state machine is not deterministic: see 'Compare the states' in"
            + " docs/operations.md. If its results and events may differ, set "
            + ReplicationSettings.VERIFY_RESULTS.key() + " = false");
  }
}
