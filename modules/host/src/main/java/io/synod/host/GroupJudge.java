package io.synod.host;

import io.synod.api.host.GroupPlan;
import io.synod.api.host.GroupSpec;
import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.host.directory.Copy;
import io.synod.host.directory.Directory;
import io.synod.host.directory.Entries;
import io.synod.host.directory.Forecast;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Layout;
import io.synod.host.directory.Order;
import io.synod.host.directory.Placer;
import io.synod.host.directory.Shape;
import io.synod.reconfig.rules.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Asks the rules of configurations about groups, as the directory describes them. A replica counts
 * as a member that answers if it runs, and a passive acceptor always. Not thread-safe.
 */
public final class GroupJudge implements Placer.Health {
  private final Function<Shape, Optional<ShapeRules>> known;
  /** A cache, because thousands of groups ask the same question. */
  private final Map<Question, OptionalInt> answers = new LinkedHashMap<>();

  /**
   * The key of the cache: groups with equal keys tolerate the same failures.
   *
   * @param running whether the replica at each position runs
   * @param ranks the order of their names, by which a grid places them
   */
  private record Question(Shape shape, List<Boolean> running, List<Integer> ranks) {}

  /** {@code known} finds the rules of a shape, like {@link HostContext.Environment#rules}. */
  public GroupJudge(Function<Shape, Optional<ShapeRules>> known) {
    this.known = known;
  }

  /**
   * In a move, the leaving replicas may still be members, so each of them stands in for one that is
   * down.
   */
  @Override
  public boolean mayWork(GroupEntry group, Predicate<Copy> runs) {
    List<Boolean> running = running(group, runs);
    for (Copy spare : group.layout().leaving()) {
      if (runs.test(spare) && running.contains(false)) {
        running.set(running.indexOf(false), true);
      }
    }
    return !running.contains(false) || running.contains(true)
        && tolerates(group, running).orElse(usuallySuffice(group.shape(), running) ? 0 : -1) >= 0;
  }

  /**
   * Whether the group may work, and the placement service too if the group needs it to suspend a
   * replica.
   */
  boolean serves(GroupEntry group, Entries entries, Predicate<Copy> works) {
    Layout layout = group.layout();
    return mayWork(group, works) && (!group.usesMaster() || layout.degraded()
        || layout.copies().stream().allMatch(works)
        || entries.group(GroupEntry.MASTER.name()).filter(one -> mayWork(one, works)).isPresent());
  }

  /**
   * Whether {@code leader}, if it is in office, goes on although no new leader could be elected.
   * False without the group's plugins.
   */
  boolean dependsOn(GroupEntry group, Copy leader, Predicate<Copy> runs) {
    Set<NodeId> failed = down(group, runs);
    return !failed.isEmpty() && runs.test(leader) && known.apply(group.shape())
        .flatMap(its -> its.rules().judge(its.of(group.shape(), group.layout().copies()))
            .tolerance())
        .filter(tolerance -> tolerance.dependsOn(leader.id(), failed)).isPresent();
  }

  /**
   * An estimate of whether the running replicas suffice, for a host that lacks the group's plugins.
   */
  private static boolean usuallySuffice(Shape shape, List<Boolean> running) {
    return shape.mastered() || !shape.passives().isEmpty()
        || 2 * Collections.frequency(running, true) > running.size();
  }

  private static List<Boolean> running(GroupEntry group, Predicate<Copy> runs) {
    List<Boolean> running = new ArrayList<>();
    group.layout().copies().forEach(copy -> running.add(runs.test(copy)));
    return running;
  }

  /** How many more members may fail; -1 if too many have. Empty without the group's plugins. */
  OptionalInt tolerates(GroupEntry group, Predicate<Copy> runs) {
    return tolerates(group, running(group, runs));
  }

  private OptionalInt tolerates(GroupEntry group, List<Boolean> running) {
    List<Copy> copies = group.layout().copies();
    List<NodeId> names = copies.stream().map(Copy::id).toList();
    List<Integer> ranks = names.stream().sorted().map(names::indexOf).toList();
    return known.apply(group.shape()).map(its -> answers.computeIfAbsent(
        new Question(group.shape(), running, ranks), first -> {
          Set<NodeId> failed = down(group, copy -> running.get(copies.indexOf(copy)));
          return its.rules().judge(its.of(group.shape(), copies)).tolerance().stream()
              .mapToInt(tolerance -> tolerance.smallestLoss(failed).size() - 1).findFirst();
        })).orElse(OptionalInt.empty());
  }

