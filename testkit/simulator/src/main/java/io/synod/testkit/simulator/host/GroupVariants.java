package io.synod.testkit.simulator.host;

import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Slot;
import io.synod.host.ReplicaPlan;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Shape;
import io.synod.serving.host.HostedVariant;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.node.SeededSettings;
import io.synod.testkit.simulator.run.ClusterBuilder;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The variants of a run, with drawn settings, as {@link HostedVariant} adapts them. */
final class GroupVariants {
  private static final int COPIES = 3;

  private final Map<String, Variant> variants = new TreeMap<>();

  GroupVariants(Variant master, List<Variant> ofGroups, SeededRandom random) {
    Stream.concat(ofGroups.stream(), Stream.of(master)).forEach(variant -> variants.computeIfAbsent(
        variant.name(), name -> hosted(SeededSettings.drawn(variant, COPIES, random))));
  }

  private static Variant hosted(Variant variant) {
    Variant hosted = variant.with(rules(variant).paced(variant.settings()));
    for (Map.Entry<Setting<?>, Object> fixed : HostedVariant.fixed(shape(variant)).entrySet()) {
      hosted = hosted.with(fixed.getKey(), fixed.getValue());
    }
    return hosted;
  }

  private static HostedVariant rules(Variant variant) {
    return new HostedVariant(variant.name(), Map.of(Slot.QUORUM, variant.quorum(),
        Slot.ELECTION, variant.election(), Slot.RECONFIG, variant.reconfig()));
  }

  /** With the usual number of copies, and one witness or three other passive acceptors. */
  static Shape shape(Variant variant) {
    VariantTraits traits = VariantTraits.of(variant);
    List<String> passives = !traits.hasPassive() ? List.of()
        : ClusterBuilder.initial(variant, traits.hasWitnesses() ? 2 : COPIES).passive().stream()
            .map(member -> Seat.of(member).toString()).toList();
    return rules(variant).shape(rules(variant).usualCopies(passives), passives);
  }

  Variant variant(Shape shape) {
    return variants.get(shape.variant());
  }

  /** Era 0 of a group, as that replica is told. */
  Configuration initial(ReplicaPlan plan) {
    return plan.initial(initial(
        plan.group().shape(), HostedVariant.placeholders(plan.group().founders().size())));
  }

  /** Era 0 of a group. */
  Configuration initial(GroupEntry group) {
    return initial(group.shape(), group.founders());
  }

  private Configuration initial(Shape shape, List<Copy> founders) {
    Variant variant = variant(shape);
    List<Member> members = Stream.concat(IntStream.range(0, founders.size())
        .mapToObj(i -> founders.get(i).seat(shape.roles().get(i))),
        shape.passives().stream().map(Seat::parse))
        .map(seat -> new Member(seat.id(), Incarnation.FIRST_STORE, seat.acceptor(), seat.role()))
        .toList();
    return new Configuration(
        members, variant.quorumSpec(), variant.consensus().mode());
  }
}
