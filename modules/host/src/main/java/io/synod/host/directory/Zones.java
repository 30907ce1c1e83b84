package io.synod.host.directory;

import io.synod.api.model.NodeId;
import io.synod.api.model.SitePath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Chooses the sites for a group whose quorums need some. Immutable.
 *
 * @param ofHosts the hosts that can take a replica, if their zones are valid as sites
 */
public record Zones(SortedMap<NodeId, String> ofHosts) {
  public static final Zones NONE = new Zones(Collections.emptySortedMap());

  public static Zones of(Entries entries, Collection<NodeId> live) {
    SortedMap<NodeId, String> zones = new TreeMap<>();
    entries.hosts().stream().filter(host -> host.duty() == HostEntry.Duty.SERVING
            && live.contains(host.name()) && SitePath.isValid(host.profile().zone()))
        .forEach(host -> zones.put(host.name(), host.profile().zone()));
    return new Zones(Collections.unmodifiableSortedMap(zones));
  }

  /**
   * The ways to spread so many replicas evenly, beginning with the hosts in {@code first}. Each
   * favours other zones, and the name of the group says which comes first. None if there are too
   * few hosts.
   */
  public List<List<String>> choices(int copies, List<NodeId> first, String group) {
    List<String> all = ofHosts.values().stream().distinct().sorted().toList();
    return copies > ofHosts.size() ? List.of() : IntStream.range(0, all.size()).mapToObj(turn -> {
      List<String> order = new ArrayList<>(all);
      Collections.rotate(order, group.hashCode() % all.size() + turn);
      return spread(copies, first, order);
    }).distinct().toList();
  }

  private List<String> spread(int copies, List<NodeId> first, List<String> order) {
    List<String> sites = new ArrayList<>(
        first.stream().filter(ofHosts::containsKey).limit(copies).map(ofHosts::get).toList());
    while (sites.size() < copies) {
      sites.add(order.stream().filter(zone ->
              Collections.frequency(sites, zone) < Collections.frequency(ofHosts.values(), zone))
          .min(Comparator.comparingInt(zone -> Collections.frequency(sites, zone))).orElseThrow());
    }
    return sites;
  }
}
