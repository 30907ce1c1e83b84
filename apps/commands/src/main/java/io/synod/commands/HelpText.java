package io.synod.commands;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Lays out the description and the footer of each command. Their lines are as long as the source
 * code allows, so they are joined to paragraphs and wrapped to the width of the help. Examples and
 * indented lines stay as they are, so that they can be copied.
 */
final class HelpText {
  private HelpText() {}

  /** Call it when {@code line} has all its subcommands. */
  static void install(CommandLine line) {
    Map<String, IHelpSectionRenderer> sections = new LinkedHashMap<>(line.getHelpSectionMap());
    sections.put(UsageMessageSpec.SECTION_KEY_DESCRIPTION, HelpText::description);
    sections.put(UsageMessageSpec.SECTION_KEY_FOOTER,
        help -> laidOut(List.of(usage(help).footer()), usage(help).width()));
    line.setHelpSectionMap(sections);
  }

  private static UsageMessageSpec usage(Help help) {
    return help.commandSpec().usageMessage();
  }

  /** The first line is the summary in the list of commands, and a paragraph of its own. */
  private static String description(Help help) {
    List<String> lines = List.of(usage(help).description());
    int summary = Math.min(1, lines.size());
    return laidOut(lines.subList(0, summary), usage(help).width())
        + laidOut(lines.subList(summary, lines.size()), usage(help).width());
  }

  static String laidOut(List<String> lines, int width) {
    StringBuilder text = new StringBuilder();
    for (String paragraph : paragraphs(lines)) {
      for (String line : isVerbatim(paragraph) ? List.of(paragraph) : wrapped(paragraph, width)) {
        text.append(line).append(System.lineSeparator());
      }
    }
    return text.toString();
  }

  private static List<String> paragraphs(List<String> lines) {
    List<String> paragraphs = new ArrayList<>();
    for (String line : lines) {
      int last = paragraphs.size() - 1;
      if (last < 0 || isVerbatim(paragraphs.get(last)) || isVerbatim(line)
          || line.startsWith("Exit code")) {
        paragraphs.add(line);
      } else {
        paragraphs.set(last, paragraphs.get(last) + " " + line);
      }
    }
    return paragraphs;
  }

  private static boolean isVerbatim(String line) {
    return line.isEmpty() || line.startsWith(" ") || line.startsWith("Example:");
  }

  /** Breaks at spaces only, so that options and addresses stay whole. */
  private static List<String> wrapped(String paragraph, int width) {
    List<String> lines = new ArrayList<>();
    for (String word : paragraph.split(" +")) {
      int last = lines.size() - 1;
      if (last < 0 || lines.get(last).length() + 1 + word.length() >= width) {
        lines.add(word);
      } else {
        lines.set(last, lines.get(last) + " " + word);
      }
    }
    return lines;
  }
}
