package io.synod.commands.hosts;

import io.synod.commands.cli.CommandFailedException;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Spec;

/** {@code synod hosts plan} and {@code synod groups plan}. */
abstract class PlanCommand implements Callable<Integer> {
  private static final String SUMMARY =
      "Shows which replicas a change would move, and changes nothing.";
  private static final String CODES = "Exit code 1 if it would be refused.";

  @Spec
  private CommandSpec spec;

  @Command(name = "plan", sortOptions = false, mixinStandardHelpOptions = true,
      description = {SUMMARY, CODES}, modelTransformer = Summaries.class,
      subcommands = {
        HostChanges.Drain.class, HostChanges.Resume.class, HostChanges.Remove.class},
      footer = {"", "Example: synod hosts plan --server 127.0.0.1:8371 drain h2"})
  static final class OfHosts extends PlanCommand {}

  @Command(name = "plan", sortOptions = false, mixinStandardHelpOptions = true,
      description = {SUMMARY, CODES}, modelTransformer = Summaries.class,
      subcommands = {
        GroupChanges.Create.class, GroupChanges.Delete.class, GroupChanges.Move.class,
        GroupChanges.AddReplica.class, GroupChanges.RemoveReplica.class, GroupChanges.Place.class,
        GroupChanges.Unpin.class, ChangeGroupsCommand.class},
      footer = {"", "Example: synod groups plan --server 127.0.0.1:8371 move orders h1 h4"})
  static final class OfGroups extends PlanCommand {}

  /** The help of the subcommands says that they make the change. */
  static final class Summaries implements IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec plan) {
      plan.subcommands().forEach((name, command) -> {
        UsageMessageSpec help = command.getCommandSpec().usageMessage();
        help.description("Shows what '" + name + "' would do, and changes nothing.");
        help.footer(Stream.of(help.footer())
            .map(line -> line.replace(" " + name + " ", " plan " + name + " "))
            .toArray(String[]::new));
      });
      return plan;
    }
  }

  @Override
  public Integer call() {
    throw needsSubcommand(spec);
  }

  static CommandFailedException needsSubcommand(CommandSpec command) {
    return CommandFailedException.usage(command.name() + " needs a subcommand: "
        + String.join(", ", command.subcommands().keySet()) + "; see " + command.qualifiedName()
        + " --help");
  }
}
