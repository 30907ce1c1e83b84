package io.synod.rules;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.packaging.ThisBuild;
import io.synod.tools.cluster.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The links of the documentation lead somewhere, and its index leads to every page. */
@Tag("slow")
class LinksTest {
  private static final String INDEX = "docs/README.md";
  private static final List<String> INDEXES = List.of(INDEX, "docs/internals.md");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
  private static final Pattern CODE = Pattern.compile("`[^`\n]*`");
  private static final Pattern RELATIVE_LINK =
      Pattern.compile("(?:]\\(|\\b(?:src|href)=\")(?![a-z]+:)([^\\s)\"]+)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.*?) *$");
  private static final Pattern PAGE_IN_CODE = Pattern.compile("\\bdocs/[\\w/-]+\\.md(#[\\w-]+)?");

  private static final Pattern SECTION_IN_CODE =
      Pattern.compile("['\"]([A-Z][a-z ]+)['\"] in (docs/[\\w-]+\\.md)");
  private static final Pattern JOINT_OF_TEXTS = Pattern.compile("\"\\s+\\+ \"");
  private static final Pattern COMMIT_OR_LEVEL =
      Pattern.compile("\\b(?=[a-f]*\\d)(?=\\d*[a-f])[0-9a-f]{7,8}\\b|\\blevel \\d");

  @TempDir Path sample;

  @Test
  void allLinksResolve() throws IOException {
    assertThat(broken(SourceTree.root())).isEmpty();
  }

  @Tag("packages")
  @Test
  void allLinksResolveInTheArchive() throws Exception {
    assertThat(new ProcessBuilder("sh", "-c", "tar -xzf \"$0\"/synod-*.tar.gz --strip-components=1",
        ThisBuild.packages().toString()).directory(sample.toFile()).start().waitFor()).isZero();
    Directories.delete(sample.resolve("lib"));

    assertThat(sample.resolve(INDEX)).exists();
    assertThat(broken(sample)).isEmpty();
  }

  @Test
  void theTablesOfTheIndexNameEveryPage() throws IOException {
    assertThat(unlisted(SourceTree.root())).isEmpty();
  }

  @Test
  void theGuideNamesNoCommitAndNoLevel() throws IOException {
    Path index = SourceTree.root().resolve(INDEX);
    assertThat(links(Files.readString(index).split("\n## ", -1)[1])).contains("repair.md")
        .allSatisfy(page -> assertThat(index.resolveSibling(page)).content()
            .doesNotContainPattern(COMMIT_OR_LEVEL));
    assertThat(List.of("since 16f201c7", "needs level 5"))
        .allMatch(COMMIT_OR_LEVEL.asPredicate());
  }

  @Test
  void missingFilesAndHeadingsAreFound() throws IOException {
    write("docs/images/here.png", "\0");
    write("docs/b.md", "# Ω, `and` more\n## Twice\n## Twice\n```\n# a comment\n```\n");
    write("docs/a.md", """
        # Top
        [a](#top) [b](b.md#ω-and-more) [c](b.md#twice-1) ![d](images/here.png) [e](images)
        [f](https://synod.example/none) `[g](none.md)`
        ```text
        [h](none.md)
        ```
        [i](#bottom) [j](b.md#a-comment) [![k](gone.png)](../b.md) <img src="lost.svg">
        """);
    write("A.java", "// docs/a.md#top and docs/c.md");
    write("B.java", "say(\"see 'Top' in docs/a.md, or 'Very top' in\"\n + \" docs/a.md\")");

    assertThat(broken(sample)).containsExactlyInAnyOrder(
        "docs/a.md: #bottom", "docs/a.md: b.md#a-comment", "docs/a.md: gone.png",
        "docs/a.md: ../b.md", "docs/a.md: lost.svg", "A.java: docs/c.md",
        "B.java: docs/a.md#very-top");
  }

