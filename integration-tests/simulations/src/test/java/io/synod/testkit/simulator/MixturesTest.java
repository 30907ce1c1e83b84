package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.plugin.Slot;
import io.synod.runtime.Synod;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.CompositionProperties;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.node.members.VariantChange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A mixture is refused on all routes, or it survives the failures that {@code explain} names. */
@Tag("simulation")
class MixturesTest {
  private static final int MIXTURES = Integer.getInteger("seeds", 200);
  private static final Map<String, Integer> OUTCOMES = new TreeMap<>();
  private static Catalog catalog;
  @TempDir
  private static Path directory;

  /** The ways from a plain cluster to a mixture. A file is one more. */
  private enum Route { VARIANT, MEMBERS_FIRST, MEMBERS_LAST }

  @BeforeAll
  static void findPlugins() throws InvalidConfigurationException {
    catalog = Synod.catalog();
  }

  /** {@code -Dseed} repeats one, and {@code -Dseeds} runs more. */
  static IntStream seeds() {
    int first = Integer.getInteger("seed", 1);
    return IntStream.rangeClosed(first, Integer.getInteger("seed", MIXTURES));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void isRefusedOnAllRoutesOrSurvivesWhatExplainNames(int seed) throws Exception {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    Mixture mixture = Mixture.drawn(random);
    int route = random.nextInt(Route.values().length + 1);
    try {
      OUTCOMES.merge(check(mixture, Stream.of(Route.values()).skip(route).findFirst(), random),
          1, Integer::sum);
    } catch (AssertionError e) {
      throw new AssertionError(mixture + ", route " + route + ": " + e.getMessage(), e);
    }
  }

  @AfterAll
  static void eachOutcomeIsFrequent() {
    if (OUTCOMES.values().stream().mapToInt(count -> count).sum() == MIXTURES) {
      assertThat(List.of(OUTCOMES.get("refused"), OUTCOMES.get("survived failures")))
          .allMatch(count -> count >= MIXTURES / 5);
    }
  }

  private static String check(Mixture mixture, Optional<Route> route, Random random)
      throws InvalidConfigurationException, IOException {
    Files.write(directory.resolve("drawn.properties"), mixture.variantFile());
    NodeConfig plain = mixture.plain().file(catalog, directory);
    NodeConfig file;
    try {
      file = mixture.file(catalog, directory);
    } catch (InvalidConfigurationException e) {
      return e.errors().stream().allMatch(error -> error.contains("needs auxiliaries"))
          ? checkIncomplete(mixture, plain, random) : checkRefused(mixture, plain, random);
    }
    int tolerates = CompositionProperties.of(file).tolerates();
    MixtureDrill.run(route.isEmpty() ? file : plain, mixture.scheme(), random.nextInt(), drill -> {
      assertThat(route.flatMap(way -> take(way, drill, mixture, plain))).isEmpty();
      assertThat(drill.status().tolerance().orElseThrow().tolerates()).isEqualTo(tolerates);
      drill.fail(tolerates, random);
      drill.repair();
    });
    return tolerates > 0 ? "survived failures" : "ran";
  }

  private static String checkRefused(Mixture mixture, NodeConfig plain, Random random) {
    MixtureDrill.run(plain, mixture.scheme(), random.nextInt(), drill -> {
      for (Route route : Route.values()) {
        // A time-out would hide that no rule has refused it.
        assertThat(take(route, drill, mixture, plain)).as("the refusal by %s", route)
            .hasValueSatisfying(why -> assertThat(why).doesNotContain("in time", "answer"));
      }
    });
    return "refused";
  }

  /** Cheap Paxos without auxiliaries is no variant, but an operator may remove the last one. */
  private static String checkIncomplete(Mixture mixture, NodeConfig plain, Random random) {
    MixtureDrill.run(plain, mixture.scheme(), random.nextInt(), drill -> {
      assertThat(take(Route.VARIANT, drill, mixture, plain)).isPresent();
      assertThat(take(Route.MEMBERS_FIRST, drill, mixture, plain)).isEmpty();
      drill.fail(drill.status().tolerance().orElseThrow().tolerates(), random);
      drill.repair();
    });
    return "incomplete";
  }

  /** Returns the first refusal on the way. */
  private static Optional<String> take(
      Route route, MixtureDrill drill, Mixture mixture, NodeConfig node) {
    Map<Slot, String> plugins = mixture.plugins();
    Change members = new Change.SetWithQuorum(mixture.seats(), plugins.get(Slot.QUORUM));
    Change mode = new Change.Mode(ConsensusMode.parse(plugins.get(Slot.CONSENSUS)));
    UnaryOperator<Configuration> authority = before ->
        plugins.get(Slot.RECONFIG).equals("master") ? before.authority(Authority.MASTER) : before;
    Stream<UnaryOperator<Configuration>> steps = switch (route) {
      case VARIANT -> Stream.of(before -> new VariantChange(
          node, new Change.Variant("drawn", mixture.seats())).applyTo(before));
      case MEMBERS_FIRST -> Stream.of(members::applyTo, mode::applyTo, authority);
      case MEMBERS_LAST -> Stream.of(authority, mode::applyTo, members::applyTo);
    };
    return steps.flatMap(step -> drill.change(step).stream()).findFirst();
  }
}
