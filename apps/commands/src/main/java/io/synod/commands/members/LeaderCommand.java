package io.synod.commands.members;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.model.NodeId;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Progress;
import io.synod.commands.cli.Watch;
import io.synod.commands.client.AdminClient;
import io.synod.commands.client.AdminConnection;
import io.synod.commands.client.GroupOption;
import io.synod.commands.node.OptionValues;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code synod leader}: shows or changes the leader. */
@Command(name = "leader", sortOptions = false, mixinStandardHelpOptions = true,
    description = "Shows the leader, or makes another member the leader.",
    footer = {"", "Example: synod leader --server 127.0.0.1:8371 transfer n2"})
public final class LeaderCommand implements Callable<Integer> {
  private static final Duration SHOW = Duration.ofSeconds(10);
  private static final Duration TRANSFER = Duration.ofMinutes(2);

  @Spec
  private CommandSpec spec;

  @Mixin
  private AdminConnection admin;

  @Mixin
  private GroupOption group;

  @Option(names = "--json", scope = ScopeType.INHERIT,
      description = "prints one JSON object as the last line")
  private boolean json;

  @Override
  public Integer call() {
    throw CommandFailedException.usage("leader needs a subcommand, show or transfer; see synod"
        + " leader --help");
  }

  @Command(name = "show", sortOptions = false, mixinStandardHelpOptions = true,
      description = "Shows the leader that this node knows; exit code 1 if it knows none.",
      footer = {"", "Example: synod leader show --server 127.0.0.1:8371"})
  int show(@Mixin Watch watch) {
    AdminClient client = admin.client();
    watch.run(() -> report(() -> {
      JsonNode answer = client.get(group.path("/leader"), SHOW);
      if (answer.path("leader").isNull()) {
        throw CommandFailedException.failed(admin.server() + ": this node knows no leader");
      }
      return answer;
    }));
    return ExitCodes.DONE;
  }

  @Command(name = "transfer", sortOptions = false, mixinStandardHelpOptions = true,
      description = "Makes an acceptor or a proposer the leader, and waits until it leads.",
      footer = {"", "Example: synod leader transfer --server 127.0.0.1:8371 n2"})
  int transfer(
      @Parameters(paramLabel = "ID", description = "the new leader, or its host") String id) {
    NodeId to = OptionValues.parse("ID", id, NodeId::of);
    AdminClient client = admin.client();
    report(() -> {
      try (Progress progress = Progress.onTerminal(json)) {
        progress.show("waiting until " + to + " leads");
        return client.post(group.path("/leader?to=" + to), TRANSFER);
      }
    });
    return ExitCodes.DONE;
  }

  private void report(Supplier<JsonNode> asked) {
    PrintWriter out = spec.commandLine().getOut();
    try {
      String leader = asked.get().path("leader").asText();
      if (json) {
        new JsonLine().put("leader", leader).print(out);
      } else {
        out.println(leader + " leads");
        out.flush();
      }
    } catch (CommandFailedException e) {
      if (json) {
        new JsonLine().put("leader", null).put("error", e.getMessage()).print(out);
      }
      throw e;
    }
  }
}
