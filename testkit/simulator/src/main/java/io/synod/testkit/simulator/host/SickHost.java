package io.synod.testkit.simulator.host;

import io.synod.api.host.CopyMove;
import io.synod.api.host.GroupStatus;
import io.synod.api.host.HostChange;
import io.synod.api.model.NodeId;
import io.synod.api.replication.Outcome;
import io.synod.host.Request;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Layout;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.fault.FaultScheduler;
import io.synod.testkit.simulator.machine.FarDeadline;
import io.synod.testkit.simulator.run.Phase;
import io.synod.testkit.simulator.run.operator.Patience;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One host is up but unfit. Leadership and placement must come to rest, and each group that would
 * serve if the host were down must serve the clients that go where the hosts send them.
 */
record SickHost(HostWorld world) {
  /** For hosts to notice, and for the elections and moves that follow. */
  private static final int SETTLING_SECONDS = 25;
  /** Longer than the pause between two tries to move a leader. */
  private static final int WATCHED_SECONDS = 15;
  private static final int LOOKS_PER_SECOND = 20;
  private static final long SECOND = EventSimulator.SECOND;

  /** What one group does while it is watched. */
  private static final class Tally {
    private final List<NodeId> leaders = new ArrayList<>();
    private final Set<Long> versions = new TreeSet<>();
    private final Set<NodeId> recommended = new TreeSet<>();
    private int sent;
    private int served;
  }

  Phase phase(FaultScheduler faults) {
    return Patience.phase(FaultKind.SICK_HOST, faults, () -> {
      SeededRandom random = world.simulator.stream("sick host");
      // A restart would find damage of which no status can know.
      if (world.hosts.stream().noneMatch(SimulatedHost::isSpoiled)) {
        random.shuffled(console().groups()).stream().findFirst().ifPresent(group -> {
          faults.happened(FaultKind.SICK_HOST);
          int kind = random.nextInt(Sickness.values().length + 2);
          if (kind < Sickness.values().length) {
            sicken(group, Sickness.values()[kind]);
          } else if (kind == Sickness.values().length) {
            cutOneLink(group);
          } else {
            sleepWithDeadline(group);
          }
        });
      }
    });
  }

  /** It hits the host that should lead that group. */
  void sicken(SimulatedGroup target, Sickness sickness) {
    SimulatedHost sick = world.host(layout(target).preferred().host());
    String fact = sickness.at(sick);
    List<SimulatedGroup> groups = console().groups().stream()
        .filter(group -> goesOnWithout(group, sick.id())).toList();
    world.log(() -> fact);
    sickness.strike(sick, (SETTLING_SECONDS + WATCHED_SECONDS + 2) * SECOND);
    watch(groups, sick, SETTLING_SECONDS);
    watch(groups, sick, WATCHED_SECONDS)
        .forEach((group, tally) -> judge(group, tally, sick.id(), fact));
    // A disk shows that it hangs only when something is written.
    if (sickness != Sickness.BEHIND && sickness != Sickness.SLOW_DISK
        && (sickness != Sickness.HANGING_DISK || groups.contains(target))
        && goesOnWithout(master(), sick.id())) {
      checkPlans(sick, fact);
    }
  }

  private boolean goesOnWithout(SimulatedGroup group, NodeId host) {
    return VariantTraits.of(group.variant()).tolerance(group.eras().active())
        .tolerates(membersAt(group, host))
        && (group == master() || goesOnWithout(master(), host));
  }

