package io.synod.integration.docs;

import static io.synod.integration.harness.ShellWords.quoted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.integration.harness.ShellWords;
import io.synod.testkit.servers.PostgresServer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The pages about running a cluster. */
class OperatorPagesTest extends PageTest {
  private static final String AGENT = "io.opentelemetry.javaagent:opentelemetry-javaagent:2.34.0";

  /** Starts a node of the example cluster; the variable of its name has the process. */
  private void start(String node, String options) {
    shell.run("./synod server --config examples/cluster/" + node + ".properties " + options + " &");
    shell.run(node + "=$!");
  }

  private void kill(String node) {
    shell.run("kill -9 $" + node + "; wait $" + node + " || true");
  }

  private void startClusterWithData(String options) {
    List.of("n1", "n2", "n3").forEach(node -> start(node, options));
    shell.run("cp examples/cluster/* . && redis-cli -p 6371 set greeting hello");
  }

  private void assertDataAt(int node) {
    assertThat(shell.run("redis-cli -p 637" + node + " get greeting")).contains("hello");
  }

  @Test
  void theReadmeStartsAClusterAndReplacesAMember() {
    shell.run(Section.CLUSTER.commands());
    assertDataAt(4);
    assertThat(shell.run(Section.METRICS.commands())).contains("synod_log_decided");
  }

  @Test
  void hostsWithShardsServeRedisClusterClients() {
    shell.run(Section.SHARDS.commands());
    shell.runUntil("redis-cli -c -p 6364 get greeting", "hello");
    assertThat(shell.run(Section.BACKUP_OF_HOSTS.commands())).contains("16 of 16");
    shell.run("kill -9 $(jobs -p); wait");
    startHostsForARestore(3, "-D synod.cluster=restored -D synod.kv.shards=4");
    assertThat(shell.run(Section.RESTORE_OF_HOSTS.commands())).contains("All 4 groups");
    shell.runUntil("redis-cli -c -p 6362 get greeting", "hello");
  }

  @Test
  void aClusterWithTlsAndPasswordsReplacesAMember() {
    List<String> commands = Section.SECURE_CLUSTER.commands();
    int started = (int) commands.stream().takeWhile(line -> !line.startsWith("curl")).count();
    shell.run(commands.subList(0, started));
    shell.run("redis-cli --tls --cacert keys/ca.crt -p 6371 --user bob"
        + " --pass PASSWORD set greeting hello");
    assertThat(shell.run(commands.subList(started, commands.size())))
        .contains("synod_log_decided", "n2 may be switched off now");
    assertThat(shell.run("redis-cli --tls --cacert keys/ca.crt -p 6374 --user bob"
        + " --pass PASSWORD get greeting")).contains("hello");
  }

  @Test
  void everydayCommandsWorkAndABackupIsRestored() {
    startClusterWithData("");
    shell.run(Section.LIMITS.commands());
    assertThat(shell.run(Section.VERIFY.commands())).contains("All replicas have the same data");
    shell.run(Section.BACKUP.commands());
    assertDataAt(5);
    runTheCommandsInTheText();
  }

  @Test
  void oneMemberIsReplacedAndThenAll() {
    startClusterWithData("");
    shell.run(Section.REPLACE_MEMBER.commands());
    start("n5", "");
    start("n6", "");
    shell.run(Section.MOVE_CLUSTER.commands());
    assertDataAt(6);
  }

  @Test
  void aMemberWithDamagedFilesVotesAgainWithANewStore() {
    startClusterWithData("");
    assertDataAt(2);
    kill("n2");
    shell.run("./synod log verify data/n2 && rm data/n2/journal-*");
    assertThat(shell.run("./synod log verify data/n2; test $? = 1")).contains("journal");
    shell.run("mv data/n2 damaged");
    start("n2", "-D synod.storage.new-incarnation=true");
    shell.run(Section.LOST_DISK.commands());
    kill("n3");
    assertDataAt(2);
  }

  @Test
  void aSurvivorStartsANewCluster() {
    startClusterWithData("");
    assertDataAt(3);
    List.of("n1", "n2", "n3").forEach(this::kill);
    shell.run(Section.LOST_MAJORITY.commands(
        " --jar \\S+ --machine \\S+", "", "n3-2$", "$0; test \\$? = 1"));
    start("n3", "-D synod.cluster=shop-2 -D synod.data=data/n3-2"
        + " -D synod.members=n3@127.0.0.1:7373");
    assertDataAt(3);
  }

  /** The key-value service can apply all commands; CommandSkipperTest has one that fails. */
  @Test
  void aNodeWaitsAtTheCommandToSkip() {
    shell.run("cp examples/cluster/* .");
    assertThat(shell.run(Section.SKIP_COMMAND.commands("$", " &")))
        .contains("agree to skip command 1234:17");
  }

  @Test
  void theVotesMoveToDisksToDatabasesAndBack() throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    try (PostgresServer postgres = PostgresServer.start()) {
      String address = postgres.url().split("/")[2];
      shell.run("for name in a b c; do mkdir $name && psql postgresql://synod@" + address
          + "/postgres -c \"create database $name\"; done");
      startClusterWithData(
          "-D synod.jdbc.user=synod -D synod.passive.allowed=\"$PWD\"," + address);
      shell.run(Section.PASSIVE_ACCEPTORS.commands(
          "/mnt", quoted(directory), "//([abc])/s", "//" + address + "/$1"));
      assertDataAt(3);
    }
  }

  @Test
  void aDiskServerStartsWithACertificate() {
    shell.run("mkdir disk1 && ./synod keys init && ./synod keys node disk1");
    shell.run(Section.DISK_SERVER.commands("/mnt/", "", "$", " &"));
  }

  @Tag("projects")
  @Test
  void theAgentOfOpenTelemetryExportsTheSpansOfCommands() {
    shell.run("mvn -q -N -f " + ShellWords.root() + " dependency:copy -Dartifact=" + AGENT
        + " -Dmdep.stripVersion -DoutputDirectory=\"$PWD\" && cp examples/cluster/* .");
    shell.run("export SYNOD_MEMBERS=n1@127.0.0.1:7371 OTEL_TRACES_EXPORTER=console"
        + " OTEL_METRICS_EXPORTER=none OTEL_LOGS_EXPORTER=none");
    shell.run(Section.OPEN_TELEMETRY.commands("$", " &"));
    shell.runUntil("redis-cli -p 6371 incr count", "'synod.command'");
  }

  /** Commands that the pages name within a sentence. */
  private void runTheCommandsInTheText() {
    Stream.of("check-config n1.properties", "explain n1.properties", "config", "variants",
        "config --format markdown", "explain --variant cheap-paxos --nodes 5",
        "keys init",
        "keys node n1@db1.example.com,10.0.0.1 n2@db2.example.com n3@db3.example.com",
        "leader --server 127.0.0.1:8371 show", "leader --server 127.0.0.1:8371 transfer n2",
        "members --server 127.0.0.1:8371 list", "members --server 127.0.0.1:8371 mode classic",
        "snapshot --server 127.0.0.1:8371").forEach(command -> shell.run("./synod " + command));
  }

  @Test
  void bashCompletesCommands() {
    shell.run("PATH=$PWD:$PATH");
    shell.run(Section.COMPLETION.commands());
    shell.run("complete -p synod");
  }
}
