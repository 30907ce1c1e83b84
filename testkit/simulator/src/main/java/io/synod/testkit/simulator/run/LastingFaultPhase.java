package io.synod.testkit.simulator.run;

import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.testkit.oracle.Exemption;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Injects a permanent fault and checks that the service continues. The check applies to faults that
 * the variant tolerates according to {@code synod explain} ({@code ProgressWithinTolerance}).
 *
 * <p>The fault hits a quiet cluster, a cluster that still recovers from other faults, or a change
 * in progress. That change is an operator's request or the promotion of a returning acceptor.
 */
final class LastingFaultPhase {
  private static final long PATIENCE = 6 * EventSimulator.SECOND;
  /** A change needs a few round trips. */
  private static final long INTO_CHANGE = 4 * EventSimulator.MILLI;
  private static final long OUTAGE = (StallIsReported.SECONDS + 4) * EventSimulator.SECOND;
  /** A real master decides each request by consensus. Some races of leaders need that time. */
  private static final long SLOW_MASTER = 30 * EventSimulator.MILLI;
  private static final int MAX_RETURNS = 3;
  /** To see whether the cluster comes to rest takes longer than the rest of a short run. */
  private static final int WATCHED_ONE_IN = 8;

  private final RunParts run;
  private final FaultKind kind;
  private final boolean operatorActs;
  private final SeededRandom random;
  private final ServiceCheck service;
  private final boolean atOnce;

  /** {@code operatorActs} says whether an operator may change the members. */
  LastingFaultPhase(RunParts run, FaultKind kind, boolean operatorActs) {
    this.run = run;
    this.kind = kind;
    this.operatorActs = operatorActs;
    this.random = run.simulator().stream("lasting faults");
    this.service = new ServiceCheck(run);
    this.atOnce = random.nextInt(3) == 0 && run.eras().isFounded();
  }

  /** Whether the phase begins before the cluster has recovered from the other faults. */
  boolean beginsAtOnce() {
    return atOnce;
  }

  /** Runs until the service has continued or the time limit has passed, then ends the fault. */
  void run() {
    run.master().slow(random.nextLong(SLOW_MASTER));
    Optional<NodeId> returning = atOnce ? Optional.empty() : beginChange();
    if (run.simulator().violations().isEmpty()) {
      inject(candidates(returning));
      if (!run.faults().counts().containsKey(kind)) {
        run.reporter().exempted(Exemption.NO_FAULT_TOLERATED);
      }
    }
    if (run.simulator().violations().isEmpty()) {
      run.heal();
    }
  }

  /** Returns the acceptor that gets its vote back, if that is the change. */
  private Optional<NodeId> beginChange() {
    int which = random.nextInt(4);
    if (which < 2 && VariantTraits.of(run.variant()).mayHaveOneLeft()) {
      return letOneReturn();
    } else if (which > 0 && operatorActs) {
      run.reconfigurer().request();
      awaitChange(next -> true);
    }
    return Optional.empty();
  }

  /** A machine in a crash loop fails during several of its promotions. */
  private Optional<NodeId> letOneReturn() {
    Optional<SimulatedNode> drawn = random.shuffled(run.nodes()).stream()
        .filter(node -> run.eras().active().mayLead(node.id()) && mayFail(Set.of(node.id())))
        .filter(node -> run.faults().budget().stable()).findFirst();
    drawn.ifPresent(node -> {
      Predicate<Configuration> votes = configuration -> configuration.mayLead(node.id());
      for (int i = random.nextInt(MAX_RETURNS); i >= 0; i--) {
        run.faults().keepDown(node);
        service.runUntil(PATIENCE, () -> !votes.test(run.eras().active())
            && run.eras().coming().isEmpty());
        run.faults().release(node);
        awaitChange(votes);
      }
    });
    return drawn.map(SimulatedNode::id);
  }

  private void awaitChange(Predicate<Configuration> wanted) {
    service.runUntil(PATIENCE, () -> run.eras().coming().stream().anyMatch(wanted));
    service.runFor(random.exponential(INTO_CHANGE));
  }

  /** The members that vote or may lead, now or soon, in the order in which they fail. */
  private List<NodeId> candidates(Optional<NodeId> returning) {
    Set<NodeId> members = new TreeSet<>();
    for (Configuration each : run.eras().without(Set.of())) {
      members.addAll(each.acceptors());
      each.ids().stream().filter(each::mayLead).forEach(members::add);
    }
    Set<NodeId> ordered = new LinkedHashSet<>();
    returning.filter(id -> random.nextInt(4) > 0).ifPresent(ordered::add);
    ordered.addAll(random.shuffled(members));
    return List.copyOf(ordered);
  }

