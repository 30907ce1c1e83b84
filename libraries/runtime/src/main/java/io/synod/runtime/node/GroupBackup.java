package io.synod.runtime.node;

import io.synod.api.host.GroupId;
import io.synod.api.plugin.Setting;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.MessageCodec;
import io.synod.codec.KryoCodec;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.node.backup.BackupReader;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** A backup or an imported state on its way to the first replica of a new group in a host. */
public final class GroupBackup {
  /** For {@link BackupHeader#part}. No file can set it: a host gives it to each replica. */
  static final Setting<String> PART =
      Setting.text("synod.group.part", "", "the part of the data that backups name");

  private final Source source;
  private final CompletableFuture<Written> written = new CompletableFuture<>();

  /** After a failure, the replica does not start. */
  public record Written(GroupId group, Optional<Throwable> failure) {}

  private interface Source {
    void write(NodeConfig config, LogNode.Composer layers, Supplier<StateMachine> empty)
        throws StorageException;
  }

  /** Whether a replica with this configuration would start from a restored log. */
  public static boolean fits(NodeConfig config) {
    return BackupRestorer.keepsLog(config) && config.initialConfiguration().passive().isEmpty();
  }

  /** {@code config} is that of a replica of the group. */
  public static GroupBackup of(String variant, NodeConfig config, BackupReader backup)
      throws StorageException {
    requireLog(variant, config);
    return new GroupBackup(
        (own, layers, empty) -> BackupRestorer.write(own, layers, empty.get(), backup));
  }

  /** The same for the state of that machine. Calls {@code filled}, which may block. */
  public static GroupBackup imported(String variant, NodeConfig config,
      Callable<? extends StateMachine> filled) throws StorageException {
    requireLog(variant, config);
    StateMachine machine = StateImport.load(filled);
    return new GroupBackup((own, layers, empty) -> StateImport.write(own, layers, machine));
  }

  private GroupBackup(Source source) {
    this.source = source;
  }

  private static void requireLog(String variant, NodeConfig config) throws StorageException {
    if (!BackupRestorer.keepsLog(config)) {
      throw new StorageException("a replica of " + variant + " in this host keeps"
          + " no log on disk, so it would not start from a restored one");
    }
  }

  /** The configuration with which the backups of a replica name its part of the data. */
  static NodeConfig naming(StateMachine machine, NodeConfig config) {
    return !(machine instanceof Partition partition) || partition.part().isEmpty() ? config
        : new NodeConfig(config.node(), config.cluster(), config.members(),
            config.initialConfiguration(), config.listen(), config.data(), config.variant(),
            config.settings().with(PART, partition.part()), config.modules(), config.quorums(),
            config.passives(), config.values(), config.warnings(), config.file());
  }

  /** Completed when a replica that has taken the backup no longer reads it. */
  public CompletableFuture<Written> written() {
    return written;
  }

  /** The store is durable on return, and closed. */
  void write(GroupId group, NodeConfig config, LogNode.Composer layers,
      Supplier<StateMachine> machine) throws StorageException {
    try {
      source.write(config, layers, machine);
    } catch (StorageException | RuntimeException | Error e) {
      written.complete(new Written(group, Optional.of(e)));
      throw e;
    }
    written.complete(new Written(group, Optional.empty()));
  }

  /**
   * A restore ends with a checkpoint, and the journal has one ever after. Nothing else can write
   * the first one, because the replica does not start without it.
   */
  static boolean isWritten(GroupId group, Storage storage) throws StorageException {
    KryoCodec codec = new KryoCodec();
    AtomicBoolean found = new AtomicBoolean();
    storage.journal().replay((position, bytes) -> {
      try {
        found.set(found.get() || codec.decodeRecord(bytes) instanceof DurableRecord.Checkpoint);
      } catch (MessageCodec.MalformedException e) {
        throw new StorageException("a record of " + group.name() + " has invalid content: "
            + e.getMessage(), e);
      }
    });
    return found.get();
  }
}
