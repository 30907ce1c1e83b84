package io.synod.testkit.simulator.host;

import io.synod.api.host.HostChange;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.HostMessage;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.host.GroupJudge;
import io.synod.host.directory.Copy;
import io.synod.host.directory.Entries;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Placer;
import io.synod.host.directory.Shape;
import io.synod.testkit.oracle.Aspect;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The end of a run. All faults have ended. Every group must serve, catch up and rest, and placement
 * must come to rest, long before a resting replica reports its log again.
 */
final class HostRecovery {
  private static final long MAX = 120 * EventSimulator.SECOND;
  private static final long LOOK = EventSimulator.SECOND;

  private static final int LAST_LOOKS = 20;
  /** Longer than a replica that is awake stays silent. */
  private static final long QUIET = 2 * EventSimulator.SECOND;

  private final HostWorld world;
  private final HostOperator operator;
  private long lastBusy;
  private HostMessage last;

  HostRecovery(HostWorld world, HostOperator operator) {
    this.world = world;
    this.operator = operator;
    world.tap((from, to, message) -> {
      if (!isHeartbeat(message) && !keepsLease(message)) {
        lastBusy = world.simulator.now();
        last = message;
      }
    });
  }

  /** A group with the election {@code lease} never rests, but it must stop deciding. */
  private boolean keepsLease(HostMessage message) {
    return message instanceof HostMessage.Envelope envelope
        && !(envelope.message() instanceof RegisterMessage)
        && !(envelope.message() instanceof BroadcastMessage.Decided) // by passive acceptors
        && world.groups.get(envelope.group()).variant().election().needsLease();
  }

  /** Runs until all is well, which returns true, or until the first violation or loss of data. */
  boolean run() {
    long deadline = world.simulator.now() + MAX;
    lastBusy = world.simulator.now(); // the last requests at a single replica cause no message
    while (!world.hasEnded()) {
      world.groups.values().stream().filter(group -> group.entry().isPresent() && group.isDoomed())
          .forEach(group -> operator.ask(new HostChange.Delete(group.id().name(), true)));
      world.runFor(LOOK);
      boolean quiet = world.simulator.now() - lastBusy >= QUIET;
      boolean late = world.simulator.now() >= deadline;
      boolean mayEnd = quiet || !world.simulator.checks(Aspect.COST) && late;
      if (quiet) {
        world.groups.values().forEach(this::loadIfLevel);
      }
      Optional<String> problem = quiet ? problem() : late ? lastingProblem() : Optional.empty();
      if (mayEnd && problem.isEmpty()) {
        return !world.hasEnded();
      } else if (late) {
        world.findings.violated(problem.isPresent() ? "Liveness" : "GroupsRest",
            "all faults ended " + MAX / EventSimulator.SECOND + " s ago",
            // Unloaded groups are loaded only when all are quiet, so they may be named wrongly.
            Stream.concat(problem.stream(), quiet ? Stream.empty()
                : Stream.of("hosts still send more than heartbeats, such as " + last))
                .collect(Collectors.joining("; ")));
      }
    }
    return false;
  }

  /** The checks need the nodes. But a replica that is behind must be loaded without any help. */
  private void loadIfLevel(SimulatedGroup group) {
    group.inspect();
    List<Copy> unloaded = group.entry().stream().flatMap(entry -> entry.layout().all().stream())
        .filter(copy -> group.unloaded().containsKey(copy.number())).toList();
    if (Stream.concat(unloaded.stream().map(copy -> group.unloaded().get(copy.number())),
        learners(group).stream().map(replica -> replica.state().applied()))
        .distinct().count() == 1) {
      unloaded.forEach(copy -> world.host(copy.host()).running()
          .ifPresent(host -> host.ask(core -> core.load(copy.number()))));
    }
  }

  /** A group that goes on deciding has moments in which its followers lack the last decision. */
  private Optional<String> lastingProblem() {
    for (int looks = 0; looks < LAST_LOOKS && problem().isPresent(); looks++) {
      world.runFor(LOOK / LAST_LOOKS);
    }
    return problem();
  }

