package io.synod.storage.disk;

import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.passive.StoredClusterId;
import io.synod.api.plugin.Plugins.PassiveClient;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.Disk;
import io.synod.files.DiskFile;
import io.synod.storage.file.IdentityFile;
import io.synod.storage.file.VolumeEntries;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The identity of a disk: the file {@code identity}, created by the first process that opens the
 * directory. The process writes and forces it under a temporary name and then creates a hard link,
 * which succeeds for one process only.
 */
final class SharedIdentity {
  /** The format of a disk with an area for each process. */
  static final String DISK = "synod-disk";
  private static final String FILE = "identity";

  private SharedIdentity() {}

  /**
   * Creates or checks the identity. Refuses a directory that belongs to something else, with a
   * message that names it, and does not change it.
   */
  static StoreIdentity of(String format, Disk disk, Path root, PassiveClient use)
      throws StorageException {
    Path file = root.resolve(FILE);
    if (!Files.exists(file)) {
      // The order matters: a process creates the identity before its area.
      String foreign = foreign(root);
      if (!Files.exists(file)) {
        if (!foreign.isEmpty()) {
          throw new StorageException("directory " + root + " holds " + foreign + " but no disk"
              + " (there is no file 'identity'): give an empty directory, or restore the disk's"
              + " files");
        }
        make(format, disk, root, use);
      }
    }
    StoreIdentity found = IdentityFile.read(format, file);
    if (!found.cluster().equals(use.cluster()) || !found.node().equals(use.member())) {
      throw new StorageException("directory " + root + " is the disk " + found.node()
          + " of cluster '" + found.cluster() + "', not " + use.member() + " of cluster '"
          + use.cluster() + "': give each acceptor a directory of its own");
    }
    return found;
  }

  private static String foreign(Path root) throws StorageException {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(root)) {
      for (Path entry : entries) {
        String name = entry.getFileName().toString();
        if (!name.equals(FILE) && !name.startsWith(FILE + '-') && !VolumeEntries.contains(name)) {
          return "'" + name + "'";
        }
      }
      return "";
    } catch (IOException e) {
      throw DiskErrorMessages.unreadable(root, e);
    }
  }

  private static void make(String format, Disk disk, Path root, PassiveClient use)
      throws StorageException {
    NodeId process = use.process();
    Path own = root.resolve(FILE + '-' + process + '-' + use.newIncarnation());
    StoreIdentity identity =
        new StoreIdentity(use.cluster(), use.member(), use.newIncarnation());
    createOnce(disk, root.resolve(FILE), own, IdentityFile.bytes(format, identity));
  }

  /** As {@link io.synod.api.passive.PassiveAcceptorStore#claim}, in a file made in the same way. */
  static ClusterId claim(Disk disk, Path root, NodeId process, ClusterId cluster)
      throws StorageException {
    Path file = root.resolve(StoredClusterId.NAME);
    if (cluster.isKnown() && !Files.exists(file)) {
      Path own = root.resolve(StoredClusterId.NAME + '-' + process + '-' + cluster);
      createOnce(disk, file, own, StoredClusterId.encode(cluster));
      try {
        disk.forceDirectory(root);
      } catch (IOException e) {
        throw DiskErrorMessages.unwritable(root, e);
      }
    }
    return StoredClusterId.decode(new NoteFile(disk, file).read());
  }

  private static void createOnce(Disk disk, Path file, Path own, byte[] content)
      throws StorageException {
    try {
      try (DiskFile written = disk.create(own)) {
        written.write(ByteBuffer.wrap(content), 0);
        written.force(true);
      }
      link(file, own);
      disk.delete(own);
    } catch (IOException e) {
      throw DiskErrorMessages.unwritable(file.getParent(), e);
    }
  }

  private static void link(Path file, Path own) throws IOException {
    try {
      Files.createLink(file, own);
    } catch (FileAlreadyExistsException e) {
      return; // Another process was faster.
    } catch (UnsupportedOperationException e) {
      throw new IOException("the file system does not support hard links", e);
    }
  }
}
