package io.synod.host.directory;

import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.transport.PeerAddress;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** A directory with hosts h1, h2, …, whose stores have the same numbers. */
final class Cluster {
  /** Majorities, or any one copy with a master. */
  static final Placer.Health HEALTH = (group, runs) -> group.layout().all().stream().filter(runs)
      .count() > (group.shape().mastered() ? 0 : group.layout().copies().size() / 2);

  final Directory directory = new Directory(version -> {});
  final Set<NodeId> live = new TreeSet<>();
  final Set<NodeId> away = new TreeSet<>();
  final Set<NodeId> lost = new TreeSet<>();
  final Set<NodeId> sick = new TreeSet<>();
  final Set<NodeId> behind = new TreeSet<>();
  final Set<NodeId> full = new TreeSet<>();
  private final List<NodeId> founders;
  private long tokens;

  /** One founder in each of these zones. */
  Cluster(String... zones) {
    founders = IntStream.rangeClosed(1, zones.length).mapToObj(Cluster::host).toList();
    IntStream.range(0, zones.length).forEach(i -> join(i + 1, i + 1, zones[i]));
  }

  static NodeId host(int number) {
    return NodeId.of("h" + number);
  }

  static Shape shape(int copies, boolean mastered) {
    return new Shape("any", Collections.nCopies(copies, Role.ACCEPTOR), List.of(), mastered);
  }

  Order.Register start(int host, long store, String zone, long mark, long token) {
    return new Order.Register(new HostEntry.Profile(host(host), store,
        new PeerAddress("localhost", host), zone, 300, new TreeMap<>()), mark, token,
        directory.entries().version(), founders);
  }

  void join(int host, long store, String zone) {
    directory.run(start(host, store, zone, 0, ++tokens));
    live.add(host(host));
  }

  Order.Create creation(String name, Shape shape) {
    return new Order.Create(name, shape, List.of(), List.copyOf(live), ++tokens, false, 0);
  }

  GroupEntry create(String name, Shape shape) {
    directory.run(creation(name, shape));
    return group(name);
  }

  void create(int groups, int copies) {
    IntStream.range(0, groups).forEach(i -> create("g" + i, shape(copies, copies == 2)));
  }

  Entries entries() {
    return directory.entries();
  }

  GroupEntry group(String name) {
    return entries().group(name).orElseThrow();
  }

  void assign(int host, HostEntry.Duty duty) {
    directory.run(
        new Order.Assign(host(host), entries().host(host(host)).orElseThrow().version(), duty));
  }

  Placer.Absences absences() {
    return new Placer.Absences(live, away, lost, sick, behind, full);
  }

  /** Lets all moves succeed; returns how many copies were made. */
  int rest() {
    Set<Long> made = new TreeSet<>();
    for (int round = 0; round < 1_000; round++) {
      List<Order.Place> orders = Placer.next(entries(), absences(), HEALTH);
      if (orders.isEmpty()) {
        return made.size();
      }
      for (Order.Place order : orders) {
        List<Long> before = group(order.group().name()).layout().numbers();
        directory.run(order);
        List<Long> after = group(order.group().name()).layout().numbers();
        after.stream().filter(number -> !before.contains(number)).forEach(made::add);
        directory.run(new Order.Settle(order.group(), group(order.group().name()).target()));
      }
    }
    throw new AssertionError("placement does not come to rest");
  }

  List<Integer> copies() {
    return entries().hosts().stream().map(host -> entries().loads().copies(host.name())).toList();
  }

  List<Integer> leaders() {
    return entries().hosts().stream().map(host -> entries().loads().leaders(host.name())).toList();
  }
}
