package io.synod.runtime.node;

import io.synod.api.effect.Clock;
import io.synod.api.membership.DiskState;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.Transport;
import io.synod.api.transport.TransportException;
import io.synod.callbacks.CallbackExecutor;
import io.synod.node.NodeCore;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.config.HeapShare;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.config.check.FrameLimit;
import io.synod.runtime.config.check.SwapWarnings;
import io.synod.runtime.node.gateway.ClientGateway;
import io.synod.runtime.node.gateway.ClientGuide;
import io.synod.runtime.node.io.PassiveAcceptorThreads;
import io.synod.runtime.node.io.ProcessEnvironment;
import io.synod.runtime.node.listener.NodeNotifier;
import io.synod.runtime.node.loop.EventLoop;
import io.synod.runtime.node.loop.LoopTimers;
import io.synod.runtime.node.loop.SystemClock;
import io.synod.runtime.node.members.NodeMembership;
import io.synod.runtime.node.monitor.Capacity;
import io.synod.runtime.node.monitor.CertificateWatch;
import io.synod.runtime.node.monitor.DiskSpace;
import io.synod.runtime.node.monitor.MeasuredMachine;
import io.synod.runtime.node.monitor.Measurements;
import io.synod.runtime.node.monitor.ProcessResources;
import io.synod.runtime.node.request.CallerFutures;
import io.synod.runtime.node.request.RequestContext;
import io.synod.runtime.wiring.AssembledNode;
import io.synod.runtime.wiring.NodeAssembly;
import io.synod.security.SafeLog;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Starts a node from its configuration. */
public final class NodeStarter {
  private static final SafeLog LOG = SafeLog.of(NodeStarter.class);

  private final NodeConfig config;
  private final NodeAssembly assembly;
  private final NodeId self;
  private final LoopTimers timers;
  private final EventLoop loop;
  private final ProcessEnvironment environment;
  private final CallbackExecutor callbacks;
  private final CallerFutures completions;
  private final Measurements measurements;
  private final CertificateWatch certificate;

  private NodeStarter(
      NodeAssembly assembly, StateMachine machine, Optional<Executor> callers,
      List<NodeObserver> observers) {
    this.measurements = new Measurements(observers);
    this.config = assembly.config();
    this.certificate = new CertificateWatch(config);
    this.assembly = assembly;
    this.self = config.node();
    Clock clock = new SystemClock();
    this.timers = new LoopTimers(clock);
    this.loop = new EventLoop(
        "synod-" + self, timers, config.get(RuntimeSettings.SPIN).toNanos());
    this.callbacks = new CallbackExecutor("node " + self, "synod-" + self, callers);
    StateMachine measured =
        !observers.isEmpty() ? new MeasuredMachine(machine, measurements) : machine;
    this.environment = new ProcessEnvironment(self, measured, loop, timers, clock,
        callbacks.watchdog(), config.data(), measurements);
    this.completions = new CallerFutures(callbacks, loop);
  }

  /**
   * Starts the node. Blocks until it has replayed its journal and listens.
   *
   * @param callers the executor that completes the stages of the node; if empty, a thread of the
   *     node
   * @param observers receive measurements
   */
  public static Node start(
      NodeAssembly assembly, StateMachine machine, Optional<Executor> callers,
      List<NodeObserver> observers) throws StorageException, TransportException {
    assembly.config().warnings().forEach(LOG::warn);
    return new NodeStarter(assembly, machine, callers, observers).start();
  }

  /** Writes the store that such a node starts from; see {@link BackupRestorer#restore}. */
  public static BackupHeader restore(
      NodeAssembly assembly, StateMachine machine, InputStream backup)
      throws InvalidConfigurationException, StorageException {
    return BackupRestorer.restore(assembly, machine, backup);
  }

  private Node start() throws StorageException, TransportException {
    AssembledNode assembled;
    NodeCore core;
    try {
      assembled = assembly.compose(environment);
      core = coreOf(assembled);
    } catch (StorageException | RuntimeException | Error e) {
      closeSnapshots();
      callbacks.close();
      throw e;
    }
    return launch(assembled, core);
  }

  private NodeCore coreOf(AssembledNode assembled) {
    try {
      return new NodeCore(assembled.layers());
    } catch (RuntimeException | Error e) {
      assembled.storage().close();
      throw e;
    }
  }

