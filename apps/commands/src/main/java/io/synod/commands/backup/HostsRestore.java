package io.synod.commands.backup;

import io.synod.admin.AdminRoute;
import io.synod.api.format.Feature;
import io.synod.api.host.GroupSpec;
import io.synod.api.storage.StorageException;
import io.synod.commands.application.ApplicationHosts;
import io.synod.commands.application.DefaultApplication;
import io.synod.commands.application.RestorePlan;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Progress;
import io.synod.commands.client.AdminConnection;
import io.synod.commands.client.RemoteGroups;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.runtime.host.backup.Blocking;
import io.synod.runtime.host.backup.ClusterGroups;
import io.synod.runtime.host.backup.ClusterRestore;
import io.synod.runtime.host.backup.SavedGroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and steps of {@code synod restore} for running hosts. */
final class HostsRestore {
  /** Hosts that have just started need a moment to store their number of shards. */
  private static final Duration FOUNDING = Duration.ofSeconds(30);
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(200);

  private final ApplicationHosts own = DefaultApplication.installed().hosts();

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
      int shards = runOwnApplication() ? shardsOf(cluster) : 0;
      try (RestorePlan plan = shards > 0 ? own.plan(backup, shards, scratch(backup), steps)
          : RestorePlan.unchanged(SavedGroups.read(backup, steps))) {
        report(plan, shards, restore(cluster, plan, shards, steps), command, json);
      }
    } catch (StorageException e) {
      throw e;
    } catch (IOException | IllegalArgumentException e) {
      throw new StorageException(Blocking.reason(e), e);
    }
  }

  /** Hosts that have just started may not be listed yet. */
  private boolean runOwnApplication() throws IOException {
    return whenFounded("no host has registered yet: start all of synod.members", () -> Optional.of(
        admin.client().get(AdminRoute.HOSTS.path(), FOUNDING).path("hosts").findValues("labels"))
        .filter(all -> !all.isEmpty()))
        .stream().anyMatch(labels -> labels.has(own.label()));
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

  private int shardsOf(ClusterGroups cluster) throws IOException {
    return whenFounded("the hosts have not agreed on their shards yet: start all of"
        + " synod.members with this release, and see 'synod status'. An upgraded cluster needs"
        + " level " + Feature.CONSTANTS.level() + " for that: see 'synod upgrade status'",
        () -> Optional.ofNullable(cluster.index().constants().get(own.groups().key()))
            .map(Integer::valueOf));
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

  private ClusterRestore.Result restore(ClusterGroups cluster, RestorePlan plan, int shards,
      Consumer<String> steps) throws IOException {
    List<ClusterRestore.Part> parts = plan.parts().stream().map(this::reshaped).toList();
    try {
      return new ClusterRestore(cluster, parts, steps).run();
    } catch (IllegalArgumentException exists) {
      throw new StorageException(exists.getMessage() + (shards == 0 ? "" : ". Start new hosts with "
          + own.restoring().key() + " = true, so that they create no empty shards"), exists);
    }
  }

  private static void report(RestorePlan plan, int shards, ClusterRestore.Result result,
      CommandLine command, boolean json) {
    int groups = plan.parts().size();
    List<String> warnings =
        Stream.concat(plan.warnings().stream(), result.warnings().stream()).toList();
    ConfigurationLoader.warn(warnings, command.getErr());
    if (!plan.missing().isEmpty()) {
      throw CommandFailedException.failed(groups + " groups have their data, but the backup lacks "
          + String.join(", ", plan.missing()) + ". Their keys get errors until you run 'synod"
          + " groups restore' with another backup, or begin empty with 'synod groups create'");
    }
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
