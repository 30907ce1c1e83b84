package io.synod.host.directory;

import io.synod.api.host.GroupPlacement;
import io.synod.api.host.GroupSpec;
import io.synod.api.model.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds the next moves for a directory. In the order of their priority, it replaces lost replicas,
 * empties drained hosts, spreads groups over zones, and evens out replicas and leaders. Each move
 * for balance makes the hosts strictly more even, so placement converges. It chooses hosts only for
 * groups whose placement is automatic. Used once.
 */
public final class Placer {
  /** So many groups move at once, for each host that can take replicas. */
  private static final int MOVES_PER_HOST = 4;
  /** Each change of leader wakes a group. */
  private static final int MAX_NEW_LEADERS = 256;

  private final Entries entries;
  private final Absences absences;
  private final Health health;
  private final Loads loads;
  private final HostChoice choice;
  private final HostChoice lastResort;
  private final List<GroupEntry> groups;
  private final Map<String, Order.Place> orders = new LinkedHashMap<>();
  private long moves;

  /**
   * How the hosts are.
   *
   * @param away down for long enough to replace the replicas of groups that have suspended them
   * @param lost down for long enough to replace all their replicas
   * @param sick up, but without the space or the disk for more replicas
   * @param behind up, but not ready because of the replicas that they have, or sick a moment ago
   * @param full without space for as long as the others are away
   */
  public record Absences(Set<NodeId> live, Set<NodeId> away, Set<NodeId> lost,
      Set<NodeId> sick, Set<NodeId> behind, Set<NodeId> full) {
    /** All live hosts are well. */
    public Absences(Set<NodeId> live, Set<NodeId> away, Set<NodeId> lost) {
      this(live, away, lost, new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
    }

    /** The hosts that may get a replica which has to move. */
    public List<NodeId> usable() {
      return live.stream().filter(host -> !sick.contains(host)).toList();
    }

    /**
     * The usable hosts that are not behind. They come first, and only they take part in balancing.
     */
    public List<NodeId> well() {
      return usable().stream().filter(host -> !behind.contains(host)).toList();
    }
  }

  /** Knows what groups tolerate. */
  public interface Health {
    /**
     * Whether the group can probably go on with the replicas that run. Only the group itself knows
     * for sure.
     */
    boolean mayWork(GroupEntry group, Predicate<Copy> runs);
  }

  private Placer(Entries entries, Absences absences, Health health, int movesPerHost) {
    this.entries = entries;
    this.absences = absences;
    this.health = health;
    this.loads = entries.loads().copy();
    this.choice = new HostChoice(entries, loads, absences.well());
    this.lastResort = new HostChoice(entries, loads, absences.usable());
    // A group without enough replicas cannot carry out a move, and must not hold up others.
    this.groups = entries.groups().stream()
        .filter(one -> health.mayWork(one, this::isUp) || mayWorkAsBeforeItGrew(one)).toList();
    this.moves = (long) movesPerHost * lastResort.size() - groups.stream()
        .filter(group -> group.layout().moving() && canMove(group.layout().copies())).count();
  }

  /**
   * The next moves. There are none if most hosts seem to be down, because this host is then
   * probably cut off.
   */
  public static List<Order.Place> next(Entries entries, Absences absences, Health health) {
    return next(entries, absences, health, MOVES_PER_HOST);
  }

  /** Like {@link #next}, but without a limit on the groups that move at once. */
  static List<Order.Place> allAtOnce(Entries entries, Absences absences, Health health) {
    return next(entries, absences, health, Integer.MAX_VALUE);
  }

  private static List<Order.Place> next(
      Entries entries, Absences absences, Health health, int movesPerHost) {
    List<HostEntry> hosts = entries.hosts();
    long live = hosts.stream().filter(host -> absences.live().contains(host.name())).count();
    return 2 * live < hosts.size() ? List.of()
        : new Placer(entries, absences, health, movesPerHost).orders();
  }

  private List<Order.Place> orders() {
    replace(this::isLost);
    groups.stream().filter(group -> group.layout().placement() == GroupPlacement.EVERY_HOST)
        .filter(this::mayMove).forEach(this::followHosts);
    replace(this::isShortOfSpace);
    replace((group, copy) -> isDrained(copy.host()));
    steady(group -> isAutomatic(group) && group.isGrowing(), this::grow);
    steady(group -> isAutomatic(group) && !group.layout().pinned()
        && group.layout().hosts().stream().noneMatch(this::catchesUp), this::improve);
    if (orders.isEmpty()) {
      groups.stream().filter(group -> !group.layout().moving() && !group.isMaster())
          .takeWhile(group -> orders.size() < MAX_NEW_LEADERS).forEach(this::lead);
    }
    return List.copyOf(orders.values());
  }

  private static boolean isAutomatic(GroupEntry group) {
    return group.layout().placement() == GroupPlacement.AUTOMATIC;
  }

  /** Keeps {@code group} at every host, even during a move, which may wait for a drained host. */
  private void followHosts(GroupEntry group) {
    List<Copy> rest =
        group.layout().copies().stream().filter(copy -> !isDrained(copy.host())).toList();
    boolean mayShrink = !rest.isEmpty() && health.mayWork(group.withOnly(rest), this::isUp);
    List<NodeId> hosts = new ArrayList<>(
        mayShrink ? rest.stream().map(Copy::host).toList() : group.layout().hosts());
    for (int i = hosts.size(); i < GroupSpec.MAX_COPIES; i++) {
      lastResort.beside(hosts, group.shape(), 0).ifPresent(hosts::add);
    }
    if (!hosts.equals(group.layout().hosts())) {
      order(group,
          Order.Place.at(group, hosts, GroupPlacement.EVERY_HOST, group.layout().pinned()));
      moves--;
    }
  }

  /** The newest replicas of a group that grows may have failed before they became members. */
  private boolean mayWorkAsBeforeItGrew(GroupEntry group) {
    Layout layout = group.layout();
    long newestUp = layout.copies().stream().filter(this::isUp).mapToLong(Copy::number).max()
        .orElse(Long.MIN_VALUE);
    List<Copy> older = layout.copies().stream().filter(copy -> copy.number() <= newestUp).toList();
    return layout.moving() && layout.leaving().isEmpty() && group.shape().isUniform()
        && !older.isEmpty() && health.mayWork(group.withOnly(older), this::isUp);
  }

  private boolean isUp(Copy copy) {
    return absences.live().contains(copy.host()) && entries.exists(copy);
  }

  private boolean canMove(List<Copy> copies) {
    return copies.stream().allMatch(copy -> isUp(copy) && !absences.sick().contains(copy.host()));
  }

  /** A sick host is not waited for: a new host may be what relieves it. */
  private boolean catchesUp(NodeId host) {
    return absences.behind().contains(host) && !absences.sick().contains(host);
  }

  private boolean isDrained(NodeId name) {
    return entries.host(name).filter(host -> host.duty() == HostEntry.Duty.DRAINING).isPresent();
  }

  private Optional<NodeId> placeBeside(List<NodeId> others, Shape shape, int position) {
    return choice.beside(others, shape, position)
        .or(() -> lastResort.beside(others, shape, position));
  }

  private boolean isLost(GroupEntry group, Copy copy) {
    return !entries.exists(copy) || absences.lost().contains(copy.host())
        || group.layout().degraded() && absences.away().contains(copy.host());
  }

  /** A group of Vertical Paxos has few replicas, and suspends one whose disk is full. */
  private boolean isShortOfSpace(GroupEntry group, Copy copy) {
    return group.shape().mastered() && absences.full().contains(copy.host());
  }

  private void replace(BiPredicate<GroupEntry, Copy> mustGo) {
    for (GroupEntry group : groups) {
      List<Copy> copies = group.layout().copies();
      for (int i = 0; i < copies.size() && mayMove(group); i++) {
        if (mustGo.test(group, copies.get(i))) {
          int position = i;
          placeBeside(others(group, i), group.shape(), i).filter(any -> isAutomatic(group))
              .or(() -> emptiedHost(group, position))
              .ifPresent(host -> move(group, position, host));
        }
      }
    }
  }

  /**
   * The host of that replica, if it is up but has lost its data. It may be drained or full: until
   * the replica is replaced, each move may wait for it.
   */
  private Optional<NodeId> emptiedHost(GroupEntry group, int position) {
    Copy copy = group.layout().copies().get(position);
    return entries.host(copy.host()).map(HostEntry::name)
        .filter(host -> choice.isInSite(host, group.shape(), position))
        .filter(host -> absences.live().contains(host) && !entries.exists(copy));
  }

  private void steady(Predicate<GroupEntry> chosen, Consumer<GroupEntry> step) {
    groups.stream().filter(chosen).filter(this::mayMove)
        .filter(group -> !group.layout().moving())
        .filter(group -> group.layout().copies().stream().allMatch(this::isUp)).forEach(step);
  }

  private boolean mayMove(GroupEntry group) {
    return moves > 0 && !orders.containsKey(group.id().name());
  }

  /** Adds all missing replicas at once, because two would be less available than one. */
  private void grow(GroupEntry group) {
    List<NodeId> hosts = new ArrayList<>(group.layout().hosts());
    for (int i = hosts.size(); i < group.shape().roles().size(); i++) {
      placeBeside(hosts, group.shape(), i).ifPresent(hosts::add);
    }
    if (hosts.size() == group.shape().roles().size()) {
      order(group, hosts, -1, group.layout().leader());
      moves--;
    }
  }

  /**
   * Moves a replica to its site or an emptier zone, or to a host with at least two replicas less.
   */
  private void improve(GroupEntry group) {
    List<NodeId> hosts = group.layout().hosts();
    List<NodeId> sick = hosts.stream().filter(absences.sick()::contains).toList();
    List<Integer> fullestFirst = IntStream.range(0, hosts.size()).boxed()
        .filter(i -> sick.isEmpty() || sick.contains(hosts.get(i)))
        .sorted(Comparator.comparingInt(i -> -loads.copies(hosts.get(i)))).toList();
    for (int position : fullestFirst) {
      NodeId from = hosts.get(position);
      List<NodeId> others = others(group, position);
      NodeId to = choice.beside(others, group.shape(), position).orElse(from);
      long gain = choice.isInSite(from, group.shape(), position) || to.equals(from)
          ? choice.inZoneOf(from, others) - choice.inZoneOf(to, others) : 1;
      if (gain > 0 || gain == 0 && !group.isMaster() && loads.copies(to) + 1 < loads.copies(from)) {
        move(group, position, to);
        return;
      }
    }
  }

  /** The preference stays with a host that is down or unwell, so a restart changes no entry. */
  private void lead(GroupEntry group) {
    Layout layout = group.layout();
    NodeId now = layout.preferred().host();
    boolean drained = absences.live().contains(now) && isDrained(now);
    IntStream.range(0, layout.copies().size())
        .filter(i -> group.shape().roles().get(i).leads() && isUp(layout.copies().get(i))
            && choice.serves(layout.copies().get(i).host()))
        .boxed().min(Comparator.comparingInt(i -> loads.leaders(layout.copies().get(i).host())))
        .filter(i -> drained || !layout.pinned() && layout.placement() != GroupPlacement.MANUAL
            && choice.serves(now)
            && loads.leaders(layout.copies().get(i).host()) + 1 < loads.leaders(now))
        .ifPresent(i -> order(group, layout.hosts(), -1, i));
  }

  private static List<NodeId> others(GroupEntry group, int position) {
    List<NodeId> others = new ArrayList<>(group.layout().hosts());
    others.remove(position);
    return others;
  }

  private void move(GroupEntry group, int position, NodeId to) {
    List<NodeId> hosts = new ArrayList<>(group.layout().hosts());
    hosts.set(position, to);
    order(group, hosts, position, group.layout().leader());
    moves--;
  }

  private void order(GroupEntry group, List<NodeId> hosts, int renewed, int leader) {
    order(group, new Order.Place(group.id(), group.version(), hosts, renewed, leader, false));
  }

  private void order(GroupEntry group, Order.Place order) {
    if (!group.isMaster()) {
      loads.add(group, -1);
      loads.add(order.hosts(), order.leader(), 1);
    }
    orders.put(group.id().name(), order);
  }
}
