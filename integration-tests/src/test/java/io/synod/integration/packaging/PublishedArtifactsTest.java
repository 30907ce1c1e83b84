package io.synod.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.examples.embedding.Counter;
import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Examples;
import io.synod.testkit.cluster.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a project gets that depends on the published artifacts. Needs the jars of this build. */
@Tag("slow")
@Tag("projects")
class PublishedArtifactsTest {
  private static final int MAX_JARS = 30;

  @TempDir
  private static Path directory;
  private static PublishedArtifacts artifacts;
  private static List<Path> application;

  @BeforeAll
  static void resolve() throws Exception {
    artifacts = new PublishedArtifacts(directory);
    application = artifacts.classPath("synod");
  }

  @Test
  void anApplicationReceivesOnlyTheJarsThatItNeeds() throws IOException {
    assertThat(application).hasSizeLessThanOrEqualTo(MAX_JARS);
    assertThat(application).extracting(jar -> jar.getFileName().toString())
        .noneMatch(name -> name.matches(
            "(h2|postgresql|junit|opentest4j|mockito|assertj|commons-|netty-|jackson|rocksdb).*"))
        .filteredOn(name -> name.startsWith("guava-")).singleElement()
        .isEqualTo(guavaOfThisBuild());
  }

  private static String guavaOfThisBuild() throws IOException {
    String pom = Files.readString(Examples.root().resolve("pom.xml"));
    return "guava-" + pom.replaceAll("(?s).*<guava.version>(.*?)</guava.version>.*", "$1") + ".jar";
  }

  @Test
  void aNodeRunsOnThisClassPathWithTheFlagsOfTheDocumentation() throws Exception {
    String[] flags = Files.readString(Examples.root().resolve("docs/embedding.md"))
        .replaceAll("(?s).*## Flags for the JVM.*?```text(.*?)```.*", "$1").strip().split("\\s+");
    assertThat(counter(application, "file", flags)).contains("Applied").doesNotContain("WARNING");
  }

  /** The flavor for Android lacks classes that Guice needs for some bindings. */
  @Test
  void aNodeRunsWithTheGuavaThatGrpcBrings() throws Exception {
    List<Path> jars = artifacts.classPath("com.google.guava:guava:32.1.3-android", "synod");
    assertThat(joined(jars)).contains("-android.jar").doesNotContain("-jre.jar");
    assertThat(counter(jars, "memory")).contains("Applied");
  }

  @Test
  void aMissingOptionalArtifactIsNamed() throws Exception {
    assertThat(counter(application, "rocksdb"))
        .contains("add the dependency io.synod:synod-storage-rocksdb");
  }

  /** The output of the program in docs/embedding.md with one node. */
  private static String counter(List<Path> jars, String storage, String... flags) throws Exception {
    Path configuration = Files.writeString(directory.resolve(storage + ".yaml"), """
        synod:
          node: n1
          members: n1@127.0.0.1:%d
          data: %s
          storage: %s
        """.formatted(FreePorts.one(), directory.resolve("data-" + storage), storage));
    Path program = directory.resolve("program");
    Path file = program.resolve(Counter.class.getName().replace('.', '/') + ".class");
    if (!Files.exists(file)) {
      Files.createDirectories(file.getParent());
      try (InputStream code = Counter.class.getResourceAsStream("Counter.class")) {
        Files.copy(code, file);
      }
    }
    return java(Stream.concat(Stream.of(flags), Stream.of("-cp",
        joined(jars) + ":" + program, Counter.class.getName(), configuration.toString()))
        .toArray(String[]::new));
  }

