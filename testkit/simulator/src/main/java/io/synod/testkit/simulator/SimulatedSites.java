package io.synod.testkit.simulator;

import io.synod.api.membership.Seat;
import io.synod.api.model.SitePath;
import io.synod.api.plugin.Setting;
import io.synod.quorum.Distances;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Where the machines of a run are. It travels in the settings of the variant.
 *
 * @param sites of n1, n2, …; further nodes begin again. Empty if the members have none
 */
public record SimulatedSites(List<String> sites, Distances distances) {
  /** The zones that the simulated hosts have, one after the other. */
  public static final SimulatedSites OF_HOSTS =
      new SimulatedSites(List.of("z0", "z1", "z2"), Distances.NONE);

  private static final Setting<String> SITES =
      Setting.text("simulator.sites", "", "the sites of the nodes, with commas between them");
  private static final Setting<String> ROUND_TRIPS =
      Setting.text("simulator.round-trips", "", "the round trips between these sites");

  public static SimulatedSites of(Variant variant) {
    String sites = variant.settings().get(SITES);
    return new SimulatedSites(sites.isEmpty() ? List.of() : List.of(sites.split(",", -1)),
        Distances.parse(variant.settings().get(ROUND_TRIPS), Duration::parse));
  }

  /** That variant with these sites. */
  public Variant in(Variant variant) {
    return isEmpty() ? variant
        : variant.with(SITES, String.join(",", sites)).with(ROUND_TRIPS, distances.toString());
  }

  public boolean isEmpty() {
    return sites.isEmpty();
  }

  /** The site of the node with that index. */
  public String at(int index) {
    return sites.get(index % sites.size());
  }

  /** The seat in the site of its machine, unless it has one. Passive acceptors count backwards. */
  public Seat place(Seat seat) {
    if (isEmpty() || seat.site().isPresent()) {
      return seat;
    }
    String digits = seat.id().name().replaceAll("\\D", "");
    int number = digits.isEmpty() ? 1 : Integer.parseInt(digits);
    return seat.in(at(Math.floorMod(seat.isProcess() ? number - 1 : -number, sites.size())));
  }

  /**
   * The indexes of the nodes that fail with the site of node {@code index}, or with its whole
   * region.
   */
  public List<Integer> beside(int index, boolean inRegion, int nodes) {
    String site = inRegion ? SitePath.parts(at(index)).get(0) : at(index);
    return IntStream.range(0, nodes).filter(i -> SitePath.isIn(at(i), site)).boxed().toList();
  }

  /** The time that a message needs between those nodes because of their sites. */
  public long oneWayNanos(int from, int to) {
    return distances.isEmpty() || from == to ? 0
        : distances.between(at(from), at(to)).orElseThrow().toNanos() / 2;
  }
}
