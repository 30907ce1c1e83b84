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
import io.synod.runtime.node.backup.NewClusterFounder;
import io.synod.runtime.node.io.Commons;
import io.synod.runtime.node.io.ListenAddress;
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
 * Starts a node from its configuration. Each method blocks until the node has applied its journal
 * and listens. Without {@code callers}, a thread of the node completes its stages.
 */
public final class NodeStarter {
  private static final SafeLog LOG = SafeLog.of(NodeStarter.class);

  private NodeStarter() {}

  /** Gets a node that takes part in the protocol, while its state machine may still restore. */
  public interface Listening<N> {
    void accept(N node) throws TransportException;
  }

  /** Does a part of the first start in this JVM ahead, for a program with an idle processor. */
  public static void warmUp() {
    Rehearsal.playOnce();
  }

  /** Starts a node with a log. {@code imported} is for {@link StateImport}. */
  public static Node start(
      NodeAssembly given, StateMachine machine,
      Optional<Callable<? extends StateMachine>> imported, Optional<Executor> callers,
      List<NodeObserver> observers, Listening<Node> listening)
      throws InvalidConfigurationException, StorageException, TransportException {
    NodeAssembly assembly = given.listeningAt(ListenAddress.free(given.config()));
    Rehearsal.playOnce();
    LogNode.Composer composer =
        imported.isPresent() ? StateImport.runIfDue(assembly, imported.get()) : assembly::compose;
    return start(assembly.config(), callers, listening, (threads, certificate) ->
        LogNode.open(assembly.config(), composer, machine, new Measurements(observers),
            threads, certificate, Commons.alone()));
  }

  /** Starts a node with atomic registers. */
  public static AbdNode startAbd(NodeAssembly assembly, Optional<Executor> callers)
      throws StorageException, TransportException {
    PeerAddress listen = ListenAddress.free(assembly.config());
    return start(assembly.config(), callers, node -> {},
        (threads, certificate) -> RegisterNode.open(assembly.listeningAt(listen), threads));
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

  private static <N> N start(NodeConfig config, Optional<Executor> callers, Listening<N> listening,
      NodeKind.Factory<N> factory) throws StorageException, TransportException {
    config.warnings().forEach(LOG::warn);
    CertificateWatch certificate = new CertificateWatch(config);
    NodeThreads threads = NodeThreads.of(config, callers);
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
    N handle = node.handle(shutdown);
    listening.accept(handle);
    await(restored, shutdown);
    return handle;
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
  private static void await(CompletableFuture<Void> booted, Shutdown shutdown)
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
