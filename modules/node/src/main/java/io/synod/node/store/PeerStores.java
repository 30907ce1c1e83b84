package io.synod.node.store;

import io.synod.api.effect.Effects;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.BallotStarted;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.message.StoreCheckMessage.LogState;
import io.synod.api.model.Ballot;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.StoreMark;
import io.synod.api.model.StoreStart;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.PeerStore;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Remembers what the stores of other nodes have answered, so that an old copy of a store can be
 * recognized. The last start of each store is on disk. Later answers are in memory only, and are
 * written with the next checkpoint, because a force for each answer would take too long.
 */
final class PeerStores {
  /**
   * Several stores per node are kept, so that a node that was started with an empty directory by
   * mistake does not remove the entry of its real store.
   */
  private static final int MAX_PER_NODE = 4;

  private final Effects effects;
  private final Map<NodeId, Map<Incarnation, StoreMark>> marks = new TreeMap<>();

  PeerStores(Effects effects) {
    this.effects = effects;
  }

  void recover(DurableRecord record) {
    if (record instanceof PeerStore known) {
      put(known.node(), known.store(), known.mark());
    }
  }

  StoreMark mark(NodeId node, Incarnation store) {
    Map<Incarnation, StoreMark> stores = marks.get(node);
    return stores == null ? StoreMark.NONE : stores.getOrDefault(store, StoreMark.NONE);
  }

  /** Whether this node has dealt with that store, which it does only within its cluster. */
  boolean knows(NodeId node, Incarnation store) {
    return marks.containsKey(node) && marks.get(node).containsKey(store);
  }

  /** From now on this node {@link #knows} that store, which it has not done before. */
  void met(NodeId node, Incarnation store) {
    put(node, store, StoreMark.NONE);
    effects.persist(new PeerStore(node, store, StoreMark.NONE));
    effects.afterSync(() -> {}); // an idle auxiliary would not force it
  }

  private void put(NodeId node, Incarnation store, StoreMark mark) {
    Map<Incarnation, StoreMark> stores = marks.computeIfAbsent(node, n -> new LinkedHashMap<>());
    if (stores.put(store, mark) == null && stores.size() > MAX_PER_NODE) {
      stores.remove(stores.keySet().iterator().next());
    }
  }

  /**
   * The store has started. Its earlier answers are no longer needed, because {@link RestartCheck}
   * has compared them.
   */
  void started(NodeId node, Incarnation store, StoreStart start) {
    StoreMark mark = new StoreMark(start, Ballot.BOTTOM, InstanceId.NONE);
    put(node, store, mark);
    effects.persist(new PeerStore(node, store, mark));
  }

  /** An answer of an acceptor; everything in it was on disk there before it was sent. */
  void answered(NodeId from, Reply reply) {
    if (reply instanceof Accepted accepted) {
      answered(from, reply, accepted.upTo());
    } else if (reply instanceof Promise || reply instanceof BallotStarted) {
      answered(from, reply, InstanceId.NONE);
    }
  }

  /** The node has applied the log up to there with that store, and has it on disk. */
  void applied(NodeId from, LogState state) {
    StoreMark before = mark(from, state.store());
    if (before.start().equals(state.start())) {
      put(from, state.store(), before.with(Ballot.BOTTOM, state.applied().instance()));
    }
  }

  private void answered(NodeId from, Reply reply, InstanceId upTo) {
    StoreMark before = mark(from, reply.incarnation());
    StoreMark after = before.with(reply.ballot(), upTo);
    if (after != before) {
      put(from, reply.incarnation(), after);
    }
  }

  /** A checkpoint was persisted, so older records may be deleted: writes all entries again. */
  void checkpointed() {
    marks.forEach((node, stores) -> stores.forEach(
        (store, mark) -> effects.persist(new PeerStore(node, store, mark))));
  }
}
