package io.synod.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Examples;
import io.synod.integration.harness.RedisBenchmark;
import io.synod.tools.cluster.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code build-release} with real git and GnuPG. Scripts stand in for the long builds. */
@Tag("slow")
@Tag("packages")
class BuildReleaseTest {
  private static final String RELEASE = "apps/packaging/build-release ";
  private static final String COMMIT = "git -c user.name=test -c user.email= commit -qam change";
  private static final String POM = "io/synod/synod/1.2.3/synod.pom";

  @TempDir
  private Path home;
  private Path checkout;

  @BeforeAll
  static void needsPrograms() throws Exception {
    for (String program : List.of("git", "gpg", "dpkg-deb")) {
      RedisBenchmark.assumeInstalled(program);
    }
  }

  @BeforeEach
  void createACheckoutAndAKey() throws Exception {
    checkout = Files.createDirectory(home.resolve("my synod"));
    Files.writeString(home.resolve("mvn"), """
        #!/usr/bin/env bash
        arguments=$*
        to=${arguments##*file:}/io/synod/synod/1.2.3
        mkdir -p "$to" && cp pom.xml "$to/synod.pom" && touch "$to/synod.jar"
        """);
    run("""
        mkdir -p apps/packaging libraries/bom
        cp "$ROOT/apps/packaging/build-release" apps/packaging
        cp "$ROOT/libraries/bom/pom.xml" libraries/bom
        printf '  <version>0.9.0-SNAPSHOT</version>\\n  <url>synod.example</url>' >pom.xml
        echo 'mkdir "$2/packages"; touch "$2/packages/synod.deb"' >apps/packaging/build-packages
        chmod +x ../mvn apps/packaging/*
        gpg --batch --passphrase '' --quick-generate-key trial ed25519 sign
        git init -q && git add .
        """ + COMMIT);
  }

  @AfterEach
  void stopTheAgentOfGnuPg() throws InterruptedException {
    run("gpgconf --kill gpg-agent");
  }

  @Test
  void theReleaseHasTheVersionAndTheCheckoutStaysAsItIs() throws Exception {
    run(RELEASE + "1.2.3; git diff --exit-code");
    assertThat(checkout.resolve("target/release-1.2.3/repository/" + POM)).content()
        .contains("<version>1.2.3</version>");
  }

  @Test
  void jarsPomsAndPackagesAreSigned() throws Exception {
    run(RELEASE + "1.2.3 trial");
    assertThat(run("find target -name '*.asc' -exec gpg --status-fd 1 --verify {} ';'").lines())
        .filteredOn(line -> line.contains("GOODSIG")).hasSize(3);
    assertThat(run("cd target/*/packages; sha256sum -c SHA256SUMS")).contains("synod.deb");
  }

  @Test
  void onlyAProjectWithAnAddressGetsABundleForMavenCentral() throws Exception {
    assertThat(run(RELEASE + "1.2.2")).contains("replace synod.example");
    run("sed -i s/synod.example/example.org/ pom.xml; " + COMMIT + "; " + RELEASE + "1.2.3");
    assertThat(checkout.resolve("target/release-1.2.2/central-bundle.zip")).doesNotExist();
    assertThat(run("jar tf target/release-1.2.3/central-bundle.zip").lines())
        .contains(POM, POM + ".asc");
  }

  @ParameterizedTest
  @CsvSource({"true, 1.2.3-SNAPSHOT, usage", "true, ../1.2.3, usage",
      "true, 1.2.3 other, gpg cannot sign", "echo >>pom.xml, 1.2.3, commit your changes",
      "mkdir -p target/release-1.2.3, 1.2.3, exists"})
  void aMistakeIsNamedAndLeavesNoRelease(String before, String arguments, String message)
      throws Exception {
    assertThat(run(before + "; " + RELEASE + arguments + " || echo exit $?"))
        .contains(message, "exit 2");
    assertThat(run("find . -name '*.jar'")).isEmpty();
  }

  private String run(String script) throws InterruptedException {
    try (ServerProcess bash = ServerProcess.start(checkout, List.of("bash", "-ec", script),
        Map.of("HOME", home.toString(), "GNUPGHOME", home.toString(),
            "ROOT", Examples.root().toString(), "PATH", home + ":" + System.getenv("PATH")))) {
      assertThat(bash.exitCode(ChildProcess.TIMEOUT.toMillis())).as(bash.err()).hasValue(0);
      return bash.err() + bash.out();
    }
  }
}