  private void inject(List<NodeId> candidates) {
    List<NodeId> processes = candidates.stream().filter(id -> node(id).isPresent()).toList();
    switch (kind) {
      case STAYS_DOWN -> stayDown(tolerated(candidates));
      case POWER_FAILURE -> failPower(tolerated(processes));
      case STAYS_CUT -> cut(tolerated(processes), processes);
      case BACK_EMPTY -> empty(processes);
      case OUTAGE -> outage();
      default -> throw new IllegalArgumentException(kind + " does not last");
    }
  }

  /** The first one that may fail; with half of the seeds, as many as may fail. */
  private Set<NodeId> tolerated(List<NodeId> candidates) {
    boolean many = random.nextBoolean();
    Set<NodeId> failed = new TreeSet<>();
    for (NodeId id : candidates) {
      if ((many || failed.isEmpty()) && failed.add(id) && !mayFail(failed)) {
        failed.remove(id);
      }
    }
    return failed;
  }

  private boolean mayFail(Set<NodeId> failed) {
    return run.tolerates(withLost(failed));
  }

  private Set<NodeId> withLost(Set<NodeId> failed) {
    Set<NodeId> all = new TreeSet<>(run.faults().budget().lost());
    all.addAll(failed);
    return all;
  }

  private void stayDown(Set<NodeId> failed) {
    for (NodeId id : failed) {
      Optional<SimulatedNode> process = node(id);
      if (process.isEmpty()) {
        run.passives().away(id, true);
      } else if (run.faults().budget().mayCrash(id)) {
        run.faults().keepDown(process.get());
      } else {
        process.get().pause(Long.MAX_VALUE / 2); // its votes are needed after this phase
      }
    }
    require(failed, failed + " stay down");
  }

  private void failPower(Set<NodeId> failed) {
    if (run.faults().budget().stable() && !failed.isEmpty()) {
      run.nodes().forEach(run.faults()::keepDown);
      service.runFor(random.exponential(EventSimulator.SECOND));
      run.nodes().stream().filter(node -> !failed.contains(node.id()))
          .forEach(run.faults()::release);
      require(failed, "after a power failure " + failed + " stay down");
    }
  }

  /** Where disks or databases vote, processes that run must hear each other. */
  private void cut(Set<NodeId> failed, List<NodeId> processes) {
    boolean disks = run.eras().without(failed).stream().flatMap(each -> each.passive().stream())
        .anyMatch(member -> member.role() == Role.PASSIVE);
    List<NodeId> others = processes.stream().filter(id -> !failed.contains(id)).toList();
    if (disks || others.isEmpty()) {
      return;
    }
    List<NodeId> unreachable = random.nextBoolean() ? others.subList(0, 1) : others;
    for (NodeId one : failed) {
      unreachable.forEach(other -> run.network().cutBoth(index(one), index(other)));
    }
    require(failed, "the links between " + failed + " and " + unreachable + " stay cut");
  }

  private void empty(List<NodeId> processes) {
    for (NodeId id : processes) {
      SimulatedNode node = node(id).orElseThrow();
      if (mayFail(Set.of(id)) && run.faults().wipe(node)) {
        node.asNewIncarnation();
        node.start();
        require(Set.of(id), id + " is back at once with an empty disk");
        return;
      }
    }
  }

  /** No progress is required, but {@link StallIsReported} has something to check. */
  private void outage() {
    run.faults().happened(kind);
    run.master().away(true);
    run.passives().known().forEach(id -> run.passives().away(id, random.nextInt(4) > 0));
    for (SimulatedNode from : run.nodes()) {
      run.nodes().stream().filter(to -> random.nextBoolean())
          .forEach(to -> run.network().cutLink(from.index(), to.index()));
    }
    service.runFor(OUTAGE);
  }

  private void require(Set<NodeId> failed, String what) {
    if (!failed.isEmpty()) {
      run.faults().happened(kind);
      Set<NodeId> all = withLost(failed);
      String faults = what + " since " + run.simulator().now() / EventSimulator.MILLI + " ms, "
          + run.faults().budget().lost() + " have lost their stores, and the variant tolerates"
          + " this";
      if (service.require("ProgressWithinTolerance", faults, each -> run.tolerates(each, all))
          && random.nextInt(WATCHED_ONE_IN) == 0) {
        run.rest().require(run, faults);
      }
    }
  }

  private Optional<SimulatedNode> node(NodeId id) {
    return run.nodes().stream().filter(node -> node.id().equals(id)).findFirst();
  }

  private int index(NodeId process) {
    return node(process).orElseThrow().index();
  }
}
