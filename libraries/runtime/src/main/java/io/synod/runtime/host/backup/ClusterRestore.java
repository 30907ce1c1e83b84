package io.synod.runtime.host.backup;

import io.synod.api.storage.StorageException;
import io.synod.runtime.host.backup.ClusterGroups.Stage;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Creates the groups of a backup. A group serves only with all its data, and remembers the backup
 * that it was made of. So a restore can be interrupted anywhere, and repeated. Used once.
 */
public final class ClusterRestore {
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(200);
  /** The wait for replicas ends if no group has become complete for so long. */
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final String REPEAT =
      "Remove the cause, and repeat the restore; groups that have their data stay as they are";

  private final ClusterGroups cluster;
  private final Consumer<String> progress;
  private final SortedMap<String, Part> parts = new TreeMap<>();

  /** Opens the backup of one group. Any thread. */
  public interface Source {
    InputStream open() throws IOException;
  }

  /** A group to restore. */
  public record Part(Restoration group, Source source) {}

  /** {@code restored} does not count the groups that an earlier attempt has made. */
  public record Result(int restored, List<String> warnings) {}

  public ClusterRestore(ClusterGroups cluster, List<Part> wanted, Consumer<String> progress) {
    this.cluster = cluster;
    this.progress = progress;
    wanted.forEach(part -> parts.put(part.group().name(), part));
  }

  /**
   * Blocks until each group has its data and all its replicas.
   *
   * @throws IllegalArgumentException if another group has one of the names; nothing is restored
   */
  public Result run() throws IOException {
    List<String> missing = new ArrayList<>();
    for (String name : parts.keySet()) {
      Stage stage = settle(name);
      if (stage == Stage.FOREIGN) {
        throw new IllegalArgumentException("the group " + name + " exists, and was not made of this"
            + " backup. Delete the groups that the backup should replace, or use a new cluster");
      } else if (stage == Stage.MISSING) {
        missing.add(name);
      }
    }
    SortedMap<String, String> warnings = new ConcurrentSkipListMap<>();
    EachGroup.refuse(EachGroup.run(missing, "restored", progress, name -> {
      try (InputStream content = parts.get(name).source().open()) {
        cluster.restore(parts.get(name).group(), content)
            .ifPresent(warning -> warnings.put(name, warning));
      }
    }), REPEAT);
    int complete = 0;
    for (String name : parts.keySet()) {
      awaitReplicas(name);
      complete++;
      progress.accept(complete + " of " + parts.size() + ": " + name + " has all its replicas");
    }
    return new Result(missing.size(), List.copyOf(warnings.values()));
  }

  private Stage settle(String name) throws IOException {
    return cluster.settle(name, parts.get(name).group().backup());
  }

  private void awaitReplicas(String name) throws IOException {
    long since = System.nanoTime();
    for (Stage stage = settle(name); stage != Stage.COMPLETE; stage = settle(name)) {
      if (stage != Stage.COPYING) {
        throw new StorageException(name + " was deleted during the restore. " + REPEAT);
      } else if (System.nanoTime() - since > PATIENCE.toNanos()) {
        throw new StorageException("all data is back, but " + name + " still lacks replicas after "
            + PATIENCE.toMinutes() + " minutes; the hosts go on copying. See 'synod groups list',"
            + " or repeat the restore to wait again");
      }
      LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
    }
  }
}
