package io.synod.host.directory;

import io.synod.api.model.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses the host for a replica: first by zone, then by the number of replicas, then by name. */
public final class HostChoice {
  private final Entries entries;
  private final Loads loads;
  private final List<HostEntry> serving;
  private final Map<ResolvedVariant, List<HostEntry>> able = new LinkedHashMap<>();

  /** Chooses among the {@code live} hosts that are not drained. */
  public HostChoice(Entries entries, Loads loads, Collection<NodeId> live) {
    this.entries = entries;
    this.loads = loads;
    this.serving = entries.hosts().stream()
        .filter(host -> host.duty() == HostEntry.Duty.SERVING && live.contains(host.name()))
        .toList();
  }

  /**
   * The hosts among which an order lets the placement service choose: the healthiest that suffice
   * for that shape, and those of the {@code given} ones that are up. With sites, any may be needed.
   */
  public static List<NodeId> offered(
      Entries entries, Placer.Absences hosts, List<NodeId> given, Shape shape) {
    for (List<NodeId> healthy : List.of(hosts.well(), hosts.usable())) {
      HostChoice choice = new HostChoice(entries, entries.loads(), healthy);
      if (shape.sites().isEmpty()
          && given.size() + choice.free(given, shape).count() >= shape.roles().size()) {
        return hosts.live().stream()
            .filter(host -> healthy.contains(host) || given.contains(host)).toList();
      }
    }
    return List.copyOf(hosts.live());
  }

  public int size() {
    return serving.size();
  }

  /** How many hosts could take a replica of {@code shape}. */
  public int able(Shape shape) {
    return (int) free(List.of(), shape).count();
  }

  boolean serves(NodeId name) {
    return serving.stream().anyMatch(host -> host.name().equals(name));
  }

  /** The best host for the replica at that position, besides those that have the other replicas. */
  Optional<NodeId> beside(List<NodeId> others, Shape shape, int position) {
    return free(others, shape).filter(host -> isInSite(host, shape, position)).min(Comparator
        .<NodeId>comparingLong(host -> inZoneOf(host, others)).thenComparingInt(loads::copies));
  }

  boolean isInSite(NodeId host, Shape shape, int position) {
    return shape.allows(position, zone(host));
  }

  /** Refuses a host that is not in the site of the replica at that position. */
  void requireSite(NodeId host, Shape shape, int position) {
    if (!isInSite(host, shape, position)) {
      throw new IllegalArgumentException("that replica must be in the zone "
          + shape.sites().get(position) + ", and " + host + " is not. The quorums of the group"
          + " count on its zones " + shape.sites());
    }
  }

  private Stream<NodeId> free(List<NodeId> others, Shape shape) {
    return withPlugins(shape).stream()
        .filter(host -> !others.contains(host.name()) && hasRoom(host))
        .map(HostEntry::name);
  }

  private List<HostEntry> withPlugins(Shape shape) {
    return shape.resolved().map(variant -> able.computeIfAbsent(variant, first -> serving.stream()
        .filter(host -> host.profile().lack(variant).isEmpty()).toList())).orElse(serving);
  }

  /** Refuses a host that could not start a replica of that shape. */
  static void requirePlugins(HostEntry host, Shape shape) {
    shape.resolved().flatMap(host.profile()::lack).ifPresent(why -> {
      throw new IllegalArgumentException(why);
    });
  }

  private boolean hasRoom(HostEntry host) {
    return loads.copies(host.name()) < host.profile().capacity();
  }

  /** How many of {@code others} share a zone with {@code host}. */
  long inZoneOf(NodeId host, List<NodeId> others) {
    String zone = zone(host);
    return others.stream().filter(other -> zone(other).equals(zone)).count();
  }

  private String zone(NodeId host) {
    return entries.host(host).map(entry -> entry.profile().zone()).orElse("");
  }

  /** Unless {@code first} says otherwise, the host that leads the fewest groups comes first. */
  List<NodeId> forNewGroup(List<NodeId> first, Shape shape) {
    int copies = shape.roles().size();
    first.forEach(host -> require(host, shape));
    if (first.size() > copies || first.stream().distinct().count() < first.size()) {
      throw new IllegalArgumentException(copies + " copies cannot be at " + first);
    }
    SortedMap<Integer, NodeId> given = new TreeMap<>();
    first.forEach(host -> given.put(given.size(), host));
    given.forEach((position, host) -> requireSite(host, shape, position));
    List<NodeId> hosts = completed(given, shape);
    if (first.isEmpty() && shape.sites().isEmpty()) {
      hosts.sort(Comparator.comparingInt(loads::leaders));
    }
    return hosts;
  }

  /**
   * The {@code given} hosts at their positions, and the best other hosts for the rest of
   * {@code shape}.
   */
  List<NodeId> completed(SortedMap<Integer, NodeId> given, Shape shape) {
    SortedMap<Integer, NodeId> hosts = new TreeMap<>(given);
    IntStream.range(0, shape.roles().size()).filter(i -> !given.containsKey(i)).forEach(
        position -> hosts.put(position, beside(List.copyOf(hosts.values()), shape, position)
            .orElseThrow(() -> shortage(shape, position))));
    return new ArrayList<>(hosts.values());
  }

  private IllegalArgumentException shortage(Shape shape, int position) {
    serving.forEach(host -> requirePlugins(host, shape));
    int copies = shape.roles().size();
    if (serving.size() < copies) {
      return new IllegalArgumentException(copies + " copies need as many hosts that are up and not"
          + " drained, but there are " + serving.stream().map(HostEntry::name).toList()
          // Sessions store a refusal, so all releases that read the order need the same text.
          + (shape.resolved().isEmpty() ? "" : ". Add a host, or ask for fewer copies"));
    }
    return shape.sites().isEmpty() ? full("the hosts have") : new IllegalArgumentException(
        "no further host in the zone " + shape.sites().get(position) + " is up and has room");
  }

  /** Refuses a host that cannot take a replica now. */
  public void require(NodeId name, Shape shape) {
    HostEntry host = entries.host(name).orElseThrow(() -> unknown(name, entries));
    if (!serving.contains(host)) {
      throw new IllegalArgumentException("the host " + name + " is down or drained");
    } else if (!hasRoom(host)) {
      throw full(name + " has");
    }
    requirePlugins(host, shape);
  }

  private static IllegalArgumentException full(String who) {
    return new IllegalArgumentException("too many groups: " + who + " as many copies as"
        + " synod.host.max-copies allows. Delete groups, add a host, or raise that limit");
  }

  public static IllegalArgumentException unknown(NodeId name, Entries entries) {
    return new IllegalArgumentException("no host is named " + name + "; there are "
        + entries.hosts().stream().map(HostEntry::name).toList());
  }
}
