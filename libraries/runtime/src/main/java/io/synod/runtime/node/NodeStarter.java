package io.synod.runtime.node;

import io.synod.api.abd.AbdNode;
import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.TransportException;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.check.MemoryNeeds;
import io.synod.runtime.node.backup.NewClusterFounder;
import io.synod.runtime.node.io.Commons;
import io.synod.runtime.node.io.ListenAddress;
import io.synod.runtime.node.loop.MachineThread;
import io.synod.runtime.node.monitor.CertificateWatch;
import io.synod.runtime.node.monitor.Measurements;
import io.synod.runtime.node.monitor.StoreWatch;
import io.synod.runtime.wiring.NodeAssembly;
import io.synod.security.SafeLog;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Starts a node from its configuration. Each method blocks until the node has read its journal
 * and listens. Without {@code callers}, a thread of the node completes its stages.
 */
public final class NodeStarter {
  private static final SafeLog LOG = SafeLog.of(NodeStarter.class);

  private NodeStarter() {}

  /** Does a part of the first start in this JVM ahead, for a program with an idle processor. */
  public static void warmUp() {
    Rehearsal.playOnce();
  }

  /**
   * Starts a node with a log.
   *
   * @param imported is for {@link StateImport}
   * @param handOver runs the tasks that pass work to the thread of the state machine
   */
  public static Starting<Node> start(
      NodeAssembly given, StateMachine machine,
      Optional<Callable<? extends StateMachine>> imported, Optional<Executor> callers,
      List<NodeObserver> observers, Executor handOver)
      throws InvalidConfigurationException, StorageException, TransportException {
    NodeAssembly assembly = given.listeningAt(ListenAddress.free(given.config()));
    Rehearsal.playOnce();
    LogNode.Composer composer =
        imported.isPresent() ? StateImport.runIfDue(assembly, imported.get()) : assembly::compose;
    return start(assembly.config(), callers, handOver, (threads, certificate) ->
        LogNode.open(assembly.config(), composer, machine, new Measurements(observers),
            threads, certificate, Commons.alone()));
  }

  /** Starts a node with atomic registers. */
  public static AbdNode startAbd(NodeAssembly assembly, Optional<Executor> callers)
      throws StorageException, TransportException {
    PeerAddress listen = ListenAddress.free(assembly.config());
    return start(assembly.config(), callers, Runnable::run,
        (threads, certificate) -> RegisterNode.open(assembly.listeningAt(listen), threads))
        .awaitReplay();
  }

  /** Writes the store that a node with a log starts from; see {@link BackupRestorer#restore}. */
  public static BackupHeader restore(
      NodeAssembly assembly, StateMachine machine, InputStream backup)
      throws InvalidConfigurationException, StorageException {
    return BackupRestorer.restore(assembly, machine, backup);
  }

  /** Reads the store of a node that does not run. */
  public static StoppedNode readStopped(NodeAssembly assembly, StateMachine machine)
      throws StorageException {
    return new StoppedNode(NewClusterFounder.open(assembly, machine));
  }

  private static <N> Starting<N> start(NodeConfig config, Optional<Executor> callers,
      Executor handOver, NodeKind.Factory<N> factory) throws StorageException, TransportException {
    config.warnings().forEach(LOG::warn);
    MemoryNeeds.ofThisProcess().warnings(config).forEach(LOG::warn);
    CertificateWatch certificate = new CertificateWatch(config);
    MachineThread machine = new MachineThread("synod-" + config.node() + "-machine");
    NodeThreads threads = NodeThreads.of(config, callers, machine, handOver);
    NodeKind<N> node;
    try {
      node = factory.open(threads, certificate);
    } catch (StorageException | RuntimeException | Error e) {
      threads.close();
      throw e;
    }
    Shutdown shutdown = new Shutdown(config.node().name(), threads, node.resources());
    CompletableFuture<Void> booted = new CompletableFuture<>();
    CompletableFuture<Void> restored = new CompletableFuture<>();
    shutdown.keepProcessAlive();
    threads.callbacks().watchdog().add(threads.loop());
    threads.loop().start(node.turn(), node.transport(), () -> {
      boot(config, node, Replay::logSpeed);
      node.whenRestored(() -> restored.complete(null));
      booted.complete(null);
    }, shutdown::ended);
    await(booted, shutdown);
    StoreWatch.start(node.storage());
    certificate.followUntil(shutdown.done());
    return new Starting<>(node.handle(shutdown), restored, shutdown, machine.thread());
  }

  /** The first task of the loop. */
  static void boot(NodeConfig config, NodeKind<?> node, Consumer<Replay> replayed)
      throws StorageException {
    node.prepare();
    Replay replay = new Replay(config, node.output(), node::recover);
    replay.run(node.storage().journal());
    replayed.accept(replay);
    node.replayed(replay.needsSnapshot());
    try {
      node.transport().start(node.peers(), node.clients());
    } catch (TransportException e) {
      throw new NotListening(e);
    }
    node.start();
  }

  /** Blocks until that step of the start is done, or the node has ended. */
  static void await(CompletableFuture<Void> booted, Shutdown shutdown)
      throws StorageException, TransportException {
    CompletableFuture.anyOf(booted, shutdown.done()).join();
    if (booted.isDone()) {
      return;
    }
    Throwable failure = shutdown.done().join()
        .orElseGet(() -> new IllegalStateException("it was closed"));
    if (failure instanceof StorageException storage) {
      throw storage;
    } else if (failure instanceof NotListening notListening) {
      throw notListening.why();
    }
    throw new IllegalStateException("the node could not start: " + failure, failure);
  }
}
