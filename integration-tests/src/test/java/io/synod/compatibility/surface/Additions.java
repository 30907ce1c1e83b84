package io.synod.compatibility.surface;

import io.synod.rules.JavaText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The stable types and members that the latest release lacks. Each needs a reason in a list. */
public final class Additions {
  private static final String SUPERTYPE = "extends ";
  private static final Pattern EXAMPLE_OR_PAGE =
      Pattern.compile("examples/[\\w/-]+\\.java|docs/[\\w-]+\\.md");
  private static final Pattern CODE_IN_PAGE = Pattern.compile("(?s)```.*?```|`[^`]*`");

  private final Listing now;
  private final Set<String> names;

  /** Both listings are those of {@link JavaTypes}. */
  public Additions(Listing released, Listing now) {
    this.now = now;
    this.names = new TreeSet<>(now.names());
    names.removeAll(released.names());
  }

  /** As in the listings, each type also has the members that it inherits. */
  public List<String> names() {
    return List.copyOf(names);
  }

  /**
   * What is wrong with the list; empty if nothing is.
   *
   * @param list lines with a name and the path of an example or page, and comments after '#'
   * @param root where these paths begin
   */
  public List<String> violations(List<String> list, Path root) throws IOException {
    Set<String> missing = entries();
    List<String> found = new ArrayList<>();
    for (String line : list) {
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      String[] entry = line.strip().split(" +");
      if (!missing.remove(entry[0])) {
        found.add(entry[0] + ": is listed twice, or is no new stable name; delete its line");
      } else if (entry.length != 2 || !EXAMPLE_OR_PAGE.matcher(entry[1]).matches()) {
        found.add(entry[0] + ": name one Java file in examples/, or one page in docs/");
      } else if (!Files.isRegularFile(root.resolve(entry[1]))) {
        found.add(entry[0] + ": " + entry[1] + " does not exist");
      } else if (!use(entry[0]).matcher(code(root.resolve(entry[1]))).find()) {
        found.add(entry[0] + ": " + entry[1] + " does not use it");
      }
    }
    missing.forEach(name -> found.add(name + ": is not listed"));
    return found;
  }

  /** A type stands for its members, and a method for its overloads and for its heirs. */
  private Set<String> entries() {
    return names.stream()
        .filter(name -> !isMember(name) || !names.contains(owner(name)) && !isInherited(name))
        .map(name -> name.replaceFirst("\\(.*", "").replace('$', '.'))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private boolean isInherited(String member) {
    String signature = member.substring(member.indexOf('#'));
    return !signature.startsWith("#new(") && now.facts(owner(member)).stream()
        .filter(fact -> fact.startsWith(SUPERTYPE))
        .map(fact -> fact.substring(SUPERTYPE.length()).replaceFirst("<.*", ""))
        .anyMatch(supertype -> names.contains(supertype + signature));
  }

  private static boolean isMember(String name) {
    return name.contains("#");
  }

  private static String owner(String member) {
    return member.substring(0, member.indexOf('#'));
  }

  /** Without a compiler, a namesake counts too. A variable with the name of a method does not. */
  private static Pattern use(String entry) {
    String[] parts = entry.substring(entry.lastIndexOf('.') + 1).split("#");
    String name = parts[parts.length - 1];
    return Pattern.compile(
        name.equals("new") ? "\\bnew\\s+(\\w+\\.)*" + parts[0] + "\\b|\\b" + parts[0] + "::new"
            : Character.isUpperCase(name.charAt(0)) ? "\\b" + name + "\\b"
            : "\\b" + name + "\\(|(::|\\b" + parts[0] + "\\.)" + name + "\\b");
  }

  /** Comments, imports and the prose of a page use nothing. */
  private static String code(Path file) throws IOException {
    String text = Files.readString(file);
    return file.toString().endsWith(".java")
        ? JavaText.codeOnly(text).replaceAll("(?m)^import .*", "")
        : CODE_IN_PAGE.matcher(text).results().map(MatchResult::group)
            .collect(Collectors.joining());
  }
}
