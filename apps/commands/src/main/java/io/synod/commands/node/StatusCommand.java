package io.synod.commands.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.model.SitePath;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.FailureTable;
import io.synod.commands.cli.SetupTable;
import io.synod.commands.cli.Table;
import io.synod.commands.cli.UpgradeText;
import io.synod.commands.cli.Watch;
import io.synod.commands.client.AdminClient;
import io.synod.commands.client.AdminConnection;
import io.synod.security.PlainText;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code synod status}: shows the state of a node. */
@Command(name = "status", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Shows what is wrong, then a node's leader, era, log positions and disk use.",
      "At a host it shows how many hosts and groups work."},
    footer = {"", "Example: synod status --server 127.0.0.1:8371 --watch"})
public final class StatusCommand implements Callable<Integer> {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  @Spec
  private CommandSpec spec;

  @Mixin
  private AdminConnection admin;

  @Mixin
  private Watch watch;

  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Override
  public Integer call() {
    AdminClient client = admin.client();
    watch.run(() -> show(client.get("/status", TIMEOUT)));
    return ExitCodes.DONE;
  }

  private void show(JsonNode status) {
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      out.println(status);
      out.flush();
      return;
    }
    StatusFindings.of(status).forEach(line -> out.println(PlainText.line(line)));
    out.println();
    Table fields = new Table("field", "value");
    for (Map.Entry<String, JsonNode> field : status.properties()) {
      if (!field.getValue().isArray()) {
        fields.row(field.getKey(), field.getValue().isNull() ? null : field.getValue().asText());
      }
    }
    fields.print(out);
    out.println();
    if (status.has("host")) {
      UpgradeText.printReleases(status.path("releases"), out);
      UpgradeText.printWaiting(status, out);
      out.println("This is a host: see also 'synod hosts list' and 'synod groups list'.");
      return;
    }
    Table members = new Table("member", "role", "leader", "vote", "address");
    status.path("members").forEach(m -> members.row(
        SitePath.prefix(Optional.ofNullable(m.path("site").textValue())) + m.path("id").asText(),
        m.path("role").asText(), m.path("leader").asBoolean() ? "leader" : "",
        m.path("votes").asBoolean() ? "yes" : "no", m.path("address").asText()));
    members.print(out);
    SetupTable.print(status.path("members"), out);
    FailureTable.print(status.path("failures"), "if this happens", out);
    out.println();
    UpgradeText.printWaiting(status, out);
  }
}
