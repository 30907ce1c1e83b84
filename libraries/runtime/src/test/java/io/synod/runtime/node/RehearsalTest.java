package io.synod.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RehearsalTest {
  @Test
  void theRehearsalReachesACommandOfTheSecondLeader() {
    assertThat(Rehearsal.playOnce()).isTrue();
  }
}
