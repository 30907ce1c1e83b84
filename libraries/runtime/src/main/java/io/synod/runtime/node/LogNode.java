package io.synod.runtime.node;

import io.synod.api.effect.MessageHandler;
import io.synod.api.format.Feature;
import io.synod.api.message.Message;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.NodeId;
import io.synod.api.node.ClusterAccess;
import io.synod.api.node.Node;
import io.synod.api.node.ProcessCounts;
import io.synod.api.node.Traffic;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.Transport;
import io.synod.files.StoreGuard;
import io.synod.node.NodeCore;
import io.synod.node.Surroundings;
import io.synod.node.finding.Concerns;
import io.synod.node.store.StoreRefusedException;
import io.synod.peers.liveness.PeerRecords;
import io.synod.peers.timing.Periods;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.config.HeapShare;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.config.check.FrameLimit;
import io.synod.runtime.config.check.SwapWarnings;
import io.synod.runtime.node.io.Commons;
import io.synod.runtime.node.io.HiddenMethods;
import io.synod.runtime.node.io.PassiveAcceptorThreads;
import io.synod.runtime.node.io.ProcessEnvironment;
import io.synod.runtime.node.io.ProcessOutput;
import io.synod.runtime.node.io.StandIn;
import io.synod.runtime.node.io.TransportNetwork;
import io.synod.runtime.node.listener.NodeNotifier;
import io.synod.runtime.node.loop.EventLoop;
import io.synod.runtime.node.members.NodeMembership;
import io.synod.runtime.node.monitor.CertificateWatch;
import io.synod.runtime.node.monitor.MachineSpace;
import io.synod.runtime.node.monitor.Measurements;
import io.synod.runtime.node.monitor.ProcessResources;
import io.synod.runtime.node.request.MachineAccess;
import io.synod.runtime.node.request.RequestContext;
import io.synod.runtime.wiring.AssembledNode;
import io.synod.runtime.wiring.NodeEnvironment;
import io.synod.runtime.wiring.NodeLog;
import io.synod.security.SafeLog;
import io.synod.serving.gateway.ClientGateway;
import io.synod.serving.gateway.ClientGuide;
import io.synod.serving.space.Capacity;
import io.synod.serving.space.DiskSpace;
import io.synod.serving.space.ProcessSpace;
import io.synod.serving.space.QueueSpace;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** Puts a {@link NodeCore} into this process: gives it disk, network, clients and listeners. */
final class LogNode implements NodeKind<Node> {
  private static final SafeLog LOG = SafeLog.of(NodeStarter.class);

  private final NodeConfig config;
  private final AssembledNode assembled;
  private final ProcessEnvironment environment;
  private final NodeThreads threads;
  private final CertificateWatch certificate;
  private final Measurements measurements;
  private final long queueBytes;
  private final TransportNetwork network;
  private final PassiveAcceptorThreads passives;
  private final NodeCore core;
  private final RequestContext requests;
  private final NodeNotifier notifier;
  private final ClientGateway clients;

  /** Opens the store and creates the layers. If it throws, it has closed the store again. */
  interface Composer {
    AssembledNode compose(NodeEnvironment environment) throws StorageException;

    /** Whether that peer is known to run. */
    default boolean willAnswer(NodeId id) {
      return false;
    }

    /** For a replica in a host: the level of the cluster. */
    default OptionalInt hostsLevel() {
      return OptionalInt.empty();
    }
  }

  static LogNode open(NodeConfig config, Composer composer, StateMachine machine,
      Measurements measurements, NodeThreads threads, CertificateWatch certificate, Commons commons)
      throws StorageException {
    HiddenMethods hidden = new HiddenMethods(machine);
    Optional<String> refusal = hidden.refusal();
    if (refusal.isPresent()) {
      throw new StorageException("the state machine would get no directory: " + refusal.get());
    }
    ProcessEnvironment environment = new ProcessEnvironment(config, machine, threads.loop(),
        threads.timers(), threads.clock(), threads.callbacks().watchdog(), measurements, commons);
    AssembledNode assembled = null;
    try {
      assembled = composer.compose(environment);
      return new LogNode(
          config, assembled, environment, threads, certificate, measurements, composer, hidden);
    } catch (StorageException | RuntimeException | Error e) {
      closeSnapshots(config, environment);
      if (assembled != null) {
        assembled.storage().close();
      }
      throw e;
    }
  }

