package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.ClientMessage;
import io.synod.testkit.simulator.workload.ClientParts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The seed makes the budgets of a gateway so small that clients meet them. */
@Tag("simulation")
class ClientLimitsTest {
  @ParameterizedTest
  @CsvSource({"pause, bytes that wait at", "full-disk, almost full"})
  void aGatewayRefusesRequests(String fault, String reason) {
    List<String> reasons = new ArrayList<>();
    Simulation run = Simulation.of(new Variants().multiPaxos()).nodes(3).seconds(3)
        .faults(FaultKind.parse(fault)).sabotage(new ClientParts(UnaryOperator::identity, sent -> {
          if (sent instanceof ClientMessage.Refusal refusal && refusal.reason().contains(reason)) {
            reasons.add(refusal.reason());
          }
          return sent;
        }));
    for (int seed = 1; seed <= 60 && reasons.isEmpty(); seed++) {
      assertThat(run.seed(seed).run().violations()).isEmpty();
    }
    assertThat(reasons).isNotEmpty();
  }
}
