package io.synod.server.backup;

import io.synod.admin.AdminRoute;
import io.synod.api.format.Feature;
import io.synod.api.host.GroupSpec;
import io.synod.api.storage.StorageException;
import io.synod.runtime.host.backup.Blocking;
import io.synod.runtime.host.backup.ClusterGroups;
import io.synod.runtime.host.backup.ClusterRestore;
import io.synod.runtime.host.backup.SavedGroups;
import io.synod.server.ServerSettings;
import io.synod.server.admin.client.AdminConnection;
import io.synod.server.admin.client.RemoteGroups;
import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.JsonLine;
import io.synod.server.cli.Progress;
import io.synod.server.command.ConfigurationLoader;
import io.synod.server.shards.HostLabels;
import io.synod.server.shards.ShardKeeper;
import io.synod.server.shards.Shards;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and steps of {@code synod restore} for running hosts. */
final class HostsRestore {
  private static final String NEW_CLUSTER = "Start new hosts with "
      + ServerSettings.KV_RESTORE.key() + " = true, so that they create no empty shards";
  /** Hosts that have just started need a moment to store their number of shards. */
  private static final Duration FOUNDING = Duration.ofSeconds(30);
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(200);

  @Mixin
  private AdminConnection admin;

  @Option(names = "--variant", paramLabel = "NAME",
      description = "with --server: the variant of all groups (default: as in the backup)")
  private String variant;

  @Option(names = "--copies", paramLabel = "N",
      description = "with --server: the replicas of each group (default: as in the backup)")
  private int copies;

  @Option(names = "--directory", paramLabel = "DIR", description = "with --server: where the keys"
      + " are sorted for another number of shards (default: beside the backup)")
  private Path scratch;

  /** Whether any of its options is given. */
  boolean isWanted() {
    return admin.server() != null || variant != null || copies != 0 || scratch != null;
  }

  void run(Path backup, CommandLine command, boolean json) throws StorageException {
    if (copies < 0 || copies > GroupSpec.MAX_COPIES) {
      throw CommandFailedException.usage("--copies: expected 1 to " + GroupSpec.MAX_COPIES);
    } else if (!Files.isReadable(backup)) {
      throw CommandFailedException.usage("the backup " + backup + " is missing or unreadable");
    }
    try (Progress progress = Progress.onTerminal(json)) {
      Consumer<String> steps = progress.steps(command.getOut(), json);
      ClusterGroups cluster = new RemoteGroups(admin.client(), progress);
      if (!runKeyValueServers()) {
        restoreApplication(SavedGroups.read(backup, steps), cluster, steps, command, json);
        return;
      }
      Shards wanted = shardsOf(cluster);
      SavedShards saved = SavedShards.read(backup, steps);
      try (Resharding resharding = new Resharding(saved, wanted, scratch(backup), steps)) {
        List<ClusterRestore.Part> parts = parts(saved, wanted, resharding);
        report(saved, wanted, parts.size(), restore(cluster, parts, steps), command, json);
      }
    } catch (StorageException e) {
      throw e;
    } catch (IOException | IllegalArgumentException e) {
      throw new StorageException(Blocking.reason(e), e);
    }
  }

  /** Hosts that have just started may not be listed yet. */
  private boolean runKeyValueServers() throws IOException {
    return whenFounded("no host has registered yet: start all of synod.members", () -> Optional.of(
        admin.client().get(AdminRoute.HOSTS.path(), FOUNDING).path("hosts").findValues("labels"))
        .filter(all -> !all.isEmpty()))
        .stream().anyMatch(labels -> labels.has(HostLabels.SHARDS));
  }

  private void restoreApplication(SavedGroups saved, ClusterGroups cluster, Consumer<String> steps,
      CommandLine command, boolean json) throws IOException {
    List<ClusterRestore.Part> parts =
        saved.groups().keySet().stream().map(saved::part).map(this::reshaped).toList();
    ClusterRestore.Result result = new ClusterRestore(cluster, parts, steps).run();
    List<String> warnings =
        Stream.concat(saved.warnings().stream(), result.warnings().stream()).toList();
    ConfigurationLoader.warn(warnings, command.getErr());
    reportDone(parts.size(), result, 0, warnings, command, json);
  }

