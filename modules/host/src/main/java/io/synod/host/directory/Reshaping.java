package io.synod.host.directory;

import io.synod.api.format.Feature;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Makes the entry of a group with another shape. As many replicas as possible stay. A replica keeps
 * its role for life, so one that should have another is made again. Used once.
 */
final class Reshaping {
  private final Entries entries;
  private final GroupEntry group;
  private final Order.Reshape order;
  /** A group that waits for hosts goes on waiting, with the replicas that it has. */
  private final List<Role> roles;

  Reshaping(Entries entries, GroupEntry group, Order.Reshape order) {
    this.entries = entries;
    this.group = group;
    this.order = order;
    List<Role> all = order.shape().roles();
    this.roles = group.isGrowing() && all.size() > order.live().size()
        ? all.subList(0, Math.min(all.size(), group.layout().copies().size())) : all;
  }

  /** Refuses with an IllegalArgumentException, before it calls {@code newCopy}. */
  GroupEntry entry(Function<NodeId, Copy> newCopy) {
    group.layout().all().forEach(copy -> entries.host(copy.host())
        .ifPresent(host -> HostChoice.requirePlugins(host, order.shape())));
    SortedMap<Integer, Copy> best = bestCopies();
    SortedMap<Integer, NodeId> kept = new TreeMap<>();
    best.forEach((position, copy) -> kept.put(position, copy.host()));
    List<NodeId> hosts = new HostChoice(entries, entries.loads(), order.live())
        .completed(kept, order.shape().first(roles.size()));
    List<Copy> staying = new ArrayList<>(
        best.keySet().stream().filter(i -> fits(best.get(i), i)).map(best::get).toList());
    boolean keepsAll = entries.has(Feature.GROUP_PLACEMENT);
    if (!keepsAll && group.layout().moving() && staying.size() == roles.size()) {
      // The group may still make its former target. With a new member, the new target can only come
      // after that.
      staying.remove(staying.stream().filter(this::isUp).reduce((first, last) -> last).orElseThrow(
          () -> new IllegalArgumentException("no copy is up: start one of " + hosts)));
    }
    Layout layout = group.layout().movingTo(hosts.stream().map(host -> staying.stream()
        .filter(copy -> copy.host().equals(host)).findFirst().orElseGet(() -> newCopy.apply(host)))
        .toList(), 0, copy -> keepsAll && group.mayReturn(copy) && fits(copy, 0));
    return group.revised(entries.next(), order.shape(), layout, outdated(layout));
  }

  /**
   * A group that grows takes back what is leaving. One that shrinks gives up its worst replicas.
   */
  private List<Copy> candidates(HostChoice choice) {
    Layout old = group.layout();
    List<Copy> all = new ArrayList<>(old.copies());
    old.spares().filter(copy -> isUp(copy) && choice.serves(copy.host()))
        .limit(Math.max(0, roles.size() - all.size())).forEach(all::add);
    Stream<Copy> unfit = order.unfit().stream()
        .flatMap(host -> old.copies().stream().filter(copy -> copy.host().equals(host)));
    // In a move, the newest ones are those that may have no data yet.
    Stream<Copy> newest = old.copies().stream()
        .filter(any -> old.moving() && entries.has(Feature.GROUP_PLACEMENT))
        .sorted(Comparator.comparingLong(Copy::number).reversed());
    Stream.concat(unfit, newest).distinct().filter(this::isReplaceable)
        .limit(Math.max(0, all.size() - roles.size())).forEach(all::remove);
    return all;
  }

  /** A site that the new shape needs keeps its only replica. */
  private boolean isReplaceable(Copy copy) {
    List<String> sites = group.shape().sites();
    String site = sites.isEmpty() ? "" : sites.get(group.layout().copies().indexOf(copy));
    return sites.isEmpty()
        || Collections.frequency(sites, site) > Collections.frequency(order.shape().sites(), site);
  }

  /**
   * The replicas whose hosts stay in the group, by position. A host that is down gets no new one.
   */
  private SortedMap<Integer, Copy> bestCopies() {
    SortedMap<Integer, Copy> best = new TreeMap<>();
    HostChoice zones = new HostChoice(entries, entries.loads(), order.live());
    List<Copy> left = candidates(zones);
    for (int i = 0; i < roles.size(); i++) {
      int position = i;
      List<NodeId> chosen = best.values().stream().map(Copy::host).toList();
      Iterator<Copy> ranked = left.stream()
          .filter(copy -> zones.isInSite(copy.host(), order.shape(), position))
          .sorted(Comparator.comparing((Copy copy) -> !isUp(copy))
              .thenComparing(copy -> !copy.equals(group.layout().preferred()))
              .thenComparing(copy -> !fits(copy, position))
              .thenComparingLong(copy -> zones.inZoneOf(copy.host(), chosen))).toList().iterator();
      while (ranked.hasNext() && !best.containsKey(position)) {
        Copy next = ranked.next();
        left.remove(next);
        if (isUp(next) || fits(next, position)) {
          best.put(position, next);
        }
      }
    }
    return best;
  }

  private boolean fits(Copy copy, int position) {
    int before = Math.max(0, group.layout().copies().indexOf(copy)); // a spare has the main role
    return group.shape().roles().get(before) == roles.get(position)
        && (order.durable() || order.shape().startsLike(group.shape()));
  }

  private boolean isUp(Copy copy) {
    return order.live().contains(copy.host()) && entries.exists(copy)
        && entries.host(copy.host()).isPresent();
  }

  /**
   * The replicas that must restart, the leader last. A replica whose turn had come may run with
   * either shape, so it stays in the list.
   */
  private List<Revision.Outdated> outdated(Layout layout) {
    return group.layout().all().stream()
        .sorted(Comparator.comparing(layout.preferred()::equals))
        .flatMap(copy -> group.formerShapeOf(copy)
            .or(() -> Optional.of(group.shape()).filter(old -> !old.startsLike(order.shape())))
            .map(shape -> new Revision.Outdated(copy.number(), shape)).stream())
        .toList();
  }
}
