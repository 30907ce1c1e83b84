package io.synod.integration.torture;

import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.ForwardingStorage;
import io.synod.api.storage.Journal;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.storage.file.FileStoragePlugin;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/** A broken storage: it says that records are on the disk, and never forces them. */
public final class ForgetfulStoragePlugin implements Plugins.StoragePlugin {
  private final Plugins.StoragePlugin files = new FileStoragePlugin();

  @Override
  public String name() {
    return "forgetful";
  }

  @Override
  public String description() {
    return "broken on purpose: acknowledges before it forces";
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
    return new ForwardingStorage(storage, new ForgetfulJournal(storage.journal()));
  }

  private static final class ForgetfulJournal implements Journal {
    private final Journal inner;
    private long last;

    ForgetfulJournal(Journal inner) {
      this.inner = inner;
    }

    @Override
    public void sync(SyncListener listener) {
      listener.durable(last);
    }

    @Override
    public void replay(Visitor visitor) throws StorageException {
      inner.replay(visitor);
    }

    @Override
    public long append(ByteBuffer record) throws StorageException {
      last = inner.append(record);
      return last;
    }

    @Override
    public long appendCheckpoint(ByteBuffer record) throws StorageException {
      last = inner.appendCheckpoint(record);
      return last;
    }

    @Override
    public void dropBefore(long position) throws StorageException {
      inner.dropBefore(position);
    }

    @Override
    public void close() {
      inner.close();
    }
  }
}
