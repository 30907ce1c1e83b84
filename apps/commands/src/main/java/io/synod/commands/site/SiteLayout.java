package io.synod.commands.site;

import io.synod.api.membership.Seat;
import io.synod.api.model.Role;
import io.synod.api.model.SitePath;
import io.synod.quorum.Distances;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Where the nodes of a tool's cluster are.
 *
 * @param sites of the first nodes, by index; empty if they have none. Further nodes take them again
 *     from the start
 */
public record SiteLayout(List<String> sites, Distances distances) {
  public static final SiteLayout NONE = new SiteLayout(List.of(), Distances.NONE);

  public SiteLayout {
    sites = List.copyOf(sites);
  }

  public boolean isEmpty() {
    return sites.isEmpty();
  }

  public String of(int node) {
    return sites.get(node % sites.size());
  }

  /** {@code seat} in the site of the node with that index. */
  public Seat place(int node, Seat seat) {
    return isEmpty() ? seat : seat.in(of(node));
  }

  /** Passive acceptors take the sites in turn. A witness is there for a site of its own. */
  public List<Seat> place(List<Seat> passive) {
    List<String> each = sites.stream().distinct().toList();
    return isEmpty() ? passive : IntStream.range(0, passive.size()).mapToObj(i -> passive.get(i).in(
        passive.get(i).role() == Role.PASSIVE ? each.get(i % each.size())
            : SitePath.parts(of(0)).size() == 1 ? "witness" : "witness/a")).toList();
  }

  /** The round trip that the tool adds between these two nodes. */
  public Duration roundTrip(int one, int other) {
    return distances.isEmpty() ? Duration.ZERO
        : distances.between(of(one), of(other)).orElseThrow();
  }
}
