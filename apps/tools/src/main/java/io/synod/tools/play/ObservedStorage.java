package io.synod.tools.play;

import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.ForwardingPlugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.ForwardingStorage;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import java.nio.file.Path;

/** A storage that tells the board what is on disk, and whose disk can be slow. */
final class ObservedStorage extends ForwardingPlugin.StoragePlugin {
  private final AcceptorBoard board;
  private final Disturbances disturbances;

  ObservedStorage(Plugins.StoragePlugin inner, AcceptorBoard board, Disturbances disturbances) {
    super(inner);
    this.board = board;
    this.disturbances = disturbances;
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
