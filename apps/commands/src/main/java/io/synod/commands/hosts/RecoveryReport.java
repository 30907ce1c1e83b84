package io.synod.commands.hosts;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.api.model.NodeId;
import io.synod.commands.cli.Table;
import io.synod.runtime.host.SurvivingGroup;
import io.synod.security.PlainText;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What each group may lose in a recovery, for a person or a script.
 *
 * @param absent the hosts whose directories were not read
 */
record RecoveryReport(List<SurvivingGroup> groups, List<NodeId> absent) {
  String text() {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    Table table =
        new Table("group", "variant", "found at", "missing", "voted for only", "MAY BE LOST");
    groups.forEach(group -> table.row(group.spec().name(), group.spec().variant(),
        names(group.found()), names(group.missing()), group.votes(), loss(group)));
    table.print(out);
    groups.forEach(group -> group.problems()
        .forEach(problem -> out.println(PlainText.line(group.spec().name() + ": " + problem))));
    if (!absent.isEmpty()) {
      out.println("Not read: " + names(absent) + ". If one still has the directory that it had"
          + " before the loss, name that too.");
    }
    out.print("Values that were only voted for count as decided, even if no client got an answer.");
    return text.toString();
  }

  private static String loss(SurvivingGroup group) {
    if (!group.hasData()) {
      return "everything";
    }
    return group.isComplete() ? "nothing" : "writes after instance " + group.decided();
  }

  private static String names(List<NodeId> hosts) {
    return hosts.isEmpty() ? null
        : hosts.stream().map(NodeId::name).collect(Collectors.joining(", "));
  }

  ObjectNode fields(boolean written) {
    ObjectNode fields = ChangeCommand.object().put("written", written);
    absent.stream().map(NodeId::name).forEach(fields.putArray("absent")::add);
    ArrayNode list = fields.putArray("groups");
    for (SurvivingGroup group : groups) {
      ObjectNode one = list.addObject().put("name", group.spec().name())
          .put("variant", group.spec().variant()).put("hasData", group.hasData())
          .put("complete", group.isComplete()).put("decided", group.decided().number())
          .put("taken", group.votes());
      group.found().stream().map(NodeId::name).forEach(one.putArray("found")::add);
      group.missing().stream().map(NodeId::name).forEach(one.putArray("missing")::add);
      group.problems().forEach(one.putArray("problems")::add);
    }
    return fields;
  }
}
