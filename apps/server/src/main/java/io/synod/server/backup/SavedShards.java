package io.synod.server.backup;

import io.synod.api.storage.StorageException;
import io.synod.runtime.host.backup.BackupFile;
import io.synod.runtime.host.backup.SavedGroups;
import io.synod.server.resp.ShardSlots;
import io.synod.server.shards.Shards;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The shards among the groups of a backup. A single node counts as the only shard. */
record SavedShards(SavedGroups backup, Shards shards) {

  /** Checks a directory of groups, or the file of a single node. Blocks. */
  static SavedShards read(Path path, Consumer<String> progress) throws IOException {
    SavedGroups backup = Files.isDirectory(path) ? SavedGroups.read(path, progress) : single(path);
    Set<Shards> named = backup.groups().values().stream()
        .flatMap(saved -> ShardSlots.shardsIn(saved.file().header().part()).stream())
        .collect(Collectors.toSet());
    if (named.size() > 1) {
      throw new StorageException("its files are of clusters with different numbers of shards:"
          + " move those of the other cluster away");
    }
    // The backups of a43e2825 do not name their slots, so their keys must confirm this number.
    return new SavedShards(backup, named.stream().findFirst().orElseGet(() -> new Shards(
        1 + backup.groups().keySet().stream().flatMap(name -> Shards.numberOf(name).stream())
            .filter(shard -> shard < Shards.MAX).max(Comparator.naturalOrder()).orElse(0))));
  }

  private static SavedGroups single(Path path) throws IOException {
    BackupFile file = BackupFile.check(path);
    if (file.group().flatMap(Shards::numberOf).isPresent()) {
      throw new StorageException("it has only " + file.group().get() + ". Name a directory with the"
          + " backups of all shards, or use 'synod groups restore' for this one");
    }
    return SavedGroups.of(new TreeMap<>(
        Map.of(Shards.name(0), new SavedGroups.Saved(file, Optional.empty()))), List.of());
  }

  SavedGroups.Saved shard(int number) {
    return backup.groups().get(Shards.name(number));
  }

  /** The names of the shards that the backup lacks. */
  List<String> missing() {
    return IntStream.range(0, shards.count()).mapToObj(Shards::name)
        .filter(name -> !backup.groups().containsKey(name)).toList();
  }

  /** Whether the files say which slots they have. Otherwise only their keys can show it. */
  boolean nameTheirSlots() {
    return backup.groups().values().stream()
        .anyMatch(saved -> !saved.file().header().part().isEmpty());
  }
}
