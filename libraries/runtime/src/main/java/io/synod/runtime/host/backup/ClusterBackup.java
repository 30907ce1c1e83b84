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
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/**
 * Saves all groups into a directory: a file for each, and the index. Groups that share transactions
 * come from one {@link Cut}. Used once.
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
    Cut cut = cluster.cut();
    BackupIndex found = cut.index();
    if (found.groups().isEmpty()) {
      throw new StorageException("the asked host knows no group, so there is nothing to save");
    }
    prepare();
    Set<String> warnings = new LinkedHashSet<>(found.warnings());
    SortedMap<String, String> failures = save(cut, progress);
    if (!failures.isEmpty()) {
      // Meanwhile a replica may have moved, a host stopped, or a group been deleted.
      Cut again = cluster.cut();
      discard(cut.hosts().keySet()); // snapshots of two cuts do not fit together
      discard(again.hosts().keySet());
      warnings.addAll(again.index().warnings());
      EachGroup.refuse(save(again, progress), "Any other groups are in "
          + unfinished + ". Remove the cause, and repeat the backup");
    }
    BackupIndex index =
        new BackupIndex(found.constants(), List.copyOf(saved.values()), List.copyOf(warnings));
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

  private void discard(Set<String> groups) throws IOException {
    for (String name : groups) {
      if (saved.containsKey(name)) {
        disk.delete(saved.remove(name).fileIn(unfinished));
      }
    }
  }

  /** Saves what is missing. Snapshots that wait come first, because they hold disk space. */
  private SortedMap<String, String> save(Cut cut, Consumer<String> progress) {
    Map<String, BackupIndex.Group> byName = new TreeMap<>(
        Comparator.comparing((String name) -> cut.placeOf(name).isEmpty())
            .thenComparing(Comparator.naturalOrder()));
    cut.index().groups().stream().filter(group -> !saved.containsKey(group.name()))
        .forEach(group -> byName.put(group.name(), group));
    return EachGroup.run(byName.keySet(), "saved", progress, name -> save(cut, byName.get(name)));
  }

  private void save(Cut cut, BackupIndex.Group group) throws IOException {
    if (cut.failures().containsKey(group.name())) {
      throw new IOException(cut.failures().get(group.name()));
    }
    Path path = group.fileIn(unfinished);
    FileChannel file = BackupFile.create(path);
    try {
      BackupFile.write(file, out -> cluster.save(group.name(), cut.placeOf(group.name()), out));
      saved.put(group.name(),
          new BackupIndex.Group(
              group.name(), group.shape(), BackupFile.check(path).checksum(), group.wish()));
    } catch (IOException e) {
      Files.deleteIfExists(path);
      throw e;
    }
  }
}
