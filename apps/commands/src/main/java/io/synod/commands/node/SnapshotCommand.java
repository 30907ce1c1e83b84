package io.synod.commands.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.Table;
import io.synod.commands.client.AdminConnection;
import io.synod.commands.client.GroupOption;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code synod snapshot}: makes a node take a snapshot. */
@Command(name = "snapshot", sortOptions = false, mixinStandardHelpOptions = true,
    description = "Makes a node take a snapshot now, and waits until it is on disk.",
    footer = {"", "Example: synod snapshot --server 127.0.0.1:8371"})
public final class SnapshotCommand implements Callable<Integer> {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  @Spec
  private CommandSpec spec;

  @Mixin
  private AdminConnection admin;

  @Mixin
  private GroupOption group;

  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Override
  public Integer call() {
    JsonNode taken = admin.client().postWhileAlive(group.path("/snapshot"), TIMEOUT);
    if (json) {
      spec.commandLine().getOut().println(taken);
    } else {
      new Table("instance", "bytes", "millis").row(taken.path("instance").asText(),
          taken.path("bytes").asText(), taken.path("millis").asText())
          .print(spec.commandLine().getOut());
    }
    return ExitCodes.DONE;
  }
}
