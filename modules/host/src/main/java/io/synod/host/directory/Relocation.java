package io.synod.host.directory;

import io.synod.api.format.Feature;
import io.synod.api.host.GroupPlacement;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Makes the entry of a group with other hosts or another leader. A host keeps the replica that it
 * has, also one that is leaving, if the level allows that. Used once.
 */
final class Relocation {
  private final Entries entries;
  private final GroupEntry group;
  private final Layout old;
  private final Order.Place order;
  private final List<NodeId> hosts;

  Relocation(Entries entries, GroupEntry group, Order.Place order) {
    this.entries = entries;
    this.group = group;
    this.old = group.layout();
    this.order = order;
    this.hosts = order.hosts();
  }

  /** Refuses with an IllegalArgumentException, before it calls {@code newCopy}. */
  GroupEntry entry(Function<NodeId, Copy> newCopy) {
    Shape shape = shape();
    List<Optional<Copy>> kept =
        IntStream.range(0, hosts.size()).mapToObj(i -> kept(shape, i)).toList();
    HostChoice choice = new HostChoice(entries, entries.loads(), hosts);
    IntStream.range(0, hosts.size()).filter(i -> kept.get(i).filter(this::stays).isEmpty())
        .forEach(i -> choice.requireSite(known(hosts.get(i)), shape, i));
    List<Copy> copies = IntStream.range(0, hosts.size())
        .mapToObj(i -> kept.get(i).orElseGet(() -> newCopy.apply(hosts.get(i)))).toList();
    boolean isSame = copies.equals(old.copies()) && shape.equals(group.shape());
    Layout layout = (isSame ? old.ledBy(order.leader()) : old.movingTo(copies, order.leader(),
            copy -> entries.has(Feature.GROUP_PLACEMENT) && group.mayReturn(copy)))
        .placed(order.placement().orElse(old.placement()),
            order.pins() || order.placement().isEmpty() && old.pinned());
    // A plain move has a new replica, which tells its target from all earlier ones.
    return isSame || shape.equals(group.shape()) && !old.all().containsAll(copies)
        ? group.with(entries.next(), layout)
        : group.revised(entries.next(), shape, layout,
            group.revision().map(Revision::outdated).orElse(List.of()));
  }

  private Shape shape() {
    Shape now = group.shape();
    boolean resizes = order.placement().filter(kind -> kind != GroupPlacement.AUTOMATIC).isPresent()
        && hosts.size() != now.roles().size() && now.resolved().isPresent();
    Shape shape = resizes ? now.resized(hosts.size()) : now;
    List<Role> roles = shape.roles();
    if (!resizes && hosts.size() < old.copies().size() || hosts.size() > roles.size()
        || hosts.stream().distinct().count() < hosts.size()
        || order.leader() < 0 || order.leader() >= hosts.size()
        || !roles.get(order.leader()).leads()
        || order.placement().isPresent() && (group.isMaster()
            || !now.isUniform() && !hosts.equals(old.hosts()))) {
      throw new IllegalArgumentException(
          "the group " + group.id().name() + " cannot have its copies at " + hosts);
    }
    return shape;
  }

  private Optional<Copy> kept(Shape shape, int position) {
    NodeId host = hosts.get(position);
    int before = old.hosts().indexOf(host);
    if (before >= 0) {
      return Optional.of(old.copies().get(before)).filter(
          any -> order.placement().isPresent() || before == position && before != order.renewed());
    }
    return old.spares().filter(copy -> copy.host().equals(host) && entries.exists(copy)
        && shape.roles().get(position) == shape.roles().get(0)).findFirst();
  }

  private boolean stays(Copy copy) {
    return old.copies().contains(copy);
  }

  private NodeId known(NodeId host) {
    return entries.host(host).orElseThrow(() -> HostChoice.unknown(host, entries)).name();
  }
}
