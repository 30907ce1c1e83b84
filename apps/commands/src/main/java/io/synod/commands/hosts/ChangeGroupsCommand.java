package io.synod.commands.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.admin.AdminRoute;
import io.synod.admin.HostChangeRequest;
import io.synod.api.host.GroupSpec;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.Table;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code synod groups change}. */
@Command(name = "change", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Changes the variant, quorums or replicas of groups while they serve.",
      "It checks all groups first, and waits until they have changed. What is not given stays.",
      "A group that is as wanted stays as it is, so the command can be repeated."},
    footer = {"", "Example: synod groups change --server 127.0.0.1:8371 orders --copies 5"})
final class ChangeGroupsCommand extends ChangeCommand {
  @Parameters(paramLabel = "NAME", arity = "1..*",
      description = "the groups; * stands for any characters, as in 'shard-*'")
  private List<String> patterns;

  @Option(names = "--variant", paramLabel = "NAME",
      description = "a name of 'synod variants'; the asked host reads its file again")
  private String variant;

  @Option(names = "--quorum", paramLabel = "SPEC", description = "such as flexible:read=2")
  private String quorum;

  @Option(names = "--copies", paramLabel = "N", description = "hosts with a replica (default: as"
      + " now, or more if the new variant usually has more)")
  private Integer copies;

  @Option(names = "--passive", paramLabel = "MEMBER", description = "a passive acceptor that the"
      + " group has afterwards, as in synod.members; may be repeated")
  private List<String> passives = List.of();

  @Mixin
  private Patience patience;

  /** Without the groups. */
  @Override
  ObjectNode change() {
    if (variant == null && quorum == null && copies == null && passives.isEmpty()) {
      throw CommandFailedException.usage("give --variant, --quorum, --copies or --passive");
    } else if (copies != null && (copies < 1 || copies > GroupSpec.MAX_COPIES)) {
      throw CommandFailedException.usage(
          "--copies: expected a number from 1 to " + GroupSpec.MAX_COPIES);
    }
    patterns.forEach(name -> HostConnection.checked(() -> GroupSpec.named(name.replace('*', 'x'))));
    ObjectNode change = object().put("kind", "change");
    Optional.ofNullable(variant).ifPresent(name -> change.put("variant", name));
    Optional.ofNullable(quorum).ifPresent(spec -> change.put("quorum", spec));
    Optional.ofNullable(copies).ifPresent(number -> change.put("copies", number));
    passives.forEach(member -> change.withArray("passives").add(member));
    return change;
  }

  private List<ObjectNode> requests(HostConnection host) {
    ObjectNode change = change();
    List<String> names = patterns.stream()
        .flatMap(name -> name.contains("*") ? matching(host, name).stream() : Stream.of(name))
        .distinct().toList();
    List<ObjectNode> requests = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      if (i % HostChangeRequest.MAX_GROUPS == 0) {
        requests.add(change.deepCopy());
      }
      requests.get(requests.size() - 1).withArray("groups").add(names.get(i));
    }
    return requests;
  }

  private static List<String> matching(HostConnection host, String pattern) {
    List<String> names = names(host, null).stream()
        .filter(Pattern.compile(pattern.replace(".", "\\.").replace("*", ".*")).asMatchPredicate())
        .toList();
    if (names.isEmpty()) {
      throw CommandFailedException.failed(
          "no group matches " + pattern + "; see 'synod groups list'");
    }
    return names;
  }

  /** The groups in that state, or all for null. */
  private static Set<String> names(HostConnection host, GroupsCommand.State state) {
    Set<String> names = new TreeSet<>();
    for (int offset = 0, all = 1; offset < all; offset += AdminRoute.MAX_PAGE) {
      JsonNode page =
          host.get("/groups", "state", state, "limit", AdminRoute.MAX_PAGE, "offset", offset);
      page.path("groups").forEach(group -> names.add(group.path("name").asText()));
      all = page.path("matching").asInt();
    }
    return names;
  }

  @Override
  JsonNode plan(HostConnection host) {
    return plan(host, requests(host));
  }

  private static JsonNode plan(HostConnection host, List<ObjectNode> requests) {
    ObjectNode all = object();
    requests.forEach(request -> host.plan(request).properties()
        .forEach(list -> list.getValue().forEach(all.withArray(list.getKey())::add)));
    return all;
  }

  /** One table for all groups that change alike. */
  @Override
  void print(JsonNode plan, PrintWriter out) {
    Map<List<JsonNode>, List<JsonNode>> alike = new LinkedHashMap<>();
    plan.path("groups").forEach(group -> alike.computeIfAbsent(
        List.of(group.path("before"), group.path("after")), first -> new ArrayList<>()).add(group));
    alike.forEach((setups, groups) -> {
      Table table = new Table(some(groups.stream().map(one -> one.path("group").asText()).toList()),
          "before", "after");
      List.of("variant", "copies", "tolerates").forEach(field ->
          table.row(field, setups.get(0).path(field).asText(), setups.get(1).path(field).asText()));
      JsonNode old = setups.get(0).path("keys");
      JsonNode now = setups.get(1).path("keys");
      Stream.concat(old.properties().stream(), now.properties().stream()).map(Map.Entry::getKey)
          .distinct().sorted().filter(key -> !old.path(key).equals(now.path(key)))
          .forEach(key -> table.row(key, old.path(key).textValue(), now.path(key).textValue()));
      table.print(out);
      if (groups.stream().anyMatch(group -> !group.path("restarts").isEmpty())) {
        out.println("the replicas of each group would restart, one after the other");
      }
      out.println();
    });
    super.print(plan, out);
    warnings(plan).forEach(warning -> out.println("warning: " + warning));
  }

  private static List<String> warnings(JsonNode plan) {
    Map<String, List<String>> groups = new LinkedHashMap<>();
    plan.path("groups").forEach(group -> group.path("warnings").forEach(text -> groups
        .computeIfAbsent(text.asText(), first -> new ArrayList<>())
        .add(group.path("group").asText())));
    return groups.entrySet().stream().map(one -> some(one.getValue()) + ": " + one.getKey())
        .toList();
  }

  /** Each part ends before the next begins, so that a change that gets stuck spares the rest. */
  @Override
  void make(HostConnection host) {
    patience.check();
    long start = System.nanoTime();
    List<ObjectNode> requests = requests(host);
    JsonNode plan = plan(host, requests);
    if (!plan.path("refusals").isEmpty()) {
      throw host.failure(object().put("groups", 0), plan.path("refusals").path(0).asText());
    }
    List<String> done = new ArrayList<>();
    for (ObjectNode request : requests) {
      List<String> part = HostConnection.texts(request.path("groups"));
      host.change(request);
      done.addAll(part);
      if (patience.waits() && patience.await(host, "changing " + some(part), () -> (int) part
          .stream().filter(names(host, GroupsCommand.State.moving)::contains).count()) > 0) {
        throw host.failure(object().put("groups", done.size()), patience.givenUp());
      }
    }
    ObjectNode result = object().put("groups", done.size()).put("millis", millisSince(start));
    warnings(plan).forEach(result.putArray("warnings")::add);
    host.print(result, () -> {
      warnings(plan).forEach(warning -> host.out().println("warning: " + warning));
      host.out().println(
          "the change of " + some(done) + (patience.waits() ? " is complete" : " has begun"));
    });
  }
}
