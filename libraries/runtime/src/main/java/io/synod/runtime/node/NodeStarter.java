package io.synod.runtime.node;

import io.synod.api.abd.AbdNode;
import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.TransportException;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.node.backup.NewClusterFounder;
import io.synod.runtime.node.io.Commons;
import io.synod.runtime.node.monitor.CertificateWatch;
import io.synod.runtime.node.monitor.Measurements;
import io.synod.runtime.node.monitor.StoreWatch;
import io.synod.runtime.wiring.NodeAssembly;
import io.synod.security.SafeLog;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Starts a node from its configuration. Each method blocks until the node has replayed its journal
 * and listens. Without {@code callers}, a thread of the node completes its stages.
 */
public final class NodeStarter {
  private static final SafeLog LOG = SafeLog.of(NodeStarter.class);

  private NodeStarter() {}

  /** Does a part of the first start in this JVM ahead, for a program with an idle processor. */
  public static void warmUp() {
    Rehearsal.playOnce();
  }

  /** Starts a node with a log. */
  public static Node start(
      NodeAssembly assembly, StateMachine machine, Optional<Executor> callers,
      List<NodeObserver> observers) throws StorageException, TransportException {
    Rehearsal.playOnce();
    return start(assembly.config(), callers, (threads, certificate) ->
        LogNode.open(assembly.config(), assembly::compose, machine, new Measurements(observers),
            threads, certificate, Commons.alone()));
  }

  /** Starts a node with atomic registers. */
  public static AbdNode startAbd(NodeAssembly assembly, Optional<Executor> callers)
      throws StorageException, TransportException {
    return start(
        assembly.config(), callers, (threads, certificate) -> RegisterNode.open(assembly, threads));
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

  private static <N> N start(
      NodeConfig config, Optional<Executor> callers, NodeKind.Factory<N> factory)
      throws StorageException, TransportException {
    config.warnings().forEach(LOG::warn);
    CertificateWatch certificate = new CertificateWatch(config);
    NodeThreads threads = NodeThreads.of(config, callers);
    NodeKind<N> node;
    try {
      node = factory.open(threads, certificate);
    } catch (StorageException | RuntimeException | Error e) {
      threads.callbacks().close();
      throw e;
    }
    Shutdown shutdown = new Shutdown(config.node().name(), threads, node.resources());
    CompletableFuture<Void> booted = new CompletableFuture<>();
    shutdown.keepProcessAlive();
    threads.callbacks().watchdog().add(threads.loop());
    threads.loop().start(node.turn(), node.transport(), () -> {
      boot(config, node, Replay::logSpeed);
      booted.complete(null);
    }, shutdown::ended);
    await(booted, shutdown);
    StoreWatch.start(node.storage());
    certificate.followUntil(shutdown.done());
    return node.handle(shutdown);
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

  /** Blocks until the node takes part in the protocol, or has ended. */
  private static void await(CompletableFuture<Void> booted, Shutdown shutdown)
      throws StorageException, TransportException {
    CompletableFuture.anyOf(booted, shutdown.done()).join();
    if (booted.isDone()) {
      return;
    }
    Throwable failure = shutdown.done().join().orElseThrow();
    if (failure instanceof StorageException storage) {
      throw storage;
    } else if (failure instanceof NotListening notListening) {
      throw notListening.why();
    }
    throw new IllegalStateException("the node could not start: " + failure, failure);
  }
}
