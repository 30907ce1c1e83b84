package io.synod.compatibility.surface;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.MayGrow;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Compiles each type of {@code type-changes.txt} before and after its change, and compares. */
@Tag("slow")
class JavaTypesTest {
  private static final String IMPORTS =
      "import io.synod.api.*; import java.io.*; import java.lang.annotation.*; import java.util.*;";

  private record Change(String expected, String before, String after) {}

  @TestFactory
  Stream<DynamicTest> refusesExactlyTheIncompatibleChanges(@TempDir Path directory)
      throws Exception {
    List<Change> changes = changes();
    List<Listing> before = compile(directory, changes.stream().map(Change::before).toList());
    List<Listing> after = compile(directory, changes.stream().map(Change::after).toList());
    return IntStream.range(0, changes.size()).mapToObj(i -> {
      Change change = changes.get(i);
      return DynamicTest.dynamicTest(change.before() + " -> " + change.after(), () -> {
        List<String> breaks = after.get(i).breaks(Listing.parse(before.get(i).toString()));
        if (change.expected().equals("compatible")) {
          assertThat(breaks).as(change.toString()).isEmpty();
        } else {
          assertThat(breaks).as(change.toString())
              .anyMatch(found -> found.contains(change.expected()));
        }
      });
    });
  }

  /** Each has three lines: what is expected, the old declarations, and the new ones. */
  private static List<Change> changes() throws IOException {
    return Stream.of(Files.readString(Path.of("src/test/resources/type-changes.txt")).split("\n\n"))
        .map(text -> text.lines().map(String::strip).toList())
        .map(lines -> new Change(lines.get(0), lines.get(1), lines.get(2))).toList();
  }

  private static List<Listing> compile(Path parent, List<String> bodies) throws Exception {
    Path directory = Files.createTempDirectory(parent, "classes");
    String source = IntStream.range(0, bodies.size())
        .mapToObj(i -> "public interface C" + i + " {" + bodies.get(i) + "}")
        .collect(Collectors.joining("\n", IMPORTS + "public class All {", "}"));
    Path api = Path.of(MayGrow.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int code = ToolProvider.getSystemJavaCompiler().run(null, null, errors, "-proc:none",
        "-cp", api.toString(), Files.writeString(directory.resolve("All.java"), source).toString());
    assertThat(code).as(errors.toString(StandardCharsets.UTF_8)).isZero();
    List<Listing> listings = new ArrayList<>();
    try (var loader = new URLClassLoader(
        new URL[] {directory.toUri().toURL()}, JavaTypesTest.class.getClassLoader())) {
      for (int i = 0; i < bodies.size(); i++) {
        listings.add(JavaTypes.of(List.of(loader.loadClass("All$C" + i))));
      }
    }
    return listings;
  }
}
