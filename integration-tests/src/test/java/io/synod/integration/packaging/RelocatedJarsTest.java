package io.synod.integration.packaging;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.Examples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Other tests also have Netty and Apache Commons under their own names on the class path, so they
 * miss a reference that the build has not relocated, or a class that it has left out.
 */
@Tag("slow")
class RelocatedJarsTest {
  /** Without tcnative, an optional library for OpenSSL. */
  private static final Pattern NETTY =
      Pattern.compile("synod/shaded/io/netty/(?!internal/tcnative)[a-z0-9/]+/[A-Z][\\w$]*");

  private static List<Path> jars;

  @BeforeAll
  static void findTheClassPathOfTheLauncher() throws IOException {
    Examples.assumeJars();
    Path target = Examples.root().resolve("apps/tools/target");
    try (Stream<Path> libraries = Files.list(target.resolve("lib"))) {
      // The directory can have jars of an earlier build.
      jars = Stream.concat(Stream.of(target.resolve("synod-tools.jar")), libraries.sorted())
          .filter(jar -> !jar.getFileName().toString().matches("(netty|commons-(?!pool)).*"))
          .toList();
    }
  }

  @Test
  void allReferencesOfTheServerAndTheToolsExistOnTheClassPathOfTheLauncher() throws IOException {
    assertThat(BrokenLinks.of(jars, RelocatedJarsTest::isOurs)).isEmpty();
  }

  @Test
  void noClassOfNettyThatSynodCanReachIsLeftOut() throws IOException {
    Map<String, List<String>> references = referencesToNetty();
    Deque<String> open =
        new ArrayDeque<>(references.keySet().stream().filter(RelocatedJarsTest::isOurs).toList());
    Set<String> reached = new TreeSet<>();
    while (!open.isEmpty()) {
      references.getOrDefault(open.pop(), List.of()).stream().filter(reached::add)
          .forEach(open::add);
    }
    assertThat(reached).contains("synod/shaded/io/netty/buffer/PoolArena")
        .filteredOn(name -> !references.containsKey(name)).isEmpty();
  }

  private static Map<String, List<String>> referencesToNetty() throws IOException {
    Map<String, List<String>> references = new HashMap<>();
    for (Path jar : jars) {
      try (JarFile file = new JarFile(jar.toFile())) {
        for (JarEntry entry : Collections.list(file.entries())) {
          if (entry.getName().matches("(io/)?synod/.*[.]class")) {
            String code = new String(file.getInputStream(entry).readAllBytes(), ISO_8859_1);
            references.put(entry.getName().replace(".class", ""),
                NETTY.matcher(code).results().map(MatchResult::group).toList());
          }
        }
      }
    }
    return references;
  }

  private static boolean isOurs(String name) {
    return name.startsWith("io/synod/") || name.startsWith("synod/shaded/pipeline/");
  }
}
