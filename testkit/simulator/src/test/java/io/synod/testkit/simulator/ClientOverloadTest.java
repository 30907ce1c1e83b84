package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.CallerTime;
import io.synod.api.message.ClientMessage;
import io.synod.testkit.oracle.Violation;
import io.synod.testkit.simulator.workload.ClientParts;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients that overload the state machines get results and rejections. */
@Tag("simulation")
class ClientOverloadTest {
  private final Simulation run = Simulation.of(new Variants().multiPaxos()).nodes(3).seconds(0.2)
      .faults(Set.of(FaultKind.LAGGING_MACHINE));

  private static ClientMessage withoutTime(ClientMessage request) {
    return request instanceof ClientMessage.Ping ping && CallerTime.of(ping).isPresent()
        ? new ClientMessage.Ping(0) : request;
  }

  private static ClientMessage neverBusy(ClientMessage answer) {
    return answer instanceof ClientMessage.Working ? new ClientMessage.Working(false) : answer;
  }

  @Test
  void theCallersAreAnswered() {
    assertThat(run.seed(1).run().violations()).isEmpty();
  }

  @Test
  void theSimulatorFindsClientsThatLeaveTheQueueAndBeginTheirTimeAnew() {
    Simulation broken = run.sabotage(
        new ClientParts(() -> ClientOverloadTest::withoutTime, ClientOverloadTest::neverBusy));

    List<Violation> found = LongStream.rangeClosed(1, 10)
        .mapToObj(seed -> broken.seed(seed).run().violations())
        .filter(violations -> !violations.isEmpty()).findFirst().orElseThrow();

    assertThat(found).extracting(Violation::property).containsExactly("OverloadIsRefused");
  }
}
