package io.synod.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The methods that documents name as {@code Class.method} exist. */
@Tag("slow")
class DocumentedMethodsTest {
  private static final Pattern TYPE =
      Pattern.compile("\\b(?:class|interface|record|enum)\\s+([A-Z]\\w*)");
  private static final Pattern JAVA_EXAMPLE = Pattern.compile("(?s)```java.*?```");
  private static final Pattern IN_DOCUMENT = Pattern.compile(
      "(?<![\\w.-])(?:[A-Z]\\w*\\.)*([A-Z]\\w*[a-z]\\w*)\\.(?!(?:java|html|tla)\\b)([a-z]\\w*)");
  /** With the package, because a comment cannot link to a class of a module that depends on it. */
  private static final Pattern IN_COMMENT = Pattern.compile(
      "\\bio\\.synod(?:\\.[a-z]\\w*)*(?:\\.[A-Z]\\w*)*\\.([A-Z]\\w*)\\.([a-z]\\w*)");

  @Test
  void allExist() throws IOException {
    assertThat(missing(SourceTree.read(SourceTree.root()))).isEmpty();
  }

  @Test
  void aMissingMethodIsFound() {
    SourceFile source = new SourceFile(
        "modules/a/src/main/java/io/synod/a/Door.java", "class Door { void open(int key) {} }");
    SourceFile comment = new SourceFile(
        "modules/b/src/main/java/io/synod/b/B.java", "{@code io.synod" + ".a.Door.unlock}");
    SourceFile document = new SourceFile("docs/a.md",
        "`Door.open`, `Door.close`, `Gate.open`, `List.of`, Door.java ```java\nnew Gate.Key()```");

    assertThat(missing(List.of(source, comment, document))).containsExactly(
        "modules/b/src/main/java/io/synod/b/B.java: Door.unlock", "docs/a.md: Door.close",
        "docs/a.md: Gate.open");
  }

  private static List<String> missing(List<SourceFile> files) {
    Map<String, String> sources = new HashMap<>();
    files.stream().filter(SourceFile::isJava).forEach(file -> TYPE.matcher(file.text()).results()
        .forEach(type -> sources.merge(type.group(1), file.text(), String::concat)));
    List<String> missing = new ArrayList<>();
    for (SourceFile file : files) {
      boolean document = file.name().endsWith(".md");
      if ((document || file.isJava()) && !file.path().startsWith("apps/benchmarks/")) {
        String text = document ? JAVA_EXAMPLE.matcher(file.text()).replaceAll("") : file.text();
        Matcher named = (document ? IN_DOCUMENT : IN_COMMENT).matcher(text);
        while (named.find()) {
          if (!exists(named.group(1), named.group(2), sources)) {
            missing.add(file.path() + ": " + named.group(1) + "." + named.group(2));
          }
        }
      }
    }
    return missing;
  }

  private static boolean exists(String type, String method, Map<String, String> sources) {
    return isOfJdk(type) || Pattern.compile("\\b" + method + "\\s*[(,)]")
        .matcher(sources.getOrDefault(type, "")).find();
  }

  private static boolean isOfJdk(String type) {
    for (String name : List.of("java.lang.", "java.util.", "java.io.")) {
      try {
        Class.forName(name + type, false, null);
        return true;
      } catch (ClassNotFoundException e) {
        // it may be in the next package
      }
    }
    return false;
  }
}
