package io.synod.commands.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.host.GroupSpec;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.IoErrors;
import io.synod.commands.cli.Progress;
import io.synod.commands.cli.Sizes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code synod groups restore}. */
@Command(name = "restore", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Creates a group from the backup of a group or of a single node.",
      "The group begins with one replica at the asked host, and gets the others in the background.",
      "Unless you give them, it keeps the variant and the replicas of a deleted group of that",
      "name, or else the variant in the backup. The defaults below apply if neither is known.",
      "A shard takes only a backup of its own slots."},
    footer = {"", "Example: synod groups restore --server 127.0.0.1:8371 orders monday.gz"})
final class RestoreGroupCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Parameters(index = "0", paramLabel = "NAME", description = "the name of the new group")
  private String name;

  @Parameters(index = "1", paramLabel = "BACKUP",
      description = "a file that 'synod backup' has written")
  private Path backup;

  @Mixin
  private GroupShape shape;

  @Override
  public Integer call() {
    HostConnection host = HostConnection.of(spec);
    HostConnection.checked(() -> GroupSpec.named(name).copies(shape.copies(0)));
    if (Files.isDirectory(backup)) {
      throw CommandFailedException.usage("cannot read " + backup + ": it is a directory. Name one"
          + " of its files, or restore all groups with 'synod restore --server'");
    }
    String variant =
        spec.commandLine().getParseResult().hasMatchedOption("--variant") ? shape.variant() : null;
    JsonNode created;
    try (InputStream in = Files.newInputStream(backup); Progress progress = host.progress()) {
      refuseEarly(host.plan(ChangeCommand.object().put("kind", "delete").put("group", name)));
      progress.show("sending " + Sizes.text(Files.size(backup)));
      created = host.client().upload(HostConnection.request(
          "/restore", "group", name, "variant", variant, "copies", shape.copies(0)),
          () -> in);
    } catch (IOException e) {
      throw CommandFailedException.usage("cannot read " + backup + ": " + IoErrors.reason(e), e);
    }
    host.print(created, name + " is restored as " + created.path("variant").asText("a new group")
        + "; 'synod groups show " + name + "' shows its replicas");
    return ExitCodes.DONE;
  }

  /** Before a large file is sent in vain. Only a group that exists could be deleted. */
  private void refuseEarly(JsonNode deletion) {
    if (deletion.path("refusals").isEmpty()) {
      throw CommandFailedException.failed(
          "the group " + name + " exists: choose another name, or delete it");
    }
  }
}
