package io.synod.server.backup;

import io.synod.api.storage.StorageException;
import io.synod.commands.application.RestorePlan;
import io.synod.runtime.host.backup.BackupFile;
import io.synod.runtime.host.backup.ClusterRestore;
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
import java.util.stream.Stream;

/** The shards among the groups of a backup. A single node counts as the only shard. */
public record SavedShards(SavedGroups backup, Shards shards) {

  /** Checks a directory of groups, or the file of a single node. Blocks. */
  public static SavedShards read(Path path, Consumer<String> progress) throws IOException {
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

  /** The groups for hosts with these shards. Keys are sorted in {@code scratch} if need be. */
  public RestorePlan into(Shards wanted, Path scratch, Consumer<String> steps)
      throws StorageException {
    boolean complete = missing().isEmpty();
    boolean asSaved = shards.equals(wanted) && (nameTheirSlots() || !complete);
    if (!asSaved && !complete) {
      throw new StorageException("it lacks " + String.join(", ", missing()) + ", whose keys"
          + " would seem not to exist. Add their files. Or restore it into a cluster with its own"
          + " number of shards, create the missing ones there, and back that cluster up");
    }
    Stream<ClusterRestore.Part> unchanged = backup.groups().keySet().stream()
        .filter(name -> Shards.numberOf(name).map(shard -> asSaved && shard < wanted.count())
            .orElse(true))
        .map(backup::part);
    Resharding resharding = new Resharding(this, wanted, scratch, steps);
    IntStream made = IntStream.range(0, asSaved ? 0 : wanted.count());
    return new RestorePlan(Stream.concat(unchanged, made.mapToObj(resharding::part)).toList(),
        warnings(), missing(), resharding::close);
  }

  private List<String> warnings() {
    Stream<String> leftOut = backup.groups().keySet().stream()
        .flatMap(name -> Shards.numberOf(name).stream()).filter(shard -> shard >= shards.count())
        .map(shard -> Shards.name(shard) + " had no slots, and is left out: give it another name"
            + " with 'synod groups restore'");
    return Stream.concat(backup.warnings().stream(), leftOut).toList();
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
