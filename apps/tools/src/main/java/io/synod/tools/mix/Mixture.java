package io.synod.tools.mix;

import io.synod.api.host.GroupPlacement;
import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.quorum.Distances;
import io.synod.register.proposer.RegisterSettings;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.HostSimulations;
import io.synod.testkit.simulator.ModuleSwaps;
import io.synod.testkit.simulator.SimulatedProgram;
import io.synod.testkit.simulator.SimulatedSites;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantMarks;
import io.synod.testkit.simulator.Variants;
import io.synod.testkit.simulator.fault.FaultGroups;
import io.synod.testkit.simulator.host.HostOptions;
import io.synod.testkit.simulator.node.SeededTiming;
import io.synod.testkit.simulator.quorum.RandomQuorums;
import io.synod.testkit.simulator.quorum.RandomSites;
import io.synod.testkit.simulator.run.ClusterBuilder;
import io.synod.testkit.simulator.run.Finalizing;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import io.synod.tools.bank.BankProgram;
import io.synod.tools.bank.Flaw;
import io.synod.tools.mix.Feature.Dimension;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The features that one seed has drawn, and the run that has them. */
public final class Mixture {
  /** Several groups meet in transactions and in the journal; more only cost time. */
  private static final int GROUPS = 2;
  private static final int COPIES = 3;

  private final long seed;
  private final Set<Feature> features = EnumSet.noneOf(Feature.class);

  public Mixture(long seed) {
    this.seed = seed;
    SeededRandom random = stream("features");
    draw(Feature.HOSTS, random.chance(0.25));
    for (Dimension dimension : Dimension.values()) {
      boolean keepsOwn =
          dimension == Dimension.QUORUMS && has(Feature.VERTICAL_PAXOS) && random.nextBoolean();
      random.shuffled(dimension.features()).forEach(feature -> draw(feature, !keepsOwn));
    }
    draw(Feature.MEMBER_CHANGES, has(Feature.HOSTS) || random.chance(0.35));
    draw(Feature.STATE_ON_DISK, random.chance(0.35));
    draw(Feature.CONSUMER, random.chance(0.4));
    draw(Feature.TYPED, random.chance(0.7));
    EnumSet.range(Feature.TRANSACTIONS, Feature.UPGRADE)
        .forEach(use -> draw(use, has(Feature.TYPED) && random.nextBoolean()));
    EnumSet.range(Feature.SMALL_LIMITS, Feature.STRANGERS)
        .forEach(feature -> draw(feature, random.chance(0.8)));
    draw(Feature.CHAIN, stream("chain").chance(0.4));
    boolean places = has(Feature.HOSTS) && stream("placement").chance(0.6);
    EnumSet.of(Feature.EVERY_HOST, Feature.MANUAL_PLACEMENT)
        .forEach(kind -> draw(kind, places && stream(kind.label()).chance(0.8)));
    draw(Feature.FINALIZING, stream("finalizing").chance(0.4));
    draw(Feature.GOALS, has(Feature.MEMBER_CHANGES) && stream("goals").nextBoolean());
    draw(Feature.SWAPS, stream("swaps").chance(0.3));
    draw(Feature.TIMING, stream("timing").chance(0.15));
    draw(Feature.SITES, stream("sites").chance(0.6));
    if (has(Feature.SITES) && stream("rule").chance(0.6)
        && features.removeAll(Dimension.QUORUMS.features())) {
      features.add(Feature.SITE_RULE);
    }
  }

  private List<GroupPlacement> placements() {
    return stream("placements").shuffled(List.of(
        has(Feature.EVERY_HOST) ? GroupPlacement.EVERY_HOST : GroupPlacement.AUTOMATIC,
        has(Feature.MANUAL_PLACEMENT) ? GroupPlacement.MANUAL : GroupPlacement.AUTOMATIC));
  }

  /** Whether it tries the whole ranges of the timing keys, without faults. */
  private boolean isHealthy() {
    return has(Feature.TIMING) && !has(Feature.UPGRADE) && stream("healthy").nextInt(3) == 0;
  }

  private SeededRandom stream(String purpose) {
    return new EventSimulator(seed).stream("mix: " + purpose);
  }

  private void draw(Feature feature, boolean wanted) {
    if (wanted && features.stream().allMatch(had -> Conflicts.between(had, feature).isEmpty())) {
      features.add(feature);
    }
  }

  public boolean has(Feature feature) {
    return features.contains(feature);
  }

  private Optional<Feature> of(Dimension dimension) {
    return features.stream().filter(dimension.features()::contains).findFirst();
  }

  private int size() {
    return of(Dimension.SIZE).orElseThrow().ordinal() - Feature.SIZE_1.ordinal() + 1;
  }

  /** Of each log at first. */
  int members() {
    return !has(Feature.HOSTS) ? size() : has(Feature.VERTICAL_PAXOS) ? 2 : COPIES;
  }

