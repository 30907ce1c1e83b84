package io.synod.commands.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.admin.AdminRoute;
import io.synod.api.host.GroupId;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.Table;
import io.synod.commands.cli.Watch;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code synod groups}: shows and changes the groups of hosts. */
@Command(name = "groups", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Shows, creates, changes, moves and deletes the groups of hosts, at any host.",
      "For one group, backup, snapshot, verify and limits take --group."},
    subcommands = {GroupChanges.Create.class, GroupChanges.Delete.class, GroupChanges.Move.class,
      GroupChanges.AddReplica.class, GroupChanges.RemoveReplica.class, GroupChanges.Place.class,
      GroupChanges.Unpin.class, ChangeGroupsCommand.class, RestoreGroupCommand.class,
      PlanCommand.OfGroups.class, RecoverCommand.OfGroups.class},
    footer = {"", "Example: synod groups --server 127.0.0.1:8371 list --state unavailable"})
public final class GroupsCommand implements Callable<Integer>, HostConnection.Owner {
  @Spec
  private CommandSpec spec;

  @Mixin
  private HostConnection host;

  enum State { healthy, degraded, unavailable, moving }

  /** Which groups to list. */
  static final class Filter {
    @Option(names = "--search", paramLabel = "TEXT", description = "only names that contain this")
    private String search;

    @Option(names = "--host", paramLabel = "HOST", description = "only groups with a replica there")
    private String at;

    @Option(names = "--state", paramLabel = "STATE",
        description = "only groups that are healthy, degraded, unavailable or moving")
    private State state;

    @Option(names = "--limit", paramLabel = "N", defaultValue = "100",
        description = "at most so many, up to 10000 (default: ${DEFAULT-VALUE})")
    private int limit;

    @Option(names = "--offset", paramLabel = "N", description = "leaves out the first N")
    private int offset;
  }

  @Override
  public HostConnection connection() {
    return host;
  }

  @Override
  public Integer call() {
    throw PlanCommand.needsSubcommand(spec);
  }

  @Command(name = "list", sortOptions = false, mixinStandardHelpOptions = true,
      description = "Shows the groups, those with problems first.",
      footer = {"", "Example: synod groups list --server 127.0.0.1:8371 --host h2"})
  int list(@Mixin Filter filter, @Mixin Watch watch) {
    if (filter.offset < 0 || filter.limit < 0 || filter.limit > AdminRoute.MAX_PAGE) {
      throw CommandFailedException.usage(
          "expected --offset from 0, and --limit from 0 to " + AdminRoute.MAX_PAGE);
    }
    watch.run(() -> {
      JsonNode page = host.get("/groups", "search", filter.search, "host", filter.at,
          "state", filter.state, "limit", filter.limit, "offset", filter.offset);
      host.print(page, () -> {
        print(page.path("groups"));
        int next = filter.offset + page.path("groups").size();
        host.out().println(page.path("groups").size() + " of " + page.path("total") + " groups"
            + (next < page.path("matching").asInt() ? "; for the next ones add --offset " + next
                : ""));
      });
    });
    return ExitCodes.DONE;
  }

  @Command(name = "show", sortOptions = false, mixinStandardHelpOptions = true,
      description = "Shows one group, and its replica at the asked host.",
      footer = {"", "Example: synod groups show --server 127.0.0.1:8371 orders"})
  int show(@Parameters(paramLabel = "NAME", description = "the name of the group") String name,
      @Mixin Watch watch) {
    HostConnection.checked(() -> GroupId.checkedName(name));
    watch.run(() -> {
      JsonNode group = host.get("/group", "group", name);
      host.print(group, () -> {
        print(List.of(group));
        HostConnection.texts(group.path("problems")).stream().skip(1).forEach(host.out()::println);
        host.out().println();
        printVariant(group);
        printReplica(group.path("replica"));
      });
    });
    return ExitCodes.DONE;
  }

  private void printVariant(JsonNode group) {
    Table table = new Table("group", "value");
    table.row("tolerates", group.path("tolerates").asText("unknown"));
    table.row("placement", group.path("placement").asText("automatic"));
    group.path("keys").properties()
        .forEach(key -> table.row(key.getKey(), key.getValue().asText()));
    table.print(host.out());
    host.out().println();
  }

  private void printReplica(JsonNode replica) {
    if (replica.isNull()) {
      host.out().println("this host has no replica of it to show");
      return;
    }
    Table table = new Table("replica at this host", "value");
    replica.properties().stream().filter(field -> !field.getValue().isArray())
        .forEach(field -> table.row(field.getKey(), field.getValue().asText(null)));
    table.print(host.out());
  }

  private void print(Iterable<JsonNode> groups) {
    Table table = new Table("group", "variant", "state", "leader", "hosts", "problem");
    for (JsonNode group : groups) {
      List<String> leaving = HostConnection.texts(group.path("leaving"));
      table.row(group.path("name").asText(), group.path("variant").asText(),
          group.path("health").asText() + (group.path("moving").asBoolean() ? ", moving"
              : group.path("resting").asBoolean() ? ", quiescent" : ""),
          group.path("leader").textValue(),
          String.join(",", HostConnection.texts(group.path("hosts")))
              + (leaving.isEmpty() ? "" : " (leaving " + String.join(",", leaving) + ")"),
          group.path("problems").path(0).textValue());
    }
    table.print(host.out());
  }
}
