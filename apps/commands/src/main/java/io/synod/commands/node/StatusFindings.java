package io.synod.commands.node;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The first lines of {@code synod status}: what is wrong, the worst first. */
final class StatusFindings {
  private static final Set<String> VOTERS = Set.of("acceptor", "auxiliary", "passive");

  private final List<String> problems = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  private StatusFindings() {}

  /** From the answer of a node or a host to {@code /status}; never empty. */
  static List<String> of(JsonNode status) {
    StatusFindings found = new StatusFindings();
    Optional.ofNullable(status.path("problem").textValue()).ifPresent(found.problems::add);
    Optional.ofNullable(status.path("warning").textValue()).ifPresent(found.warnings::add);
    Optional.ofNullable(status.path("snapshotProblem").textValue())
        .filter(text -> !status.path("warning").asText().contains(text))
        .ifPresent(found.warnings::add);
    if (status.has("host")) {
      found.addGroups(status);
    } else if (!status.path("localProblem").asBoolean()) { // else it cannot judge the others
      status.path("members").forEach(found::addMember);
    }
    List<String> lines = Stream.concat(found.problems.stream().map("PROBLEM: "::concat),
        found.warnings.stream().map("WARNING: "::concat)).toList();
    return lines.isEmpty() ? List.of("OK: it reports nothing wrong") : lines;
  }

  private void addGroups(JsonNode status) {
    addCount(problems, status.path("unavailable"), "group", "unavailable");
    addCount(warnings, status.path("hostsDown"), "host", "down");
    addCount(warnings, status.path("hostsNotReady"), "host", "not ready");
    addCount(warnings, status.path("degraded"), "group", "short of a replica");
    String master = status.path("master").asText();
    if (master.equals("unavailable")) {
      problems.add("the placement service is unavailable: see 'synod hosts list'");
    } else if (master.equals("degraded")) {
      warnings.add("the placement service is short of a replica: see 'synod hosts list'");
    }
  }

  private static void addCount(List<String> to, JsonNode count, String noun, String state) {
    if (count.asInt() > 0) {
      to.add(count.asInt() + " " + noun + (count.asInt() == 1 ? " is " : "s are ") + state
          + ": see 'synod " + noun + "s list'");
    }
  }

  /** A node of an earlier release tells only whether a member votes. */
  private void addMember(JsonNode member) {
    String id = member.path("id").asText();
    String disk = member.path("disk").asText("good");
    if (!member.path("heard").asBoolean(true) && !member.path("reserve").asBoolean()) {
      warnings.add(id + " does not answer: start it, or look at its log and its network");
    } else if (VOTERS.contains(member.path("role").asText()) && !member.path("votes").asBoolean()) {
      warnings.add(id + " has no vote: see 'synod members list'");
    } else if (!disk.equals("good")) {
      warnings.add("the disk of " + id + " is " + disk
          + (disk.equals("full") ? ": free some space" : ": take other load off it"));
    }
  }
}
