package io.synod.commands.members;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.synod.admin.ChangeRequest;
import io.synod.api.membership.Change;
import io.synod.api.model.Era;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Progress;
import io.synod.commands.cli.Table;
import io.synod.commands.cli.Watch;
import io.synod.commands.client.AdminClient;
import io.synod.commands.client.AdminConnection;
import io.synod.commands.client.StopQuestion;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code synod members}: shows and changes the members. */
@Command(name = "members", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Shows and changes the members while the service runs, at any node.",
      "A change ends when it is active. The command then names the members that you may stop.",
      "Interrupting the command does not stop the change. 'members cancel' does, until the change",
      "has been proposed."},
    subcommands = {
      ChangeCommand.Add.class, ChangeCommand.Remove.class, ChangeCommand.Replace.class,
      ChangeCommand.Set.class, ChangeCommand.Quorum.class, ChangeCommand.Mode.class,
      ChangeCommand.Variant.class, WantCommand.class, PlanCommand.class,
      ForceNewClusterCommand.class},
    footer = {"", "Exit codes: 0 change is active, 1 refused or outcome unknown, 2 wrong usage.",
      "", "Example: synod members --server 127.0.0.1:8371 replace n2 n4@127.0.0.1:7374"})
public final class MembersCommand implements Callable<Integer>, ChangeCommand.Taker {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

  @Spec
  private CommandSpec spec;

  @Mixin
  private AdminConnection admin;

  @Option(names = "--expected-era", paramLabel = "N", scope = ScopeType.INHERIT,
      description = "refuses the change if another era is active")
  private Long expectedEra;

  @Option(names = "--json", scope = ScopeType.INHERIT,
      description = "prints one JSON object as the last line")
  private boolean json;

  @Override
  public Integer call() {
    throw CommandFailedException.usage(
        "members needs a subcommand: list, add, remove, replace, set, quorum, mode, variant, plan,"
            + " want, may-stop, cancel or force; see synod members --help");
  }

  @Command(name = "list", sortOptions = false, mixinStandardHelpOptions = true,
      description = {"Shows the members, and the log positions that this node knows.",
        "Only the leader knows the positions of all members."},
      footer = {"", "Example: synod members list --server 127.0.0.1:8371 --watch"})
  int list(@Mixin Watch watch) {
    AdminClient client = client();
    watch.run(() -> show(client.get("/members", TIMEOUT)));
    return ExitCodes.DONE;
  }

  private void show(JsonNode members) {
    if (json) {
      line(members).put("made", members.path("made")).put("quorum", members.path("quorum"))
          .put("mode", members.path("mode"))
          .put("authority", MembersReport.orNull(members.path("authority")))
          .put("leader", members.path("leader")).put("node", members.path("node"))
          .put("pending", members.path("pending")).put("others", members.path("others"))
          .put("change", members.path("change"))
          .put("goal", MembersReport.orNull(members.path("goal"))).print(out());
    } else {
      MembersReport.print(members, out());
    }
  }

  @Command(name = "may-stop", sortOptions = false, mixinStandardHelpOptions = true,
      description = {"Says whether a member may be stopped now, or why the others need it.",
        "The exit status is 0 only if it may."},
      footer = {"", "Example: synod members may-stop n2 --server 127.0.0.1:8371 --wait 600"})
  int mayStop(@Parameters(paramLabel = "ID", description = "the id of the member") String id,
      @Mixin StopQuestion question) {
    return question.ask(id, this::client, json, out());
  }

  @Command(name = "cancel", sortOptions = false, mixinStandardHelpOptions = true,
      description = {"Cancels the pending change, whichever node received its request.",
        "Exit code 1 if no change is pending, or if it has already been proposed."},
      footer = {"", "Example: synod members cancel --server 127.0.0.1:8371"})
  int cancel() {
    JsonNode cancelled;
    try {
      cancelled = client().post("/members/cancel", TIMEOUT).path("cancelled");
    } catch (CommandFailedException e) {
      if (json && e.exitCode() == ExitCodes.FAILED) {
        new JsonLine().put("cancelled", List.of()).put("error", e.getMessage()).print(out());
      }
      throw e;
    }
    if (json) {
      new JsonLine().put("cancelled", cancelled).print(out());
    } else {
      cancelled.forEach(change -> out().println("cancelled: " + change.asText()));
      out().flush();
    }
    return ExitCodes.DONE;
  }

  @Override
  public int take(Change change) {
    AdminClient client = client();
    try {
      JsonNode done = await(client, request(change));
      report(done);
      if (change instanceof Change.Variant && !json) {
        out().println("the cluster has changed"
            + MembersReport.authority(done, ", and later eras are decided by the ")
            + "; now set synod.variant in the nodes' files, for their next start");
        out().flush();
      }
      return ExitCodes.DONE;
    } catch (CommandFailedException e) {
      if (json && e.exitCode() == ExitCodes.FAILED) {
        line(known(client)).put("error", e.getMessage()).put("refusal", e.refusal().orElse(null))
            .print(out());
      }
      throw e;
    }
  }

  private JsonNode await(AdminClient client, ChangeRequest request) {
    try (Progress progress = Progress.onTerminal(json)) {
      return new ChangeRequester(client, BETWEEN_LOOKS, progress::show).run(request);
    }
  }

  private void report(JsonNode done) {
    if (json) {
      line(done).put("quorum", done.path("quorum")).put("mode", done.path("mode"))
          .put("authority", MembersReport.orNull(done.path("authority")))
          .put("warnings", MembersReport.orEmpty(done.path("warnings"))).print(out());
      return;
    }
    new Table("era", "members", "quorum", "mode", "active after ms").row(
        done.path("era").asText(), MembersReport.ids(done.path("members")),
        done.path("quorum").asText(), MembersReport.text(done, "mode"),
        done.path("activeMillis").asText()).print(out());
    done.path("warnings").forEach(warning -> out().println("warning: " + warning.asText()));
    JsonNode left = done.path("safeToStop");
    if (!left.isEmpty()) {
      out().println(MembersReport.ids(left) + " may be switched off now");
    }
    out().flush();
  }

  /** The current members, to show them after a refusal; empty if the node does not answer. */
  private static JsonNode known(AdminClient client) {
    try {
      return client.get("/members", TIMEOUT);
    } catch (CommandFailedException e) {
      return JsonNodeFactory.instance.objectNode();
    }
  }

  private static JsonLine line(JsonNode members) {
    return new JsonLine().put("era", MembersReport.orNull(members.path("era")))
        .put("members", MembersReport.orEmpty(members.path("members")))
        .put("activeMillis", MembersReport.orNull(members.path("activeMillis")))
        .put("safeToStop", MembersReport.orEmpty(members.path("safeToStop")));
  }

  AdminClient client() {
    return admin.client();
  }

  ChangeRequest request(Change change) {
    if (expectedEra == null) {
      return new ChangeRequest(Optional.empty(), change);
    }
    if (expectedEra < 0) {
      throw CommandFailedException.usage("--expected-era: expected a number from 0, not "
          + expectedEra);
    }
    return new ChangeRequest(Optional.of(new Era(expectedEra)), change);
  }

  boolean expectsEra() {
    return expectedEra != null;
  }

  boolean json() {
    return json;
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }
}