  @Test
  void aPageThatOnlyTheTextNamesIsFound() throws IOException {
    write(INDEX, "See [b](b.md).\n\n| [a](a.md) | the first |\n");
    write("docs/internals.md", "| [c](c.md), and [itself](internals.md) | another |\n");
    write("docs/a.md", "");
    write("docs/c.md", "");
    write("docs/b.md", "");

    assertThat(unlisted(sample)).containsExactly("docs/b.md");
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(sample.resolve(file).getParent());
    Files.writeString(sample.resolve(file), text);
  }

  /** The links of pages, and the pages that messages and comments name, which do not exist. */
  private static List<String> broken(Path root) throws IOException {
    List<SourceFile> files = SourceTree.read(root);
    Map<Path, Set<String>> anchors = new HashMap<>();
    files.stream().filter(LinksTest::isPage)
        .forEach(page -> anchors.put(root.resolve(page.path()), anchors(prose(page))));
    return files.stream().flatMap(file -> {
      Path base = isPage(file) ? root.resolve(file.path()) : root.resolve("README.md");
      return targets(file).filter(target -> !resolves(base, target, anchors))
          .map(target -> file.path() + ": " + target);
    }).distinct().sorted().toList();
  }

  private static List<String> unlisted(Path root) throws IOException {
    List<String> listed = SourceTree.read(root).stream()
        .filter(file -> INDEXES.contains(file.path())).flatMap(index -> index.lines().stream())
        .filter(line -> line.startsWith("|")).flatMap(LinksTest::links)
        .map(link -> "docs/" + link).toList();
    return SourceTree.read(root).stream().filter(LinksTest::isPage).map(SourceFile::path)
        .filter(page -> page.startsWith("docs/") && !page.equals(INDEX) && !listed.contains(page))
        .sorted().toList();
  }

  private static Stream<String> targets(SourceFile file) {
    if (isPage(file)) {
      return links(prose(file));
    }
    // Tests also name pages of their own samples.
    String text = file.path().contains("/src/test/") ? ""
        : JOINT_OF_TEXTS.matcher(file.text()).replaceAll("");
    return Stream.concat(PAGE_IN_CODE.matcher(text).results().map(MatchResult::group),
        SECTION_IN_CODE.matcher(text).results().map(section -> section.group(2) + "#"
            + section.group(1).toLowerCase(Locale.ROOT).replace(' ', '-')));
  }

  private static Stream<String> links(String text) {
    return RELATIVE_LINK.matcher(CODE.matcher(text).replaceAll("")).results()
        .map(link -> link.group(1));
  }

  private static boolean resolves(Path from, String target, Map<Path, Set<String>> anchors) {
    String[] parts = target.split("#", 2);
    Path file = parts[0].isEmpty() ? from : from.resolveSibling(parts[0]).normalize();
    return parts.length == 1 ? Files.exists(file)
        : anchors.getOrDefault(file, Set.of()).contains(parts[1]);
  }

  /** As GitHub makes them: a heading that comes again gets a number. */
  private static Set<String> anchors(String text) {
    Set<String> anchors = new HashSet<>();
    HEADING.matcher(text).results().forEach(heading -> {
      String plain = heading.group(1).toLowerCase(Locale.ROOT)
          .replaceAll("]\\(.*?\\)|[^\\p{L}\\p{N}_ -]", "").replace(' ', '-');
      String anchor = plain;
      for (int number = 1; anchors.contains(anchor); number++) {
        anchor = plain + "-" + number;
      }
      anchors.add(anchor);
    });
    return anchors;
  }

  private static boolean isPage(SourceFile file) {
    return file.name().endsWith(".md");
  }

  /** The text without its code blocks. {@link SourceTree} reads each byte as a character. */
  private static String prose(SourceFile page) {
    return BLOCK.matcher(new String(page.text().getBytes(ISO_8859_1), UTF_8)).replaceAll("");
  }
}