  private Optional<String> problem() {
    Entries entries = world.master.entries();
    Set<NodeId> live = new TreeSet<>(world.running().stream().map(RunningHost::name).toList());
    for (SimulatedHost host : world.hosts) {
      if (live.contains(host.name()) && entries.host(host.name())
          .filter(known -> known.profile().store() == host.disk().store()).isEmpty()) {
        return Optional.of(host.name() + " has not joined the placement service");
      }
    }
    return world.groups.values().stream().flatMap(group -> problem(group).stream()).findFirst()
        .or(() -> Placer.next(entries, new Placer.Absences(live, Set.of(), Set.of()),
                new GroupJudge(world.shapes::rulesOf)).stream()
            .findFirst().map(order -> "the placement service has not ordered " + order))
        .or(() -> world.running().stream().flatMap(this::leftOver).findFirst());
  }

  private Stream<String> leftOver(RunningHost host) {
    return host.disk().replicas().values().stream()
        .filter(stored -> stored.group().entry().stream()
            .flatMap(entry -> entry.layout().all().stream()).map(Copy::id)
            .noneMatch(stored.id()::equals))
        .filter(stored -> stored.snapshots().snapshot() != null || stored.journal().isForced())
        .map(stored -> host.name() + " still has " + stored.id() + ", which is retired");
  }

  private Optional<String> problem(SimulatedGroup group) {
    return group.entry().flatMap(entry -> problem(group, entry)).map(problem -> "the group "
        + group.id() + " " + problem + "; it has " + group.entry().orElseThrow().layout()
        + ", the members " + group.eras().active().members() + ", and the replicas "
        + replicas(group).stream().map(RunningReplica::state).toList());
  }

  private Optional<String> problem(SimulatedGroup group, GroupEntry entry) {
    List<RunningReplica> replicas = replicas(group);
    Configuration members = group.eras().active();
    if (entry.info().moving() || group.eras().isPending()) {
      return Optional.of("still moves");
    } else if (replicas.size() < entry.layout().copies().size()) {
      return Optional.of("has a replica that does not run");
    } else if (!entry.isMaster() && !runsItsVariant(entry, members, replicas)) {
      return Optional.of("does not run " + entry.shape() + ", but " + members.quorumAndAuthority());
    } else if (group.workload().filter(clients -> !clients.satisfied()).isPresent()) {
      return Optional.of("does not answer: " + group.workload().get().waiting());
    } else if (learners(group).stream().map(replica -> replica.state().applied()).distinct()
        .count() > 1) {
      return Optional.of("has not caught up");
    } else if (!group.observer().settled()) {
      return Optional.of("has no common leader");
    }
    boolean proposers = entry.shape().roles().contains(Role.PROPOSER);
    return replicas.stream()
        .filter(replica -> !proposers && !members.acceptors().contains(replica.run().node())
            || !replica.process().orElseThrow().votes())
        .findFirst().map(replica -> "has no vote of " + replica.run());
  }

  private static boolean runsItsVariant(
      GroupEntry entry, Configuration era, List<RunningReplica> replicas) {
    Shape shape = entry.shape();
    return shape.resolved()
        .filter(its -> its.quorum().equals(era.quorum()) && its.mode().equals(era.mode()))
        .isPresent()
        && era.authority().map(Authority.MASTER::equals).orElse(entry.founding().mastered())
            == shape.mastered()
        && replicas.stream().map(replica -> replica.plan().shape())
            .allMatch(own -> own.resolved().isEmpty() || own.startsLike(shape));
  }

  /** Those that run. */
  private List<RunningReplica> replicas(SimulatedGroup group) {
    return group.entry().stream().flatMap(entry -> entry.layout().all().stream())
        .flatMap(copy -> world.host(copy.host()).running()
            .flatMap(host -> host.replica(copy.number())).stream())
        .filter(replica -> replica.process().isPresent()).toList();
  }

  /** The replicas that have the log. */
  List<RunningReplica> learners(SimulatedGroup group) {
    return replicas(group).stream()
        .filter(replica -> !group.eras().active().isAuxiliary(replica.run().node())).toList();
  }

  /** The heartbeat for a host that only the file names has a second part, which says so. */
  private static boolean isHeartbeat(Message message) {
    return message instanceof HostMessage.Heartbeat || message instanceof HostMessage.Answer part
        && part.number() == 0 && part.status() == HostMessage.Answer.Status.REFUSED;
  }
}
