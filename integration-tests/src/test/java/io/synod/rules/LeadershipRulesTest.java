package io.synod.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One class moves the leadership, so that all transfers share its ranking and its back-off. */
@Tag("slow")
class LeadershipRulesTest {
  @Test
  void onlyLeadershipAndTheElectionsThemselvesSteerAnElection() throws IOException {
    assertThat(TimerRulesTest.filesWith("(\\.|::)(transferTo|eligible)\\b"))
        .containsOnly("Leadership.java", "CommonElection.java", "LeaseElection.java");
  }
}
