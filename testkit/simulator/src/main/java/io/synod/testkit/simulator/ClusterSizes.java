package io.synod.testkit.simulator;

import io.synod.api.model.Configuration;
import io.synod.testkit.simulator.run.ClusterBuilder;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;

/** The numbers of nodes that a variant can have: its quorums or its leader may rule some out. */
public final class ClusterSizes {
  private static final int MOST = 9;
  private static final int USUAL = 3;

  private ClusterSizes() {}

  /**
   * Refuses a number of nodes that does not fit, with an IllegalArgumentException.
   *
   * @param nodes 0 if each seed draws one
   */
  public static void require(Variant variant, int nodes) {
    int size = nodes > 0 ? nodes : nearest(variant, USUAL);
    misfit(variant, size).ifPresent(why -> {
      throw new IllegalArgumentException(
          "the variant " + variant.name() + " cannot have " + size + " nodes: " + why);
    });
  }

  /** The fitting number that is nearest to this one; this one if none fits. */
  public static int nearest(Variant variant, int wanted) {
    return IntStream.rangeClosed(2, MOST).boxed()
        .sorted(Comparator.comparing((Integer size) -> Math.abs(size - wanted))
            .thenComparing(Comparator.reverseOrder()))
        .filter(size -> misfit(variant, size).isEmpty()).findFirst().orElse(wanted);
  }

  private static Optional<String> misfit(Variant variant, int nodes) {
    try {
      Configuration initial = ClusterBuilder.initial(variant, nodes);
      variant.quorums(initial);
      return variant.election().fixedLeader(variant.settings())
          .filter(leader -> !initial.mayLead(leader))
          .map(leader -> "its leader " + leader + " is not among " + initial.ids());
    } catch (IllegalArgumentException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }
}
