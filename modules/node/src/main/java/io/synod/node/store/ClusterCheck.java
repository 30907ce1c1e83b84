package io.synod.node.store;

import io.synod.api.message.Labeled;
import io.synod.api.message.Message;
import io.synod.api.message.StoreCheckMessage.AnnounceCluster;
import io.synod.api.message.StoreCheckMessage.LogState;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.PassiveAcceptors;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.StoredSetting;
import io.synod.node.peers.PeerNetwork;
import io.synod.peers.timing.TimerKind;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Keeps the id of the cluster, and lets in only the messages of this cluster. No other part of a
 * node sees a message before this one. docs/protocol.md says why that is safe.
 *
 * <pre>
 * id of this node   of the sender   the message is taken
 * known             the same        always
 * known             another         never
 * any               none            if the sender's store is recognized ({@link Recognition})
 * none              known           if the message itself is recognized; the node adopts the id
 * </pre>
 */
public final class ClusterCheck {
  /** The key of the record with the id. */
  static final String STORED_AS = "synod.cluster-id";

  private final ConfigurationSource configurations;
  private final NodeContext context;
  private final Supplier<ClusterId> inLog;
  private final Recognition recognition;
  private final LogComparison logs;
  private final Strangers strangers;
  private final PeerNetwork network;
  private final PassiveAcceptors passives;
  /** The nodes that have got an answer from this class in the current second. */
  private final Set<NodeId> answered = new TreeSet<>();
  private ClusterId own = ClusterId.NONE;
  private boolean announced;

  ClusterCheck(NodeContext context, ConfigurationSource configurations, Supplier<ClusterId> inLog,
      Recognition recognition, LogComparison logs, Strangers strangers, PeerNetwork network,
      PassiveAcceptors passives) {
    this.configurations = configurations;
    this.context = context;
    this.inLog = inLog;
    this.recognition = recognition;
    this.logs = logs;
    this.strangers = strangers;
    this.network = network;
    this.passives = passives;
  }

  void recover(DurableRecord record) {
    if (record instanceof StoredSetting stored && stored.key().equals(STORED_AS)) {
      own = ClusterId.parse(stored.value());
    }
  }

  /** All records are replayed. A store that has only heard of a cluster is not bound to it. */
  public void recovered() {
    if (own.isKnown() && recognition.isEmpty()) {
      own = ClusterId.NONE;
      persist();
    }
    publish();
  }

  public ClusterId id() {
    return own;
  }

  /** Whether the rest of the node may handle this message of another process. */
  public boolean admits(NodeId from, Message received) {
    if (network.keepsStrangersOut()) {
      return true;
    }
    Message message = Labeled.contentOf(received);
    ClusterId theirs = message instanceof AnnounceCluster announcement ? announcement.cluster()
        : received instanceof Labeled labeled ? labeled.cluster() : own;
    boolean belongs = theirs.isKnown() ? isOwn(from, theirs, message)
        : recognition.takes(from, message, !own.isKnown());
    if (belongs) {
      strangers.belongs(from);
    } else {
      strangers.refused(from, theirs, own, message);
    }
    if (!(own.isKnown() && own.equals(theirs)) && !(message instanceof AnnounceCluster)) {
      answer(from, theirs, message, belongs);
    }
    return belongs;
  }

  private boolean isOwn(NodeId from, ClusterId theirs, Message message) {
    if (!own.isKnown() && (inLog.get().isKnown() ? inLog.get().equals(theirs)
        : recognition.provesId(from, message))) {
      adopt(theirs);
      recognition.tookIdOf(from);
    }
    if (!(message instanceof AnnounceCluster)) { // messages without the id may follow that one
      recognition.forget(from);
    }
    return own.equals(theirs);
  }

  /** Gives the sender what it needs to recognize this node, or to see that it is a stranger. */
  private void answer(NodeId to, ClusterId theirs, Message message, boolean belongs) {
    if (own.isKnown()) {
      if (answered.add(to) || message instanceof LogState && !theirs.isKnown()) {
        announce(to, own);
      }
    } else if (message instanceof LogState state && state.answer()) {
      answered.add(to);
      logs.showDigest(to, state);
    } else if (!belongs && answered.add(to)) {
      logs.ask(to);
    }
  }

  private void announce(NodeId to, ClusterId id) {
    context.effects().sendNow(to, new AnnounceCluster(
        id, context.incarnation(), recognition.storeOf(to).orElse(Incarnation.PRESENT)));
  }

  /**
   * Whether the state of this log would make that node take this store for an empty one. Without an
   * id, it would then accept this node for good, even as one of another cluster.
   */
  boolean wouldMislead(NodeId peer) {
    return !own.isKnown() && !network.keepsStrangersOut() && recognition.hasUnappliedLog()
        && recognition.storeOf(peer).isEmpty();
  }

  /** Whether an answer to that node may be waiting to be sent. */
  public boolean answers(NodeId id) {
    return answered.contains(id);
  }

  /**
   * Adopts the id of the log. The members hear of it a turn earlier, because they would drop the
   * labeled messages that are ahead of the announcement.
   */
  public void endOfTurn() {
    if (!own.isKnown()) {
      recognition.remember();
    }
    ClusterId decided = inLog.get();
    if (own.contradicts(decided)) {
      throw StoreRefusedException.otherCluster(context.self(), own, decided);
    } else if (own.isKnown() || !decided.isKnown() || announced) {
      return;
    }
    announced = true;
    if (network.keepsStrangersOut()) {
      adopt(decided);
    } else {
      configurations.activeConfiguration().members().stream()
          .filter(member -> member.isProcess() && !member.id().equals(context.self()))
          .forEach(member -> announce(member.id(), decided));
      TimerKind.DEADLINE.after(context.timers(), 0, () -> adopt(decided));
    }
  }

  private void adopt(ClusterId id) {
    if (!own.isKnown()) {
      own = id;
      persist();
      publish();
    }
  }

  private void persist() {
    context.effects().persist(new StoredSetting(STORED_AS, own.toString()));
  }

  private void publish() {
    network.label(own);
    passives.cluster(own, recognition.namedStores());
  }

  /** Called every second. */
  public void check() {
    answered.clear();
    strangers.check();
    if (!configurations.activeConfiguration().passive().isEmpty()) {
      publish();
    }
  }

  void checkpointed() {
    if (own.isKnown()) {
      persist();
    }
  }
}