  private LogNode(NodeConfig config, AssembledNode assembled, ProcessEnvironment environment,
      NodeThreads threads, CertificateWatch certificate, Measurements measurements,
      Composer composer, HiddenMethods hidden) {
    this.config = config;
    this.assembled = assembled;
    this.environment = environment;
    this.threads = threads;
    this.certificate = certificate;
    this.measurements = measurements;
    ProtocolStack layers = assembled.layers();
    Capacity capacity = MachineSpace.capacity(config.node(), environment.space(),
        environment.commons().heap(), environment.commons().budget().requests());
    long requestBytes = config.get(ReplicationSettings.MAX_COMMAND);
    queueBytes = HeapShare.limited(config).get(RuntimeSettings.QUEUE_BYTES);
    network = new TransportNetwork(
        assembled, config, threads.shared(), measurements, composer::willAnswer);
    passives = new PassiveAcceptorThreads(
        config, layers.context(), this::fromPassive, this::inbox, measurements);
    // A host watches its disk for all replicas. Else one stall would move thousands of leaders.
    ProcessSpace space =
        new ProcessSpace(capacity, () -> !threads.shared() && output().isDiskSlow());
    certificate.offeredTo(assembled.transport());
    core = new NodeCore(layers, new Surroundings(network, space,
        passives, Optional.of(OwnSettings.of(config, hidden.innermost(), certificate)),
        config.equalAtAllNodes(),
        limits -> FrameLimit.validationError(config, limits),
        concerns -> addWarnings(concerns, hidden), composer.hostsLevel()));
    output().connect(passives, core.peers()::sendsTo, measurements);
    output().delayOwnVotesWhile(core::needsVotesOfPeers, threads.loop()::step);
    requests = new RequestContext(threads.loop(), threads.completions(), threads.callbacks(),
        new RequestContext.Limits(queueBytes / 2, requestBytes, capacity));
    notifier = new NodeNotifier(layers.configurations(), core, threads.callbacks(), threads.loop());
    Traffic traffic = counts().via(ProcessCounts.Via.CLIENT);
    clients = new ClientGateway(config.node(), config.cluster(), threads.loop(), core.machine(),
        new ClientGateway.Limits(
            queueBytes / 2, requestBytes, config.get(ReplicationSettings.MAX_WAITING), capacity,
            environment.machine()::isForMembers, core.replication()::freesSpace,
            notifier::isMember),
        new ClientGuide(config.node(), layers.configurations(), core.report()::status,
            config.get(RuntimeSettings.ADVERTISE_MEMBERS), System::nanoTime),
        System::nanoTime, new ClientGateway.Reports(
            new NodeLog(SafeLog.of(ClientGateway.class), config.node()), traffic, measurements));
    if (!threads.shared()) {
      traffic.connectionsFrom(clients::connections);
    }
  }

  private ProcessCounts counts() {
    return environment.commons().counts();
  }

  private void fromPassive(NodeId from, Message message) {
    core.onMessage(from, message);
  }

  private Transport.PeerReceiver inbox(MessageHandler handler) {
    return threads.loop().receiver(handler, queueBytes);
  }

  private void addWarnings(Concerns concerns, HiddenMethods hidden) {
    SwapWarnings.of(config.settings())
        .forEach(text -> concerns.warning(() -> Optional.of(text), ""));
    hidden.warning().ifPresent(text -> concerns.warning(() -> Optional.of(text), "", 0));
    concerns.warning(environment::machineWarning, "a snapshot has replaced the state", 0);
    // For the status only: its source logs it.
    concerns.warning(certificate::warning, "certificate", Long.MAX_VALUE);
    if (!threads.shared()) {
      StoreGuard.of(storage())
          .ifPresent(guard -> concerns.warning(guard::warning, "files", Long.MAX_VALUE));
    }
  }

  @Override
  public Storage storage() {
    return assembled.storage();
  }

  @Override
  public Transport transport() {
    return assembled.transport();
  }

  @Override
  public ProcessOutput output() {
    return environment.output();
  }

  @Override
  public EventLoop.Turn turn() {
    return turn(core);
  }

  /** With a handler that stands in front of the core. */
  EventLoop.Turn turn(MessageHandler handler) {
    QueueSpace space = environment.commons().budget().requests();
    return new NodeTurn(core, handler, output().effects(), clients, notifier, threads.completions(),
        () -> space.holds(threads.loop().queuedBytes() + core.replication().waitingBytes()));
  }

  NodeCore core() {
    return core;
  }

  @Override
  public void prepare() throws StorageException {
    environment.snapshots().stored().start();
  }

  @Override
  public void recover(DurableRecord record) {
    core.recover(record);
  }

