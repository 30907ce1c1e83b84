package io.synod.testkit.simulator.host;

import io.synod.api.host.GroupPlacement;
import io.synod.host.directory.GroupEntry;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantTraits;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What a run of hosts has besides the options of every run.
 *
 * @param hosts at the start; one more joins during the run
 * @param variants the groups take them in turn
 * @param alteration of each replica, and as a {@link HostAlteration} of each host
 * @param log gets a line for each fault, each request of the operator, and what hosts log
 * @param traced the group that a trace shows; by default the one that fails, or else the first
 * @param placements the groups take them in turn, if their variant allows it
 */
public record HostOptions(
    int hosts, int groups, List<Variant> variants, Alteration alteration,
    Optional<Consumer<String>> log, Optional<String> traced, List<GroupPlacement> placements) {
  /** The variants of the groups, unless others are given. */
  public static final String USUAL_VARIANTS = "multi-paxos,vertical-paxos,cheap-paxos,paxos";

  public static final int USUAL_GROUPS = 4;
  private static final int LEAST_HOSTS = 3;
  private static final int MAX_HOSTS = 100;
  private static final int MAX_GROUPS = 1_000;

  /** Refuses what cannot be simulated with an IllegalArgumentException. */
  public HostOptions {
    variants = List.copyOf(variants);
    placements = List.copyOf(placements);
    if (hosts < LEAST_HOSTS || hosts > MAX_HOSTS || groups < 1 || groups > MAX_GROUPS) {
      throw new IllegalArgumentException("a simulation has " + LEAST_HOSTS + " to " + MAX_HOSTS
          + " hosts and 1 to " + MAX_GROUPS + " groups, not " + hosts + " and " + groups);
    }
    if (traced.filter(name -> !name.equals(GroupEntry.MASTER.name())
        && IntStream.range(0, groups).mapToObj(HostOperator::name).noneMatch(name::equals))
        .isPresent()) {
      throw new IllegalArgumentException("there is no group " + traced.get() + ": name one of g1"
          + " to g" + groups + ", or " + GroupEntry.MASTER.name());
    }
    for (Variant variant : variants) {
      VariantTraits traits = VariantTraits.of(variant);
      if (traits.sharesMemory() || !variant.register().stable()
          || variant.election().fixedLeader(variant.settings()).isPresent()) {
        throw new IllegalArgumentException("simulated hosts cannot run " + variant.name()
            + ": their groups need a log, an election, and votes that survive a restart");
      }
    }
  }

  /** The placement service places all groups. */
  public HostOptions(int hosts, int groups, List<Variant> variants, Alteration alteration,
      Optional<Consumer<String>> log, Optional<String> traced) {
    this(hosts, groups, variants, alteration, log, traced, List.of(GroupPlacement.AUTOMATIC));
  }

  public HostOptions(int hosts, int groups, List<Variant> variants, Alteration alteration,
      Optional<Consumer<String>> log) {
    this(hosts, groups, variants, alteration, log, Optional.empty());
  }

  public List<String> groupNames() {
    return IntStream.range(0, groups).mapToObj(HostOperator::name).toList();
  }

  public HostOptions withHosts(int other) {
    return new HostOptions(other, groups, variants, alteration, log, traced, placements);
  }

  public HostOptions withPlacements(List<GroupPlacement> others) {
    return new HostOptions(hosts, groups, variants, alteration, log, traced, others);
  }

  HostOptions with(UnaryOperator<Variant> change) {
    return new HostOptions(
        hosts, groups, variants.stream().map(change).toList(), alteration, log, traced, placements);
  }

  HostOptions withoutLog() {
    return new HostOptions(
        hosts, groups, variants, alteration, Optional.empty(), traced, placements);
  }

  /** The names of the variants, as for {@code --variant}. */
  String name() {
    return variants.stream().map(Variant::name).collect(Collectors.joining(","));
  }
}
