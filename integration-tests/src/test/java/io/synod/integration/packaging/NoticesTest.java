package io.synod.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.Examples;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the published jars say about their licence, and about the libraries inside them. */
@Tag("slow")
class NoticesTest {
  @TempDir
  private static Path directory;
  private static PublishedArtifacts artifacts;

  @BeforeAll
  static void install() throws IOException {
    artifacts = new PublishedArtifacts(directory);
  }

  @Test
  void eachJarHasTheLicence() throws IOException {
    String licence = Files.readString(Examples.root().resolve("LICENSE"));
    assertThat(artifacts.modules().keySet()).isNotEmpty()
        .allSatisfy(artifact -> assertThat(read(artifact, "LICENSE")).isEqualTo(licence));
  }

  @ParameterizedTest
  @CsvSource({"synod-transport-netty, NOTICE.txt, The Netty Project",
      "synod-runtime, NOTICE.txt, JCTools", "synod-runtime, NOTICE.txt, Commons Configuration",
      "synod-admin, NOTICE, the HTTP codec of Netty", "synod-admin, NOTICE, Jackson JSON processor",
      "synod-admin, NOTICE, The Prometheus Authors", "synod-admin, HdrHistogram-LICENSE, BSD"})
  void aJarHasTheNoticesOfWhatItShades(String artifact, String file, String text)
      throws IOException {
    assertThat(read(artifact, file)).contains(text);
  }

  @ParameterizedTest
  @CsvSource({"synod-transport-netty, io.netty/netty-handler, netty",
      "synod-admin, io.netty/netty-codec-http, netty",
      "synod-admin, com.fasterxml.jackson.core/jackson-databind, jackson",
      "synod-runtime, org.apache.commons/commons-configuration2, commons-configuration",
      "synod-runtime, org.jctools/jctools-core, jctools"})
  void scannersFindTheVersionOfAShadedLibrary(String artifact, String library, String property)
      throws IOException {
    String version = Files.readString(Examples.root().resolve("pom.xml"))
        .replaceAll("(?s).*<" + property + "[.]version>(.*?)<.*", "$1");
    assertThat(read(artifact, "maven/" + library + "/pom.properties").lines())
        .contains("version=" + version);
  }

  private static String read(String artifact, String file) throws IOException {
    try (FileSystem jar = FileSystems.newFileSystem(artifacts.jar(artifact))) {
      return Files.readString(jar.getPath("META-INF", file));
    }
  }
}
