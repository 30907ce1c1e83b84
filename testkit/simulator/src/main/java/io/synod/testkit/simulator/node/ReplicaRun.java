package io.synod.testkit.simulator.node;

import io.synod.api.effect.MessageHandler;
import io.synod.api.message.Labeled;
import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.MessageCodec;
import io.synod.serving.gateway.ClientGateway;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.NodeInputs;
import io.synod.testkit.simulator.NodeProcess;
import io.synod.testkit.simulator.PassiveAcceptorDriver;
import io.synod.testkit.simulator.PassiveProxies;
import io.synod.testkit.simulator.disk.RecordDisk;
import io.synod.testkit.simulator.machine.MachineWithFiles;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors;
import io.synod.testkit.simulator.world.EventSimulator;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * One start of a replica, whether it is a node or runs in a host: its parts, its recovery, and the
 * end of its turns. Its owner has the loop and the network, and decides what a failure stops.
 */
public final class ReplicaRun {
  private final NodeRun run;
  private final Observer observer;
  private final SimulatedEffects effects;
  private final Consumer<Runnable> turns;
  private Optional<ClientGateway> gateway = Optional.empty();

  /** The next three fields are null until the replica is put together. */
  private SnapshotDriver snapshots;
  private PassiveAcceptorDriver passives;
  private NodeProcess process;

  /** {@code turns} runs a task on the loop of the replica. */
  public ReplicaRun(NodeRun run, RecordDisk journal, MessageCodec codec, Observer observer,
      SimulatedEffects.Outlet outlet, Consumer<Runnable> turns) {
    this.run = run;
    this.observer = observer;
    this.effects = new SimulatedEffects(run, journal, codec, observer, outlet);
    this.turns = turns;
  }

  /** Opens the snapshots of a replica whose state is in the heap. */
  public void openSnapshots(SnapshotDriver.Site site) {
    snapshots = SnapshotDriver.inHeap(site);
  }

  /** Opens the files of a replica whose state is on disk. Returns the state machine to use. */
  public StateMachine openFiles(SnapshotDriver.Site site, DiskParts parts, MachineWithFiles machine)
      throws IOException {
    DiskStateMachine state = parts.machine().apply(machine);
    snapshots = SnapshotDriver.onDisk(site, parts.volume(), state);
    return state;
  }

  /**
   * What the replica's layers are made from, once its snapshots are open.
   *
   * @param isAlive whether this start still runs
   */
  public NodeInputs inputs(NodeContext context, StateMachine machine, CompareAndSetRegister master,
      SimulatedPassiveAcceptors acceptors, BooleanSupplier isAlive) {
    passives = PassiveProxies.create(
        acceptors, run, isAlive, (from, message) -> turns.accept(() -> take(from, message)));
    return new NodeInputs(run, context, snapshots, machine, observer, master, passives);
  }

  /** Sets the process that was made from {@link #inputs}. */
  public void runs(NodeProcess made) {
    process = made;
  }

  /** Opens the gateway for clients. Only a replica with a log has one. */
  public ClientGateway serveClients(SimulatedReplica replica, EventSimulator simulator) {
    gateway = Optional.of(GatewayLoop.gateway(
        replica, process.machine(), turns, simulator.stream("gateway " + run)));
    return gateway.get();
  }

  /** Replays one record, and returns it. */
  public DurableRecord recover(long position, ByteBuffer bytes) {
    DurableRecord record = effects.recovered(position, bytes);
    process.recover(record);
    return record;
  }

  /** Delivers a message. Call it within a turn. */
  public void take(NodeId from, Message message) {
    observer.received(run, from, Labeled.contentOf(message));
    process.onMessage(from, message);
  }

  /** {@code handler} is the process, or what its host has put around it. */
  public void endTurn(MessageHandler handler) throws StorageException {
    effects.endTurn(handler);
    gateway.ifPresent(ClientGateway::sendReplies);
  }

  /** The journal is on disk up to that position. */
  public void durable(long position) {
    if (effects.onDisk(position)) {
      turns.accept(effects::release);
    }
  }

  /** Ignores a receiver that is no passive acceptor. */
  public void sendToPassive(NodeId to, Message message) {
    PassiveProxies.send(passives, to, message);
  }

  public SimulatedEffects effects() {
    return effects;
  }

  public SnapshotDriver snapshots() {
    return snapshots;
  }
}