  private static Set<NodeId> down(GroupEntry group, Predicate<Copy> runs) {
    return group.layout().copies().stream().filter(runs.negate()).map(Copy::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Refuses with an IllegalArgumentException unless that shape can have so many replicas. */
  void requireSize(Shape shape, int copies) {
    Shape resized = shape.resized(copies);
    List<Copy> any = IntStream.rangeClosed(1, copies)
        .mapToObj(i -> new Copy(i, NodeId.of("host"), Copy.ANY_STORE)).toList();
    ShapeRules its = rules(shape);
    its.rules().judge(its.of(resized, any)).refusal().ifPresent(why -> {
      throw new IllegalArgumentException(
          "a group cannot have " + copies + " replicas of " + shape.label() + ": " + why);
    });
  }

  /** Refuses a shape that does not fit every number of replicas, as a group at every host must. */
  public void requireAnySize(Shape shape) {
    try {
      IntStream.rangeClosed(1, GroupSpec.MAX_COPIES).forEach(size -> requireSize(shape, size));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("a group at every host needs a variant that fits any"
          + " number of hosts, such as multi-paxos, but " + e.getMessage(), e);
    }
  }

  /** Runs {@code order} on {@code trial}. Refuses with an IllegalArgumentException. */
  GroupPlan plan(Directory trial, Order.Reshape order) {
    Entries entries = trial.entries();
    String name = order.group().name();
    GroupEntry before = entries.last(name).orElseThrow();
    Predicate<Copy> runs = copy -> order.live().contains(copy.host()) && entries.exists(copy);
    try {
      trial.run(order);
      GroupEntry after = entries.group(name).orElseThrow();
      if (!after.equals(before)) {
        require(before, after, runs);
      }
      return new GroupPlan(name, setup(before, runs), setup(after, runs),
          Forecast.ofReshaping(before, after), after.outdated().stream().map(Copy::host).toList(),
          warnings(before, after, runs));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(name + " cannot change to " + order.shape().roles().size()
          + " replicas of " + order.shape().label() + ": " + e.getMessage(), e);
    }
  }

  /**
   * The era changes before any replica restarts, so each replica must run the new era with the keys
   * that it has.
   */
  private void require(GroupEntry before, GroupEntry after, Predicate<Copy> runs) {
    Configuration last = rules(before.shape()).of(before.shape(), before.layout().copies())
        .authority(before.shape().mastered() ? Authority.MASTER : Authority.LOG);
    Configuration wanted = after.wantedAfter(last, !before.shape().mastered());
    Set<NodeId> silent = down(after, runs);
    for (Shape shape : after.layout().all().stream().map(after::shapeOf).distinct().toList()) {
      Verdict verdict = rules(shape).rules().judge(last, wanted, id -> !silent.contains(id));
      if (verdict.refusal().isPresent()) {
        throw new IllegalArgumentException(verdict.refusal().get() + (shape.equals(after.shape())
            ? "" : ". Its replicas get other plugins only after the new era, so take two steps:"
                + " first change to a variant with the new plugins and the present quorums"));
      } else if (verdict.obstacle().isPresent()) {
        throw new IllegalArgumentException("that could not become active without the replicas at "
            + hostsDown(after, runs) + ". Start those hosts, or move their replicas first");
      }
    }
    if (!before.layout().moving() && !mayWork(before, runs) && !needsItsLeader(before, runs)) {
      throw new IllegalArgumentException("it decides nothing without the replicas at "
          + hostsDown(before, runs) + ". Start those hosts first");
    }
  }

  /** The directory does not know who leads, so any running replica may. */
  private boolean needsItsLeader(GroupEntry group, Predicate<Copy> runs) {
    return group.layout().copies().stream().filter(runs).findFirst()
        .filter(copy -> dependsOn(group, copy, runs)).isPresent();
  }

  private ShapeRules rules(Shape shape) {
    return known.apply(shape).orElseThrow(() -> new IllegalArgumentException(
        "this host cannot run " + shape.label() + ". Ask a host that has a replica of the group"));
  }

  private static List<NodeId> hostsDown(GroupEntry group, Predicate<Copy> runs) {
    return group.layout().copies().stream().filter(runs.negate()).map(Copy::host).toList();
  }

  private GroupPlan.Setup setup(GroupEntry group, Predicate<Copy> runs) {
    Shape shape = group.shape();
    return new GroupPlan.Setup(shape.label(), shape.resolved().orElseThrow().keys(),
        shape.roles().size(), tolerates(group, runs).orElse(-1));
  }

  private List<String> warnings(GroupEntry before, GroupEntry after, Predicate<Copy> runs) {
    List<String> warnings = new ArrayList<>();
    int then = tolerates(after, runs).orElse(-1);
    if (then < tolerates(before, runs).orElse(-1)) {
      warnings.add(then > 0 ? "it then tolerates fewer failures" : "it then tolerates no failure");
    }
    if (needsItsLeader(before, runs)) {
      warnings.add("no new leader could be elected without the replicas at "
          + hostsDown(before, runs) + ", so the change waits for them unless the group still has"
          + " its leader");
    }
    if (then == 0 && !after.outdated().isEmpty()) {
      warnings.add("it pauses while a replica restarts");
    }
    if (after.layout().moving() && !hostsDown(after, runs).isEmpty()) {
      warnings.add("the change is complete only when the replicas at " + hostsDown(after, runs)
          + " are back or replaced");
    }
    if (!after.shape().passives().containsAll(before.shape().passives())) {
      warnings.add("passive acceptors leave it; delete their data when the change is complete");
    }
    return warnings;
  }
}
