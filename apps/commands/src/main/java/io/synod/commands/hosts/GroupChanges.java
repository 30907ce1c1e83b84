package io.synod.commands.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.admin.HostChangeRequest;
import io.synod.api.host.GroupId;
import io.synod.api.host.GroupPlacement;
import io.synod.api.host.GroupSpec;
import io.synod.api.model.NodeId;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.Progress;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands that change groups. */
final class GroupChanges {
  private GroupChanges() {}

  @Command(name = "create", sortOptions = false, mixinStandardHelpOptions = true,
      description = {"Creates groups, and waits until they have leaders.",
        "A group that exists with the same variant and number of replicas stays as it is, so the",
        "command can be repeated."},
      footer = {"", "Example: synod groups create --server 127.0.0.1:8371 orders --count 100"})
  static final class Create extends ChangeCommand {
    private static final int MAX_COUNT = 100_000;

    @Parameters(paramLabel = "NAME", description = "the name of the group")
    private String name;

    @Option(names = "--count", paramLabel = "N",
        description = "creates N groups, named NAME-0, NAME-1 and so on")
    private Integer count;

    @Mixin
    private GroupShape shape;

    @Option(names = "--hosts", paramLabel = "LIST", split = ",",
        description = "where the replicas must be; the first host leads (default: the placement"
            + " service chooses)")
    private List<String> hosts = List.of();

    @Option(names = "--passive", paramLabel = "MEMBER",
        description = "a passive acceptor, as in synod.members; may be repeated")
    private List<String> passives = List.of();

    @Option(names = "--placement", paramLabel = "KIND",
        description = "who chooses the hosts from then on: automatic (default), manual, every-host")
    private String placement;

    private List<String> names() {
      if (count != null && (count < 1 || count > MAX_COUNT)) {
        throw CommandFailedException.usage("--count: expected a number from 1 to " + MAX_COUNT);
      } else if (count != null && count > 1 && !passives.isEmpty()) {
        throw CommandFailedException.usage("--passive: groups cannot share passive acceptors");
      }
      List<String> names = count == null ? List.of(name)
          : IntStream.range(0, count).mapToObj(i -> name + "-" + i).toList();
      HostConnection.checked(() -> new GroupSpec(names.get(names.size() - 1), shape.variant(),
          shape.copies(hosts.size()), hosts.stream().map(NodeId::of).toList(), passives,
          placement == null ? GroupPlacement.AUTOMATIC : HostChangeRequest.placement(placement)));
      return names;
    }

    private ObjectNode change(List<String> names) {
      ObjectNode change = shape.creation(names, hosts.size());
      hosts.forEach(change.putArray("hosts")::add);
      passives.forEach(change.putArray("passives")::add);
      return placement == null ? change : change.put("placement", placement);
    }

    @Override
    ObjectNode change() {
      return change(names().subList(0, 1));
    }

    @Override
    List<String> remarks() {
      return names().size() == 1 ? List.of()
          : List.of("this is the plan for the first of " + count + " groups");
    }

    @Override
    void make(HostConnection host) {
      List<String> names = names();
      host.client(); // its wrong usage is no failure of the creation
      long start = System.nanoTime();
      int done = 0;
      try (Progress progress = host.progress()) {
        while (done < names.size()) {
          progress.show("creating groups: " + done + " of " + names.size());
          int end = Math.min(names.size(), done + HostChangeRequest.MAX_GROUPS);
          host.change(change(names.subList(done, end)));
          done = end;
        }
      } catch (CommandFailedException e) {
        throw host.failure(object().put("groups", done), e.getMessage() + (names.size() == 1 ? ""
            : ". Some of the groups may exist: see 'synod groups list', or repeat the command"));
      }
      host.print(object().put("groups", done).put("millis", millisSince(start)),
          done == 1 ? names.get(0) + " is ready"
              : done + " groups are ready: " + names.get(0) + " to " + names.get(done - 1));
    }
  }

  @Command(name = "delete", sortOptions = false, mixinStandardHelpOptions = true,
      description = "Deletes a group and all its data, for good.",
      footer = {"", "Example: synod groups delete --server 127.0.0.1:8371 orders --yes"})
  static final class Delete extends ChangeCommand {
    @Parameters(paramLabel = "NAME", description = "the name of the group")
    private String name;

    @Option(names = "--yes", description = "confirms that its data is no longer needed")
    private boolean confirmed;

    @Option(names = "--force",
        description = "does not ask its state machine; may break open transactions")
    private boolean force;

    @Override
    ObjectNode change() {
      return object().put("kind", "delete").put("force", force)
          .put("group", HostConnection.checked(() -> GroupId.checkedName(name)));
    }

    @Override
    void make(HostConnection host) {
      ObjectNode change = change();
      if (!confirmed) {
        throw CommandFailedException.usage("this deletes all data of " + name + " for good: add"
            + " --yes. 'synod backup --group " + name + "' saves it first");
      }
      host.change(change);
      host.print(object().put("group", name), name + " is deleted");
    }
  }