  private static Set<NodeId> membersAt(SimulatedGroup group, NodeId host) {
    return layout(group).all().stream().filter(copy -> copy.host().equals(host)).map(Copy::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** In each second, a client of each group asks one of the other hosts for the way. */
  private Map<SimulatedGroup, Tally> watch(
      List<SimulatedGroup> groups, SimulatedHost sick, int seconds) {
    Map<SimulatedGroup, Tally> tallies = new LinkedHashMap<>();
    groups.forEach(group -> tallies.put(group, new Tally()));
    List<RunningHost> guides = allBut(sick);
    for (int second = 0; second < seconds; second++) {
      RunningHost guide = guides.get(second % guides.size());
      tallies.forEach((group, tally) -> guide.clients().recommended(group.id())
          .ifPresent(host -> submit(group, host, tally)));
      for (int look = 0; look < LOOKS_PER_SECOND; look++) {
        time().pass(SECOND / LOOKS_PER_SECOND);
        tallies.forEach(this::look);
      }
    }
    return tallies;
  }

  private void submit(SimulatedGroup group, NodeId host, Tally tally) {
    long due = world.simulator.now() + SECOND;
    tally.recommended.add(host);
    group.submitterAt(host).ifPresent(program -> {
      tally.sent++;
      program.submitAny(outcome -> {
        boolean applied = outcome instanceof Outcome.Applied
            || outcome instanceof Outcome.Rejected rejected
            && rejected.reason() == Outcome.Rejected.Reason.STATE_MACHINE;
        tally.served += applied && world.simulator.now() <= due ? 1 : 0;
      });
    });
  }

  /** The leader is the one that the replica of the clients follows: a sick one may not know. */
  private void look(SimulatedGroup group, Tally tally) {
    tally.versions.add(group.entry().orElseThrow().version());
    tally.recommended.stream().limit(1).flatMap(host -> world.host(host).replicas().stream())
        .filter(replica -> replica.group() == group).flatMap(replica -> replica.core().stream())
        .findFirst().flatMap(core -> core.leadership().leader()).flatMap(Copy::named)
        .map(Copy::host).filter(host -> tally.leaders.isEmpty()
            || !tally.leaders.get(tally.leaders.size() - 1).equals(host))
        .ifPresent(tally.leaders::add);
  }

  /** One late step is no unrest. */
  private void judge(SimulatedGroup group, Tally tally, NodeId sick, String fact) {
    String later = SETTLING_SECONDS + " s later, the group " + group.id();
    if (tally.recommended.contains(sick) || 5 * tally.served < 4 * tally.sent) {
      throw time().violated("SickHostAvoided", fact, later + " sends clients to "
          + tally.recommended + ", and serves " + tally.served + " of " + tally.sent + " in time");
    } else if (tally.leaders.contains(sick) || tally.leaders.size() > 2) {
      throw time().violated("LeadershipRests", fact, later + " is led by " + tally.leaders);
    } else if (tally.versions.size() > 3) {
      throw time().violated("PlacementRests", fact, later + " has the entries " + tally.versions);
    }
  }

  /** No drain of another host would put a replica on the sick one. */
  private void checkPlans(SimulatedHost sick, String fact) {
    allBut(sick).forEach(host -> host.ask(core -> core.administration().plan(
        new HostChange.Drain(host.name()), new Request<>() {
          @Override
          public void done(List<CopyMove> moves) {
            moves.stream().filter(move -> move.to().equals(Optional.of(sick.id()))).forEach(
                move -> world.findings.violated("SickHostAvoided", fact, "a drain plans " + move));
          }

          @Override
          public void failed(RuntimeException why) {
            world.log(() -> "there is no plan: " + why.getMessage());
          }
        })));
    time().pass(SECOND);
  }

  /** Neither end may call the group unavailable while it serves. */
  void cutOneLink(SimulatedGroup group) {
    SimulatedHost one = world.host(layout(group).preferred().host());
    SimulatedHost other = layout(group).hosts().stream().map(world::host)
        .filter(host -> host != one).findFirst().orElse(one);
    String fact = "the link between " + one.id() + " and " + other.id() + " is cut";
    world.log(() -> fact);
    world.links.cutBoth(one.index(), other.index());
    watch(List.of(group), other, SETTLING_SECONDS);
    List<SimulatedHost> between = world.hosts.stream()
        .filter(host -> host.up() && host != one && host != other).limit(1).toList();
    for (SimulatedHost end : List.of(one, other)) {
      if (!time().await(WATCHED_SECONDS * SECOND, () -> !showsUnavailable(end, group)
          || between.stream().allMatch(host -> showsUnavailable(host, group)))) {
        throw time().violated("WorkingGroupAvailable", fact, end.id() + " calls the group "
            + group.id() + " unavailable, and a host that reaches both does not");
      }
    }
    world.links.heal();
  }

  private boolean showsUnavailable(SimulatedHost host, SimulatedGroup group) {
    return console().overview(host).stream().flatMap(view -> view.groups().stream())
        .anyMatch(status -> status.info().id().equals(group.id())
            && status.health() == GroupStatus.Health.UNAVAILABLE);
  }

  /** All its hosts are short of heap, so each replica falls asleep with a problem. */
  void sleepWithDeadline(SimulatedGroup group) {
    group.farDeadline().arm();
    console().requireService(group, "Liveness", "all faults have ended", () -> true);
    world.log(() -> "all heaps are almost full");
    world.hosts.forEach(SimulatedHost::fillHeap);
    if (!time().await(2 * FarDeadline.MILLIS * EventSimulator.MILLI,
        () -> !group.farDeadline().isAwaited())) {
      throw time().violated("DeadlinesPrompt", "the hosts are short of heap",
          "the group " + group.id() + " sleeps through a deadline");
    }
  }

  private List<RunningHost> allBut(SimulatedHost sick) {
    return world.running().stream().filter(host -> host.machine() != sick).toList();
  }

  private SimulatedGroup master() {
    return world.groups.get(GroupEntry.MASTER.generation());
  }

  private static Layout layout(SimulatedGroup group) {
    return group.entry().orElseThrow().layout();
  }

  private Patience time() {
    return new Patience(world.simulator, world.findings);
  }

  private HostConsole console() {
    return new HostConsole(world, time());
  }
}
