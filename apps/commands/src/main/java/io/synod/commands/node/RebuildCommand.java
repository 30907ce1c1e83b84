package io.synod.commands.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.admin.AdminRoute;
import io.synod.api.model.NodeId;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.JsonOption;
import io.synod.commands.cli.Progress;
import io.synod.commands.client.AdminConnection;
import io.synod.commands.client.GroupOption;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code synod rebuild}: replaces the state of a replica by that of another one. */
@Command(name = "rebuild", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Replaces the data of one replica by a copy from another.",
      "Use it when their states differ. The replica goes on voting, but serves no requests until",
      "the copy is complete. Its own state is lost, unless 'synod backup' has saved it."},
    footer = {"", "Example: synod rebuild n3 --from n1 --server 127.0.0.1:8373"})
public final class RebuildCommand implements Callable<Integer> {
  /** The node gives up by itself if the copy stands still. */
  private static final Duration TIMEOUT = Duration.ofDays(1);

  @Spec
  private CommandSpec spec;

  @Parameters(paramLabel = "NAME",
      description = "the node or host with the wrong state; --server must be its admin port")
  private String name;

  @Option(names = "--from", required = true, paramLabel = "NAME",
      description = "a node or host with the right state, even if it is in the minority")
  private String source;

  @Mixin
  private AdminConnection admin;

  @Mixin
  private GroupOption group;

  @Mixin
  private JsonOption json;

  @Override
  public Integer call() {
    String path = AdminRoute.REBUILD.path()
        + "?node=" + OptionValues.parse("NAME", name, NodeId::of)
        + "&from=" + OptionValues.parse("--from", source, NodeId::of);
    JsonNode result;
    try (Progress progress = Progress.onTerminal(json.isSet())) {
      progress.show(name + " is copying the state of " + source);
      result = admin.client().postWhileAlive(group.path(path), TIMEOUT);
    }
    spec.commandLine().getOut().println(json.isSet() ? result
        : name + " has the state of " + source + " as of instance " + result.path("instance")
            + ". 'synod verify' compares all replicas.");
    return ExitCodes.DONE;
  }
}
