package io.synod.testkit.simulator.fault;

import io.synod.replication.limits.ReplicationSettings;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.SimulationOptions;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.node.SeededSettings;
import io.synod.testkit.simulator.quorum.OwnQuorums;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The kinds of faults that a seed turns on. It is drawn first, because settings depend on it. */
public final class FaultChoice {
  /** Who allows no more kinds than this wants each of them. More would hide each other. */
  private static final int FEW = 8;
  /** Each procedure or mistake of the operator takes about as long as a short run. */
  private static final int PROCEDURE_ONE_IN = 7;
  /** Such clocks exempt leases and log time from their oracles, so few seeds have them. */
  private static final int CLOCK_BEYOND_ONE_IN = 20;

  private final EventSimulator simulator;
  private final SimulationOptions options;
  private final SeededRandom random;
  private final SeededRandom ofPassives;
  private final Set<FaultKind> on = EnumSet.noneOf(FaultKind.class);
  private final Map<FaultKind, String> impossible = new EnumMap<>(FaultKind.class);

  /**
   * Draws among the kinds that the options allow.
   *
   * @param obstacle why a kind cannot apply to the subject; empty if it can
   * @param exclusive the kinds of which a run has at most one
   */
  public FaultChoice(EventSimulator simulator, SimulationOptions options,
      Function<FaultKind, Optional<String>> obstacle, Set<FaultKind> exclusive) {
    this.simulator = simulator;
    this.options = options;
    this.random = simulator.stream("faults");
    this.ofPassives = simulator.stream("faults of passive acceptors");
    options.faults().forEach(kind -> obstacle.apply(kind).or(() -> notRequested(kind))
        .ifPresent(why -> impossible.put(kind, why)));
    for (FaultKind kind : FaultKind.values()) {
      if (!exclusive.contains(kind) && (isDrawn(kind) || hasFew()) && isPossible(kind)) {
        on.add(kind);
      }
    }
    oneOf(exclusive).ifPresent(on::add);
  }

  private Optional<String> notRequested(FaultKind kind) {
    return FaultGroups.ofOperator().contains(kind) && !options.operator() && !hasFew()
        ? Optional.of("the run has no operator; add --operator") : Optional.empty();
  }

  /** A kind that is appended to the enum has its own stream, so that it moves no other draw. */
  private boolean isDrawn(FaultKind kind) {
    if (kind == FaultKind.LEASE_CUT) {
      return simulator.stream("cuts leases").nextBoolean();
    } else if (kind == FaultKind.CLOCK_BEYOND) {
      random.nextBoolean(); // its place among the draws of the other kinds
      return Math.floorMod(options.seed() + 1, CLOCK_BEYOND_ONE_IN) == 0;
    } else if (kind == FaultKind.DAMAGED_REPLICA) { // small limits let hosts unload
      return on.contains(FaultKind.SMALL_LIMITS);
    } else if (kind != FaultKind.SMALL_LIMITS && kind != FaultKind.SICK_HOST
        && FaultGroups.ofOperator().contains(kind)) {
      return simulator.stream(kind.label()).nextInt(PROCEDURE_ONE_IN) == 0;
    } else if (kind == FaultKind.FAILING_SNAPSHOT || kind.compareTo(FaultKind.CLOCK_SET) >= 0) {
      return simulator.stream(kind.label()).nextBoolean();
    }
    return (FaultGroups.ofPassives().contains(kind) ? ofPassives : random).nextBoolean();
  }

  private boolean isPossible(FaultKind kind) {
    return options.faults().contains(kind) && !impossible.containsKey(kind);
  }

  /**
   * The kind stays the same if others are no longer allowed. Every run has one if the variant
   * changes its members to survive failures, and otherwise every second run.
   */
  private Optional<FaultKind> oneOf(Set<FaultKind> kinds) {
    SeededRandom draws = simulator.stream("lasting fault");
    boolean wanted = draws.nextBoolean() || VariantTraits.of(options.variant()).mayHaveOneLeft();
    return draws.shuffled(kinds).stream().filter(kind -> (wanted || hasFew()) && isPossible(kind))
        .findFirst();
  }

  private boolean hasFew() {
    return options.faults().size() <= FEW;
  }

  /** Whether the run brings that kind about if chance does not. This is its single fault 0. */
  boolean insistsOn(FaultKind kind) {
    return hasFew() && on.contains(kind) && options.injects(kind.label() + ".0");
  }

  /** The variant with the settings that these faults need. */
  public Variant prepared(Variant given) {
    Variant variant = OwnQuorums.installed(on.contains(FaultKind.SMALL_LIMITS)
        ? SeededSettings.forSmallLimits(given, simulator.stream("small limits")) : given);
    return insistsOn(FaultKind.CRASH_AT_SNAPSHOT) || insistsOn(FaultKind.FAILING_SNAPSHOT)
        ? SeededSettings.unlessGiven(variant, ReplicationSettings.SNAPSHOT_EVERY_BYTES, 4096L)
        : variant;
  }

  public Set<FaultKind> on() {
    return Collections.unmodifiableSet(on);
  }

  /** The allowed kinds that cannot apply, each with the reason. */
  public Map<FaultKind, String> impossible() {
    return Collections.unmodifiableMap(impossible);
  }

  SimulationOptions options() {
    return options;
  }

  SeededRandom random() {
    return random;
  }
}
