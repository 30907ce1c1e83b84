package io.synod.tools.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.tools.cluster.NodeStarter;
import io.synod.tools.cluster.SynodStarter;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The demo passes with a correct system and reports the errors of a faulty one. */
class DemoCommandTest {
  private static final NodeStarter GOOD = new SynodStarter();

  @TempDir
  private Path directory;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int demo(NodeStarter starter, String... more) {
    CommandLine command = new CommandLine(new DemoCommand(starter))
        .setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
    String[] options = {"--seconds", "3", "--clients", "4", "--transport", "local", "--keep",
        directory.resolve("kept").toString(), "--json"};
    return command.execute(List.of(List.of(options), List.of(more)).stream()
        .flatMap(List::stream).toArray(String[]::new));
  }

  private JsonNode json() throws IOException {
    List<String> lines = out.toString().lines().toList();
    return new ObjectMapper().readTree(lines.get(lines.size() - 1));
  }

  private static NodeStarter sabotaged(String node, UnaryOperator<StateMachine> sabotage) {
    return (keys, machine) -> GOOD.start(keys,
        node.equals("all") || node.equals(keys.get("synod.node"))
            ? sabotage.apply(machine) : machine);
  }

  @Tag("slow")
  @Test
  void aCorrectSystemPasses() throws IOException {
    assertThat(demo(GOOD)).as(err.toString()).isZero();
    JsonNode line = json();
    assertThat(line.get("acknowledged").asLong()).isPositive();
    assertThat(line.get("lost").asLong()).isZero();
    assertThat(line.get("duplicated").asLong()).isZero();
    assertThat(line.get("linearizable").asBoolean()).isTrue();
    assertThat(line.get("replicasAgree").asBoolean()).isTrue();
    assertThat(line.get("failoverMillis").isIntegralNumber()).isTrue();
    assertThat(line.get("reconfigurationMillis").isIntegralNumber()).isTrue();
    assertThat(line.get("worstStallMillis").isIntegralNumber()).isTrue();
    assertThat(line.has("throughput") && line.has("p50Micros") && line.has("p99Micros")).isTrue();
    assertThat(directory.resolve("kept/history.jsonl")).isNotEmptyFile();
  }

  @Tag("slow")
  @Test
  void aNewMemberThatDropsAnIncrementIsFound() throws IOException {
    NodeStarter bad = sabotaged("n4", m -> new Bad(m, Bad.Fault.DROP));
    NodeStarter unchecked = (keys, machine) -> { // the nodes would give that member no vote
      Map<String, String> all = new TreeMap<>(keys);
      all.putAll(Map.of("synod.verify.results", "false", "synod.verify.every", "0s"));
      return bad.start(all, machine);
    };

    assertThat(demo(unchecked)).isEqualTo(1);
    assertThat(json().get("lost").asLong()).isPositive();
    assertThat(json().get("replicasAgree").asBoolean()).isFalse();
  }

  @Tag("slow")
  @Test
  void incrementsAppliedTwiceEverywhereAreFound() throws IOException {
    assertThat(demo(sabotaged("all", m -> new Bad(m, Bad.Fault.DOUBLE)))).isEqualTo(1);
    assertThat(json().get("duplicated").asLong()).isPositive();
  }

  @Tag("slow")
  @Test
  void readsThatMissAnIncrementAreFound() throws IOException {
    assertThat(demo(sabotaged("all", m -> new Bad(m, Bad.Fault.STALE)))).isEqualTo(1);
    assertThat(json().get("linearizable").asBoolean()).isFalse();
  }

  @Tag("slow")
  @Test
  void groupsOnHostsSurviveAKillAndADrain() throws IOException {
    assertThat(demo(GOOD, "--groups", "10")).as(err.toString()).isZero();
    assertThat(json().get("variant").asText()).isEqualTo("vertical-paxos");
    assertThat(json().get("acknowledged").asLong()).isPositive();
    assertThat(json().get("drainMillis").isIntegralNumber()).isTrue();
  }

  @Test
  void wrongUsageNamesTheOption() {
    assertThat(demo(GOOD, "--nodes", "0")).isNotZero();
    assertThat(err.toString()).contains("--nodes 0");
  }

  /** A state machine with one fault, at its first command and then now and then. */
  private static final class Bad implements StateMachine {
    enum Fault { DROP, DOUBLE, STALE }

    private static final int NOW_AND_THEN = 50;

    private final StateMachine good;
    private final Fault fault;
    private int commands;
    private int queries;

    Bad(StateMachine good, Fault fault) {
      this.good = good;
      this.fault = fault;
    }

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      boolean now = commands++ % NOW_AND_THEN == 0;
      if (now && fault == Fault.DROP) {
        return ":1\r\n".getBytes(StandardCharsets.US_ASCII);
      }
      if (now && fault == Fault.DOUBLE) {
        good.apply(context, command.duplicate());
      }
      return good.apply(context, command);
    }

    @Override
    public byte[] query(ByteBuffer query) {
      byte[] answer = good.query(query);
      if (fault == Fault.STALE && answer[0] == '$' && ++queries % 5 == 0) { // the reply to GET
        return "$1\r\n0\r\n".getBytes(StandardCharsets.US_ASCII);
      }
      return answer;
    }

    @Override
    public SnapshotContent snapshot() {
      return good.snapshot();
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
      good.restore(snapshot);
    }
  }
}
