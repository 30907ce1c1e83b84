package io.synod.testkit.simulator.run;

import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.testkit.oracle.Exemption;
import io.synod.testkit.oracle.history.PossibleConfigurations;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Submits commands at all nodes while faults last, and requires that the service continues. */
final class ServiceCheck {
  private static final long MAX = 60 * EventSimulator.SECOND;
  /** Leaders that depose each other also decide a command now and then. */
  private static final int STEADY_SECONDS = 4;
  /** These do not fit into a simulated witness, so the service must go on without filling it. */
  private static final int FILL_A_WITNESS = 400;
  private static final long STEP = EventSimulator.MILLI;
  private static final long PACE = 100 * EventSimulator.MILLI;
  private static final int BURST = 10;

  private final RunParts run;
  private final EventSimulator simulator;
  private final Era firstEra;
  private long submitAt;
  /** A service that answers in each part of the minute makes progress, however slowly. */
  private long longestSilence;
  private boolean rivals;

  ServiceCheck(RunParts run) {
    this.run = run;
    this.simulator = run.simulator();
    this.firstEra = run.eras().activeEra();
  }

  /** Runs under load until {@code done} holds, for at most that long; returns whether it holds. */
  boolean runUntil(long nanos, BooleanSupplier done) {
    return runUntil(nanos, done, 1);
  }

  private boolean runUntil(long nanos, BooleanSupplier done, int burst) {
    long end = simulator.now() + nanos;
    while (!done.getAsBoolean() && simulator.now() < end && simulator.violations().isEmpty()) {
      if (simulator.now() >= submitAt) {
        submitAt = simulator.now() + PACE;
        List<NodeId> replicas = run.eras().active().learners();
        run.nodes().stream().filter(node -> replicas.contains(node.id()))
            .forEach(node -> run.workload().submitter(node.index()).submitNow(burst));
      }
      simulator.runUntil(Math.min(end, simulator.now() + STEP));
    }
    return done.getAsBoolean();
  }

  /** Leaders that do not hear each other use the same disks: some progress must be enough. */
  void hasRivalLeaders() {
    rivals = true;
  }

  /** Runs under load for that long. */
  void runFor(long nanos) {
    runUntil(nanos, () -> false);
  }

  /**
   * Requires that within a minute commands are answered in every second for a while, and that then
   * no change is pending.
   *
   * @param faults what lasts, for the report
   * @param survives whether progress is promised in a configuration
   * @return whether that is so
   */
  boolean require(String property, String faults, Predicate<Configuration> survives) {
    PossibleConfigurations eras = run.eras();
    long acknowledged = run.workload().acknowledged();
    if (continues() || !simulator.violations().isEmpty()) {
      return simulator.violations().isEmpty();
    }
    if (eras.requestedAfter(firstEra).stream().anyMatch(survives.negate())) {
      run.reporter().exempted(Exemption.CHANGED_BEYOND_TOLERANCE);
    } else if (rivals && run.workload().acknowledged() > acknowledged) {
      run.reporter().exempted(Exemption.DUEL_OVER_DISKS);
    } else if (lacksMark()) {
      run.reporter().exempted(Exemption.WITNESS_WITHOUT_MARK);
    } else if (longestSilence < MAX / STEADY_SECONDS && !eras.isPending()) {
      run.reporter().violated("SteadyService", faults, "commands are answered only slowly, with"
          + " pauses of up to " + longestSilence / EventSimulator.SECOND + " s; " + problems());
    } else {
      run.reporter().violated(property, faults,
          "the service has not continued within " + MAX / EventSimulator.SECOND + " s: active is "
              + text(eras.active()) + ", next are "
              + eras.coming().stream().map(ServiceCheck::text).toList() + "; " + problems());
    }
    return false;
  }

  private boolean continues() {
    long end = simulator.now() + MAX;
    int needed = VariantTraits.of(run.variant()).hasWitnesses() ? FILL_A_WITNESS : 0;
    int steady = 0;
    long answeredAt = simulator.now();
    longestSilence = 0;
    long first = run.workload().acknowledged();
    while (simulator.now() < end && simulator.violations().isEmpty()) {
      long before = run.workload().acknowledged();
      runUntil(EventSimulator.SECOND, () -> false, before - first < needed ? BURST : 1);
      long now = run.workload().acknowledged();
      steady = now > before ? steady + 1 : 0;
      answeredAt = now > before ? simulator.now() : answeredAt;
      longestSilence = Math.max(longestSilence, simulator.now() - answeredAt);
      if (steady >= STEADY_SECONDS && now - first >= needed && !run.eras().isPending()) {
        return true;
      }
    }
    return false;
  }

  /** A witness confirms only a store that has once reached it, as {@code status} says. */
  private boolean lacksMark() {
    return unconfirmed().anyMatch(node -> run.eras().active().passive().stream()
        .anyMatch(witness -> !run.copies().isKnownTo(node.id(), witness.id())));
  }

  /** The acceptors that have restarted with their stores, and do not vote. */
  private Stream<SimulatedNode> unconfirmed() {
    return run.nodes().stream().filter(node -> node.up() && node.starts() > 1 && !node.votes()
        && run.eras().active().acceptors().contains(node.id())
        && !run.faults().budget().lost().contains(node.id()));
  }

  private static String text(Configuration configuration) {
    return configuration.quorum() + " of " + configuration.members().stream()
        .map(member -> member.id() + "=" + member.role().name().toLowerCase(Locale.ROOT)).toList();
  }

  private String problems() {
    return run.nodes().stream()
        .filter(node -> node.up() && run.eras().active().learners().contains(node.id()))
        .map(node -> node.id() + " reports " + node.process().problem().orElse("no problem"))
        .collect(Collectors.joining("; "));
  }
}
