package io.synod.runtime.node;

import io.synod.api.format.Feature;
import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.files.DamagedCopyException;
import io.synod.files.OsDisk;
import io.synod.files.SnapshotCopy;
import io.synod.node.InHost;
import io.synod.node.SurvivorState;
import io.synod.replication.apply.UserCode;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.Variant;
import io.synod.runtime.node.backup.BackupReader;
import io.synod.runtime.node.backup.NewStore;
import io.synod.runtime.node.backup.StoredHeader;
import io.synod.runtime.node.io.ReadOnlyEnvironment;
import io.synod.runtime.node.snapshot.SnapshotThread;
import io.synod.runtime.store.NewDirectory;
import io.synod.runtime.wiring.AssembledNode;
import io.synod.runtime.wiring.NodeAssembly;
import io.synod.serving.snapshot.StatePlace;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipException;

/**
 * Creates the store of the first member of a new cluster from a backup ({@code Node.backup}). The
 * member serves the data alone, until others are added and copy it. Its fencing tokens are above
 * those of the old cluster if the clock of this machine is right; see
 * {@link StateMachine.Context#tokenFloor}.
 */
public final class BackupRestorer {
  private BackupRestorer() {}

  /**
   * Writes the store to the directory that the configuration names. Blocks; the store is durable on
   * return. If this method throws, it leaves nothing. A node with plugins or bindings of its
   * application is restored with {@link io.synod.runtime.NodeBuilder#restore}.
   *
   * @param config the new node, which must be the only member of a cluster with a new name
   * @param machine a new state machine of the kind that the backup was made of
   * @param backup compressed with gzip or not; read to its end
   * @return what was restored
   * @throws StorageException also if the backup is damaged or incomplete
   * @throws InvalidConfigurationException if the configuration is not that of such a node
   */
  public static BackupHeader restore(NodeConfig config, StateMachine machine, InputStream backup)
      throws InvalidConfigurationException, StorageException {
    return restore(NodeAssembly.of(config), machine, backup);
  }

  static BackupHeader restore(NodeAssembly assembly, StateMachine machine, InputStream backup)
      throws InvalidConfigurationException, StorageException {
    NodeConfig config = assembly.config();
    BackupReader reader = BackupReader.open(backup);
    BackupHeader header = BackupHeader.of(reader.header());
    refuse(config, header);
    NewDirectory.fill(new OsDisk(), config.data(), unfinished -> {
      NodeAssembly inside = assembly.with(NewStore.at(config, unfinished));
      write(inside.config(), inside::compose, machine, reader);
    });
    return header;
  }

  /** Whether a node with this configuration starts from the log in its store. */
  static boolean keepsLog(NodeConfig config) {
    return config.module(Slot.STORAGE, Plugins.StoragePlugin.class).durable()
        && config.module(Slot.REGISTER, Plugins.Register.class).stable()
        && !config.variant().keepsRegisters();
  }

  private static void refuse(NodeConfig config, BackupHeader header)
      throws InvalidConfigurationException {
    List<String> errors = new ArrayList<>();
    if (config.cluster().equals(header.cluster())) {
      errors.add("the backup is of cluster '" + header.cluster() + "': give the new"
          + " cluster another name (synod.cluster), otherwise old members could join it");
    }
    ReplicationSettings.skipped(config.settings()).stream()
        .filter(skip -> header.last().before(skip.instance())).forEach(skip -> errors.add(
            ReplicationSettings.SKIP.key() + ": the backup ends before " + skip + ", so the new"
                + " cluster will have another command there. Remove the key from all files"));
    requireFounder(config, errors);
  }

  /** Refuses a node that cannot begin a cluster with data; lists those other errors, too. */
  static void requireFounder(NodeConfig config, List<String> others)
      throws InvalidConfigurationException {
    List<String> errors = new ArrayList<>(others);
    Plugins.StoragePlugin storage = config.module(Slot.STORAGE, Plugins.StoragePlugin.class);
    if (!keepsLog(config)) {
      errors.add("this node would not start from a restored log, because it keeps none on disk"
          + " (variant " + config.variant().name() + ", storage " + storage.name() + "): restore"
          + " into a cluster that does, such as with synod.variant = " + Variant.DEFAULT
          + " and a directory in synod.data");
    }
    List<NodeId> members = config.initialConfiguration().ids();
    if (!members.equals(List.of(config.node()))) {
      errors.add("synod.members names " + members + ", but must name only "
          + config.node() + " at all nodes of the new cluster: the others are added when it runs,"
          + " and copy the data from it");
    }
    if (errors.isEmpty()) {
      MasterKeyCheck.refusal(config).ifPresent(errors::add);
    }
    if (!errors.isEmpty()) {
      throw new InvalidConfigurationException(errors);
    }
  }

