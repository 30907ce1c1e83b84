package io.synod.commands.members;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.admin.AdminRoute;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.JsonOption;
import io.synod.commands.cli.UpgradeText;
import io.synod.commands.client.AdminClient;
import io.synod.commands.client.AdminConnection;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code synod upgrade}: shows how far an upgrade is, or makes it final. */
@Command(name = "upgrade", sortOptions = false, mixinStandardHelpOptions = true,
    description = "Shows how far an upgrade of Synod is, or makes it final.",
    footer = {"", "Example: synod upgrade status --server 127.0.0.1:8371"})
public final class UpgradeCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Mixin
  private AdminConnection admin;

  @Mixin
  private JsonOption json;

  @Override
  public Integer call() {
    throw CommandFailedException.usage("upgrade needs a subcommand, status or finalize; see synod"
        + " upgrade --help");
  }

  @Command(name = "status", sortOptions = false, mixinStandardHelpOptions = true,
      description = "Shows each member's release, and what finalizing would switch on.",
      footer = {"", "Example: synod upgrade status --server 127.0.0.1:8371"})
  int status() {
    return print(admin.client().get(AdminRoute.UPGRADE.path(), AdminClient.SHOW));
  }

  @Command(name = "finalize", sortOptions = false, mixinStandardHelpOptions = true,
      description = {"Raises the cluster to the level of its release.",
        "Afterwards you cannot roll back to an earlier release. All members must run."},
      footer = {"", "Example: synod upgrade finalize --server 127.0.0.1:8371"})
  int finalizeUpgrade() {
    return print(
        admin.client().post(AdminRoute.FINALIZE_UPGRADE.path(), new byte[0], AdminClient.CHANGE));
  }

  private int print(JsonNode status) {
    PrintWriter out = spec.commandLine().getOut();
    if (json.isSet()) {
      out.println(status);
      return ExitCodes.DONE;
    }
    UpgradeText.printReleases(status.path("members"), out);
    UpgradeText.printWaiting(status, out);
    if (!UpgradeText.isOpen(status)) {
      out.println("The upgrade is final: the cluster has level " + status.path("level") + ".");
    } else if (status.hasNonNull("obstacle")) {
      out.println("You cannot finalize yet: " + status.path("obstacle").asText() + ".");
    } else {
      out.println("All members are ready for that.");
    }
    return ExitCodes.DONE;
  }
}
