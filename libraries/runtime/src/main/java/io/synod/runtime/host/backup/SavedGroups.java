package io.synod.runtime.host.backup;

import io.synod.api.storage.StorageException;
import io.synod.files.Disk;
import io.synod.host.directory.PlacementWish;
import io.synod.host.directory.Shape;
import io.synod.node.variant.VariantText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/**
 * The groups of a backup, whose files have all been checked.
 *
 * @param id the same for the same files, wherever they are
 */
public record SavedGroups(int id, SortedMap<String, Saved> groups, List<String> warnings) {

  /** Only an index knows the shape. */
  public record Saved(BackupFile file, Optional<Shape> shape, PlacementWish wish) {
    /** For a group that the master places. */
    public Saved(BackupFile file, Optional<Shape> shape) {
      this(file, shape, PlacementWish.NONE);
    }
  }

  public static SavedGroups of(SortedMap<String, Saved> groups, List<String> warnings) {
    ByteBuffer sums = ByteBuffer.allocate(groups.size() * Integer.BYTES);
    groups.values().forEach(group -> sums.putInt(group.file().checksum()));
    return new SavedGroups(BackupIndex.checksum(sums.array()), groups, warnings);
  }

  /** Reads a directory of {@link ClusterBackup}, or one with backups of single groups. Blocks. */
  public static SavedGroups read(Path directory, Consumer<String> progress) throws IOException {
    Path index = directory.resolve(BackupIndex.FILE);
    return Files.exists(index)
        ? listed(BackupIndex.decode(Files.readAllBytes(index)), directory, progress)
        : unlisted(directory, progress);
  }

  private static SavedGroups listed(BackupIndex index, Path directory, Consumer<String> progress)
      throws StorageException {
    Map<Path, BackupFile> files =
        check(index.groups().stream().map(group -> group.fileIn(directory)).toList(), progress);
    SortedMap<String, Saved> groups = new TreeMap<>();
    for (BackupIndex.Group group : index.groups()) {
      BackupFile file = files.get(group.fileIn(directory));
      if (file.checksum() != group.checksum()) {
        throw new StorageException(file.path() + " is from another backup than the index. Put the"
            + " right file back, or move the index away to restore the files as they are");
      }
      groups.put(group.name(), new Saved(file, Optional.of(group.shape()), group.wish()));
    }
    return of(groups, index.warnings());
  }

  private static SavedGroups unlisted(Path directory, Consumer<String> progress)
      throws IOException {
    SortedMap<String, Saved> groups = new TreeMap<>();
    for (BackupFile file : check(Disk.list(directory), progress).values()) {
      String name = file.group().orElseThrow(() -> new StorageException(
          file.path() + " is the backup of a single node: restore that file, not its directory"));
      Saved other = groups.put(name, new Saved(file, Optional.empty()));
      if (other != null) {
        throw new StorageException(other.file().path() + " and " + file.path() + " are both of "
            + name + ": move one of them away");
      }
    }
    if (groups.isEmpty()) {
      throw new StorageException(directory + " is empty: name the directory of a backup");
    }
    return of(groups, List.of(directory + " has no index, so groups may be missing, and their"
        + " variants and numbers of replicas may change"));
  }

  private static Map<Path, BackupFile> check(List<Path> paths, Consumer<String> progress)
      throws StorageException {
    Map<String, Path> byName = new TreeMap<>();
    paths.forEach(path -> byName.put(path.getFileName().toString(), path));
    Map<Path, BackupFile> files = new ConcurrentSkipListMap<>();
    EachGroup.refuse(EachGroup.run(byName.keySet(), "checked", progress,
        name -> files.put(byName.get(name), BackupFile.check(byName.get(name)))),
        "Nothing was restored. Use another backup, or move these files and the index away");
    return files;
  }

  /** For a group of that name with the shape of a saved one. A backup may not choose a file. */
  public Restoration like(Saved saved, String name) {
    return new Restoration(name, id, saved.shape(), Optional.of(saved.file().header().variant())
        .filter(variant -> saved.shape().isEmpty() && !variant.isEmpty()
            && !VariantText.mayHavePath(variant)), 0, saved.wish());
  }

  /** Restores that group as it was saved. */
  public ClusterRestore.Part part(String name) {
    Saved saved = groups.get(name);
    return new ClusterRestore.Part(
        like(saved, name), () -> Files.newInputStream(saved.file().path()));
  }
}
