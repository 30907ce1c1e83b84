package io.synod.host;

import io.synod.api.format.Feature;
import io.synod.api.host.GroupId;
import io.synod.api.host.GroupPlacement;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.HostChange;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Slot;
import io.synod.host.Administration.NewGroup;
import io.synod.host.Administration.NewShape;
import io.synod.host.directory.Copy;
import io.synod.host.directory.Entries;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.HostChoice;
import io.synod.host.directory.HostEntry;
import io.synod.host.directory.Layout;
import io.synod.host.directory.Order;
import io.synod.host.directory.Placer;
import io.synod.host.directory.Shape;
import io.synod.host.replica.Condition;
import io.synod.node.SuccessorTokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Turns requests into orders for the placement service, by what this host knows now. Refuses with
 * an IllegalArgumentException.
 */
final class Orders {
  private final HostContext context;
  private final Entries entries;
  private final Supplier<Placer.Absences> hosts;
  private final HostPeers peers;
  private final GroupJudge judge;

  Orders(HostContext context, Entries entries, Supplier<Placer.Absences> hosts, HostPeers peers,
      GroupJudge judge) {
    this.context = context;
    this.entries = entries;
    this.hosts = hosts;
    this.peers = peers;
    this.judge = judge;
  }

  Order of(NewGroup group) {
    GroupSpec spec = group.spec();
    if (spec.placement() != GroupPlacement.AUTOMATIC) {
      requirePlacement();
    }
    Optional<GroupEntry> exists = entries.group(spec.name());
    int serving = (int) entries.hosts().stream()
        .filter(host -> host.duty() == HostEntry.Duty.SERVING).count();
    Shape shape = exists.flatMap(entry -> asked(entry, spec)).orElseGet(() ->
        spec.placement() == GroupPlacement.EVERY_HOST ? atEveryHost(group) : group.shapes().of(
            exists.map(entry -> entry.shape().roles().size()).orElse(Math.max(1, serving)),
            entries.has(Feature.STORED_VARIANTS)));
    List<NodeId> first = spec.hosts();
    List<NodeId> live = HostChoice.offered(entries, hosts.get(),
        group.restored() && first.isEmpty() ? List.of(context.self()) : first, shape);
    if (group.restored() && first.isEmpty() && shape.roles().size() == 1) {
      live = List.of(context.self()); // naming its only host would pin it there
    } else if (group.restored() && first.isEmpty()) {
      first = List.of(context.self());
    } else if (group.restored() && !first.get(0).equals(context.self())) {
      throw new IllegalArgumentException("a restored group begins at the host that has the backup,"
          + " so " + context.self() + " must be its first host");
    }
    Shape full = exists.isEmpty() && entries.has(Feature.GROWING_GROUPS)
        && spec.placement() == GroupPlacement.AUTOMATIC
        ? group.shapes().of(GroupSpec.MAX_COPIES, true) : shape;
    return new Order.Create(spec.name(), readable(full), first, live,
        group.token(), group.restored(), tokenFloor(group),
        full.roles().size() - shape.roles().size(), spec.placement(),
        !spec.hosts().isEmpty() && entries.has(Feature.GROUP_PLACEMENT));
  }

  /**
   * The first shape of a group at every host. It counts only usable hosts, because a new group
   * needs all its hosts once.
   */
  private Shape atEveryHost(NewGroup group) {
    Shape any = group.shapes().of(GroupSpec.MAX_COPIES, true);
    judge.requireAnySize(any);
    int able = new HostChoice(entries, entries.loads(), hosts.get().usable()).able(any);
    return any.resized(Math.max(1, Math.min(able, GroupSpec.MAX_COPIES)));
  }

  private void requirePlacement() {
    if (!entries.has(Feature.GROUP_PLACEMENT)) {
      throw new IllegalArgumentException(
          Feature.GROUP_PLACEMENT.refusal("placement by the application"));
    }
  }

  /** A program repeats its creation at each start, also when the group has been changed since. */
  private static Optional<Shape> asked(GroupEntry group, GroupSpec spec) {
    return Stream.of(group.shape(), group.founding())
        .filter(shape -> List.of(shape.variant(), shape.label()).contains(spec.variant())
            && shape.passives().equals(spec.passives())
            && (spec.copies() == 0 || spec.copies() == shape.roles().size()
                || spec.copies() == group.layout().copies().size()))
        .findFirst();
  }

  /**
   * A restored group needs no floor of fencing tokens, because its first snapshot has a floor in
   * every release.
   */
  private long tokenFloor(NewGroup group) {
    String name = group.spec().name();
    if (entries.has(Feature.TOKEN_FLOORS)) {
      return SuccessorTokens.at(context.clock().wallMillis());
    } else if (!group.restored() && entries.last(name).filter(GroupEntry::isDeleted).isPresent()) {
      throw new IllegalArgumentException(name + " would repeat the fencing tokens of the deleted"
          + " group of that name. " + Feature.TOKEN_FLOORS.refusal("Reusing a name")
          + ". Or restore a backup, or choose another name");
    }
    return 0;
  }

