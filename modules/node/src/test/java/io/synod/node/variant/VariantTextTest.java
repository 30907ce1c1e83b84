package io.synod.node.variant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class VariantTextTest {
  @Test
  void theSearchesForFilesGrowOnlyWithTheNumberOfParts() {
    List<String> parts = IntStream.range(0, 600).mapToObj(i -> "a/" + i).toList();
    AtomicInteger searches = new AtomicInteger();
    assertThat(VariantText.parts(String.join("+", parts), any -> searches.incrementAndGet() < 0))
        .isEqualTo(parts);
    assertThat(searches).hasValueLessThan(2 * parts.size());
  }

  @Test
  void aPathMayHaveAPlus() {
    assertThat(VariantText.parts("paxos+c++/geo.yaml+lease", "c++/geo.yaml"::equals))
        .containsExactly("paxos", "c++/geo.yaml", "lease");
  }
}
