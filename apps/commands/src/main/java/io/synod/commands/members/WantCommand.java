package io.synod.commands.members;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.admin.AdminRoute;
import io.synod.api.membership.MemberGoal;
import io.synod.api.membership.Seat;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.client.AdminClient;
import io.synod.commands.node.OptionValues;
import io.synod.runtime.config.text.SettingText;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code synod members want}: sets the goal for the members. */
@Command(name = "want", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Sets a goal, by which the leader adds, replaces and removes members itself.",
      "The candidates need not run yet, and the command can be repeated. It returns when the goal",
      "is stored. 'members list' shows what the cluster waits for."},
    footer = {"", "Example: synod members want --server h1:8371 --acceptors 3 \\",
      "           n1@h1:7371,n2@h2:7371,n3@h3:7371,n4@h4:7371"})
final class WantCommand implements Callable<Integer> {
  private static final Duration USUAL_SILENCE = Duration.ofMinutes(1);

  @Spec
  private CommandSpec spec;

  @ParentCommand
  private MembersCommand members;

  @Parameters(paramLabel = "ID@H:P,...", arity = "0..1",
      description = "all candidates, also those that are members")
  private String candidates;

  @Option(names = "--acceptors", paramLabel = "N",
      description = "how many of them vote; auxiliaries do not count")
  private Integer acceptors;

  @Option(names = "--replace-after", paramLabel = "TIME",
      description = "for how long an acceptor may be silent (default: 1m)")
  private String replaceAfter;

  @Option(names = "--none", description = "ends the goal; the members stay as they are")
  private boolean none;

  @Override
  public Integer call() {
    MemberGoal goal = goal();
    goal.validationError().ifPresent(why -> {
      throw CommandFailedException.usage(why);
    });
    ObjectNode body = JsonNodeFactory.instance.objectNode().put("acceptors", goal.acceptors())
        .put("replaceAfterMillis", goal.replaceAfter().toMillis());
    goal.candidates().stream().map(Seat::toString).forEach(body.putArray("candidates")::add);
    JsonNode stored = members.client().post(AdminRoute.SET_GOAL.path(),
        body.toString().getBytes(StandardCharsets.UTF_8), AdminClient.CHANGE);
    PrintWriter out = spec.commandLine().getOut();
    out.println(members.json() ? stored : MembersReport.goal(stored));
    out.flush();
    return ExitCodes.DONE;
  }

  private MemberGoal goal() {
    if (members.expectsEra()) {
      throw CommandFailedException.usage("a goal holds for all eras: leave out --expected-era");
    } else if (none ? candidates != null || acceptors != null || replaceAfter != null
        : candidates == null || acceptors == null) {
      throw CommandFailedException.usage("give the candidates and --acceptors, or only --none");
    }
    return none ? MemberGoal.NONE : new MemberGoal(ChangeCommand.seats(candidates), acceptors,
        replaceAfter == null ? USUAL_SILENCE
            : OptionValues.parse("--replace-after", replaceAfter, SettingText::duration));
  }
}
