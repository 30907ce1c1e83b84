package io.synod.runtime.host.store;

import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.api.storage.Journal;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.Disk;
import io.synod.files.FilePool;
import io.synod.files.LogFiles;
import io.synod.host.HostRecords;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.store.Journals;
import io.synod.runtime.store.StoreContent;
import io.synod.runtime.store.StoreCopy;
import io.synod.runtime.store.StoreLayout;
import io.synod.runtime.store.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The directory of a host, for a conversion. The records of its journals name positions, which
 * another storage counts differently. So each replica is copied as the store of a node is.
 *
 * @param like the configuration of the host
 */
public record HostLayout(NodeConfig like) implements StoreLayout {

  @Override
  public Optional<Predicate<String>> ownFiles(Plugins.StoragePlugin storage) {
    HostDirectory names = new HostDirectory(Path.of(""));
    return Optional.of(Stream.of(names.main(), names.cold(), names.groups(), names.identity())
        .map(Path::toString).toList()::contains);
  }

  @Override
  public Opened open(Stores stores, Disk disk, Path directory) throws IOException {
    HostDirectory files = new HostDirectory(directory);
    stores.openExisting(disk, files.main()).close(); // a host would create it
    return new Whole(this, store(stores, disk, directory), files, disk);
  }

  private HostStore store(Stores stores, Disk disk, Path directory) throws StorageException {
    Map<Slot, Plugin> modules = new EnumMap<>(like.modules());
    modules.put(Slot.STORAGE, stores.plugin());
    // A failure also fails the next read or force.
    return HostStore.openAnywhere(new NodeConfig(stores.node(), stores.cluster(), like.members(),
        like.initialConfiguration(), like.listen(), directory, like.variant(), stores.settings(),
        modules, like.quorums(), like.passives(), like.values(), List.of()),
        disk, Long.MAX_VALUE, failure -> {});
  }

  private interface Reading {
    StoreContent of(long number, Storage replica) throws IOException;
  }

  private record Whole(HostLayout layout, HostStore store, HostDirectory files, Disk disk)
      implements Opened {
    @Override
    public StoreContent read() throws IOException {
      Journal.Visitor none = (position, bytes) -> {};
      return read(none, (number, replica) -> StoreContent.read(replica, none));
    }

    private StoreContent read(Journal.Visitor own, Reading replicas) throws IOException {
      HostRecords.Content records = new HostRecords.Content();
      StoreContent content = StoreContent.read(store.identity(), store.own(), (position, bytes) -> {
        records.add(bytes);
        own.record(position, bytes);
      });
      for (Map.Entry<Long, StoreIdentity> each : records.stores().entrySet()) {
        try (Storage replica = store.replica(each.getKey(), each.getValue(), false)) {
          content = content.and(replicas.of(each.getKey(), replica));
        } catch (StorageException e) {
          throw new StorageException(files.replica(each.getKey()) + ", a replica of "
              + each.getValue().cluster() + ": " + HostInspector.ofReplica(e.getMessage()), e);
        }
      }
      return content;
    }

    @Override
    public StoreContent copy(Stores to, Path place) throws IOException {
      HostDirectory copy = new HostDirectory(place);
      to.create(copy.main(), store.identity().incarnation()).close();
      try (HostStore target = layout.store(to, disk, place)) {
        target.own().replay((position, bytes) -> {});
        StoreContent content =
            read((position, bytes) -> target.own().append(bytes), (number, replica) -> {
              link(files.replica(number), copy.replica(number));
              try (Storage same = target.replica(number, replica.identity(), true)) {
                return new StoreCopy(same).from(replica);
              }
            });
        for (long number : store.erased()) {
          target.erase(number);
        }
        Journals.force(target.own());
        return content;
      }
    }

    /** The state on disk and the log files are the same for all storages, and may be huge. */
    private void link(Path replica, Path copy) throws IOException {
      for (Path kept : List.of(
          FilePool.in(replica, disk).directory(), replica.resolve(LogFiles.NAME))) {
        if (Files.isDirectory(kept)) {
          Path links = disk.created(copy.resolve(replica.relativize(kept)));
          for (Path file : Disk.list(kept)) {
            disk.link(file, links.resolve(file.getFileName()));
            disk.force(links.resolve(file.getFileName()));
          }
          disk.forceDirectory(links);
        }
      }
    }

    @Override
    public void close() {
      store.close();
    }
  }
}
