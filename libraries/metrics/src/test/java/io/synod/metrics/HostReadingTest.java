package io.synod.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.node.OpenWork;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HostReadingTest {
  private static Optional<OpenWork> work(boolean complete, Optional<OpenWork> second) {
    return new HostReading(null, null,
        Stream.of(Optional.of(new OpenWork(1, 0, 0, 0, 0)), second)
            .map(work -> new ReplicaReading(null, null, work)).toList(), complete).work();
  }

  @Test
  void theOpenWorkIsUnknownUnlessEachReplicaHasToldIts() {
    assertThat(work(true, Optional.of(OpenWork.NONE))).map(OpenWork::transactions).contains(1L);
    assertThat(work(false, Optional.of(OpenWork.NONE))).isEmpty();
    assertThat(work(true, Optional.empty())).isEmpty();
  }
}