  private ClusterRestore.Part reshaped(ClusterRestore.Part part) {
    return new ClusterRestore.Part(
        part.group().with(Optional.ofNullable(variant), copies), part.source());
  }

  private Path scratch(Path backup) {
    return Optional.ofNullable(scratch)
        .or(() -> Optional.ofNullable(backup.toAbsolutePath().normalize().getParent())
            .filter(Files::isWritable))
        .orElse(Path.of(System.getProperty("java.io.tmpdir")));
  }

  private static Shards shardsOf(ClusterGroups cluster) throws IOException {
    return whenFounded("the hosts have not agreed on their shards yet: start all of"
        + " synod.members with this release, and see 'synod status'. An upgraded cluster needs"
        + " level " + Feature.CONSTANTS.level() + " for that: see 'synod upgrade status'",
        () -> ShardKeeper.stored(cluster.index().constants()));
  }

  private interface Look<T> {
    Optional<T> take() throws IOException;
  }

  private static <T> T whenFounded(String otherwise, Look<T> look) throws IOException {
    long since = System.nanoTime();
    while (true) {
      Optional<T> found = look.take();
      if (found.isPresent()) {
        return found.get();
      } else if (System.nanoTime() - since > FOUNDING.toNanos()) {
        throw new StorageException(otherwise);
      }
      LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
    }
  }

  private List<ClusterRestore.Part> parts(SavedShards saved, Shards wanted, Resharding resharding)
      throws StorageException {
    boolean complete = saved.missing().isEmpty();
    boolean asSaved = saved.shards().equals(wanted) && (saved.nameTheirSlots() || !complete);
    if (!asSaved && !complete) {
      throw new StorageException("it lacks " + String.join(", ", saved.missing()) + ", whose keys"
          + " would seem not to exist. Add their files. Or restore it into a cluster with its own"
          + " number of shards, create the missing ones there, and back that cluster up");
    }
    Stream<ClusterRestore.Part> unchanged = saved.backup().groups().keySet().stream()
        .filter(name -> Shards.numberOf(name).map(shard -> asSaved && shard < wanted.count())
            .orElse(true))
        .map(saved.backup()::part);
    IntStream made = IntStream.range(0, asSaved ? 0 : wanted.count());
    return Stream.concat(unchanged, made.mapToObj(resharding::part)).map(this::reshaped).toList();
  }

  private static ClusterRestore.Result restore(ClusterGroups cluster,
      List<ClusterRestore.Part> parts, Consumer<String> steps) throws IOException {
    try {
      return new ClusterRestore(cluster, parts, steps).run();
    } catch (IllegalArgumentException exists) {
      throw new StorageException(exists.getMessage() + ". " + NEW_CLUSTER, exists);
    }
  }

  private static void report(SavedShards saved, Shards shards, int groups,
      ClusterRestore.Result result, CommandLine command, boolean json) {
    List<String> warnings = new ArrayList<>(saved.backup().warnings());
    warnings.addAll(result.warnings());
    saved.backup().groups().keySet().stream().flatMap(name -> Shards.numberOf(name).stream())
        .filter(shard -> shard >= saved.shards().count()).forEach(shard -> warnings.add(
            Shards.name(shard) + " had no slots, and is left out: give it another name with"
                + " 'synod groups restore'"));
    ConfigurationLoader.warn(warnings, command.getErr());
    if (!saved.missing().isEmpty()) {
      throw CommandFailedException.failed(groups + " groups have their data, but the backup lacks "
          + String.join(", ", saved.missing()) + ". Their keys get errors until you run 'synod"
          + " groups restore' with another backup, or begin empty with 'synod groups create'");
    }
    reportDone(groups, result, shards.count(), warnings, command, json);
  }

  private static void reportDone(int groups, ClusterRestore.Result result, int shards,
      List<String> warnings, CommandLine command, boolean json) {
    if (json) {
      new JsonLine().put("groups", groups).put("restored", result.restored())
          .put("shards", shards).put("warnings", warnings).print(command.getOut());
    } else {
      command.getOut().println("All " + groups + " groups have their data. New"
          + " fencing tokens are above the old ones, if the clocks of the hosts are right.");
      command.getOut().flush();
    }
  }
}
