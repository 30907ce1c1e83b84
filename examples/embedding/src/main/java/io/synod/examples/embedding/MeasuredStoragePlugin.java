package io.synod.examples.embedding;

import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.ForwardingJournal;
import io.synod.api.storage.ForwardingStorage;
import io.synod.api.storage.Journal;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.storage.file.FileStoragePlugin;
import jakarta.inject.Inject;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * The storage {@code measured}: the same as {@code file}, but it tells the application how long the
 * disk takes. The node gives the plugin the object of the application that wants to know it.
 */
public final class MeasuredStoragePlugin implements Plugins.StoragePlugin {
  private final Plugins.StoragePlugin files = new FileStoragePlugin();
  @Inject private DiskTimes times;

  /** Gets the nanoseconds of each force of the journal, on a thread of the storage. */
  public interface DiskTimes extends LongConsumer {}

  @Override
  public String name() {
    return "measured";
  }

  @Override
  public String description() {
    return "file, with the duration of each fsync: an example of a plugin with dependencies";
  }

  @Override
  public List<Setting<?>> settings() {
    return files.settings();
  }

  @Override
  public boolean durable() {
    return true;
  }

  @Override
  public Storage open(
      Path directory, String cluster, NodeId self, Incarnation newIncarnation, Settings settings)
      throws StorageException {
    Storage storage = files.open(directory, cluster, self, newIncarnation, settings);
    return new ForwardingStorage(storage, new MeasuredJournal(storage.journal()));
  }

  private final class MeasuredJournal extends ForwardingJournal {
    MeasuredJournal(Journal inner) {
      super(inner);
    }

    @Override
    public void sync(SyncListener listener) {
      long began = System.nanoTime();
      inner.sync(new SyncListener() {
        @Override
        public void durable(long position) {
          times.accept(System.nanoTime() - began);
          listener.durable(position);
        }

        @Override
        public void failed(StorageException cause) {
          listener.failed(cause);
        }
      });
    }
  }
}
