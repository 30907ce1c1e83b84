package io.synod.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.tools.demo.DemoCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The demo, only shorter, in each variant. DemoCommandTest has the default one. */
@Tag("slow")
class DemoTest {
  /** In this JVM, as starting one takes as long as the demo. Two clients make little load. */
  private static JsonNode demo(String variant, int seconds, String... more) throws IOException {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    List<String> arguments = new ArrayList<>(List.of(more));
    arguments.addAll(
        List.of("--variant", variant, "--seconds", "" + seconds, "--clients", "2", "--json"));
    int exit = new CommandLine(new DemoCommand()).setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err)).execute(arguments.toArray(String[]::new));
    assertThat(exit).as("%s%s", out, err).isZero();
    return new ObjectMapper().readTree(out.toString().lines().reduce((a, b) -> b).orElseThrow());
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "classic", "crash-stop", "winter", "cheap", "spring", "summer", "cas", "leased",
      "vertical"})
  void theDemoPasses(String variant) throws IOException {
    JsonNode json = demo(variant, 3);
    assertThat(json.path("acknowledged").asLong()).isPositive();
    assertThat(json.path("lost").asLong(-1)).isZero();
    assertThat(json.path("duplicated").asLong(-1)).isZero();
    assertThat(json.path("linearizable").asBoolean()).isTrue();
    assertThat(json.path("replicasAgree").asBoolean()).isTrue();
    assertThat(json.path("failoverMillis").isIntegralNumber()).isTrue();
    assertThat(json.path("reconfigurationMillis").isIntegralNumber()).isTrue();
    assertThat(json.path("worstStallMillis").isIntegralNumber()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"s3", "disk"})
  void theDemoOfTwoNodesAndAWitnessFindsNothingWrongAndCountsRequests(String witness)
      throws IOException {
    JsonNode json = demo("cheap-paxos", 3, "--witness", witness);
    assertThat(json.path("acknowledged").asLong()).isPositive();
    assertThat(json.path("lost").asLong(-1)).isZero();
    assertThat(json.path("phases").get(1).path("requests").asLong()).as("votes").isPositive();
    assertThat(json.path("reconfigurationMillis").isNull()).isTrue();
    assertThat(json.path("worstStallMillis").asLong()).as("the failover").isPositive();
  }

  /** Registers have no leader to fail over from, and no members to replace. */
  @Test
  void theDemoOfRegistersPasses() throws IOException {
    JsonNode json = demo("abd", 4);
    assertThat(json.path("written").asLong()).isPositive();
    assertThat(json.path("read").asLong()).isPositive();
    assertThat(json.path("linearizable").asBoolean()).isTrue();
    assertThat(json.path("nodesAgree").asBoolean()).isTrue();
    assertThat(json.path("answered").asBoolean()).isTrue();
    assertThat(json.path("acknowledged")).isEqualTo(json.path("written"));
    assertThat(json.path("replicasAgree").asBoolean()).isTrue();
    assertThat(List.of("lost", "duplicated", "failoverMillis", "reconfigurationMillis"))
        .allMatch(field -> json.path(field).isNull());
  }
}