  @Test
  void allArtifactsAreModulesWithoutDuplicateClasses() throws Exception {
    // Spring has its own copy of a library of Guice, which the starter leaves out.
    List<Path> all = artifacts.classPath(artifacts.modules().keySet().stream()
        .filter(name -> !name.contains("spring")).toArray(String[]::new));
    Map<String, Path> classes = new HashMap<>();
    Map<String, String> twice = new TreeMap<>();
    for (Path jar : all) {
      try (JarFile file = new JarFile(jar.toFile())) {
        file.stream().map(Object::toString)
            .filter(name -> name.endsWith(".class") && !name.startsWith("META-INF/")
                && !name.equals("module-info.class"))
            .forEach(name -> {
              Path other = classes.put(name, jar);
              if (other != null) {
                twice.put(name, other + " and " + jar);
              }
            });
      }
    }
    assertThat(twice).isEmpty();
    assertThat(java("-p", joined(all), "--validate-modules")).doesNotContain("java.lang.module.");
  }

  @ParameterizedTest
  @CsvSource({"synod, io.synod", "synod, io.synod.runtime",
      "synod-client, io.synod.client; requires org.slf4j"})
  void aNamedModuleNeedsNoFlags(String artifact, String module, @TempDir Path own)
      throws Exception {
    boolean isNode = artifact.equals("synod");
    String jars = joined(isNode ? application : artifacts.classPath(artifact));
    String address = FreePorts.HOST + ":" + FreePorts.one();
    Path file = Files.writeString(own.resolve("n1.yaml"), "synod: {node: n1, variant: abd,"
        + " members: 'n1@" + address + "', data: '" + own.resolve("data") + "'}");
    String start = isNode
        ? "io.synod.runtime.Synod.node().configuration(java.nio.file.Path.of(a[0]))"
            + ".startRegisters()"
        : "io.synod.client.SynodClient.builder(a[1]).node(a[2]).build()";
    Path main = Files.writeString(own.resolve("Main.java"), "package app; public class Main {"
        + " public static void main(String[] a) throws Exception { " + start + ".close();"
        + " System.getLogger(a[1]).log(System.Logger.Level.INFO, Main.class.getModule()); }}");
    Path descriptor = Files.writeString(
        own.resolve("module-info.java"), "module app { requires " + module + "; }");
    String classes = own.resolve("classes").toString();

    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null,
        "-p", jars, "-d", classes, main.toString(), descriptor.toString())).isZero();
    assertThat(
        java("-p", jars + ":" + classes, "-m", "app/app.Main", file.toString(), "c", address))
        .contains(": module app").doesNotContain("Exception", "Error");
  }

  @Test
  void theBomNamesAllArtifacts() throws IOException {
    String bom = Files.readString(Examples.root().resolve("libraries/bom/pom.xml"));
    assertThat(bom.lines().filter(line -> line.contains("<dependency>"))
        .map(line -> line.replaceAll(".*<artifactId>(.*)</artifactId>.*", "$1")))
        .containsExactlyElementsOf(artifacts.modules().keySet());
  }

  @Test
  void theDocumentationNamesAllArtifacts() throws IOException {
    // The others are parts of these.
    List<String> parts = List.of(
        "synod-core", "synod-figures", "synod-runtime", "synod-test-cluster",
        "synod-transport-netty");
    assertThat(Files.readString(Examples.root().resolve("docs/embedding.md")))
        .contains(artifacts.modules().keySet().stream().filter(name -> !parts.contains(name))
            .map(name -> "`" + name + "`").toList());
  }

  private static String joined(List<Path> jars) {
    return jars.stream().map(Path::toString).collect(Collectors.joining(":"));
  }

  private static String java(String... arguments) throws Exception {
    Path out = Files.createTempFile(directory, "java", ".out");
    List<String> command = new ArrayList<>(
        List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
    command.add("-XX:TieredStopAtLevel=1");
    command.addAll(List.of(arguments));
    Process process = new ProcessBuilder(command).redirectErrorStream(true)
        .redirectOutput(out.toFile()).start();
    if (!process.waitFor(ChildProcess.TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
      process.destroyForcibly();
    }
    return Files.readString(out);
  }
}
