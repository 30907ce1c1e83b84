package io.synod.integration;

import static io.synod.integration.harness.ShellWords.quoted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Cluster;
import io.synod.integration.harness.Examples;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The clients of Redis for other languages use a real node, with TLS and a password.
 * {@code .ci/run} installs them.
 */
@Tag("slow")
class RedisLibrariesTest {
  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource({"python3 -c, import redis, client.py", "node -e, require('redis'), client.js"})
  void aLibraryReadsWritesAndLocks(String program, String load, String script) throws Exception {
    assumeTrue(ChildProcess.complaint(directory,
          program + " \"" + load + "\"").isEmpty(), "not installed: " + load);
    keys("init");
    keys("node n1");
    String password =
        keys("user --role write --password bob").replaceAll("(?s).* of bob is (\\S+).*", "$1");
    try (Cluster cluster =
        new Cluster(directory, Map.of("synod.keys", "keys/n1", "synod.users", "keys/users"))) {
      cluster.launch(0, Map.of("synod.members", cluster.seats(0))).awaitReady();
      Path file = Examples.root().resolve("integration-tests/src/test/resources/" + script);
      assertThat(ChildProcess.complaint(directory,
          program.split(" ")[0] + " " + quoted(file) + " rediss://bob:" + password
          + "@localhost:" + cluster.respPort(0) + " keys/ca.crt")).isEmpty();
    }
  }

  private String keys(String arguments) {
    ChildProcess.Result result = ChildProcess.run(directory, ("keys " + arguments).split(" "));
    assertThat(result.exit()).as(result.err()).isZero();
    return result.out();
  }
}
