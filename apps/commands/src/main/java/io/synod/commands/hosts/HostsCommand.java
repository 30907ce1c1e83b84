package io.synod.commands.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.Table;
import io.synod.commands.cli.Watch;
import io.synod.security.PlainText;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code synod hosts}: shows and changes the hosts. */
@Command(name = "hosts", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Shows, drains and removes hosts of groups, at any host.",
      "To add a host, start it with running ones in its synod.members."},
    subcommands = {HostChanges.Drain.class, HostChanges.Resume.class, HostChanges.Remove.class,
      MayStopCommand.class, PlanCommand.OfHosts.class, RecoverCommand.OfHosts.class},
    footer = {"", "Example: synod hosts --server 127.0.0.1:8371 list"})
public final class HostsCommand implements Callable<Integer>, HostConnection.Owner {
  @Spec
  private CommandSpec spec;

  @Mixin
  private HostConnection host;

  @Override
  public HostConnection connection() {
    return host;
  }

  @Override
  public Integer call() {
    throw PlanCommand.needsSubcommand(spec);
  }

  @Command(name = "list", sortOptions = false, mixinStandardHelpOptions = true,
      description = "Shows the hosts, with their numbers of replicas and leaders.",
      footer = {"", "Example: synod hosts list --server 127.0.0.1:8371 --watch"})
  int list(@Mixin Watch watch) {
    watch.run(() -> {
      JsonNode answer = host.get("/hosts");
      host.print(answer, () -> {
        print(answer.path("hosts"), answer.path("master"));
        answer.path("zones").forEach(zone -> host.out().println(lossOf(zone)));
      });
    });
    return ExitCodes.DONE;
  }

  private void print(JsonNode hosts, JsonNode master) {
    List<String> ofMaster = HostConnection.texts(master.path("hosts"));
    Table table = new Table(
        "host", "state", "zone", "replicas", "leaving", "leading", "placement", "address");
    for (JsonNode each : hosts) {
      String name = each.path("name").asText();
      table.row(name, state(each), each.path("zone").textValue(), each.path("copies").asInt(),
          each.path("leaving").asInt(), each.path("leading").asInt(),
          name.equals(master.path("leader").textValue()) ? "leader"
              : ofMaster.contains(name) ? "replica" : null, each.path("address").asText());
    }
    table.print(host.out());
    hosts.forEach(each -> Stream.of("problem", "warning").filter(each::hasNonNull).forEach(
        kind -> host.out().println(each.path("name").asText() + ": " + each.path(kind).asText())));
    hosts.valueStream().filter(each -> each.path("unchecked").asInt() > 0)
        .forEach(each -> host.out().println(each.path("name").asText() + ": "
            + each.path("unchecked").asInt() + " of its unloaded replicas are not checked yet"));
    if (master.isNull()) {
      host.out().println(
          "this host has not heard of the placement service yet: see 'synod status'");
    }
    master.path("problems").forEach(problem -> host.out().println(
        "the placement service is " + master.path("health").asText() + "; " + problem.asText()));
  }

  private static String lossOf(JsonNode zone) {
    int stops = zone.path("stops").asInt();
    return "if the zone " + PlainText.line(zone.path("zone").asText()) + " is lost, "
        + (stops == 0 ? "all groups continue"
            : stops + " of the groups stop, with that of the placement service counted as one");
  }

  private static String state(JsonNode each) {
    String up = each.hasNonNull("problem") ? "not ready" : "up";
    return (each.path("live").asBoolean() ? up : "down") + (!each.path("draining").asBoolean()
        ? "" : each.path("copies").asInt() == 0 ? ", drained" : ", draining");
  }
}
