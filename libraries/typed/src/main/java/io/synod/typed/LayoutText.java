package io.synod.typed;

import io.synod.typed.codec.TypeLayout;
import io.synod.typed.codec.TypeLayout.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A {@link Layout} as text. Logs, snapshots and the tests of users contain it, so it never changes.
 *
 * <pre>
 * version 2
 * 2 command Deposit returns Long
 *   currency: {3}
 *   note: String since 2
 * 3 enum Currency
 *   EUR
 * </pre>
 */
final class LayoutText {
  private static final String SINCE = "(?: since (?<since>\\d{1,10}))?";
  private static final Pattern VERSION = Pattern.compile("version (\\d{1,5})");
  private static final Pattern TYPE = Pattern.compile(
      "(?<number>\\d{1,7}) (?<kind>[a-z+]+) (?<name>\\S+)(?: returns (?<type>\\S+))?" + SINCE);
  private static final Pattern PART =
      Pattern.compile(" +(?<name>[^\\s:]+)(?:: (?<type>\\S+))?" + SINCE);

  private LayoutText() {}

  static String write(Layout layout) {
    StringBuilder text = new StringBuilder("version " + layout.version() + "\n");
    for (TypeLayout type : layout.types().values()) {
      text.append(type.number()).append(' ').append(type.kind()).append(' ').append(type.name())
          .append(end(" returns ", type.result(), type.since()));
      for (Part part : type.parts()) {
        text.append("  ").append(part.name()).append(end(": ", part.type(), part.since()));
      }
    }
    return text.toString();
  }

  private static String end(String before, String type, int since) {
    return (type.isEmpty() ? "" : before + type) + (since > 1 ? " since " + since : "") + "\n";
  }

  static Layout read(String text) {
    List<String> lines = text.strip().lines().map(String::stripTrailing).toList();
    int version = Integer.parseInt(line(VERSION, lines, 0).group(1));
    SortedMap<Integer, TypeLayout> types = new TreeMap<>();
    int next = 1;
    do {
      int first = next++;
      Matcher head = line(TYPE, lines, first);
      List<Part> parts = new ArrayList<>();
      while (next < lines.size() && lines.get(next).startsWith(" ")) {
        Matcher part = line(PART, lines, next++);
        parts.add(new Part(part.group("name"), type(part), since(part)));
      }
      TypeLayout type = new TypeLayout(Integer.parseInt(head.group("number")), head.group("kind"),
          head.group("name"), type(head), since(head), List.copyOf(parts));
      if (types.put(type.number(), type) != null) {
        throw invalid(first);
      }
    } while (next < lines.size());
    return new Layout(version, types);
  }

  private static Matcher line(Pattern pattern, List<String> lines, int index) {
    Matcher line = pattern.matcher(index < lines.size() ? lines.get(index) : "");
    if (!line.matches()) {
      throw invalid(index);
    }
    return line;
  }

  private static IllegalArgumentException invalid(int index) {
    return new IllegalArgumentException("line " + (index + 1) + " of the schema is not valid:"
        + " use the unchanged text of Layout.of(types).toString()");
  }

  private static String type(Matcher line) {
    return Objects.requireNonNullElse(line.group("type"), "");
  }

  private static int since(Matcher line) {
    return Integer.parseInt(Objects.requireNonNullElse(line.group("since"), "1"));
  }
}
