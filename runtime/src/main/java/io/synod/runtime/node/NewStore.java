package io.synod.runtime.node;

import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Slot;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.codec.KryoCodec;
import io.synod.node.NodeSettings;
import io.synod.quorum.MajorityPlugin;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.store.Journals;
import io.synod.storage.file.OsDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * Writes the store of the first member of a cluster that begins with existing data. The directory
 * gets its name when the store is complete, so that no node starts with a part of it.
 */
final class NewStore {
  private NewStore() {}

  /**
   * The configuration of the new cluster. Parameters of quorums describe the old members, and would
   * keep others from being added. Quorums without parameters, such as {@code cheap} and
   * {@code all}, belong to the variant, and stay if one member is enough for them.
   */
  static Configuration alone(Configuration before, Member only, NodeConfig config) {
    Configuration alone = before.members(List.of(only));
    return !alone.quorum().contains(":") && hasQuorums(alone, config)
        ? alone : alone.quorum(MajorityPlugin.NAME);
  }

  private static boolean hasQuorums(Configuration configuration, NodeConfig config) {
    try {
      new Quorums(config::quorum).apply(configuration);
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** The directory to write to. Refuses to replace anything. */
  static Path unfinished(Path directory) throws StorageException {
    if (Files.exists(directory)) {
      throw new StorageException(directory + " exists: the new store needs a directory of its own."
          + " If it is the root of a volume, name a new directory in it");
    }
    Path unfinished = directory.resolveSibling(directory.getFileName() + ".unfinished");
    if (Files.exists(unfinished)) {
      throw new StorageException(unfinished + " is left from an earlier attempt: delete it first");
    }
    return unfinished;
  }

  /** Gives the complete store its name. */
  static void finish(Path unfinished, Path directory) throws StorageException {
    try {
      Files.move(unfinished, directory, StandardCopyOption.ATOMIC_MOVE);
      new OsDisk().forceDirectory(directory.toAbsolutePath().getParent());
    } catch (IOException e) {
      throw new StorageException("could not rename " + unfinished + " to " + directory, e);
    }
  }

  /**
   * Writes the snapshot, the checkpoint that belongs to it, and the settings that each start must
   * have. All are durable on return.
   */
  static void write(Storage storage, NodeConfig config, InstanceId last, SnapshotContent content,
      DurableRecord.Checkpoint checkpoint) throws StorageException {
    try (SnapshotStore.Sink sink = storage.snapshots().create(last)) {
      content.writeTo(sink.stream());
      sink.commit();
    } catch (StorageException e) {
      throw e;
    } catch (IOException e) {
      throw new StorageException("the snapshot of the new store could not be written", e);
    } finally {
      content.release();
    }
    KryoCodec codec = new KryoCodec();
    storage.journal().appendCheckpoint(codec.encodeRecord(checkpoint));
    for (Slot slot : Slot.values()) {
      if (NodeSettings.FIXED.contains(slot.key())) {
        storage.journal().append(codec.encodeRecord(
            new DurableRecord.StoredSetting(slot.key(), config.modules().get(slot).name())));
      }
    }
    Journals.force(storage.journal());
  }
}
