package io.synod.runtime.host.backup;

import io.synod.api.storage.StorageException;
import io.synod.files.Disk;
import io.synod.files.OwnerOnlyFiles;
import io.synod.files.UserDisk;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/**
 * Saves all groups into a directory: a file for each, and the index. Each group is saved at a
 * moment of its own. Used once.
 */
public final class ClusterBackup {
  private final Disk disk = new UserDisk();
  private final SavableGroups cluster;
  private final Path directory;
  private final Path unfinished;
  private final SortedMap<String, BackupIndex.Group> saved = new ConcurrentSkipListMap<>();

  public ClusterBackup(SavableGroups cluster, Path directory) {
    this.cluster = cluster;
    this.directory = directory;
    this.unfinished = directory.resolveSibling(directory.getFileName() + ".part");
  }

  /** Blocks. The directory appears only when all groups are checked and durable. */
  public BackupIndex write(Consumer<String> progress) throws IOException {
    if (Files.exists(directory)) {
      throw new IllegalArgumentException(directory + " exists: choose another name");
    }
    BackupIndex found = cluster.index();
    if (found.groups().isEmpty()) {
      throw new StorageException("the asked host knows no group, so there is nothing to save");
    }
    prepare();
    SortedMap<String, String> failures = save(found.groups(), progress);
    if (!failures.isEmpty()) {
      // Meanwhile a replica may have moved, a host stopped, or a group been deleted.
      List<BackupIndex.Group> again = cluster.index().groups().stream()
          .filter(group -> failures.containsKey(group.name())).toList();
      EachGroup.refuse(save(again, progress), "Any other groups are in "
          + unfinished + ". Remove the cause, and repeat the backup");
    }
    BackupIndex index =
        new BackupIndex(found.constants(), List.copyOf(saved.values()), found.warnings());
    try (FileChannel file = BackupFile.create(unfinished.resolve(BackupIndex.FILE))) {
      Channels.newOutputStream(file).write(index.encode());
      file.force(true);
    }
    disk.forceDirectory(unfinished);
    disk.moveDurably(unfinished, directory);
    return index;
  }

  /** Deletes what an earlier attempt has left, and nothing else. */
  private void prepare() throws IOException {
    if (!Files.isDirectory(unfinished, LinkOption.NOFOLLOW_LINKS)) {
      Files.createDirectory(unfinished);
    }
    List<Path> left = Disk.list(unfinished);
    if (!left.stream().allMatch(file ->
        file.endsWith(BackupIndex.FILE) || file.toString().endsWith(BackupIndex.Group.SUFFIX))) {
      throw new IllegalArgumentException(
          unfinished + " has files that no backup has written: choose another name");
    }
    for (Path file : left) {
      disk.delete(file);
    }
    OwnerOnlyFiles.restrict(unfinished);
  }

  private SortedMap<String, String> save(
      List<BackupIndex.Group> groups, Consumer<String> progress) {
    Map<String, BackupIndex.Group> byName = new TreeMap<>();
    groups.forEach(group -> byName.put(group.name(), group));
    return EachGroup.run(byName.keySet(), "saved", progress, name -> save(byName.get(name)));
  }

  private void save(BackupIndex.Group group) throws IOException {
    Path path = group.fileIn(unfinished);
    FileChannel file = BackupFile.create(path);
    try {
      BackupFile.write(file, out -> cluster.save(group.name(), out));
      saved.put(group.name(),
          new BackupIndex.Group(group.name(), group.shape(), BackupFile.check(path).checksum()));
    } catch (IOException e) {
      Files.deleteIfExists(path);
      throw e;
    }
  }
}
