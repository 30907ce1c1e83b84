package io.synod.commands.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.admin.AdminRoute;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Progress;
import io.synod.commands.cli.Table;
import io.synod.commands.client.AdminConnection;
import io.synod.commands.client.GroupOption;
import io.synod.commands.client.RemoteGroups;
import io.synod.runtime.host.backup.BackupIndex;
import io.synod.runtime.host.backup.EachGroup;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code synod verify}: compares the states of the replicas. */
@Command(name = "verify", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Checks that all replicas have the same data.",
      "Each replica computes a hash of its data at the same position of the log, while the service",
      "goes on. Exits with 1 if the hashes differ, or if a replica gave none.",
        "At a host it checks all groups, unless --group names one."},
    footer = {"", "Example: synod verify --server 127.0.0.1:8371"})
public final class VerifyCommand implements Callable<Integer> {
  /** Above the time after which the node gives up. */
  private static final Duration TIMEOUT = Duration.ofHours(1);

  @Spec
  private CommandSpec spec;

  @Mixin
  private AdminConnection admin;

  @Mixin
  private GroupOption group;

  @Option(names = "--accept", description = "allows changes of members although replicas differ,"
      + " which may lose the right state; ends the warnings about replicas that have left")
  private boolean accept;

  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Override
  public Integer call() {
    JsonNode result;
    try {
      result = admin.client().postWhileAlive(
          group.path((accept ? AdminRoute.ACCEPT_DIFFERENCES : AdminRoute.VERIFY).path()), TIMEOUT);
    } catch (CommandFailedException e) {
      if (!accept && RemoteGroups.areNeeded(e)) {
        return verifyAllGroups();
      }
      throw e;
    }
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      JsonLine line = new JsonLine();
      result.properties().forEach(field -> line.put(field.getKey(), field.getValue()));
      line.print(out);
    } else {
      Table table = new Table("node", "version", "hash");
      result.path("replicas").forEach(replica -> table.row(replica.path("node").asText(),
          replica.path("version").asText("-"), replica.path("hash").asText("-")));
      table.print(out);
    }
    if (accept) {
      if (!json) {
        out.println("The differences that the replicas knew are accepted.");
      }
    } else if (!result.path("verdict").asText().equals("equal")) {
      throw CommandFailedException.failed(result.path("summary").asText());
    } else if (!result.path("reorderedParts").isEmpty()) {
      ConfigurationLoader.warn(
          List.of(result.path("summary").asText()), spec.commandLine().getErr());
    } else if (!json) {
      out.println("All replicas have the same data at instance " + result.path("instance") + ".");
    }
    out.flush();
    return ExitCodes.DONE;
  }

  private int verifyAllGroups() {
    PrintWriter out = spec.commandLine().getOut();
    try (Progress progress = Progress.onTerminal(json)) {
      RemoteGroups cluster = new RemoteGroups(admin.client(), progress);
      BackupIndex all = cluster.index();
      ConfigurationLoader.warn(all.warnings(), spec.commandLine().getErr());
      if (all.groups().isEmpty()) {
        throw CommandFailedException.failed(admin.server() + " knows no group: see 'synod status'");
      }
      Map<String, JsonNode> results = new ConcurrentSkipListMap<>();
      SortedMap<String, String> failures = EachGroup.run(
          all.groups().stream().map(BackupIndex.Group::name).toList(), "equal at all replicas",
          progress.steps(out, json), name -> {
            JsonNode result = cluster.verify(name, TIMEOUT);
            results.put(name, result);
            if (!result.path("verdict").asText().equals("equal")) {
              throw new IOException(result.path("summary").asText());
            } else if (!result.path("reorderedParts").isEmpty()) {
              ConfigurationLoader.warn(List.of(name + ": " + result.path("summary").asText()),
                  spec.commandLine().getErr());
            }
          });
      if (json) {
        boolean differ = results.values().stream()
            .anyMatch(result -> result.path("verdict").asText().equals("different"));
        new JsonLine()
            .put("verdict", failures.isEmpty() ? "equal" : differ ? "different" : "incomplete")
            .put("groups", results).put("failures", failures).print(out);
      }
      EachGroup.refuse(failures, "--group shows the hashes of a group, and 'synod rebuild' repairs"
          + " a replica");
      progress.steps(out, json).accept("In each group, all replicas have the same data.");
      return ExitCodes.DONE;
    } catch (IOException e) {
      throw CommandFailedException.failed(e.getMessage(), e);
    }
  }
}
