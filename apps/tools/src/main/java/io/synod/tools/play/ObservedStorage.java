package io.synod.tools.play;

import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.ForwardingStorage;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import java.nio.file.Path;
import java.util.List;

/** A storage that tells the board what is on disk, and whose disk can be slow. */
record ObservedStorage(
    Plugins.StoragePlugin inner, AcceptorBoard board, Disturbances disturbances)
    implements Plugins.StoragePlugin {
  @Override
  public String name() {
    return inner.name();
  }

  @Override
  public String description() {
    return inner.description();
  }

  @Override
  public List<Setting<?>> settings() {
    return inner.settings();
  }

  @Override
  public boolean durable() {
    return inner.durable();
  }

  @Override
  public Storage open(
      Path directory, String cluster, NodeId self, Incarnation newIncarnation, Settings settings)
      throws StorageException {
    Storage storage = inner.open(directory, cluster, self, newIncarnation, settings);
    board.opened(self);
    return new ForwardingStorage(storage, new ObservedJournal(
        storage.journal(), record -> board.stored(self, record),
        () -> disturbances.isDiskSlow(self)));
  }
}
