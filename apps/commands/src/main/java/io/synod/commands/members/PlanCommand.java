package io.synod.commands.members;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.synod.api.membership.Change;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.FailureTable;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Sizes;
import io.synod.commands.cli.Table;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code synod members plan}: shows what a change would do. */
@Command(name = "plan", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Shows what a change would do, and changes nothing.",
      "It shows how many failures are tolerated before, during and after the change, what new",
      "members must copy, and why it would be refused. Exit code 1 if it would be refused."},
    subcommands = {
      ChangeCommand.Add.class, ChangeCommand.Remove.class, ChangeCommand.Replace.class,
      ChangeCommand.Set.class, ChangeCommand.Quorum.class, ChangeCommand.Mode.class,
        ChangeCommand.Variant.class},
    modelTransformer = PlanCommand.Summaries.class,
    footer = {"", "Example: synod members plan --server 127.0.0.1:8371 remove n1"})
final class PlanCommand implements Callable<Integer>, ChangeCommand.Taker {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final List<String> STAGES = List.of("before", "during", "after");

  @Spec
  private CommandSpec spec;

  @ParentCommand
  private MembersCommand members;

  /** The subcommands are those of {@code members}, whose help says that they make the change. */
  static final class Summaries implements IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec plan) {
      plan.subcommands().forEach((name, command) -> {
        UsageMessageSpec usage = command.getCommandSpec().usageMessage();
        String[] lines = usage.description().clone();
        lines[0] = "Shows what 'members " + name + "' would do, and changes nothing.";
        usage.description(lines);
      });
      return plan;
    }
  }

  @Override
  public Integer call() {
    throw CommandFailedException.usage(
        "plan needs a subcommand: add, remove, replace, set, quorum, mode or variant; see synod"
            + " members plan --help");
  }

  @Override
  public int take(Change change) {
    PrintWriter out = spec.commandLine().getOut();
    JsonNode plan;
    try {
      plan = members.client().post("/members/plan", members.request(change).toJson(), TIMEOUT);
    } catch (CommandFailedException e) {
      if (members.json() && e.exitCode() == ExitCodes.FAILED) {
        line(JsonNodeFactory.instance.objectNode()).put("error", e.getMessage()).print(out);
      }
      throw e;
    }
    if (members.json()) {
      line(plan).print(out);
    } else {
      print(plan, out);
    }
    return plan.path("refusals").isEmpty() ? ExitCodes.DONE : ExitCodes.FAILED;
  }

  private static JsonLine line(JsonNode plan) {
    Map<String, Object> tolerates = new LinkedHashMap<>();
    STAGES.forEach(s -> tolerates.put(s, MembersReport.orNull(plan.path(s).path("tolerates"))));
    JsonLine line = new JsonLine().put("era", MembersReport.orNull(plan.path("era")))
        .put("members", MembersReport.orEmpty(plan.path("after").path("members")))
        .put("activeMillis", null).put("safeToStop", List.of()).put("tolerates", tolerates);
    List.of("copies", "refusals", "warnings")
        .forEach(list -> line.put(list, MembersReport.orEmpty(plan.path(list))));
    STAGES.forEach(stage -> line.put(stage, MembersReport.orNull(plan.path(stage))));
    return line;
  }

  private static void print(JsonNode plan, PrintWriter out) {
    out.println("a change of era " + plan.path("era").asText());
    out.println();
    Table stages = new Table(
        "", "members", "quorum", "mode", "failures tolerated", "not answering now",
        "stops if these fail");
    row(stages, "before", plan.path("before"));
    row(stages, "during (worst case)", plan.path("during"));
    row(stages, "after", plan.path("after"));
    stages.print(out);
    if (!plan.path("before").path("authority").equals(plan.path("after").path("authority"))) {
      out.println(MembersReport.authority(plan.path("after"), "later eras are decided by the "));
    }
    if (!plan.path("before").path("sites").equals(plan.path("after").path("sites"))) {
      FailureTable.print(plan.path("before").path("failures"), "before the change, if", out);
    }
    FailureTable.print(plan.path("after").path("failures"), "after the change, if", out);
    out.println();
    plan.path("copies").forEach(copy -> out.println(copy.path("to").asText() + " must copy "
        + Sizes.text(copy.path("bytes").asLong()) + ", "
        + copy.path("instances").asText() + " instances"));
    plan.path("warnings").forEach(warning -> out.println("warning: " + warning.asText()));
    plan.path("refusals").forEach(refusal -> out.println("would be refused: " + refusal.asText()));
    if (plan.path("refusals").isEmpty()) {
      out.println("would be accepted");
    }
    out.flush();
  }

  private static void row(Table stages, String name, JsonNode stage) {
    int tolerates = stage.path("tolerates").asInt();
    stages.row(name, MembersReport.ids(stage.path("members")), stage.path("quorum").asText(),
        MembersReport.text(stage, "mode"), tolerates < 0 ? null
        : tolerates, list(stage.path("silent")), list(stage.path("smallestLoss")));
  }

  private static String list(JsonNode ids) {
    return ids.isEmpty() ? null : MembersReport.ids(ids);
  }
}
