package io.synod.testkit.simulator.quorum;

import io.synod.api.model.NodeId;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Draws quorum systems in which acceptors do not have equal weight, in the notation of
 * configurations.
 */
public final class RandomQuorums {
  private static final int SETS = 6;
  private static final int WEIGHTS = 4;

  private RandomQuorums() {}

  /** Draws a system over these acceptors, which may tolerate no failure. */
  public static String draw(SeededRandom random, Collection<NodeId> acceptors) {
    int size = acceptors.size();
    return switch (random.nextInt(5)) {
      case 0 -> "flexible:read=" + (1 + random.nextInt(size));
      case 1 -> "flexible:write=" + (1 + random.nextInt(size));
      case 2 -> "grid:rows=" + (1 + random.nextInt(size));
      case 3 -> "explicit:read=" + sets(random, acceptors);
      default -> weighted(random, acceptors);
    };
  }

  /** The first acceptor always has a weight, so that there is at least one. */
  private static String weighted(SeededRandom random, Collection<NodeId> acceptors) {
    List<String> weights = new ArrayList<>();
    for (NodeId id : acceptors) {
      int least = weights.isEmpty() ? 1 : 0;
      weights.add(id + "=" + (least + random.nextInt(WEIGHTS)));
    }
    return "weighted:" + String.join(",", weights);
  }

  /** Some sets of any size, each pair of which intersects. */
  private static String sets(SeededRandom random, Collection<NodeId> acceptors) {
    List<Set<NodeId>> sets = new ArrayList<>();
    for (int i = 0; i < SETS; i++) {
      Set<NodeId> set = new TreeSet<>(acceptors);
      set.removeIf(id -> random.nextBoolean());
      if (sets.stream().noneMatch(other -> Collections.disjoint(set, other)) && !set.isEmpty()) {
        sets.add(set);
      }
    }
    if (sets.isEmpty()) {
      sets.add(new TreeSet<>(acceptors));
    }
    return sets.stream()
        .map(set -> set.stream().map(NodeId::name).collect(Collectors.joining("+")))
        .collect(Collectors.joining("/"));
  }
}