  private Shape readable(Shape shape) {
    if (shape.hasSites() && !entries.has(Feature.GROUP_SITES)) {
      throw new IllegalArgumentException(Feature.GROUP_SITES.refusal("a group with sites"));
    }
    return shape;
  }

  Order.Reshape of(NewShape wanted) {
    // An earlier release would refuse the stores of such a group.
    if (!registerOf(wanted.shape()).equals(registerOf(wanted.group().shape()))
        && !entries.has(Feature.REGISTER_SWAPS)) {
      throw new IllegalArgumentException(
          Feature.REGISTER_SWAPS.refusal("changing the register of a group"));
    }
    requirePlacementAllows(wanted);
    boolean ranks = entries.has(Feature.GROUP_PLACEMENT);
    List<NodeId> up = wanted.group().layout().all().stream().map(Copy::host).distinct()
        .filter(hosts.get().live()::contains).toList();
    return new Order.Reshape(wanted.group().id(), wanted.group().revisionNumber(),
        readable(wanted.shape()),
        HostChoice.offered(entries, hosts.get(), ranks ? up : keptFor(wanted, up), wanted.shape()),
        wanted.durable(), !ranks ? List.of()
            : new CopyFitness(entries, peers.liveness()).unfitHosts(wanted.group()));
  }

  private void requirePlacementAllows(NewShape wanted) {
    Layout layout = wanted.group().layout();
    String name = wanted.group().id().name();
    int more = wanted.shape().roles().size() - layout.copies().size();
    if (layout.placement() == GroupPlacement.EVERY_HOST && more != 0) {
      throw new IllegalArgumentException(name + " is at every host, so it keeps its "
          + layout.copies().size() + " replicas. Ask for that number, or change its placement");
    } else if (layout.placement() == GroupPlacement.EVERY_HOST) {
      judge.requireAnySize(wanted.shape());
    } else if (layout.placement() == GroupPlacement.MANUAL && more > 0) {
      throw new IllegalArgumentException("the application places " + name + ", so name the host of"
          + " each new replica with 'synod groups add-replica', or change its placement");
    }
  }

  /**
   * Below the level of {@link Order.Reshape#unfit}, the only way to avoid a sick host is to report
   * it as down.
   */
  private List<NodeId> keptFor(NewShape wanted, List<NodeId> up) {
    List<NodeId> sound = up.stream().filter(hosts.get().usable()::contains).toList();
    return sound.size() >= wanted.shape().roles().size() && !wanted.group().layout().moving()
        && judge.mayWork(wanted.group(), copy -> sound.contains(copy.host())) ? sound : up;
  }

  private static Optional<String> registerOf(Shape shape) {
    return shape.resolved().map(variant -> variant.ofReplicas().get(Slot.REGISTER.key()));
  }

  Order of(HostChange change) {
    if (change instanceof HostChange.Delete c) {
      return new Order.Delete(group(c.group()).id());
    } else if (change instanceof HostChange.Move c) {
      return move(c);
    } else if (change instanceof HostChange.AddReplica c) {
      return add(placedByHand(c.group()), c.host());
    } else if (change instanceof HostChange.RemoveReplica c) {
      return remove(placedByHand(c.group()), c.host());
    } else if (change instanceof HostChange.SetPlacement c) {
      return setPlacement(placeable(c.group()), c.placement());
    } else if (change instanceof HostChange.Lead c) {
      return lead(c);
    } else if (change instanceof HostChange.Unpin c) {
      return new Order.Unpin(group(c.group()).id(), group(c.group()).version());
    } else if (change instanceof HostChange.Drain c) {
      return assign(c.host(), HostEntry.Duty.DRAINING);
    } else if (change instanceof HostChange.Resume c) {
      return assign(c.host(), HostEntry.Duty.SERVING);
    }
    NodeId host = ((HostChange.Remove) change).host();
    if (hosts.get().live().contains(host)) {
      throw new IllegalArgumentException(host + " still runs: drain it, and stop it");
    }
    return assign(host, HostEntry.Duty.REMOVED);
  }

  private Order move(HostChange.Move move) {
    GroupEntry group = group(move.group());
    List<NodeId> wanted = new ArrayList<>(group.layout().hosts());
    int position = wanted.indexOf(move.from());
    if (position < 0 || !move.to().equals(move.from()) && wanted.contains(move.to())) {
      throw new IllegalArgumentException("no replica of " + move.group() + " can move from "
          + move.from() + " to " + move.to() + ": its hosts are " + wanted);
    }
    new HostChoice(entries, entries.loads(), hosts.get().live()).require(move.to(), group.shape());
    requireSound(move.to(), "a replica of " + move.group());
    wanted.set(position, move.to());
    return new Order.Place(group.id(), group.version(), wanted, position, group.layout().leader(),
        !group.isMaster() && !move.to().equals(move.from()));
  }