  @Command(name = "move", sortOptions = false, mixinStandardHelpOptions = true,
      description = {"Moves one replica of a group to another host, and waits until it is there.",
        "The placement service then no longer rebalances this group, until 'groups unpin'.",
        "With the same host twice, it replaces a damaged replica."},
      footer = {"", "Example: synod groups move --server 127.0.0.1:8371 orders h1 h4"})
  static final class Move extends ChangeCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "the name of the group")
    private String name;

    @Parameters(index = "1", paramLabel = "FROM", description = "the host that has the replica")
    private String from;

    @Parameters(index = "2", paramLabel = "TO", description = "the host that gets it")
    private String to;

    @Mixin
    private Patience patience;

    @Override
    ObjectNode change() {
      return HostConnection.checked(() -> object().put("kind", "move")
          .put("group", GroupId.checkedName(name)).put("from", NodeId.of(from).name())
          .put("to", NodeId.of(to).name()));
    }

    @Override
    void make(HostConnection host) {
      makeAndAwait(host, change(), name, patience, now -> now.contains(to));
    }
  }

  /** Waits until the group is at hosts that are {@code wanted}. */
  private static void makeAndAwait(HostConnection host, ObjectNode change, String name,
      Patience patience, Predicate<List<String>> wanted) {
    patience.check();
    long start = System.nanoTime();
    host.change(change);
    boolean stuck = patience.waits() && patience.await(host, "moving " + name,
        () -> host.get("/group", "group", name).path("moving").asBoolean() ? 1 : 0) > 0;
    JsonNode group = host.get("/group", "group", name);
    List<String> now = HostConnection.texts(group.path("hosts"));
    ObjectNode result = ChangeCommand.object().put("group", name)
        .put("moving", group.path("moving").asBoolean())
        .put("millis", ChangeCommand.millisSince(start)).set("hosts", group.path("hosts"));
    if (stuck || !wanted.test(now)) {
      throw host.failure(result,
          stuck ? patience.givenUp() : name + " was moved to " + now + " meanwhile");
    }
    host.print(result, name + (group.path("moving").asBoolean() ? " is moving to " : " is at ")
        + String.join(", ", now));
  }

  /** Adds or removes the replica at one host. */
  abstract static class OneReplica extends ChangeCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "the name of the group")
    private String name;

    @Parameters(index = "1", paramLabel = "HOST", description = "the host of the replica")
    private String at;

    @Mixin
    private Patience patience;

    abstract boolean adds();

    @Override
    ObjectNode change() {
      return HostConnection.checked(() -> object()
          .put("kind", adds() ? "add-replica" : "remove-replica")
          .put("group", GroupId.checkedName(name)).put("host", NodeId.of(at).name()));
    }

    @Override
    void make(HostConnection host) {
      makeAndAwait(host, change(), name, patience, now -> now.contains(at) == adds());
    }
  }

  @Command(name = "add-replica", sortOptions = false, mixinStandardHelpOptions = true,
      description = {"Gives a group a replica at that host, and waits until it is there.",
        "The placement of the group becomes manual."},
      footer = {"", "Example: synod groups add-replica --server 127.0.0.1:8371 orders h4"})
  static final class AddReplica extends OneReplica {
    @Override
    boolean adds() {
      return true;
    }
  }

  @Command(name = "remove-replica", sortOptions = false, mixinStandardHelpOptions = true,
      description = {"Removes the replica of a group at that host, and waits until it is gone.",
        "The placement of the group becomes manual."},
      footer = {"", "Example: synod groups remove-replica --server 127.0.0.1:8371 orders h4"})
  static final class RemoveReplica extends OneReplica {
    @Override
    boolean adds() {
      return false;
    }
  }

  @Command(name = "place", sortOptions = false, mixinStandardHelpOptions = true,
      description = "Says who chooses the hosts of a group.",
      footer = {"", "Example: synod groups place --server 127.0.0.1:8371 orders every-host"})
  static final class Place extends ChangeCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "the name of the group")
    private String name;

    @Parameters(index = "1", paramLabel = "KIND", description = "automatic, manual or every-host")
    private String placement;

    @Override
    ObjectNode change() {
      HostConnection.checked(() -> HostChangeRequest.placement(placement));
      return object().put("kind", "place").put("placement", placement)
          .put("group", HostConnection.checked(() -> GroupId.checkedName(name)));
    }

    @Override
    void make(HostConnection host) {
      host.change(change());
      host.print(object().put("group", name), "the placement of " + name + " is " + placement);
    }
  }

  @Command(name = "unpin", sortOptions = false, mixinStandardHelpOptions = true,
      description = {"Lets a group and its leader be rebalanced again.",
        "A group is pinned by 'groups move', 'leader transfer' and 'groups create --hosts'."},
      footer = {"", "Example: synod groups unpin --server 127.0.0.1:8371 orders"})
  static final class Unpin extends ChangeCommand {
    @Parameters(paramLabel = "NAME", description = "the name of the group")
    private String name;

    @Override
    ObjectNode change() {
      return object().put("kind", "unpin")
          .put("group", HostConnection.checked(() -> GroupId.checkedName(name)));
    }

    @Override
    void make(HostConnection host) {
      host.change(change());
      host.print(object().put("group", name), name + " is not pinned");
    }
  }
}