  private Node launch(AssembledNode assembled, NodeCore core)
      throws StorageException, TransportException {
    long queueBytes = HeapShare.limited(config).get(RuntimeSettings.QUEUE_BYTES);
    long requestBytes = config.get(ReplicationSettings.MAX_COMMAND);
    DiskSpace space = environment.space();
    Capacity capacity = new Capacity(self, space);
    RequestContext requests = new RequestContext(
        loop, core.machine(), completions, callbacks,
        new RequestContext.Limits(queueBytes / 2, requestBytes, capacity), measurements,
        core::outage);
    Transport.PeerReceiver inbox = loop.receiver(core, queueBytes);
    PassiveAcceptorThreads passives = new PassiveAcceptorThreads(config,
        assembled.layers().context(), core, to -> loop.receiver(to, queueBytes), measurements);
    environment.output().passives(passives);
    environment.output().sendsTo(core.peers()::sendsTo);
    core.passives(passives);
    SwapWarnings.of(config.settings()).forEach(core::warnWhileRunning);
    core.warnInStatus(certificate::warning, "certificate");
    core.disks().own(() -> space.isFull() ? DiskState.FULL
        : environment.output().isDiskSlow() ? DiskState.SLOW : DiskState.GOOD,
        space::refusedByCluster);
    core.disks().ownHeap(capacity::fullHeap);
    core.requireEqual(config.equalAtAllNodes());
    core.settings(OwnSettings.of(config));
    core.limits().refusalReason(limits -> FrameLimit.validationError(config, limits));
    NodeNotifier notifier = new NodeNotifier(assembled.layers().broadcast(),
        assembled.layers().configurations(), core, callbacks);
    Shutdown shutdown = new Shutdown(self, loop, completions, new Shutdown.Resources(
        () -> closeNetwork(assembled.transport(), passives), assembled.storage().journal(),
        () -> closeStore(assembled.storage()),
        () -> {
          notifier.ended();
          requests.waiting().giveUpAll();
        }, callbacks::close));
    ClientGateway clients = new ClientGateway(self, loop, core.machine(),
        new ClientGateway.Limits(
            queueBytes / 2, requestBytes, config.get(ReplicationSettings.MAX_WAITING), capacity,
            environment.machine()::isForMembers, notifier::isMember),
        new ClientGuide(self, assembled.layers().configurations(), core::status,
            config.get(RuntimeSettings.ADVERTISE_MEMBERS)));
    StartupTask startupTask = new StartupTask(config, assembled, core, environment.output(),
        new StartupTask.Receivers(measurements.measured(inbox), clients));
    environment.output().measure(measurements);
    core.peers().onNewLeader((leader, reason) ->
        measurements.tell(observer -> observer.leaderChanged(leader, reason)));
    shutdown.keepProcessAlive();
    callbacks.watchdog().add(loop);
    loop.start(new NodeTurn(core, environment.output().effects(), clients, notifier, completions),
        assembled.transport(), startupTask, shutdown::ended);
    await(startupTask.done(), shutdown);
    certificate.followUntil(shutdown.done());
    return new NodeHandle(new ProcessResources(config.data(), certificate::end), loop, core,
        requests, shutdown, notifier, environment.snapshots(),
        new NodeMembership.MembershipServices(
        timers, environment.clock(), completions, assembled.layers().quorums(), config));
  }

  /** Blocks until the node takes part in the protocol, or has ended. */
  static void await(CompletableFuture<Void> booted, Shutdown shutdown)
      throws StorageException, TransportException {
    CompletableFuture.anyOf(booted, shutdown.done()).join();
    if (booted.isDone()) {
      return;
    }
    Throwable failure = shutdown.done().join().orElseThrow();
    if (failure instanceof StorageException storage) {
      throw storage;
    } else if (failure instanceof StartupTask.NotListening notListening) {
      throw notListening.why();
    }
    throw new IllegalStateException("the node could not start: " + failure, failure);
  }

  private static void closeNetwork(Transport transport, PassiveAcceptorThreads passives) {
    transport.close();
    passives.close();
  }

  private void closeStore(Storage storage) {
    closeSnapshots();
    storage.close();
  }

  private void closeSnapshots() {
    environment.closeMasterRegister();
    if (environment.snapshots() != null && !environment.snapshots().close()) {
      LOG.warn("[{}] a snapshot is still being written while the store is closed", self);
    }
  }
}
