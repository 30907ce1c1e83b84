package io.synod.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntSupplier;
import java.util.function.LongToIntFunction;

/** Adds the seed to every failure, including broken invariants of the plugin. */
final class SeedReporter {
  private SeedReporter() {}

  /** Returns the result of {@code run}; a failure names the seed. */
  static int check(long seed, IntSupplier run) {
    try {
      return run.getAsInt();
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
    }
  }

  /**
   * Checks so many seeds, and then more until they have checked enough facts, because a module with
   * more round trips gets less far in one run.
   *
   * @param run returns how many facts it has checked
   */
  static void checkSeeds(int seeds, int facts, LongToIntFunction run) {
    int checked = 0;
    for (long seed = 0; seed < seeds || checked <= facts && seed < 50L * seeds; seed++) {
      long which = seed;
      checked += check(which, () -> run.applyAsInt(which));
    }
    assertThat(checked).as("facts that the random runs have checked").isGreaterThan(facts);
  }
}
