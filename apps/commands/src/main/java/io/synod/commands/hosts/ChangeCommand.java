package io.synod.commands.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.Table;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A change of hosts or groups. Below {@code plan} it only shows what it would do. */
abstract class ChangeCommand implements Callable<Integer> {
  private static final int NAMED_GROUPS = 3;

  @Spec
  private CommandSpec spec;

  /** The body of the request for its plan. */
  abstract ObjectNode change();

  /** Asks for its plan. */
  JsonNode plan(HostConnection host) {
    return host.plan(change());
  }

  /** Makes the change, and prints the outcome. */
  abstract void make(HostConnection host);

  /** What a person should know besides the moves. */
  List<String> remarks() {
    return List.of();
  }

  static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  static long millisSince(long nanos) {
    return (System.nanoTime() - nanos) / 1_000_000;
  }

  @Override
  public Integer call() {
    HostConnection host = HostConnection.of(spec);
    if (!(spec.parent().userObject() instanceof PlanCommand)) {
      make(host);
      return ExitCodes.DONE;
    }
    JsonNode plan = plan(host);
    host.print(plan, () -> print(plan, host.out()));
    return plan.path("refusals").isEmpty() ? ExitCodes.DONE : ExitCodes.FAILED;
  }

  /** One row for each pair of hosts, because there may be thousands of moves. */
  void print(JsonNode plan, PrintWriter out) {
    Map<List<String>, List<String>> ways = new LinkedHashMap<>();
    plan.path("moves").forEach(move -> ways.computeIfAbsent(
        List.of(move.path("from").asText("(new)"), move.path("to").asText("(deleted)")),
        way -> new ArrayList<>()).add(move.path("group").asText()));
    if (!plan.path("refusals").isEmpty()) {
      plan.path("refusals").forEach(why -> out.println("would be refused: " + why.asText()));
      return;
    } else if (ways.isEmpty()) {
      out.println("no replica would move");
    } else {
      Table table = new Table("from", "to", "replicas", "groups");
      ways.forEach((way, groups) -> table.row(way.get(0), way.get(1), groups.size(), some(groups)));
      table.print(out);
    }
    if (!plan.path("staying").isEmpty()) {
      out.println(staying(plan));
    }
    remarks().forEach(out::println);
  }

  static String staying(JsonNode plan) {
    return "the replicas of " + some(HostConnection.texts(plan.path("staying"))) + " cannot leave:"
        + " no other host can take them, or too few of their replicas run. Add a host, or start"
        + " those that are down. For a manual placement, use 'synod groups remove-replica'";
  }

  static String some(List<String> groups) {
    return groups.size() <= NAMED_GROUPS ? String.join(", ", groups)
        : String.join(", ", groups.subList(0, NAMED_GROUPS)) + " and "
            + (groups.size() - NAMED_GROUPS) + " more";
  }
}
