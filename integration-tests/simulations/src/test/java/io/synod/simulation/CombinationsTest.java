package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.runtime.Synod;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.Variant;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.Variants;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every pair of variants. Those that choose differently for one slot are refused; all others run,
 * here with one seed each, and are what a node is composed of whose file names the one and
 * overrides what the other chooses.
 */
@Tag("simulation")
class CombinationsTest {
  private static final List<String> REFUSED = List.of(
      "multi-paxos+paxos", "paxos+vertical-paxos", "diskless+cheap-paxos",
      "diskless+vertical-paxos", "cheap-paxos+vertical-paxos",
      "crash-stop+disk-paxos", "diskless+disk-paxos", "cheap-paxos+disk-paxos",
      "disk-paxos+vertical-paxos",
      "crash-stop+sql", "diskless+sql", "cheap-paxos+sql", "sql+vertical-paxos", "disk-paxos+sql",
      "crash-stop+shared-storage", "diskless+shared-storage", "cheap-paxos+shared-storage",
      "shared-storage+vertical-paxos", "disk-paxos+shared-storage", "sql+shared-storage");

  /** A pair with the default variant is the other variant, unless the two contradict each other. */
  private static final List<String> LEGAL = List.of(
      "multi-paxos+crash-stop", "multi-paxos+diskless", "multi-paxos+cheap-paxos",
      "multi-paxos+unstable-processes", "multi-paxos+vertical-paxos",
      "paxos+crash-stop", "paxos+diskless", "paxos+cheap-paxos", "paxos+unstable-processes",
      "crash-stop+diskless", "crash-stop+cheap-paxos", "crash-stop+unstable-processes",
      "crash-stop+vertical-paxos",
      "diskless+unstable-processes", "cheap-paxos+unstable-processes",
      "unstable-processes+vertical-paxos",
      "multi-paxos+disk-paxos", "paxos+disk-paxos", "unstable-processes+disk-paxos",
      "multi-paxos+sql", "paxos+sql", "unstable-processes+sql",
      "multi-paxos+shared-storage", "paxos+shared-storage", "unstable-processes+shared-storage");

  private static Stream<String> legal() {
    return LEGAL.stream();
  }

  private static Stream<String> refused() {
    return REFUSED.stream();
  }

  @Test
  void allPairsAreListed() {
    List<String> names = Variants.names().stream()
        .filter(name -> !name.equals("witness")).toList(); // an arrangement of cheap-paxos
    List<String> pairs = IntStream.range(0, names.size()).boxed()
        .flatMap(i -> names.subList(i + 1, names.size()).stream()
            .map(other -> names.get(i) + "+" + other)).toList();
    assertThat(Stream.concat(legal(), refused()))
        .containsExactlyInAnyOrderElementsOf(pairs);
    assertThat(names).containsExactlyInAnyOrderElementsOf(
        Variant.all().stream().map(Variant::name)
            .filter(name -> !name.equals(Variants.ABD)).toList()); // it has no log
  }

  @ParameterizedTest
  @MethodSource("refused")
  void aContradictoryPairIsRefused(String pair) {
    String[] both = pair.split("\\+");
    assertThatThrownBy(() -> new Variants().named(pair))
        .hasMessageStartingWith(both[0] + " and " + both[1] + " contradict each other: synod.");
  }

  @ParameterizedTest
  @MethodSource("legal")
  void aValidPairPassesAllOracles(String pair) {
    long seed = 1L + LEGAL.indexOf(pair);
    assertThat(Simulation.of(new Variants().named(pair)).seed(seed).seconds(2).run()
        .firstViolation()).as("%s, seed %s", pair, seed).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("legal")
  void aValidPairIsAValidConfiguration(String pair) {
    String[] both = pair.split("\\+");
    Map<String, String> keys = new LinkedHashMap<>(Map.of(
        "synod.variant", both[0], "synod.node", "n1", "synod.data", "data", "synod.members",
        "n1@h1:1,n2@h2:1,n3@h3:1" + (pair.contains("cheap-paxos") ? "=auxiliary" : "")
            + (pair.contains("disk-paxos") ? ",d1@disk:///d1,d2@disk:///d2" : "")
            + (pair.contains("sql") ? ",d1@jdbc:h2:/d1,d2@jdbc:h2:/d2" : "")
            + (pair.contains("shared-storage") ? ",d1@leased:///d1,d2@leased:///d2" : "")));
    Map<String, String> defaults = chosenBy(Variant.DEFAULT);
    chosenBy(both[1]).forEach((key, value) -> {
      if (!value.equals(defaults.get(key)) && !confirmedOtherwise(pair, key)) {
        keys.put(key, value);
      }
    });
    if (pair.contains("vertical-paxos")) {
      keys.put("synod.master.servers", "m1:1");
    }
    assertThatCode(() -> NodeConfig.resolve(Synod.catalog(), ConfigurationInputs.of(keys)))
        .doesNotThrowAnyException();
  }

  /** The election for unstable processes always needs the confirmation of a majority. */
  private static boolean confirmedOtherwise(String pair, String key) {
    return pair.contains("unstable-processes") && key.equals("synod.election.confirm");
  }

  private static Map<String, String> chosenBy(String name) {
    return Variant.all().stream().filter(variant -> variant.name().equals(name)).findFirst()
        .orElseThrow().defaults();
  }
}
