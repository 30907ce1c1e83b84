package io.synod.runtime.node;

import io.synod.abd.AbdReplica;
import io.synod.api.abd.AbdNode;
import io.synod.api.effect.Clock;
import io.synod.api.effect.MessageHandler;
import io.synod.api.message.ClientMessage;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Quorums;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.Transport;
import io.synod.api.transport.TransportException;
import io.synod.callbacks.CallbackExecutor;
import io.synod.node.DurabilityRule;
import io.synod.runtime.config.HeapShare;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.node.io.ProcessOutput;
import io.synod.runtime.node.loop.EventLoop;
import io.synod.runtime.node.loop.LoopTask;
import io.synod.runtime.node.loop.LoopTimers;
import io.synod.runtime.node.loop.SystemClock;
import io.synod.runtime.node.monitor.Capacity;
import io.synod.runtime.node.monitor.CertificateWatch;
import io.synod.runtime.node.monitor.DiskSpace;
import io.synod.runtime.node.monitor.Measurements;
import io.synod.runtime.node.request.CallerFutures;
import io.synod.runtime.node.request.RequestContext;
import io.synod.runtime.wiring.NodeAssembly;
import io.synod.runtime.wiring.NodeAssembly.StoreAndNetwork;
import io.synod.runtime.wiring.NodeLog;
import io.synod.security.SafeLog;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Starts a node of atomic registers from its configuration. It uses the same loop, stores and
 * transports as a node with a log, but none of its layers.
 */
public final class AbdNodeStarter {
  private static final SafeLog LOG = SafeLog.of(AbdNodeStarter.class);

  private final NodeConfig config;
  private final NodeAssembly assembly;
  private final NodeId self;
  private final Clock clock = new SystemClock();
  private final SecureRandom random = new SecureRandom();
  private final LoopTimers timers = new LoopTimers(clock);
  private final EventLoop loop;
  private final CallbackExecutor callbacks;
  private final CallerFutures completions;
  private final CertificateWatch certificate;

  private AbdNodeStarter(NodeAssembly assembly, Optional<Executor> callers) {
    this.config = assembly.config();
    this.certificate = new CertificateWatch(config);
    this.assembly = assembly;
    this.self = config.node();
    this.loop = new EventLoop(
        "synod-" + self, timers, config.get(RuntimeSettings.SPIN).toNanos());
    this.callbacks = new CallbackExecutor("node " + self, "synod-" + self, callers);
    this.completions = new CallerFutures(callbacks, loop);
  }

  /**
   * Starts the node. Blocks until it has replayed its journal and listens.
   *
   * @param callers the executor that completes the stages of the node; if empty, a thread of the
   *     node
   */
  public static AbdNode start(NodeAssembly assembly, Optional<Executor> callers)
      throws StorageException, TransportException {
    assembly.config().warnings().forEach(LOG::warn);
    return new AbdNodeStarter(assembly, callers).start();
  }

  private AbdNode start() throws StorageException, TransportException {
    StoreAndNetwork parts;
    try {
      parts = assembly.compose();
    } catch (StorageException | RuntimeException e) {
      callbacks.close();
      throw e;
    }
    try {
      return launch(parts.storage(), parts.transport());
    } catch (RuntimeException e) {
      parts.storage().close();
      callbacks.close();
      throw e;
    }
  }

  private AbdNode launch(Storage storage, Transport transport)
      throws StorageException, TransportException {
    ProcessOutput output = new ProcessOutput(self, storage, transport, loop::post);
    AbdReplica registers = new AbdReplica(context(storage, output.effects()), quorums());
    long queueBytes = HeapShare.limited(config).get(RuntimeSettings.QUEUE_BYTES);
    DiskSpace space = DiskSpace.of(self, storage, config.data());
    registers.disk(space::isShortForRewrite);
    RequestContext requests = new RequestContext(
        loop, null, completions, callbacks,
        new RequestContext.Limits(queueBytes / 2, queueBytes, new Capacity(self, space)),
        Measurements.NONE, Optional::empty);
    Shutdown shutdown = new Shutdown(self, loop, completions, new Shutdown.Resources(
        transport::close, storage.journal(), storage::close, requests.waiting()::giveUpAll,
        callbacks::close));
    CompletableFuture<Void> booted = new CompletableFuture<>();
    LoopTask boot = () -> {
      replay(storage, output, registers);
      listen(transport, loop.receiver(registers, queueBytes));
      registers.start();
      LOG.info("[{}] atomic registers, listens on {}", self, transport.listening());
      booted.complete(null);
    };
    shutdown.keepProcessAlive();
    loop.start(turn(registers, output.effects()), transport, boot, shutdown::ended);
    NodeStarter.await(booted, shutdown);
    callbacks.watchdog().add(loop);
    certificate.followUntil(shutdown.done());
    return new AbdNodeHandle(self, loop, registers, requests, shutdown);
  }

  /** Registers would take a log for outdated records, and delete it. */
  private void replay(Storage storage, ProcessOutput output, AbdReplica registers)
      throws StorageException {
    AtomicBoolean ofLog = new AtomicBoolean();
    new Replay(config, output, record -> {
      ofLog.compareAndSet(false, record instanceof DurableRecord.StoreConfirmed
          || record instanceof DurableRecord.DecidedUpTo || record instanceof DurableRecord.Learned
          || record instanceof DurableRecord.Checkpoint || record instanceof DurableRecord.Voted);
      registers.recover(record);
    }).run(storage.journal());
    if (ofLog.get()) {
      throw new StorageException(self + " has synod.variant = abd, but its store holds a log."
          + " Its data is unchanged: start it with its former synod.variant");
    }
  }

  private QuorumSystem quorums() {
    Configuration members = config.initialConfiguration();
    return new Quorums(config::quorum).apply(members);
  }

  private NodeContext context(Storage storage, DurabilityRule effects) {
    return new NodeContext(
        self, storage.identity().incarnation(), config.initialConfiguration(), effects, clock,
        timers, random, new NodeLog(LOG, self), config.settings());
  }

  private void listen(Transport transport, Transport.PeerReceiver peers) {
    try {
      transport.start(peers, new NoClients());
    } catch (TransportException e) {
      throw new StartupTask.NotListening(e);
    }
    transport.peers(config.members());
  }

  private EventLoop.Turn turn(MessageHandler registers, DurabilityRule effects) {
    return new EventLoop.Turn() {
      @Override
      public boolean pending() {
        return effects.pending();
      }

      @Override
      public void end() throws StorageException {
        effects.endTurn(registers);
        completions.handOver();
      }
    };
  }

  /** Registers have no protocol for clients: clients of a log are disconnected. */
  private static final class NoClients implements ClientReceiver {
    @Override
    public void onClientMessage(ClientLink client, ClientMessage message) {
      client.send(new ClientMessage.Refusal(ClientMessage.Refusal.Kind.UNAVAILABLE, 0, 0,
          "this node keeps registers (synod.variant = abd) and serves no clients of a log"));
      client.close();
    }

    @Override
    public void onClientClosed(ClientLink client) {}
  }
}