  private GroupEntry placeable(String name) {
    requirePlacement();
    if (group(name).isMaster()) {
      throw new IllegalArgumentException(
          "the placement service places itself. Move its replicas with 'synod groups move'");
    }
    return resolved(name);
  }

  /** The entry of that group; refuses one that has not stored its variant yet. */
  GroupEntry resolved(String name) {
    return Optional.of(group(name)).filter(group -> group.shape().resolved().isPresent())
        .orElseThrow(() -> new IllegalArgumentException(name + " has not told the placement service"
            + " yet what it runs, for which it needs a leader. Send it a request, and try again"));
  }

  private GroupEntry placedByHand(String name) {
    GroupEntry group = placeable(name);
    if (group.layout().placement() == GroupPlacement.EVERY_HOST) {
      throw new IllegalArgumentException(name + " is at every host. Drain or resume the host, or"
          + " first make its placement manual with 'synod groups place'");
    }
    return group;
  }

  private Order add(GroupEntry group, NodeId host) {
    List<NodeId> wanted = new ArrayList<>(group.layout().hosts());
    if (!wanted.contains(host)) {
      if (wanted.size() == GroupSpec.MAX_COPIES) {
        throw new IllegalArgumentException("a group has at most " + GroupSpec.MAX_COPIES
            + " replicas. Remove one of " + wanted + " first");
      }
      wanted.add(host);
      judge.requireSize(group.shape(), wanted.size());
      new HostChoice(entries, entries.loads(), hosts.get().live()).require(host, group.shape());
      requireSound(host, "a replica of " + group.id().name());
    }
    return Order.Place.at(group, wanted, GroupPlacement.MANUAL, false);
  }

  private Order remove(GroupEntry group, NodeId host) {
    if (entries.host(host).isEmpty() && !entries.isRemoved(host)) {
      throw HostChoice.unknown(host, entries);
    }
    List<Copy> rest = group.layout().copies().stream().filter(c -> !c.host().equals(host)).toList();
    List<NodeId> wanted = rest.stream().map(Copy::host).toList();
    if (rest.isEmpty()) {
      throw new IllegalArgumentException(host + " has the only replica of " + group.id().name()
          + ". Add another one first, or delete the group");
    } else if (rest.size() < group.layout().copies().size()) {
      judge.requireSize(group.shape(), rest.size());
      if (!judge.mayWork(group.withOnly(rest),
          copy -> hosts.get().live().contains(copy.host()) && entries.exists(copy))) {
        throw new IllegalArgumentException(group.id().name() + " would have no quorum without "
            + host + ". Start the hosts " + wanted + ", or remove the replicas that are down");
      }
    }
    return Order.Place.at(group, wanted, GroupPlacement.MANUAL, false);
  }

  private Order setPlacement(GroupEntry group, GroupPlacement placement) {
    if (placement == GroupPlacement.EVERY_HOST) {
      judge.requireAnySize(group.shape());
    }
    return Order.Place.at(group, group.layout().hosts(), placement, false);
  }

  private Order lead(HostChange.Lead lead) {
    GroupEntry group = group(lead.group());
    List<NodeId> all = group.layout().hosts();
    List<NodeId> able = all.stream()
        .filter(host -> group.shape().roles().get(all.indexOf(host)).leads()
            && hosts.get().live().contains(host)
            && entries.host(host).filter(its -> its.duty() == HostEntry.Duty.SERVING).isPresent())
        .toList();
    if (!able.contains(lead.host())) {
      throw new IllegalArgumentException(lead.host() + " cannot lead " + lead.group() + ": that"
          + " needs a host that is up and not drained, with a replica that is no auxiliary. Name"
          + " one of " + able + ", or move a replica first");
    }
    requireSound(lead.host(), "the leadership of " + lead.group());
    return new Order.Place(
        group.id(), group.version(), all, -1, all.indexOf(lead.host()), !group.isMaster());
  }

  private void requireSound(NodeId host, String what) {
    Condition condition = peers.liveness().conditionOf(host);
    if (condition.isSick()) {
      throw new IllegalArgumentException(host + " cannot take " + what + " now. Name another host,"
          + " or remove the cause. It says: " + condition.text());
    }
  }

  private Order assign(NodeId name, HostEntry.Duty duty) {
    HostEntry host = entries.host(name).orElseThrow(() -> HostChoice.unknown(name, entries));
    return new Order.Assign(name, host.version(), duty);
  }

  GroupEntry group(String name) {
    return entries.group(GroupId.checkedName(name))
        .orElseThrow(() -> new IllegalArgumentException(entries.last(name).isPresent()
            ? "the group " + name + " is deleted" : "no group is named " + name));
  }
}
