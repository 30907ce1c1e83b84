package io.synod.runtime.host.store;

import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.storage.ForwardingSnapshotStore;
import io.synod.api.storage.Journal;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.Disk;
import io.synod.files.OsDisk;
import io.synod.host.journal.Damage;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.store.ScratchCopy;
import io.synod.runtime.store.StoreCheck;
import io.synod.storage.file.FileErrorMessages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The storage of a stopped host. It is read through temporary copies, and is locked until it is
 * closed. One thread; blocks.
 */
public final class StoppedStore implements AutoCloseable {
  private final Disk disk = new OsDisk();
  private final HostDirectory directory;
  private final Plugins.StoragePlugin plugin;
  private final Settings settings;
  private final ScratchCopy journals;
  private final HostStore store;

  /** {@code like} is the configuration of any host with the same storage. */
  public StoppedStore(NodeConfig like, Path root) throws StorageException {
    directory = new HostDirectory(root);
    plugin = like.module(Slot.STORAGE, Plugins.StoragePlugin.class);
    settings = like.settings();
    StoreCheck.refuseUnfinished(root);
    if (!plugin.durable()) {
      throw new StorageException(plugin.name() + " storage does not survive a process: set"
          + " synod.storage to the storage that has written " + root);
    } else if (!HostInspector.isHost(root)) {
      throw new StorageException(root + " is not the data directory of a host: name those of the"
          + " hosts that still have their data. For a single node, use 'synod members force'");
    }
    StoreIdentity owner = directory.owner().orElseThrow();
    journals = ScratchCopy.of(disk, plugin, root, List.of(directory.main(), directory.cold()));
    try {
      new HostDirectory(journals.directory()).claim(disk, owner);
      // Nothing is appended, and a read that fails throws.
      store = HostStore.open(as(like, owner), disk, Long.MAX_VALUE, failure -> {});
    } catch (StorageException e) {
      journals.close();
      throw new StorageException(root + " cannot be read with the storage " + plugin.name()
          + ". If it has another one, run 'synod storage convert' first. If it is damaged, leave it"
          + " out: " + withoutAdvice(journals.aboutOriginal(e)), e);
    } catch (RuntimeException | Error e) {
      journals.close();
      throw e;
    }
  }

  /** The usual advice relies on other replicas, and would destroy what may be the last one. */
  public static String withoutAdvice(Exception failure) {
    return Objects.requireNonNullElse(failure.getMessage(), failure.toString())
        .replace(Damage.ADVICE, "").replace(FileErrorMessages.ADVICE, "");
  }

  private NodeConfig as(NodeConfig like, StoreIdentity owner) {
    return new NodeConfig(owner.node(), owner.cluster(), like.members(),
        like.initialConfiguration(), like.listen(), journals.directory(), like.variant(), settings,
        like.modules(), like.quorums(), like.passives(), like.values(), List.of());
  }

  public Path root() {
    return directory.root();
  }

  public StoreIdentity identity() {
    return store.identity();
  }

  /** As {@link HostStore#own}. */
  public Journal own() {
    return store.own();
  }

  /** The storage of a replica, with a copy of its snapshots that is deleted when it is closed. */
  public Storage replica(long number, StoreIdentity identity) throws StorageException {
    Path original = directory.replica(number);
    ScratchCopy files = Files.exists(original) ? ScratchCopy.of(disk, plugin, original)
        : ScratchCopy.of(disk, plugin, root(), List.of());
    try {
      SnapshotStore snapshots = new ForwardingSnapshotStore(
          plugin.openSnapshots(files.directory(), identity, settings).orElseThrow()) {
        @Override
        public void close() {
          super.close();
          files.close();
        }
      };
      return new ReplicaStorage(identity, false, true, 0, Optional.of(files.directory()),
          store.journalOf(number), snapshots);
    } catch (StorageException e) {
      files.close();
      throw files.aboutOriginal(e);
    }
  }

  /** From now on, no host starts with this directory. It can still be read here. */
  public void retire() throws IOException {
    directory.retire(disk);
  }

  @Override
  public void close() {
    store.close();
    journals.close();
  }
}
