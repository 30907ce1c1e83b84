package io.synod.testkit.simulator.quorum;

import io.synod.api.membership.Seat;
import io.synod.api.model.SitePath;
import io.synod.quorum.Distances;
import io.synod.testkit.simulator.SimulatedSites;
import io.synod.testkit.simulator.world.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Draws sites, and rules over them. */
public final class RandomSites {
  private static final List<String> REGIONS = List.of("eu", "us", "ap", "sa");
  private static final List<String> ZONES = List.of("a", "b");
  /** Time-outs need other settings beyond this. */
  private static final int LONGEST_MILLIS = 20;

  private RandomSites() {}

  /** For that many nodes, in sites of one name or of two, which need not be equally large. */
  public static SimulatedSites draw(SeededRandom random, int nodes) {
    int regions = 2 + random.nextInt(REGIONS.size() - 1);
    boolean hasZones = random.nextInt(3) == 0;
    boolean isEven = random.nextBoolean();
    List<String> sites = IntStream.range(0, nodes)
        .mapToObj(i -> REGIONS.get(isEven ? i % regions : random.nextInt(regions))
            + (hasZones ? "/" + ZONES.get(random.nextInt(ZONES.size())) : "")).toList();
    Distances distances = Distances.NONE;
    for (String one : sites) {
      for (String other : sites) {
        distances = one.equals(other) || distances.between(one, other).isPresent() ? distances
            : distances.withShorter(one, other, Duration.ofMillis(random.nextInt(
                SitePath.shared(one, other) > 0 ? 3 : LONGEST_MILLIS)));
      }
    }
    return new SimulatedSites(sites, distances);
  }

  /** The quorums {@code sites} with a rule that these acceptors can fulfil. */
  public static String rule(SeededRandom random, List<Seat> seats) {
    List<List<String>> paths = seats.stream().filter(seat -> seat.role().votes())
        .map(seat -> SitePath.parts(seat.site().orElseThrow())).toList();
    String first = term(random, paths);
    return "sites:write=" + switch (random.nextInt(6)) {
      case 0 -> "majority+" + first;
      case 1 -> first + "+" + term(random, paths);
      default -> first;
    };
  }

  private static String term(SeededRandom random, List<List<String>> paths) {
    List<String> counts = new ArrayList<>();
    List<String> one = paths.get(random.nextInt(paths.size()));
    long regions = paths.stream().map(path -> path.get(0)).distinct().count();
    counts.add(switch (random.nextInt(5)) {
      case 0 -> one.get(0);
      case 1, 2 -> "majority";
      default -> Long.toString(1 + random.nextLong(regions));
    });
    for (int level = 0; level < one.size(); level++) {
      counts.add(random.shuffled(List.of("1", "1", "majority", "majority", "all")).get(0));
    }
    return String.join("/", counts);
  }

  /** The same seats, of which one is now said to be in the site of another. */
  public static List<Seat> moved(SeededRandom random, List<Seat> seats) {
    Seat moving = seats.get(random.nextInt(seats.size()));
    String site = seats.get(random.nextInt(seats.size())).site().orElseThrow();
    return seats.stream().map(seat -> seat.equals(moving) ? seat.in(site) : seat).toList();
  }
}