  @Override
  public void replayed(InstanceId neededSnapshot) throws StorageException {
    refuseWithoutSnapshot(neededSnapshot);
    environment.snapshots().stored().replayed();
    if (!threads.shared()) {
      logMembers();
    }
  }

  private void refuseWithoutSnapshot(InstanceId needed) throws StorageException {
    InstanceId newest = assembled.storage().snapshots().newest()
        .map(SnapshotInfo::last).orElse(InstanceId.NONE);
    if (newest.before(needed)) {
      throw new StorageException("a snapshot is missing in directory " + config.data() + ": the"
          + " journal there needs the one as of instance " + needed + " or a later one, but "
          + (newest.equals(InstanceId.NONE) ? "there is none" : "the newest is as of " + newest)
          + ". Restore the file (snapshot-….snap); if it is gone, keep the directory, which may"
          + " have the last copy of the data, and see 'Damaged files' in docs/repair.md");
    }
  }

  /** The configuration file names only the first members, quorums and mode. */
  private void logMembers() {
    KnownConfigurations eras = core.members().coordinator().eras();
    Configuration active = eras.configurations().get(eras.active());
    if (!eras.active().equals(Era.ZERO) && active != null) {
      LOG.info("[{}] the members are {} (era {}), quorum {}{}, from the log; synod.members in the"
          + " configuration file is used for new clusters only", config.node(), active.ids(),
          eras.active(), active.quorum(),
          active.mode().map(mode -> ", mode " + mode.label()).orElse(""));
    }
  }

  @Override
  public Transport.PeerReceiver peers() {
    return measurements.measured(assembled.label().before(inbox(core)));
  }

  @Override
  public ClientReceiver clients() {
    return clients;
  }

  @Override
  public void start() throws StorageException {
    network.listening();
    try {
      core.start(storage().fresh());
    } catch (StoreRefusedException e) {
      throw new StorageException(e.getMessage(), e);
    }
    environment.started(storage());
    if (!threads.shared()) {
      LOG.info("[{}] listens on {}, store {}{}", config.node(), transport().listening(),
          storage().identity().incarnation(), storage().fresh() ? " (new)" : "");
    }
  }

  @Override
  public Node handle(Shutdown shutdown) {
    threads.loop().post(() -> startStandIn(shutdown));
    return handle(shutdown, () -> "", Optional.empty());
  }

  /** Only for a single node: a host vouches for its replicas. */
  private void startStandIn(Shutdown shutdown) {
    StandIn standIn = new StandIn(
        threads.loop(), transport()::sendAside, Periods.of(config.settings()).heartbeat());
    output().onHeartbeat((to, heartbeat) -> {
      if (Feature.SIDE_CONNECTIONS.isIn(core.replication().level())) {
        standIn.sent(to, heartbeat);
      }
    });
    PeerRecords.of(core.layers().context()).coveredBy(standIn::coveredNanos);
    standIn.runUntil(shutdown.done(), "synod-" + config.node() + "-stand-in");
  }

  private DiskSpace disk() {
    return environment.space();
  }

  /** {@code variant} is for {@link BackupHeader#variant}; {@code group} is given in hosts. */
  NodeHandle handle(Shutdown shutdown, Supplier<String> variant, Optional<ClusterAccess> group) {
    NodeHandle node = new NodeHandle(
        new ProcessResources(config.data(), disk().reserve(), certificate::end, counts()), group,
        core, new MachineAccess(requests, core.machine(), core.report()::outage,
            core.replication()::freesSpace, measurements, counts()),
        shutdown, notifier, new NodeHandle.Backups(environment.snapshots().stored(), variant),
        new NodeMembership.MembershipServices(threads.timers(), threads.clock(),
            threads.completions(), config));
    threads.loop().post(
        () -> environment.machine().background(node).ifPresent(notifier::addReplaceable));
    return node;
  }

  @Override
  public Shutdown.Resources resources() {
    return new Shutdown.Resources(
        this::closeNetwork, storage().journal(), this::closeStore, this::releaseCallers);
  }

  private void closeNetwork() {
    transport().close();
    passives.close();
  }

  private void closeStore() {
    closeSnapshots(config, environment);
    storage().close();
  }

  private void releaseCallers() {
    notifier.ended();
    requests.waiting().giveUpAll();
  }

  private static void closeSnapshots(NodeConfig config, ProcessEnvironment environment) {
    environment.closeMasterRegister();
    if (environment.snapshots() != null && !environment.snapshots().close()) {
      LOG.warn("[{}] a snapshot is still being written while the store is closed", config.node());
    }
  }
}
