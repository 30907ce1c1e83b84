package io.synod.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.integration.harness.ChildProcess;
import io.synod.testkit.servers.S3Server;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A reader follows docs/witness.md. The two machines are two addresses of this one, and the
 * key-value server is the reader's application.
 */
class WitnessPageTest extends PageTest {
  private static final String ONE_DISK = "new writes are on one disk only, that of n";

  private S3Server bucket;

  @BeforeEach
  void start() throws Exception {
    bucket = new S3Server(0);
    shell.run("export AWS_ACCESS_KEY_ID=" + S3Server.KEY
        + " AWS_SECRET_ACCESS_KEY=" + S3Server.SECRET);
  }

  @AfterEach
  void stop() throws Exception {
    if (bucket != null) {
      bucket.close();
    }
  }

  private static Stream<String> commands(String begin) {
    return Section.WITNESS.commands().stream()
        .filter(line -> line.startsWith(begin)).map(WitnessPageTest::here);
  }

  private static String here(String text) {
    return text.replace("host1", "127.0.0.1").replace("host2", "127.0.0.2")
        .replace("s3://bucket/", "s3://" + S3Server.BUCKET + "/");
  }

  /** Creates the configuration file of a machine as the page says. */
  private void configure(int machine) {
    List<String> lines = Section.WITNESS.code("properties");
    int last = lines.size() - 1;
    String text = Stream.concat(
            lines.subList(0, last).stream().map(line -> line.replaceAll("= n1$", "= n" + machine)),
            lines.subList(last, lines.size()).stream()
                .map(line -> line.replace("host1", "host" + machine)))
        .map(WitnessPageTest::here).collect(Collectors.joining("\n"))
        .replace("/etc/orders/keys", directory.resolve("keys/n" + machine).toString())
        .replace("/etc/orders/users", directory.resolve("keys/users").toString())
        .replace("/var/lib/orders", directory.resolve("data" + machine).toString());
    shell.run("cat > " + machine + ".properties <<END\n" + text
        + at(machine, "\nsynod.resp.listen = 127.0.0.1:6371")
        + "\nsynod.s3.endpoint = " + bucket.endpoint() + "\nEND");
  }

  private void launch(int machine, String environment) {
    shell.run(environment + "./synod server --config " + machine + ".properties &");
    shell.run("machine" + machine + "=$!");
  }

  /** Runs the commands of the page's test at that machine until the answer is as expected. */
  private void awaitService(int machine, boolean oneDisk) {
    await().atMost(ChildProcess.TIMEOUT).untilAsserted(() -> {
      shell.run(at(machine, "redis-cli --tls --cacert keys/ca.crt -h 127.0.0.1 -p 6371"
          + " --user alice --pass PASSWORD incr orders"));
      commands("./synod status").forEach(line -> assertThat(
          shell.run(at(machine, line) + " --json").contains(ONE_DISK)).isEqualTo(oneDisk));
    });
  }

  private static String at(int machine, String line) {
    return line.replace("127.0.0.1", "127.0.0." + machine);
  }

  @Test
  void theServiceSurvivesTheFailureOfEitherMachine() {
    commands("./synod keys").forEach(shell::run);
    for (int machine : List.of(1, 2)) {
      configure(machine);
      launch(machine, "SYNOD_BOOTSTRAP=true ");
    }
    awaitService(1, false);
    Section.LOST_WITNESS.commands().forEach(line -> shell.run(here(line)));
    for (int failed : List.of(2, 1)) {
      shell.run("kill -9 $machine" + failed);
      awaitService(3 - failed, true);
      launch(failed, "");
      awaitService(3 - failed, false);
    }
  }
}
