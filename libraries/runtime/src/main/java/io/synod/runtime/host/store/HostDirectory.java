package io.synod.runtime.host.store;

import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.Disk;
import io.synod.files.OwnerOnlyFiles;
import io.synod.files.StoreGuard;
import io.synod.host.journal.Damage;
import io.synod.storage.file.FileErrorMessages;
import io.synod.storage.file.IdentityFile;
import io.synod.storage.file.VolumeEntries;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The directory of a host. Its file {@code identity} has another format than that of a node, so
 * neither takes the directory of the other. The lock of the main store guards all of it.
 */
record HostDirectory(Path root) {
  Path main() {
    return root.resolve("main");
  }

  Path cold() {
    return root.resolve("cold");
  }

  Path replica(long number) {
    return groups().resolve(Long.toString(number));
  }

  Path groups() {
    return root.resolve("groups");
  }

  Path identity() {
    return root.resolve("identity");
  }

  private Path retired() {
    return root.resolve("retired");
  }

  /** Durably keeps the host from starting, because its groups go on in another cluster. */
  void retire(Disk disk) throws IOException {
    if (!Files.exists(retired())) {
      disk.create(retired()).close();
    }
    disk.forceDirectory(root);
  }

  void refuseIfRetired() throws StorageException {
    if (Files.exists(retired())) {
      throw new StorageException("the groups in " + root + " were recovered for a new cluster, so"
          + " this host must not serve them again. Start it with an empty directory. Only if the"
          + " new cluster will never be used, delete " + retired());
    }
  }

  private Path newIdentity() {
    return root.resolve("identity.tmp");
  }

  /** Empty if a host may be created here. Refuses what no host has made. Changes nothing. */
  Optional<StoreIdentity> owner() throws StorageException {
    if (Files.exists(identity())) {
      StoreIdentity owner = IdentityFile.read(IdentityFile.HOST, identity());
      if (!Files.exists(main())) {
        throw Damage.of(main() + " is missing");
      }
      return Optional.of(owner);
    }
    List<Path> own = List.of(main(), cold(), groups(), newIdentity());
    for (Path entry : entries()) {
      if (!own.contains(entry) && !VolumeEntries.contains(entry)) {
        throw new StorageException("directory " + root + " is not empty and belongs to no host (it"
            + " has " + entry.getFileName() + "): give the host an empty directory");
      }
    }
    return Optional.empty();
  }

  private List<Path> entries() throws StorageException {
    try {
      return Files.isDirectory(root) ? Disk.list(root) : List.of();
    } catch (IOException e) {
      throw FileErrorMessages.unreadable(root, e);
    }
  }

  /** Completes the directory, after both stores exist and before the first record is written. */
  void claim(Disk disk, StoreIdentity owner) throws StorageException {
    OwnerOnlyFiles.restrict(root);
    try {
      Files.createDirectories(groups());
      if (Files.exists(identity())) {
        disk.forceDirectory(root);
        return;
      }
      Path parent = root.toRealPath().getParent();
      if (parent != null) {
        disk.forceDirectory(parent);
      }
      disk.replace(identity(), newIdentity(),
          file -> file.write(ByteBuffer.wrap(IdentityFile.bytes(IdentityFile.HOST, owner)), 0));
    } catch (IOException e) {
      throw FileErrorMessages.unwritable(root, e);
    }
  }

  void erase(Disk disk, long number) throws StorageException {
    try {
      Optional<StoreGuard> guard = StoreGuard.of(root);
      if (guard.isPresent()) {
        guard.get().forgetAll(replica(number));
      }
      if (Files.exists(replica(number))) {
        disk.deleteTree(replica(number));
        disk.forceDirectory(groups());
      }
    } catch (IOException e) {
      throw new StorageException(replica(number) + " is no longer needed but cannot be deleted ("
          + e + "): see that the user of this host may write to it", e);
    }
  }
}
