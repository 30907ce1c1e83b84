package io.synod.node.store;

import io.synod.api.message.BroadcastMessage.Decisions;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.BroadcastMessage.SnapshotChunk;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage.ConfigurationActive;
import io.synod.api.message.RegisterMessage;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.message.StoreCheckMessage.AnnounceCluster;
import io.synod.api.message.StoreCheckMessage.AnnounceStore;
import io.synod.api.message.StoreCheckMessage.KnownStore;
import io.synod.api.message.StoreCheckMessage.LogState;
import io.synod.api.message.StoreCheckMessage.RecordStart;
import io.synod.api.message.StoreCheckMessage.RequestMark;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.LogPoint;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.reconfig.rules.Suspension;
import io.synod.replication.log.LogDigests;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds out whether a peer is of this cluster while one of the two does not know the id. It is if
 * one has met the other's store before, or if their logs have the same digest. Logs that cannot be
 * compared prove nothing.
 */
final class Recognition {
  private final NodeContext context;
  private final StoreContents contents;
  private final LogDigests log;
  private final PeerStores stores;
  private final NewStoreCheck newStore;
  /**
   * The peers of this cluster, each with the store that it has shown last.
   * {@link Incarnation#PRESENT} stands for the one that it shows next.
   */
  private final Map<NodeId, Incarnation> recognized = new TreeMap<>();
  /** The end of a peer's log that this one has not reached. Under load it never has the latest. */
  private final Map<NodeId, LogState> ahead = new TreeMap<>();
  /** The peer from which an empty store has taken something last. */
  private Optional<NodeId> source = Optional.empty();

  Recognition(NodeContext context, StoreContents contents, LogDigests log, PeerStores stores,
      NewStoreCheck newStore) {
    this.context = context;
    this.contents = contents;
    this.log = log;
    this.stores = stores;
    this.newStore = newStore;
  }

  /** Whether the own store has nothing of any cluster, so that it may join any. */
  boolean isEmpty() {
    return !newStore.isAdmitted() && contents.isBlank();
  }

  /** Whether this replica has applied nothing of its log, as right after a start. */
  boolean hasUnappliedLog() {
    return log.last().equals(LogPoint.EMPTY)
        && !contents.broadcast().decided().equals(InstanceId.NONE)
        && contents.configurations().learners().contains(context.self());
  }

  /**
   * Whether this very message proves that the id of its sender is the own one. To have met its
   * store is not enough: it may have been empty then, and have joined another cluster since.
   */
  boolean provesId(NodeId from, Message message) {
    return isEmpty() || showsOwnData(from, message)
        || storeIn(message).filter(namedStores()::contains).isPresent();
  }

  /**
   * Whether to take a message without an id. The verdict on the sender lasts until one of its
   * messages names another store.
   *
   * @param withoutIds whether this node has no id either. The sender then cannot be told one, so it
   *     is enough that its log is empty, or is that of a release without digests
   */
  boolean takes(NodeId from, Message message, boolean withoutIds) {
    boolean joins = withoutIds && isEmpty();
    if (withoutIds && !joins) {
      source.ifPresent(peer -> recognized.putIfAbsent(peer, Incarnation.PRESENT));
      source = Optional.empty();
    }
    Optional<Incarnation> store = storeIn(message);
    boolean proven = store.filter(its -> hasMet(from, its)).isPresent()
        || showsOwnData(from, message) || withoutIds && (hasNoOtherData(message)
            || Incarnation.PRESENT.equals(recognized.get(from)));
    if (store.isPresent()) {
      recognized.compute(from, (peer, before) -> proven ? store.get() : null);
    } else if (proven && withoutIds) {
      recognized.putIfAbsent(from, Incarnation.PRESENT);
    }
    if (joins && mayFillStore(message)) {
      source = Optional.of(from);
    }
    // Two clusters may call an empty store. If it recorded both, it would connect them.
    return proven || recognized.containsKey(from) || joins && !(message instanceof RecordStart);
  }

  /** After a restart, an auxiliary has no log by which it could recognize its peers again. */
  void remember() {
    recognized.forEach((peer, store) -> {
      if (store.isStore() && !stores.knows(peer, store) && !isEmpty()
          && !namedStores().contains(store)) {
        stores.met(peer, store);
      }
    });
  }

  private static boolean mayFillStore(Message message) {
    return message instanceof ConfigurationActive || message instanceof KnownStore
        || message instanceof StartBallot || message instanceof Decisions
        || message instanceof SnapshotChunk;
  }

  /** The store of that peer, if the last one that it has shown is of this cluster. */
  Optional<Incarnation> storeOf(NodeId peer) {
    return Optional.ofNullable(recognized.get(peer));
  }

  /** With the id of an existing cluster, a second one could never be told from it. */
  void tookIdOf(NodeId peer) {
    if (isEmpty() && !context.initialConfiguration().acceptors().contains(peer)) {
      newStore.laterMemberExists();
    }
  }

  /** That peer knows the id now. A later message without it may come from another store. */
  void forget(NodeId peer) {
    recognized.remove(peer);
  }

  /** The stores that have founded this cluster, or that one of its configurations names. */
  List<Incarnation> namedStores() {
    return Stream.concat(newStore.seenStores().values().stream().filter(Incarnation::isStore),
        contents.configurations().eras().configurations().values().stream()
            .flatMap(era -> era.members().stream())
            .filter(Suspension::namesRealStore).map(Member::incarnation)).toList();
  }

  private boolean hasMet(NodeId peer, Incarnation store) {
    return store.equals(recognized.get(peer)) || stores.knows(peer, store)
        || namedStores().contains(store);
  }

  private boolean showsOwnData(NodeId from, Message message) {
    Incarnation own = context.incarnation();
    if (message instanceof LogState state) {
      LogState earlier = ahead.remove(from);
      LogState oldest = earlier != null && earlier.store().equals(state.store()) ? earlier : state;
      if (log.last().instance().before(oldest.applied().instance())) {
        ahead.put(from, oldest);
      }
      return isInLog(oldest.applied()) || isInLog(state.applied());
    } else if (message instanceof ConfigurationActive active) {
      return active.configuration().members().stream().map(Member::incarnation)
          .anyMatch(named -> named.equals(own) || namedStores().contains(named));
    }
    return message instanceof AnnounceCluster announced && announced.recognized().equals(own);
  }

  private boolean isInLog(LogPoint point) {
    return !point.equals(LogPoint.EMPTY) && log.knows(point.instance())
        && log.at(point.instance()).equals(point) && LogDigests.dependsOnLog(point.digest());
  }

  private boolean hasNoOtherData(Message message) {
    if (message instanceof LogState state) {
      return state.applied().equals(LogPoint.EMPTY)
          || log.knows(state.applied().instance()) && log.has(state.applied());
    }
    return message instanceof NodeProgress progress && progress.decided().equals(InstanceId.NONE);
  }

  private static Optional<Incarnation> storeIn(Message message) {
    if (message instanceof NodeProgress m) {
      return Optional.of(m.incarnation());
    } else if (message instanceof RegisterMessage.Reply m) {
      return Optional.of(m.incarnation());
    } else if (message instanceof LogState m) {
      return Optional.of(m.store());
    } else if (message instanceof RequestMark m) {
      return Optional.of(m.store());
    } else if (message instanceof AnnounceStore m) {
      return Optional.of(m.incarnation());
    }
    return message instanceof AnnounceCluster m ? Optional.of(m.store()) : Optional.empty();
  }
}