  /** {@code log} gets the lines of hosts, and a trace shows their group {@code traced}. */
  public Simulation simulation(
      Variants variants, Flaw flaw, Optional<Consumer<String>> log, Optional<String> traced) {
    Variant variant =
        has(Feature.SWAPS) ? ModuleSwaps.in(variant(variants), seed) : variant(variants);
    if (has(Feature.TIMING)) {
      variant = isHealthy() ? SeededTiming.forHealthyRun(variant, stream("keys"))
          : SeededTiming.forFaults(variant, stream("keys"));
    }
    boolean changes = has(Feature.MEMBER_CHANGES);
    Simulation run = has(Feature.HOSTS)
        ? HostSimulations.of(new HostOptions(
            size(), GROUPS, List.of(variant), Alteration.NONE, log, traced, placements()))
            .seconds(8)
        : Simulation.of(variant).reconfigure(changes).seconds(changes ? 7 : 4)
            .load(2, has(Feature.TYPED) ? 150 : 60);
    run = SimulatedProgram.withGoals(run, has(Feature.GOALS));
    run = SimulatedProgram.withConsumer(run, has(Feature.CONSUMER))
        .stateOnDisk(has(Feature.STATE_ON_DISK)).nodes(size()).faults(faults()).seed(seed)
        .operator(true);
    return !has(Feature.TYPED) ? run : BankProgram.in(run, Stream.of(BankProgram.Use.values())
        .filter(use -> has(Feature.valueOf(use.name()))).collect(Collectors.toSet()), flaw);
  }

  /** Under all faults a cluster serves too seldom for its features to meet. So half have fewer. */
  private Set<FaultKind> faults() {
    if (isHealthy()) {
      return Set.of();
    }
    Set<FaultKind> kinds = EnumSet.allOf(FaultKind.class);
    if (stream("fewer faults").nextBoolean()) {
      kinds.removeIf(kind -> stream(kind.label()).nextInt(3) > 0);
    }
    kinds.removeAll(FaultGroups.ofOperator());
    FaultGroups.ofOperator().stream().filter(kind -> has(featureOf(kind))).forEach(kinds::add);
    return kinds;
  }

  private static Feature featureOf(FaultKind ofOperator) {
    return switch (ofOperator) {
      case SMALL_LIMITS, DAMAGED_REPLICA -> Feature.SMALL_LIMITS;
      case WRONG_DIRECTORY, WRONG_BACKUP, EMPTIED_FOUNDER -> Feature.STRANGERS;
      default -> Feature.OPERATOR;
    };
  }

  Variant variant(Variants variants) {
    Variant named = sites().in(variants.named(of(Dimension.VARIANT).orElseThrow().label()));
    Optional<String> quorums = has(Feature.SITE_RULE) ? Optional.of(rule(named))
        : of(Dimension.QUORUMS).map(family -> quorums(family, named));
    Optional<String> election = of(Dimension.ELECTION).map(Feature::label);
    Variant voting =
        quorums.map(spec -> variants.with(named, Slot.QUORUM.key(), spec)).orElse(named);
    Variant electing = election.map(name -> variants.electing(voting, name)).orElse(voting);
    Variant all = has(Feature.CHAIN)
        ? electing.with(RegisterSettings.PHASE2, RegisterSettings.CHAIN) : electing;
    String name = Stream.of(Optional.of(named.name()), election, quorums).flatMap(Optional::stream)
        .collect(Collectors.joining("+"));
    Settings settings = !has(Feature.FINALIZING) ? all.settings()
        : Finalizing.beginningAt(Finalizing.drawnLevel(stream("level")), all.settings());
    return new Variant(name, all.passive(), all.register(), all.consensus(), all.election(),
        all.broadcast(), all.quorum(), all.reconfig(), all.otherQuorums(),
        VariantMarks.marked(settings, has(Feature.ABD), true));
  }

  private SimulatedSites sites() {
    return !has(Feature.SITES) ? new SimulatedSites(List.of(), Distances.NONE)
        : has(Feature.HOSTS) ? SimulatedSites.OF_HOSTS : RandomSites.draw(stream("places"), size());
  }

  private String rule(Variant variant) {
    return RandomSites.rule(stream("quorums"),
        ClusterBuilder.initial(variant, members()).members().stream().map(Seat::of).toList());
  }

  private String quorums(Feature family, Variant variant) {
    List<NodeId> acceptors = ClusterBuilder.initial(variant, members()).acceptors();
    SeededRandom random = stream("quorums");
    return family == Feature.MAJORITY ? family.label()
        : Stream.generate(() -> RandomQuorums.draw(random, acceptors))
            .filter(spec -> spec.startsWith(family.label())).findFirst().orElseThrow();
  }

  /** The features that this run has not only drawn, but really used. */
  public Set<Feature> used(Simulation run, SimulationReport report) {
    Set<Feature> used = EnumSet.copyOf(features);
    used.removeIf(feature -> !switch (feature) {
      case SMALL_LIMITS, OPERATOR, STRANGERS -> FaultGroups.ofOperator().stream()
          .anyMatch(kind -> featureOf(kind) == feature && report.counts().containsKey(kind));
      case MEMBER_CHANGES -> report.reconfigurations() > 0;
      case STATE_ON_DISK, CONSUMER, TYPED, TRANSACTIONS, CACHES, WATCHES, UPGRADE, CHAIN,
          FINALIZING, GOALS, SWAPS, EVERY_HOST, MANUAL_PLACEMENT ->
          report.features().contains(feature.label());
      default -> report.commands() > 0 && (report.elections() > 0 || has(Feature.ABD));
    });
    if (run.scenario().nodes() != size()) {
      used.removeAll(Dimension.SIZE.features());
    }
    return used;
  }

  @Override
  public String toString() {
    return features.stream().map(Feature::label).collect(Collectors.joining(" "));
  }
}
