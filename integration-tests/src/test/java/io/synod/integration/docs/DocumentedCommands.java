package io.synod.integration.docs;

import io.synod.integration.harness.Examples;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The code blocks of the README and the documentation that a reader can copy into a shell. */
final class DocumentedCommands {
  private static final String FENCE = "```";
  private static final Pattern NAMED = Pattern.compile("`(?:\\./)?synod ([^`…]+)[^`]*`");

  private DocumentedCommands() {}

  /** The pages that have commands. */
  static List<Path> pages() {
    Path root = Examples.root();
    try (Stream<Path> pages = Files.walk(root.resolve("docs"))) {
      return Stream.concat(Stream.of(root.resolve("README.md"), root.resolve("CONTRIBUTING.md")),
          pages.filter(page -> page.toString().endsWith(".md")).sorted(Comparator.naturalOrder()))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The lines of all shell blocks, which name no language, from a heading to the next one. */
  static List<String> below(String page, String heading) {
    return below(page, heading, "");
  }

  /** The same for the blocks of a language. */
  static List<String> below(String page, String heading, String language) {
    List<String> section = sections(page).get(heading);
    if (section == null) {
      throw new IllegalArgumentException(page + " has no heading '" + heading + "'");
    }
    return blocks(section, FENCE + language);
  }

  /** The lines below each heading. */
  static Map<String, List<String>> sections(String page) {
    Map<String, List<String>> sections = new LinkedHashMap<>();
    String heading = "";
    boolean inBlock = false;
    for (String line : read(Examples.root().resolve(page))) {
      inBlock ^= line.strip().startsWith(FENCE);
      heading = !inBlock && line.startsWith("#") ? line : heading;
      sections.computeIfAbsent(heading, added -> new ArrayList<>()).add(line);
    }
    return sections;
  }

  /** The lines of all shell blocks of a page. */
  static List<String> of(Path page) {
    return blocks(read(page), FENCE);
  }

  /** The arguments of the commands that a page names within its text, perhaps not complete. */
  static List<String> named(Path page) {
    return read(page).stream().flatMap(line -> NAMED.matcher(line).results())
        .map(command -> command.group(1).strip()).distinct().toList();
  }

  private static List<String> blocks(List<String> lines, String begin) {
    List<String> found = new ArrayList<>();
    boolean inBlock = false;
    boolean wanted = false;
    for (String line : lines) {
      String text = line.strip();
      if (text.startsWith(FENCE)) {
        inBlock = !inBlock;
        wanted = text.equals(begin);
      } else if (inBlock && wanted) {
        found.add(text);
      }
    }
    return found;
  }

  private static List<String> read(Path page) {
    try {
      return Files.readAllLines(page);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
