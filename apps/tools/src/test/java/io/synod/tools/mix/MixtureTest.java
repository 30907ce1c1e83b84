package io.synod.tools.mix;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.simulator.ClusterSizes;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.Variants;
import io.synod.tools.bank.Flaw;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MixtureTest {
  @Test
  void seedsDrawExactlyThePairsThatHaveNoConflict() {
    Meetings drawn = new Meetings();
    LongStream.rangeClosed(1, 2_000).mapToObj(Mixture::new).forEach(mixture ->
        drawn.add(Stream.of(Feature.values()).filter(mixture::has).collect(Collectors.toSet())));

    Map<String, Object> report = drawn.fields();
    assertThat((List<?>) report.get("neverMet")).isEmpty();
    assertThat(((Map<?, ?>) report.get("met")).keySet())
        .noneMatch(((Map<?, ?>) report.get("impossible"))::containsKey);
  }

  @Test
  void eachMixtureFitsItsSize() {
    Variants variants = new Variants();
    assertThat(LongStream.rangeClosed(1, 300).mapToObj(Mixture::new)).allSatisfy(mixture ->
        ClusterSizes.require(mixture.variant(variants), mixture.members()));
  }

  @Tag("slow")
  @Test
  void aFeatureThatIsDrawnButNotUsedMeetsNothing() {
    Mixture mixture = LongStream.range(1, 100).mapToObj(Mixture::new)
        .filter(each -> each.has(Feature.TRANSACTIONS) && !each.has(Feature.HOSTS))
        .findFirst().orElseThrow();
    Simulation run = mixture
        .simulation(new Variants(), Flaw.NONE, Optional.empty(), Optional.empty()).faults(Set.of());

    assertThat(mixture.used(run, run.seconds(0.001).run())).doesNotContain(Feature.TRANSACTIONS);
    assertThat(mixture.used(run, run.seconds(2).run())).contains(Feature.TRANSACTIONS);
  }
}
