package io.synod.runtime.node;

import io.synod.api.broadcast.JournaledLog;
import io.synod.api.effect.MessageHandler;
import io.synod.api.membership.Membership;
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
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.Transport;
import io.synod.files.StoreGuard;
import io.synod.node.InHost;
import io.synod.node.NodeCore;
import io.synod.node.Surroundings;
import io.synod.node.finding.Concerns;
import io.synod.node.store.StoreRefusedException;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.machine.Call;
import io.synod.replication.machine.MachineCalls;
import io.synod.replication.machine.MachineRunner.Hook;
import io.synod.runtime.config.HeapShare;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.config.check.FrameLimit;
import io.synod.runtime.config.check.MemoryNeeds;
import io.synod.runtime.config.check.SwapWarnings;
import io.synod.runtime.node.io.Commons;
import io.synod.runtime.node.io.HiddenMethods;
import io.synod.runtime.node.io.PassiveAcceptorThreads;
import io.synod.runtime.node.io.ProcessEnvironment;
import io.synod.runtime.node.io.ProcessOutput;
import io.synod.runtime.node.io.TransportNetwork;
import io.synod.runtime.node.listener.NodeNotifier;
import io.synod.runtime.node.loop.EventLoop;
import io.synod.runtime.node.loop.MachineWorker;
import io.synod.runtime.node.members.JoinRequests;
import io.synod.runtime.node.members.NodeMembership;
import io.synod.runtime.node.monitor.CertificateWatch;
import io.synod.runtime.node.monitor.MachineExtras;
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
import io.synod.serving.space.CommandCheck;
import io.synod.serving.space.DiskSpace;
import io.synod.serving.space.ProcessSpace;
import io.synod.serving.space.QueueSpace;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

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
  private final MachineWorker worker;
  private final NodeCore core;
  private final MachineExtras extras;
  private final RequestContext requests;
  private final NodeNotifier notifier;
  private final ClientGateway clients;
  /** Complete once the node has started. */
  private final CompletableFuture<Membership> membership = new CompletableFuture<>();
  /** The last call of the state machine, once that is asked for. */
  private CompletableFuture<Void> lastCall = CompletableFuture.completedFuture(null);
  private final Optional<InHost> inHost;
  private final Optional<String> refusalOfEmptyStore;

  /** Opens the store and creates the layers. If it throws, it has closed the store again. */
  interface Composer {
    AssembledNode compose(NodeEnvironment environment) throws StorageException;

    /** Whether that peer is known to run. */
    default boolean willAnswer(NodeId id) {
      return false;
    }

    /** Empty for a single node. */
    default Optional<InHost> inHost() {
      return Optional.empty();
    }

    /** Why the node must not start with a store that has nothing of any cluster, if that is so. */
    default Optional<String> refusalOfEmptyStore() {
      return Optional.empty();
    }

    /** A sentence that says how to skip a command; empty if its position is enough. */
    default String howToSkip() {
      return "";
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
      return new LogNode(config, assembled, environment, threads, certificate, measurements,
          composer, new Inspected(machine, hidden, HiddenMethods.overriddenBy(machine)));
    } catch (StorageException | RuntimeException | Error e) {
      closeSnapshots(config, environment, Runnable::run);
      if (assembled != null) {
        assembled.storage().close();
      }
      throw e;
    }
  }

  private record Inspected(StateMachine own, HiddenMethods hidden, Set<Hook> overridden) {}

  private LogNode(NodeConfig config, AssembledNode assembled, ProcessEnvironment environment,
      NodeThreads threads, CertificateWatch certificate, Measurements measurements,
      Composer composer, Inspected machine) {
    HiddenMethods hidden = machine.hidden();
    this.config = config;
    this.assembled = assembled;
    this.environment = environment;
    this.threads = threads;
    this.certificate = certificate;
    this.measurements = measurements;
    this.inHost = composer.inHost();
    this.refusalOfEmptyStore = composer.refusalOfEmptyStore();
    ProtocolStack layers = assembled.layers();
    Capacity capacity = MachineSpace.capacity(config.node(), environment.space(),
        environment.commons().heap(), environment.commons().budget().requests());
    long requestBytes = config.get(ReplicationSettings.MAX_COMMAND);
    queueBytes = HeapShare.limited(config).get(RuntimeSettings.QUEUE_BYTES);
    network = new TransportNetwork(
        assembled, config, inHost.isPresent(), measurements, composer::willAnswer);
    passives = new PassiveAcceptorThreads(
        config, layers.context(), this::fromPassive, this::inbox, measurements);
    // A host watches its disk for all replicas. Else one stall would move thousands of leaders.
    ProcessSpace space =
        new ProcessSpace(capacity, () -> inHost.isEmpty() && output().isDiskSlow());
    certificate.offeredTo(assembled.transport());
    worker = new MachineWorker(config.node().name(), threads.loop(), threads.machine(),
        threads.outlet(), threads.callbacks().watchdog(), machine.overridden(),
        () -> doing(composer.howToSkip()));
    core = new NodeCore(layers, new Surroundings(network, space,
        passives, Optional.of(OwnSettings.of(config, hidden.innermost(), certificate)),
        config.equalAtAllNodes(),
        limits -> FrameLimit.validationError(config, limits),
        concerns -> addWarnings(concerns, hidden), inHost, worker,
        storage().durable() ? output().readOn(environment.snapshots()::atStore)
            : JournaledLog.NONE));
    // The loop of a host submits commands, too, and must not run code of the user.
    extras = new MachineExtras(core.replication().calls(), machine.own(), layers.snapshots(),
        hidden.soleAdmitter().filter(any -> inHost.isEmpty()));
    output().connect(passives, core.peers()::sendsTo, measurements);
    output().delayOwnVotesWhile(core::needsVotesOfPeers, threads.loop()::step);
    requests = new RequestContext(threads.loop(), threads.completions(), threads.callbacks(),
        new RequestContext.Limits(queueBytes / 2, requestBytes, capacity));
    notifier = new NodeNotifier(layers.configurations(), core, threads.callbacks(), threads.loop());
    Traffic traffic = counts().via(ProcessCounts.Via.CLIENT);
    clients = new ClientGateway(config.node(), config.cluster(), threads.loop(), core.machine(),
        new ClientGateway.Limits(
            queueBytes / 2, requestBytes, config.get(ReplicationSettings.MAX_WAITING), capacity,
            new CommandCheck(core.replication().calls(), layers.machine()), notifier::isMember),
        new ClientGuide(config.node(), layers.configurations(), core.report()::status,
            core.replication()::isWorkingOff, config.get(RuntimeSettings.ADVERTISE_MEMBERS),
            System::nanoTime),
        System::nanoTime, new ClientGateway.Reports(
            new NodeLog(SafeLog.of(ClientGateway.class), config.node()), traffic, measurements));
    if (inHost.isEmpty()) {
      traffic.connectionsFrom(clients::connections);
    }
  }

  /** For a thread that watches the state machine. */
  private String doing(String howToSkip) {
    return core.replication().applying()
        .map(position -> "It applies command " + position + ". If no replica can apply it,"
            + " docs/repair.md says how to skip it. " + howToSkip)
        .or(() -> core.replication().calls().running().map(call -> "It is in " + call + ". "))
        .orElse("");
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
    concerns.warning(() -> extras.warning(), "the state fits into the heap again", 0);
    // For the status only: its source logs it.
    concerns.warning(certificate::warning, "certificate", Long.MAX_VALUE);
    if (inHost.isEmpty()) {
      MemoryNeeds.ofThisProcess().warnings(config)
          .forEach(text -> concerns.warning(() -> Optional.of(text), "", Long.MAX_VALUE));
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

  /** A turn whose messages go through {@code handler}, which stands in front of the core. */
  EventLoop.Turn turn(MessageHandler handler) {
    QueueSpace space = environment.commons().budget().requests();
    return new NodeTurn(core, handler, output().effects(), clients, notifier, threads.completions(),
        new NodeTurn.Machine(worker, extras),
        () -> space.holds(threads.loop().queuedBytes() + core.replication().waitingBytes()),
        inHost.isEmpty() && threads.callbacks().hasOwnThread() && hasOnlyOwnLayers());
  }

  /** The layer of a plugin may rely on the thread of the loop. */
  private boolean hasOnlyOwnLayers() {
    ProtocolStack all = assembled.layers();
    return Stream.of(all.configurations(), all.acceptor(), all.register(), all.consensus(),
        all.election(), all.broadcast())
        .allMatch(layer -> layer.getClass().getName().startsWith("io.synod."));
  }

  /** Whether the application listens, or waits for an answer. */
  boolean isInUse() {
    return notifier.hasListeners() || !requests.waiting().isEmpty();
  }

  MachineExtras extras() {
    return extras;
  }

  NodeCore core() {
    return core;
  }

  @Override
  public void prepare() {
    core.replication().calls().ask(Call.of("open()", () -> {
      try {
        environment.snapshots().stored().start();
      } catch (StorageException e) {
        throw new UncheckedIOException(e);
      }
      return this;
    }, opened -> {}).beforeLog());
  }

  @Override
  public void recover(DurableRecord record) {
    core.recover(record);
  }

  @Override
  public void replayed(InstanceId neededSnapshot) throws StorageException {
    refuseWithoutSnapshot(neededSnapshot);
    if (refusalOfEmptyStore.isPresent() && core.isEmpty()) {
      throw new StorageException(refusalOfEmptyStore.get());
    }
    environment.snapshots().stored().replayed();
    if (inHost.isEmpty()) {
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
    return inHost.isPresent() ? clients : new JoinRequests(config.node(), clients, membership);
  }

  @Override
  public void start() throws StorageException {
    network.listening();
    try {
      core.start(storage().fresh());
    } catch (StoreRefusedException e) {
      throw new StorageException(e.getMessage(), e);
    }
    if (inHost.isEmpty()) {
      LOG.info("[{}] listens on {}, store {}{}", config.node(), transport().listening(),
          storage().identity().incarnation(), storage().fresh() ? " (new)" : "");
    }
  }

  @Override
  public void whenRestored(Runnable then) {
    core.replication().afterJournal(() -> {
      try {
        environment.started(storage());
      } catch (StorageException e) {
        throw new UncheckedIOException(e);
      }
      then.run();
    });
  }

  @Override
  public Node handle(Shutdown shutdown) {
    return handle(shutdown, () -> "", Optional.empty());
  }

  private DiskSpace disk() {
    return environment.space();
  }

  /** {@code variant} is for {@link BackupHeader#variant}; {@code group} is given in hosts. */
  NodeHandle handle(Shutdown shutdown, Supplier<String> variant, Optional<ClusterAccess> group) {
    NodeHandle node = new NodeHandle(
        new ProcessResources(config.data(), disk().reserve(), certificate::end, counts()), group,
        core, new MachineAccess(requests, core.machine(), core.report()::outage,
            new CommandCheck(core.replication().calls(), core.layers().machine()), extras,
            measurements, counts()),
        shutdown, notifier, new NodeHandle.Backups(environment.snapshots().stored(), variant),
        new NodeMembership.MembershipServices(threads.timers(), threads.clock(),
            threads.completions(), config));
    membership.complete(node.membership());
    MachineCalls calls = core.replication().calls();
    Call background = Call.of("background()", () -> core.layers().machine().background(node),
        listener -> listener.ifPresent(notifier::addReplaceable));
    threads.loop().post(() -> core.replication().afterJournal(() -> calls.ask(background)));
    return node;
  }

  @Override
  public Shutdown.Resources resources() {
    return new Shutdown.Resources(this::closeNetwork, storage().journal(), this::closeStore,
        this::releaseCallers, worker::isCurrent);
  }

  private void closeNetwork() {
    transport().close();
    passives.close();
  }

  /** Closes the state machine after its last slice. The node goes on. */
  void closeMachine() {
    environment.snapshots()
        .closeMachine(last -> lastCall = CompletableFuture.runAsync(last, threads.machine()));
  }

  /** Completes when a state machine that was to be closed runs no more. Loop thread only. */
  CompletionStage<Void> machineClosed() {
    return lastCall;
  }

  private void closeStore() {
    closeSnapshots(config, environment,
        last -> lastCall = lastCall.isDone() ? worker.finish(last) : lastCall);
    if (core.layers().machine() instanceof DiskStateMachine && !lastCall.isDone()) {
      lastCall.thenRun(storage()::close); // it may still write to its directory
    } else {
      storage().close();
    }
  }

  private void releaseCallers() {
    notifier.ended();
    core.replication().rejectUnsent();
    requests.waiting().giveUpAll();
  }

  private static void closeSnapshots(
      NodeConfig config, ProcessEnvironment environment, Consumer<Runnable> machine) {
    environment.closeMasterRegister();
    if (environment.snapshots() != null && !environment.snapshots().close(machine)) {
      LOG.warn("[{}] a snapshot is still being written while the store is closed", config.node());
    }
  }
}
