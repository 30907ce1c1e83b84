package io.synod.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.effect.Effects;
import io.synod.api.event.ConfigurationActivated;
import io.synod.api.event.ConsensusEvent;
import io.synod.api.event.ConsensusEvent.DecisionsMissing;
import io.synod.api.event.LayerEventQueue;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.message.RegisterMessage.Request;
import io.synod.api.model.Ballot;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.storage.DurableRecord;
import io.synod.register.PaxosAcceptor;
import io.synod.register.proposer.QuorumRegister;
import java.util.ArrayList;
import java.util.List;

/** One node: passes messages on like a real one, and counts message delays and forces. */
final class WorldNode implements Effects {
  private final NodeId id;
  private final Incarnation store;
  private final World world;
  private final ConfigurationSource configurations;
  private final LayerEventQueue events = new LayerEventQueue();
  private final PaxosAcceptor acceptor;
  private final QuorumRegister register;
  private final Proposer proposer;
  private final List<Value> decided = new ArrayList<>();
  private final List<Ballot> deposedBy = new ArrayList<>();
  private final List<DurableRecord> persisted = new ArrayList<>();
  private int delays;
  private int forces;
  private int persistedInTurn;
  private long confirmed;

  /** {@code firstStore}: with the first store of its id. */
  WorldNode(NodeId id, ConsensusMode mode, World world, boolean firstStore) {
    int number = id.name().charAt(1) - '0';
    this.id = id;
    this.store = new Incarnation(firstStore ? number : 10 + number);
    this.world = world;
    Layers layers = world.layers();
    NodeContext context = world.context(id, store, this);
    this.configurations = layers.authority().apply(context);
    this.acceptor = new PaxosAcceptor(context, configurations, layers.kind());
    this.register = new QuorumRegister(context, layers.quorums());
    this.proposer = new Proposer(id, store, register,
        configurations, mode);
    acceptor.confirmFirstStore(firstStore);
    register.onEvent(events.to(proposer::handle));
    proposer.onEvent(events.to(this::handle));
  }

  ConfigurationSource configurations() {
    return configurations;
  }

  NodeId id() {
    return id;
  }

  Incarnation store() {
    return store;
  }

  Proposer proposer() {
    return proposer;
  }

  QuorumRegister register() {
    return register;
  }

  /** Learns and stores the decisions of that node. */
  void learnFrom(WorldNode other) {
    for (Value value : other.decided.subList(decided.size(), other.decided.size())) {
      decided.add(value);
      configurations.decided(value);
    }
    acceptor.discardVotesUpTo(InstanceId.of(decided.size()));
  }

  Ballot promised() {
    return acceptor.promised();
  }

  /** What this node knows to be decided, from instance 1 on. */
  List<Value> decided() {
    return decided;
  }

  List<Ballot> deposedBy() {
    return deposedBy;
  }

  /** All records so far. */
  List<DurableRecord> persisted() {
    return persisted;
  }

  /** The last request for a confirmation of its leadership that was answered. */
  long confirmed() {
    return confirmed;
  }

  /** Messages between nodes, one after the other, that led to its latest turn. */
  int delays() {
    return delays;
  }

  /** Forced writes, one after the other, that led to its latest turn. */
  int forces() {
    return forces;
  }

  void lead() {
    proposer.lead(InstanceId.of(decided.size() + 1L));
  }

  void turn(List<World.Sent> taken) {
    delays = 0;
    forces = 0;
    persistedInTurn = 0;
    for (World.Sent sent : taken) {
      delays = Math.max(delays, sent.delays());
      forces = Math.max(forces, sent.forces());
    }
    for (World.Sent sent : taken) {
      if (sent.message() instanceof Request request) {
        acceptor.onRequest(sent.from(), request);
        proposer.onBallotSeen(acceptor.promised());
      } else {
        register.onReply(sent.from(), (Reply) sent.message());
      }
    }
    events.dispatch();
    proposer.flush();
  }

  @Override
  public void persist(DurableRecord record) {
    persisted.add(record);
    persistedInTurn = 1;
  }

  @Override
  public void sendAfterSync(NodeId to, Message message) {
    emit(to, message, forces + persistedInTurn);
  }

  @Override
  public void sendNow(NodeId to, Message message) {
    emit(to, message, forces);
  }

  private void emit(NodeId to, Message message, int afterForces) {
    int hop = to.equals(id) ? 0 : 1;
    world.send(new World.Sent(id, to, message, delays + hop, afterForces));
  }

  @Override
  public void afterSync(Runnable then) {
    then.run();
  }

  @Override
  public void dropBeforeCheckpoint() {
    throw new AssertionError("the proposer takes no snapshots");
  }

  private void handle(ConsensusEvent event) {
    if (event instanceof ConsensusEvent.Decided e) {
      assertThat(e.first().number()).as("in order, without gaps").isEqualTo(decided.size() + 1L);
      decided.addAll(e.values());
      e.values().forEach(configurations::decided);
      proposer.resume();
    } else if (event instanceof ConsensusEvent.LeadershipConfirmed e) {
      confirmed = e.upTo();
    } else if (event instanceof ConfigurationActivated) {
      proposer.resume();
    } else if (event instanceof ConsensusEvent.Deposed e) {
      deposedBy.add(e.higher());
    } else if (event instanceof DecisionsMissing) {
      throw new AssertionError("no acceptor here ever drops a vote");
    }
  }
}
