package io.synod.testkit.simulator.host;

import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.broadcast.BroadcastSettings;
import io.synod.election.lease.LeaseElectionPlugin;
import io.synod.election.omega.OmegaPlugin;
import io.synod.host.ReplicaPlan;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Shape;
import io.synod.reconfig.master.MasterSettings;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.node.SeededSettings;
import io.synod.testkit.simulator.world.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The variants of a run as hosts configure them: what {@code GroupConfigs} is in the runtime. */
final class GroupShapes {
  private static final Duration HEARTBEAT = Duration.ofMillis(400);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration TIMEOUT_MAX = Duration.ofSeconds(4);
  private static final int COPIES = 3;

  private final Map<String, Variant> variants = new TreeMap<>();

  GroupShapes(Variant master, List<Variant> ofGroups, SeededRandom random) {
    Stream.concat(ofGroups.stream(), Stream.of(master)).forEach(variant -> variants.computeIfAbsent(
        variant.name(), name -> hosted(SeededSettings.drawn(variant, COPIES, random))));
  }

  private static Variant hosted(Variant variant) {
    Variant hosted = SeededSettings.unlessGiven(variant, BroadcastSettings.PROGRESS, HEARTBEAT)
        .with(ReplicationSettings.NEW_INCARNATION, true)
        .with(MasterSettings.SERVERS, isMastered(variant) ? "hosts:1" : "");
    return variant.election().name().equals(LeaseElectionPlugin.NAME) ? hosted
        : hosted.with(OmegaPlugin.HEARTBEAT, HEARTBEAT).with(OmegaPlugin.TIMEOUT, TIMEOUT)
            .with(OmegaPlugin.TIMEOUT_MAX, TIMEOUT_MAX);
  }

  private static boolean isMastered(Variant variant) {
    return VariantTraits.of(variant).authority() == Authority.MASTER;
  }

  /** With the usual number of copies. */
  static Shape shape(Variant variant) {
    List<Role> roles = new ArrayList<>(List.of(Role.ACCEPTOR, Role.ACCEPTOR));
    if (!isMastered(variant)) {
      roles.add(VariantTraits.of(variant).hasAuxiliaries() ? Role.AUXILIARY : Role.ACCEPTOR);
    }
    return new Shape(variant.name(), roles, List.of(), isMastered(variant));
  }

  Variant variant(Shape shape) {
    return variants.get(shape.variant());
  }

  /** Era 0 of a group, as that replica is told. */
  Configuration initial(ReplicaPlan plan) {
    return plan.initial(initial(plan.group().shape(), IntStream
        .rangeClosed(1, plan.group().founders().size())
        .mapToObj(i -> new Copy(i, NodeId.of("copy"), Copy.ANY_STORE)).toList()));
  }

  /** Era 0 of a group. */
  Configuration initial(GroupEntry group) {
    return initial(group.shape(), group.founders());
  }

  private Configuration initial(Shape shape, List<Copy> founders) {
    Variant variant = variant(shape);
    List<Member> members = IntStream.range(0, founders.size())
        .mapToObj(i -> founders.get(i).seat(shape.roles().get(i)))
        .map(seat -> new Member(seat.id(), Incarnation.FIRST_STORE, seat.acceptor(), seat.role()))
        .toList();
    return new Configuration(
        members, variant.quorumSpec(), variant.consensus().mode());
  }
}