  /** The checkpoint is written after the whole backup has been checked and stored. */
  static void write(
      NodeConfig config, LogNode.Composer assembly, StateMachine machine, BackupReader backup)
      throws StorageException {
    write(config, assembly, machine, (same, storage) -> unpack(same, storage, backup), state -> {
      InstanceId last = replay(state, backup);
      if (state.level() > assembly.inHost().map(InHost::level).orElse(Feature.HIGHEST_LEVEL)) {
        throw new StorageException(Feature.refusal("this backup", state.level()));
      }
      if (machine instanceof Partition partition) {
        partition.requireOwn(BackupHeader.of(backup.header()));
      }
      return last;
    });
  }

  /** Brings a state to the point at which the new cluster begins, and returns that. */
  interface Beginning {
    InstanceId reach(SurvivorState state) throws StorageException;
  }

  /** Writes the store of the only member of a new cluster. */
  static void write(NodeConfig config, LogNode.Composer assembly, StateMachine machine,
      ReadOnlyEnvironment.Source source, Beginning beginning) throws StorageException {
    ReadOnlyEnvironment environment = new ReadOnlyEnvironment(machine, source);
    AssembledNode assembled = null;
    try {
      assembled = assembly.compose(environment);
      Storage storage = assembled.storage();
      storage.journal().replay((position, bytes) -> {});
      SurvivorState state = new SurvivorState(assembled.layers());
      InstanceId last = beginning.reach(state);
      Configuration alone = alone(state, config, storage);
      NewStore.write(
          storage, config, environment, last, state.snapshot(alone), state.checkpoint(alone));
    } finally {
      environment.close();
      if (assembled != null) {
        assembled.transport().close();
        assembled.storage().close();
      }
    }
  }

  /** Files go into the store as if a peer had sent them. A state for the heap is only read. */
  private static StatePlace unpack(StateMachine machine, Storage storage, BackupReader backup)
      throws StorageException {
    if (!(machine instanceof DiskStateMachine)) {
      return () -> new BackupSnapshot(backup.header(), backup.content());
    }
    StatePlace place = SnapshotThread.placeOf(machine, storage);
    try (SnapshotCopy copy = place.receive(storage.identity().node(), backup.header().last())) {
      copy.takeAll(backup.content());
      return place;
    } catch (DamagedCopyException | EOFException | ZipException | StorageException e) {
      throw BackupReader.unreadable(e);
    } catch (IOException e) {
      throw new StorageException("the backup cannot be unpacked: " + e, e);
    }
  }

  private static InstanceId replay(SurvivorState state, BackupReader backup)
      throws StorageException {
    InstanceId last;
    try {
      last = state.replay().last();
    } catch (UncheckedIOException e) {
      throw BackupReader.unreadable(e.getCause());
    } catch (RuntimeException e) {
      backup.readToEnd(); // if it is damaged, that is the cause
      if (e.getCause() instanceof IOException cause) {
        throw new StateNotReadException("the backup is damaged or incomplete, or it is of another"
            + " state machine: " + UserCode.threw("restore()", cause), e);
      }
      throw e;
    }
    backup.readToEnd();
    backup.close();
    return last;
  }

  private static Configuration alone(SurvivorState state, NodeConfig config, Storage storage) {
    Member initialMember = config.initialConfiguration().member(config.node()).orElseThrow();
    return state.alone(config.initialConfiguration(), new Member(initialMember.id(),
        storage.identity().incarnation(), initialMember.acceptor(), initialMember.role()));
  }

  /** The backup as the only snapshot of a store. It can be read once. */
  private record BackupSnapshot(StoredHeader header, InputStream content)
      implements SnapshotStore {
    @Override
    public Optional<SnapshotInfo> newest() {
      return Optional.of(new SnapshotInfo(header.last(), 0));
    }

    @Override
    public InputStream openNewest() {
      return content;
    }

    @Override
    public Sink create(InstanceId last) {
      throw new UnsupportedOperationException("a backup is only read");
    }

    @Override
    public int read(InstanceId last, long offset, ByteBuffer into) {
      return -1;
    }

    @Override
    public void deleteOlderThan(InstanceId last) {}

    @Override
    public void delete(InstanceId last) {}

    @Override
    public void close() {}
  }
}
