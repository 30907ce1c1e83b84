package io.synod.commands.members;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.model.SitePath;
import io.synod.commands.cli.SetupTable;
import io.synod.commands.cli.Table;
import io.synod.runtime.config.text.SettingText;
import io.synod.security.PlainText;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Prints the answer of {@code GET /members} as text. */
final class MembersReport {
  private static final List<String> ROLES_THAT_VOTE =
      List.of("acceptor", "auxiliary", "passive");

  /** The digits that tell one store of a member from another. */
  private static final int SHOWN_OF_STORE = 8;

  private MembersReport() {}

  static void print(JsonNode members, PrintWriter out) {
    out.println("era " + members.path("era").asText() + ", quorum "
        + members.path("quorum").asText() + mode(members) + ", as "
        + members.path("node").asText() + " sees it");
    if (members.hasNonNull("pending")) {
      JsonNode pending = members.path("pending");
      out.println("era " + members.path("made").asText() + " is proposed and not active yet: "
          + ids(pending.path("members")) + ", quorum " + pending.path("quorum").asText()
          + mode(pending));
    }
    if (members.hasNonNull("change")) {
      out.println("pending change: " + members.path("change").asText());
    }
    if (members.hasNonNull("goal")) {
      out.println(goal(members.path("goal")));
    }
    out.println();
    Table table = new Table("member", "role", "leader", "vote", "address", "store", "reachable",
        "decided", "lag", "era recorded");
    for (JsonNode member : members.path("members")) {
      String until = member.path("suspended").asBoolean() ? " (suspended)" : "";
      row(table, member, member.path("role").asText() + until, address(member));
    }
    for (JsonNode other : members.path("others")) {
      row(table, other, "no member", null);
    }
    table.print(out);
    SetupTable.print(members.path("members"), out);
    for (JsonNode member : members.path("members")) {
      if (ROLES_THAT_VOTE.contains(member.path("role").asText())
          && !member.path("votes").asBoolean()) {
        String id = member.path("id").asText();
        out.println(id + " has no vote, because its store is not the one that the cluster knows;"
            + " 'members replace " + id + " " + name(member) + "@" + address(member)
            + "' gives the new store the vote");
      }
    }
    if (!members.path("node").equals(members.path("leader"))) {
      out.println(members.path("leader").isTextual()
          ? "the leader, " + members.path("leader").asText() + ", knows most about the other"
              + " members; ask it"
          : "this node knows no leader");
    }
    out.flush();
  }

  static String goal(JsonNode goal) {
    if (goal.path("candidates").isEmpty()) {
      return "there is no goal; the members change only on request";
    }
    return "goal: " + goal.path("acceptors") + " acceptors among " + ids(goal.path("candidates"))
        + "; a silent one is replaced after "
        + SettingText.show(Duration.ofMillis(goal.path("replaceAfterMillis").asLong()))
        + System.lineSeparator() + (goal.hasNonNull("waitsFor")
            ? "not reached: " + PlainText.line(text(goal, "waitsFor")) : "the goal is reached");
  }

  /** With its site, as the commands take it. */
  static String name(JsonNode member) {
    return SitePath.prefix(Optional.ofNullable(text(member, "site"))) + member.path("id").asText();
  }

  /** As the commands take it. */
  private static String address(JsonNode member) {
    return member.path("address").asText().replaceFirst("^node://", "");
  }

  private static void row(Table table, JsonNode member, String role, String address) {
    String store = text(member, "store");
    table.row(name(member), role, member.path("leader").asBoolean() ? "leader" : "",
        member.path("votes").asBoolean() ? "yes" : "no", address,
        store == null ? null : store.substring(0, Math.min(store.length(), SHOWN_OF_STORE)),
        member.path("heard").asBoolean() ? "yes"
            : member.path("reserve").asBoolean() ? "in reserve" : "no",
        text(member, "decided"), text(member, "lag"), text(member, "recorded"));
  }

  private static String mode(JsonNode configuration) {
    String mode = text(configuration, "mode");
    return (mode == null ? "" : ", mode " + mode) + authority(configuration, ", authority ");
  }

  /** The authority after that text; empty if the era names none. */
  static String authority(JsonNode configuration, String before) {
    String authority = text(configuration, "authority");
    return authority == null ? "" : before + authority;
  }

  /** The text of a field, or null. */
  static String text(JsonNode fields, String name) {
    return fields.hasNonNull(name) ? fields.path(name).asText() : null;
  }

  /** The ids of these members, or these ids themselves. */
  static String ids(JsonNode members) {
    List<String> ids = new ArrayList<>();
    members.forEach(member -> ids.add(
        member.isTextual() ? member.asText() : name(member)));
    return String.join(", ", ids);
  }

  /**
   * What a change waits for, in one line: the text from the node, then the log positions of new
   * members.
   */
  static String waitingFor(JsonNode members) {
    StringBuilder text = new StringBuilder(
        members.hasNonNull("change") ? members.path("change").asText() : "waiting");
    for (JsonNode other : members.path("others")) {
      if (other.hasNonNull("decided")) {
        long decided = other.path("decided").asLong();
        text.append("; ").append(other.path("id").asText()).append(" has ").append(decided)
            .append(" of ").append(decided + other.path("lag").asLong());
      }
    }
    return text.toString();
  }

  /** The value of a field for JSON, or null. */
  static Object orNull(JsonNode value) {
    return value.isMissingNode() ? null : value;
  }

  /** The value of a list for JSON, or an empty list. */
  static Object orEmpty(JsonNode value) {
    return value.isArray() ? value : List.of();
  }
}
