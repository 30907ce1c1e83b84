package io.synod.quorum;

import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.SitePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a write needs, such as {@code majority+2/1}: terms that must all hold. A term has one count
 * for each name in the sites of the members, and a last one for the acceptors there.
 */
final class SiteRule {
  private static final String MAJORITY = "majority";
  private static final String ALL = "all";
  private static final int MAX_COUNTS = 3;

  private final String text;
  private final List<List<String>> terms;

  /** Refuses a malformed rule. */
  SiteRule(String text) {
    this.text = text;
    this.terms = Stream.of(text.split("\\+", -1)).map(term -> List.of(term.split("/", -1)))
        .toList();
    terms.forEach(this::check);
  }

  private void check(List<String> term) {
    if (term.size() > MAX_COUNTS) {
      throw malformed(String.join("/", term) + " has more than " + MAX_COUNTS + " counts");
    }
    for (String count : term) {
      if (count.isEmpty()) {
        throw malformed("a count is missing");
      } else if (isName(count) ? !SitePath.isValid(count) : count.matches("0+|[0-9]{5,}")) {
        throw malformed("'" + count + "' is no number from 1 to 9999, and no name of a site");
      }
    }
    if (isName(term.get(term.size() - 1))) {
      throw malformed("the last count of a term is for acceptors, so it must be a number,"
          + " majority or all, not '" + term.get(term.size() - 1) + "'");
    }
  }

  private static boolean isName(String count) {
    return !count.equals(MAJORITY) && !count.equals(ALL) && !count.matches("[0-9]+");
  }

  private IllegalArgumentException malformed(String why) {
    return refusal(why + ". Examples: sites:write=2/1 for one acceptor in each of two sites,"
        + " sites:write=majority/majority, sites:write=eu/majority");
  }

  private IllegalArgumentException refusal(String why) {
    return new IllegalArgumentException("sites:write=" + text + ": " + why);
  }

  /** Refuses acceptors that cannot fulfil the rule. */
  QuorumSystem over(List<Member> acceptors) {
    List<NodeId> ids = acceptors.stream().map(Member::id).toList();
    List<List<String>> paths = acceptors.stream()
        .map(member -> member.site().map(SitePath::parts).orElse(List.of())).toList();
    List<Integer> all = IntStream.range(0, ids.size()).boxed().toList();
    List<Threshold> parts = new ArrayList<>();
    for (List<String> term : terms) {
      requireDepth(term, acceptors, paths);
      Threshold part = threshold(term, 0, all, paths);
      if (!part.holds(ids, new TreeSet<>(ids))) {
        throw unfulfilled(term, acceptors, paths);
      }
      parts.add(part);
    }
    return ThresholdQuorums.writing(ids, Threshold.ofParts(parts.size(), parts));
  }

  private void requireDepth(List<String> term, List<Member> acceptors, List<List<String>> paths) {
    for (int i = 0; term.size() > 1 && i < paths.size(); i++) {
      Member member = acceptors.get(i);
      int depth = paths.get(i).size();
      if (depth == 0) {
        throw refusal(member.id() + " has no site. Write it before the name, as in "
            + (term.size() == MAX_COUNTS ? "eu/a/" : "eu/") + member.id() + "@"
            + member.displayAddress() + "; a tool that makes its own nodes takes --sites");
      } else if (depth + 1 != term.size()) {
        throw refusal(String.join("/", term) + " has " + term.size() + " counts, but a site such"
            + " as " + member.site().orElseThrow() + " needs " + (depth + 1) + ": one for each of"
            + " its names, and one for the acceptors, as in " + example(depth));
      }
    }
  }

  private static Threshold threshold(
      List<String> term, int level, List<Integer> positions, List<List<String>> paths) {
    String count = term.get(level);
    if (level == term.size() - 1) {
      return Threshold.ofAcceptors(
          number(count, positions.size()), positions.stream().mapToInt(Integer::intValue));
    }
    Map<String, List<Integer>> sites = new TreeMap<>();
    positions.forEach(
        i -> sites.computeIfAbsent(paths.get(i).get(level), any -> new ArrayList<>()).add(i));
    if (isName(count)) {
      sites.keySet().removeIf(site -> !site.equals(count));
    }
    return Threshold.ofParts(isName(count) ? 1 : number(count, sites.size()),
        sites.values().stream().map(there -> threshold(term, level + 1, there, paths)).toList());
  }

  private static int number(String count, int of) {
    return count.equals(MAJORITY) ? of / 2 + 1 : count.equals(ALL) ? of : Integer.parseInt(count);
  }

  private IllegalArgumentException unfulfilled(
      List<String> term, List<Member> acceptors, List<List<String>> paths) {
    Map<String, Integer> sizes = new TreeMap<>();
    acceptors.forEach(member -> sizes.merge(member.site().orElse("no site"), 1, Integer::sum));
    String cause = IntStream.range(0, term.size()).filter(level -> isName(term.get(level))
            && paths.stream().noneMatch(path -> path.get(level).equals(term.get(level))))
        .mapToObj(level -> "no acceptor is in a site named '" + term.get(level) + "'").findFirst()
        .orElse("the acceptors cannot fulfil " + String.join("/", term));
    return refusal(cause + ". There are " + String.join(", ", sizes.entrySet().stream()
        .map(size -> size.getValue() + " in " + size.getKey()).toList())
        + ". Add acceptors, or take a rule that fits, such as " + example(paths.get(0).size()));
  }

  private static String example(int depth) {
    return "sites:write=" + "majority/".repeat(depth) + MAJORITY;
  }
}
