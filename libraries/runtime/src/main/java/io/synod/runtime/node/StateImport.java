package io.synod.runtime.node;

import io.synod.api.format.Feature;
import io.synod.api.message.ClientMessage;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.replication.Importable;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.api.transport.Transport;
import io.synod.api.transport.TransportException;
import io.synod.files.OsDisk;
import io.synod.node.InHost;
import io.synod.reconfig.ChangeSettings;
import io.synod.replication.apply.UserCode;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.node.backup.NewStore;
import io.synod.runtime.node.io.HiddenMethods;
import io.synod.runtime.node.io.TransportNetwork;
import io.synod.runtime.node.snapshot.SnapshotThread;
import io.synod.runtime.store.ImportDirectory;
import io.synod.runtime.store.NewDirectory;
import io.synod.runtime.wiring.AssembledNode;
import io.synod.runtime.wiring.NodeAssembly;
import io.synod.runtime.wiring.NodeEnvironment;
import io.synod.security.SafeLog;
import io.synod.serving.gateway.ClientGateway;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Founds a cluster whose first snapshot is that of a state machine with existing data. */
final class StateImport {
  private static final SafeLog LOG = SafeLog.of(StateImport.class);

  private StateImport() {}

  /**
   * Writes the store if this node would bootstrap a cluster now, or was killed while it did, and
   * otherwise does nothing. Blocks. If it throws, it leaves nothing. Returns what the node starts
   * with.
   */
  static LogNode.Composer runIfDue(NodeAssembly assembly, Callable<? extends StateMachine> filled)
      throws InvalidConfigurationException, StorageException, TransportException {
    NodeConfig config = assembly.config();
    ImportDirectory directory = new ImportDirectory(new OsDisk(), config.data());
    boolean wasKilled = directory.recover();
    if (!mayFound(config, wasKilled)) {
      if (wasKilled) {
        directory.discard();
      }
      return assembly::compose;
    } else if (!wasKilled && BackupRestorer.keepsLog(config)
        && NewDirectory.isInUse(config.data())) {
      LOG.info("[{}] imports no state, because {} is not empty", config.node(), config.data());
      return new Skipped(assembly);
    }
    BackupRestorer.requireFounder(config, List.of());
    try {
      directory.fill(unfinished -> {
        NodeAssembly inside = assembly.with(NewStore.at(config, unfinished));
        refuseIfCalled(inside);
        LOG.info("[{}] imports the first state of the cluster", config.node());
        write(inside.config(), inside::compose, load(filled));
      });
    } catch (NotListening e) {
      throw e.why();
    }
    return assembly::compose;
  }

  /**
   * The permission to bootstrap is given for one start. It lasts until that import is complete:
   * a lost disk would not have its remains.
   */
  private static boolean mayFound(NodeConfig config, boolean wasKilled) {
    List<NodeId> founders = config.initialConfiguration().ids();
    return !config.get(ReplicationSettings.NEW_INCARNATION) && (config.get(ChangeSettings.BOOTSTRAP)
        ? founders.contains(config.node())
        : wasKilled && !config.get(RuntimeSettings.MEMBERS).isEmpty()
            && founders.equals(List.of(config.node())));
  }

  /** A start that has bootstrapped nothing leaves a store, too. */
  private record Skipped(NodeAssembly assembly) implements LogNode.Composer {
    @Override
    public AssembledNode compose(NodeEnvironment environment) throws StorageException {
      return assembly.compose(environment);
    }

    @Override
    public Optional<String> refusalOfEmptyStore() {
      return Optional.of("nothing was imported, because an earlier start has left a store in "
          + assembly.config().data() + ". That store has no data: empty the directory, or set "
          + ChangeSettings.BOOTSTRAP.key() + " = false if a running cluster will add this node");
    }
  }

  /** Writes a store whose first snapshot is that of this machine. */
  static void write(NodeConfig config, LogNode.Composer layers, StateMachine filled)
      throws StorageException {
    BackupRestorer.write(config, layers, filled, SnapshotThread::placeOf, state -> {
      InstanceId last = state.replayNothing().last();
      prepare(filled, layers.inHost().map(InHost::level).orElse(Feature.HIGHEST_LEVEL));
      return last;
    });
  }

  /** A decorator need not forward {@code extras()}, so each machine inside is asked, too. */
  private static void prepare(StateMachine filled, int level) throws StorageException {
    try {
      for (StateMachine one : new HiddenMethods(filled).all()) {
        if (one.extras() instanceof Importable importable) {
          importable.prepareImport(level);
        }
      }
    } catch (IOException e) {
      throw new StorageException("nothing was imported: " + e.getMessage(), e);
    }
  }

  static StateMachine load(Callable<? extends StateMachine> filled)
      throws StorageException {
    StateMachine machine;
    try {
      machine = Objects.requireNonNull(filled.call(), "the result is null");
    } catch (Exception e) {
      throw new StorageException("nothing was imported: " + UserCode.threw("importState()", e), e);
    }
    Optional<String> hidden = new HiddenMethods(machine).refusal();
    if (hidden.isPresent()) {
      throw new StorageException("nothing was imported: " + hidden.get());
    }
    return machine;
  }

  /** Listens for an existing cluster as long as any empty founder does. */
  private static void refuseIfCalled(NodeAssembly assembly) throws StorageException {
    NodeConfig config = assembly.config();
    NodeAssembly.StoreAndNetwork parts = assembly.compose();
    CompletableFuture<Optional<NodeId>> caller = new CompletableFuture<>();
    try (Storage storage = parts.storage(); Transport transport = parts.transport()) {
      transport.start((from, message) -> caller.complete(Optional.of(from)), new NoClients());
      transport.listenToAll(true);
      caller.completeOnTimeout(Optional.empty(),
          TransportNetwork.timeToBeCalled(config).toNanos(), TimeUnit.NANOSECONDS).join();
    } catch (TransportException e) {
      throw new NotListening(e);
    }
    if (caller.join().isPresent()) {
      throw new StorageException("nothing was imported, because the cluster exists already: "
          + caller.join().get() + " calls " + config.node() + ", whose directory is empty. Put the"
          + " latest directory back. If it is lost, start with "
          + ReplicationSettings.NEW_INCARNATION.key() + " = true, and see 'Lost disk' in"
          + " docs/repair.md");
    }
  }

  private static final class NoClients implements ClientReceiver {
    @Override
    public void onClientMessage(ClientLink client, ClientMessage message) {
      client.send(ClientGateway.refusal(
          message, ClientMessage.Refusal.Kind.UNAVAILABLE, "the node is still starting"));
    }

    @Override
    public void onClientClosed(ClientLink client) {}
  }
}
