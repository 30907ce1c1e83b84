package io.synod.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.examples.embedding.Counter;
import io.synod.testkit.cluster.FreePorts;
import io.synod.tools.cluster.ServerProcess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The published artifacts with the libraries that the oldest supported versions of Spring Boot
 * select, in an application that uses Netty and commons-lang3 itself.
 */
@Tag("slow")
@Tag("projects")
@ParameterizedClass
@CsvSource({"3.5.0, netty-handler-4.1.", "4.0.0, netty-handler-4.2.7."})
class SpringBootVersionsTest {
  private static final long RUN_MILLIS = 300_000;
  private static PublishedArtifacts artifacts;
  private static List<Path> classPath;

  private final String boot;
  private final String netty;
  @TempDir
  private Path directory;

  SpringBootVersionsTest(String boot, String netty) {
    this.boot = boot;
    this.netty = netty;
  }

  @BeforeAll
  static void publish(@TempDir Path home) throws IOException {
    artifacts = new PublishedArtifacts(home);
  }

  @BeforeParameterizedClassInvocation
  static void resolve(String boot) throws Exception {
    classPath = artifacts.classPath(
        List.of("org.springframework.boot:spring-boot-dependencies:" + boot),
        "org.springframework.boot:spring-boot-starter-actuator", "io.netty:netty-handler",
        "org.apache.commons:commons-lang3", "io.opentelemetry:opentelemetry-api",
        "synod-spring-boot-starter", "synod-client", "synod-typed", "synod-storage-disk",
        "synod-storage-jdbc", "synod-storage-s3", "synod-storage-etcd", "synod-storage-kubernetes",
        "synod-transport-shm");
  }

  @Test
  void anApplicationHasANodeWithEpollHealthReadinessAndMetrics() throws Exception {
    assertThat(classPath).extracting(jar -> jar.getFileName().toString())
        .contains("spring-boot-" + boot + ".jar").anyMatch(name -> name.startsWith(netty));
    List<Integer> ports = FreePorts.find(3);
    Files.writeString(directory.resolve("a.yaml"), "synod: {node: a, data: 'data-${synod.node}',"
        + " members: 'a@127.0.0.1:" + ports.get(1) + "'}");
    Files.write(directory.resolve("b.properties"), List.of("synod.node = b",
        "synod.data = data-${synod.node}", "synod.members = b@127.0.0.1:" + ports.get(2)));
    copy(BootProgram.class);
    copy(Counter.class);
    List<String> command = List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp",
        classPath.stream().map(Path::toString).collect(Collectors.joining(":", "program:", "")),
        BootProgram.class.getName(), "127.0.0.1:" + ports.get(0), "a.yaml", "b.properties");
    try (ServerProcess program = ServerProcess.start(directory, command, Map.of())) {
      assertThat(program.exitCode(RUN_MILLIS)).as(program.out() + program.err()).hasValue(0);
      assertThat(program.out()).contains("node: Applied", "client: Applied", "health: UP {node=n1",
          "available: CORRECT ACCEPTING_TRAFFIC", "without the node: REFUSING_TRAFFIC",
          "metrics: true", "epoll: " + System.getProperty("os.name").equals("Linux"))
          .containsSubsequence("a.yaml:", "Applied", "b.properties:", "Applied");
    }
  }

  private void copy(Class<?> type) throws IOException {
    Path file = directory.resolve("program/" + type.getName().replace('.', '/') + ".class");
    Files.createDirectories(file.getParent());
    try (InputStream code = type.getResourceAsStream(type.getSimpleName() + ".class")) {
      Files.copy(code, file);
    }
  }

  @Test
  void allCallsOfLibrariesExistInTheSelectedVersions() throws IOException {
    assertThat(BrokenLinks.of(classPath, name -> name.startsWith("io/synod/")
            || name.startsWith("software/amazon/awssdk/http/apache5/")))
        // Only the configuration for Spring Boot 4 has these, and that for 3 takes its place.
        .filteredOn(link -> !link.startsWith("org/springframework/boot/health/")
            || !boot.startsWith("3."))
        .isEmpty();
  }
}
