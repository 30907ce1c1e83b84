package io.synod.testkit.simulator.host;

import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Slot;
import io.synod.broadcast.BroadcastSettings;
import io.synod.election.omega.OmegaPlugin;
import io.synod.host.ShapeRules;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.ResolvedVariant;
import io.synod.host.directory.Shape;
import io.synod.serving.host.HostedVariant;
import io.synod.testkit.simulator.SimulatedSites;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.node.SeededSettings;
import io.synod.testkit.simulator.run.ClusterBuilder;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The variants of a run, with drawn settings, as {@link HostedVariant} adapts them. */
final class GroupVariants {
  private static final int COPIES = 3;
  /** What a group takes from another variant besides plugins. It keeps its drawn limits. */
  private static final List<Setting<?>> OF_REPLICAS =
      List.of(OmegaPlugin.CONFIRM, BroadcastSettings.WINDOW, BroadcastSettings.FORCED_DELIVERY);

  private final Map<String, Variant> variants = new TreeMap<>();

  GroupVariants(Variant master, List<Variant> ofGroups, SeededRandom random) {
    Stream.concat(ofGroups.stream(), Stream.of(master)).forEach(variant -> variants.computeIfAbsent(
        variant.name(), name -> hosted(SeededSettings.drawn(variant, COPIES, random))));
  }

  private static Variant hosted(Variant variant) {
    Variant hosted = variant.with(HostedVariant.paced(variant.election(), variant.settings()));
    for (Map.Entry<Setting<?>, Object> fixed : HostedVariant.fixed(shape(variant)).entrySet()) {
      hosted = hosted.with(fixed.getKey(), fixed.getValue());
    }
    return hosted;
  }

  private static HostedVariant rules(Variant variant) {
    return new HostedVariant(variant.name(), Map.of(Slot.RECONFIG, variant.reconfig()),
        VariantTraits.of(variant).hasAuxiliaries());
  }

  /** With the usual number of copies, and one witness or three other passive acceptors. */
  static Shape shape(Variant variant) {
    VariantTraits traits = VariantTraits.of(variant);
    List<String> passives = !traits.hasPassive() ? List.of()
        : ClusterBuilder.initial(variant, traits.hasWitnesses() ? 2 : COPIES).passive().stream()
            .map(member -> Seat.of(member).toString()).toList();
    return shape(variant, rules(variant).usualCopies(passives), passives, variant.quorumSpec());
  }

  static Shape shape(Variant variant, int copies, List<String> passives, String quorum) {
    SimulatedSites sites = SimulatedSites.of(variant);
    return rules(variant).shape(copies, passives).with(resolved(variant, quorum)).in(
        IntStream.range(0, sites.isEmpty() ? 0 : copies).mapToObj(sites::at).toList());
  }

  /** The keys only tell variants apart: the simulator finds the plugins by the name. */
  private static ResolvedVariant resolved(Variant variant, String quorum) {
    SortedMap<String, String> keys = new TreeMap<>();
    keys.put(Slot.ELECTION.key(), variant.election().name());
    keys.put(Slot.BROADCAST.key(), variant.broadcast().name());
    OF_REPLICAS.stream().filter(variant.settings()::has)
        .forEach(key -> keys.put(key.key(), variant.settings().get(key).toString()));
    return new ResolvedVariant(
        variant.name() + (quorum.equals(variant.quorumSpec()) ? "" : "+" + quorum), quorum,
        variant.consensus().mode(), new TreeMap<>(), keys);
  }

  /** What a replica that has started with that shape runs in this era. */
  ResolvedVariant running(Shape shape, Configuration era) {
    return shape.resolved().orElseGet(() -> resolved(variant(shape), era.quorum()));
  }

  Optional<ShapeRules> rulesOf(Shape shape) {
    Variant variant = variant(shape);
    return Optional.of(new ShapeRules(VariantTraits.of(variant).rules(),
        shape.resolved().map(ResolvedVariant::quorum).orElseGet(variant::quorumSpec),
        variant.consensus().mode()));
  }

  Variant variant(Shape shape) {
    return variants.get(shape.variant());
  }

  /** For a replica with that shape, in a group that was founded with the other. */
  Variant variant(Shape founding, Shape shape) {
    Variant other = variant(shape);
    Variant mixed = variant(founding);
    if (founding.variant().equals(shape.variant())) {
      return mixed;
    }
    for (Setting<?> key : OF_REPLICAS) {
      mixed = mixed.with(key, other.settings().get(key));
    }
    return mixed.with(other.election()).with(other.broadcast()).with(other.consensus())
        .with(other.register()).with(HostedVariant.paced(other.election(), mixed.settings()));
  }

  /** Era 0 of a group. */
  Configuration initial(GroupEntry group) {
    return rulesOf(group.founding()).orElseThrow().of(group.founding(), group.founders());
  }
}
