package io.synod.commands.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.model.NodeId;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.Progress;
import io.synod.commands.cli.Table;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code synod hosts may-stop}: the question before each step of a rolling restart. */
@Command(name = "may-stop", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Says whether a host may be stopped now, or which groups forbid it.",
        "The exit status is 0 only if it may."},
    footer = {"", "Example: synod hosts may-stop h2 --server 127.0.0.1:8371 --wait 600"})
final class MayStopCommand implements Callable<Integer> {

  private static final int SHOWN_GROUPS = 20;

  @Spec
  private CommandSpec spec;

  @Parameters(paramLabel = "HOST", description = "the name of the host")
  private String name;

  @Option(names = "--wait", paramLabel = "S", defaultValue = "0",
      description = "waits up to so many seconds until it may")
  private int seconds;

  @Override
  public Integer call() {
    NodeId asked = HostConnection.checked(() -> NodeId.of(name));
    if (seconds < 0) {
      throw CommandFailedException.usage("--wait: expected a number from 0, not " + seconds);
    }
    HostConnection host = HostConnection.of(spec);
    JsonNode answer = await(host, asked);
    if (answer.path("mayStop").asBoolean()) {
      host.print(answer, name + " may be stopped now");
      return ExitCodes.DONE;
    }
    host.print(answer, () -> {
      Table table = new Table("group", "why it needs " + name);
      JsonNode groups = answer.path("groups");
      for (int i = 0; i < Math.min(SHOWN_GROUPS, groups.size()); i++) {
        table.row(groups.get(i).path("name").asText(), groups.get(i).path("reason").asText());
      }
      table.print(host.out());
    });
    throw CommandFailedException.failed(answer.path("error").asText());
  }

  private JsonNode await(HostConnection host, NodeId asked) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    JsonNode answer = host.mayStop(asked);
    try (Progress progress = host.progress()) {
      while (!answer.path("mayStop").asBoolean() && System.nanoTime() - end < 0) {
        progress.show("groups that still need " + name + ": " + answer.path("forbidding"));
        Patience.pause();
        answer = host.mayStop(asked);
      }
    }
    return answer;
  }
}
