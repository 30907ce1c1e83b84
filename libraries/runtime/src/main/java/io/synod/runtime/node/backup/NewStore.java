package io.synod.runtime.node.backup;

import io.synod.api.model.InstanceId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.codec.KryoCodec;
import io.synod.node.settings.RegisterKind;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.node.io.ReadOnlyEnvironment;
import io.synod.runtime.store.Journals;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** Writes the store of the first member of a cluster that begins with existing data. */
public final class NewStore {
  private NewStore() {}

  /**
   * Writes the snapshot, the checkpoint that belongs to it, and the settings that each start must
   * have. All are durable on return.
   */
  public static void write(
      Storage storage, NodeConfig config, ReadOnlyEnvironment source, InstanceId last,
      SnapshotContent content, DurableRecord.Checkpoint checkpoint) throws StorageException {
    try (SnapshotStore.Sink sink = source.firstSnapshot(storage, last)) {
      content.writeTo(sink.stream());
      sink.commit();
    } catch (StorageException e) {
      throw e;
    } catch (IOException e) {
      throw new StorageException("the snapshot of the new store could not be written: " + e, e);
    } finally {
      content.release();
    }
    KryoCodec codec = new KryoCodec();
    storage.journal().appendCheckpoint(codec.encodeRecord(checkpoint));
    Map<String, String> settings =
        RegisterKind.of(config.module(Slot.REGISTER, Plugins.Register.class)).values();
    settings.put(Slot.RECONFIG.key(), config.modules().get(Slot.RECONFIG).name());
    for (Map.Entry<String, String> each : settings.entrySet()) {
      storage.journal().append(
          codec.encodeRecord(new DurableRecord.StoredSetting(each.getKey(), each.getValue())));
    }
    Journals.force(storage.journal());
  }

  /** The same configuration with another data directory. */
  public static NodeConfig at(NodeConfig config, Path data) {
    return new NodeConfig(config.node(), config.cluster(), config.members(),
        config.initialConfiguration(), config.listen(), data, config.variant(), config.settings(),
        config.modules(), config.quorums(), config.passives(), config.values(), config.warnings());
  }
}
