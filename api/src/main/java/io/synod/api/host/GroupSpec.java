package io.synod.api.host;

import io.synod.api.Internal;
import io.synod.api.MayGrow;
import io.synod.api.model.NodeId;
import java.util.List;
import java.util.Objects;

/**
 * What a new group should be. Begin with {@link #named}.
 *
 * <p>Later releases may add components.
 *
 * @param variant as for {@code synod.variant}; the asked host resolves it, and the master stores
 *     the result
 * @param copies the number of hosts with a replica, 1 to 9; 0 for the usual number of the variant:
 *     two for {@code vertical-paxos}, otherwise three, to which a group grows if the cluster has
 *     fewer hosts at first
 * @param hosts where the copies must be; empty if the master may choose, and balance them
 * @param passives acceptors that are no processes, each as in {@code synod.members}
 * @param placement who chooses its hosts after the creation
 */
@MayGrow
public record GroupSpec(String name, String variant, int copies, List<NodeId> hosts,
    List<String> passives, GroupPlacement placement) {
  /** The largest number of copies, and of passive acceptors. */
  public static final int MAX_COPIES = 9;

  /**
   * Refuses wrong values with an IllegalArgumentException.
   *
   * @hidden
   */
  @Internal
  public GroupSpec {
    Objects.requireNonNull(variant, "variant");
    Objects.requireNonNull(placement, "placement");
    hosts = List.copyOf(hosts);
    passives = List.copyOf(passives);
    if (GroupId.checkedName(name).startsWith("synod.")) {
      throw new IllegalArgumentException("names that begin with 'synod.' are reserved");
    } else if (copies < 0 || copies > MAX_COPIES || passives.size() > MAX_COPIES) {
      throw new IllegalArgumentException("a group has 1 to " + MAX_COPIES + " replicas, and at most"
          + " as many passive acceptors; not " + copies + " and " + passives.size());
    } else if (!hosts.isEmpty() && hosts.stream().distinct().count() != copies
        || hosts.size() > copies) {
      throw new IllegalArgumentException(copies + " replicas need as many different hosts, not "
          + hosts);
    } else if (placement == GroupPlacement.EVERY_HOST && copies > 0) {
      throw new IllegalArgumentException(
          "a group at every host has no fixed hosts or number of replicas: leave them out");
    }
  }

  /** With {@link GroupPlacement#AUTOMATIC}. Wrong values cause an IllegalArgumentException. */
  public GroupSpec(
      String name, String variant, int copies, List<NodeId> hosts, List<String> passives) {
    this(name, variant, copies, hosts, passives, GroupPlacement.AUTOMATIC);
  }

  /** A group of {@code multi-paxos} that the master places. */
  public static GroupSpec named(String name) {
    return new GroupSpec(name, "multi-paxos", 0, List.of(), List.of());
  }

  /** The same with another variant. */
  public GroupSpec variant(String other) {
    return new GroupSpec(name, other, copies, hosts, passives, placement);
  }

  /** The same with so many copies. */
  public GroupSpec copies(int number) {
    return new GroupSpec(name, variant, number, hosts, passives, placement);
  }

  /** The same with a copy at each of these hosts. The first one is the preferred leader. */
  public GroupSpec on(List<NodeId> chosen) {
    return new GroupSpec(name, variant, chosen.size(), chosen, passives, placement);
  }

  /** The same with these passive acceptors, which no other group may use. */
  public GroupSpec passives(List<String> members) {
    return new GroupSpec(name, variant, copies, hosts, members, placement);
  }

  /** The same with that placement. */
  public GroupSpec placement(GroupPlacement kind) {
    return new GroupSpec(name, variant, copies, hosts, passives, kind);
  }
}
