package io.synod.testkit.simulator.run;

import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.transport.PeerAddress;
import io.synod.testkit.simulator.SimulatedSites;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.disk.DiskFaults;
import io.synod.testkit.simulator.disk.SimulatedDisk;
import io.synod.testkit.simulator.network.NetworkFaults;
import io.synod.testkit.simulator.network.SimulatedNetwork;
import io.synod.testkit.simulator.node.ClusterSpec;
import io.synod.testkit.simulator.node.SimulatedNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/** Creates the nodes of a simulated cluster: one network, and a disk for each node. */
public final class ClusterBuilder {
  private ClusterBuilder() {}

  /** n1, n2, … */
  public static List<NodeId> ids(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> NodeId.of("n" + i)).toList();
  }

  /** The passive acceptor with that number, of the kind that the variant uses. */
  static Seat passive(Variant variant, String number) {
    String place = variant.passive().equals("jdbc") ? ":simulated:" : ":///";
    return Seat.parse("d" + number + "@" + variant.passive() + place + number);
  }

  /** All nodes as main acceptors, and as many witnesses as can be needed at once. */
  static List<Seat> withWitnesses(Variant variant, Collection<NodeId> nodes) {
    List<Seat> seats = new ArrayList<>();
    for (NodeId id : nodes) {
      if (!seats.isEmpty()) {
        seats.add(passive(variant, Integer.toString(seats.size())).as(Role.AUXILIARY));
      }
      seats.add(Seat.of(id, new PeerAddress(id.name(), 1)));
    }
    return seats;
  }

  /** Era 0 of a cluster with that many nodes. */
  public static Configuration initial(Variant variant, int count) {
    if (VariantTraits.of(variant).hasWitnesses()) {
      return initial(variant, withWitnesses(variant, ids(count)));
    }
    int mainAcceptors = VariantTraits.of(variant).hasAuxiliaries() ? count / 2 + 1 : count;
    List<Seat> seats = new ArrayList<>();
    for (NodeId id : ids(count)) {
      Seat seat = Seat.of(id, new PeerAddress(id.name(), 1));
      seats.add(VariantTraits.of(variant).hasPassive() ? seat.as(Role.PROPOSER)
          : seats.size() < mainAcceptors ? seat : seat.as(Role.AUXILIARY));
      if (VariantTraits.of(variant).hasPassive()) {
        seats.add(passive(variant, id.name().substring(1)));
      }
    }
    return initial(variant, seats);
  }

  /** Era 0 with these members. */
  public static Configuration initial(Variant variant, List<Seat> seats) {
    List<Member> members = seats.stream().map(SimulatedSites.of(variant)::place).map(seat ->
        new Member(seat.id(), Incarnation.FIRST_STORE, seat.acceptor(), seat.role())).toList();
    return new Configuration(
        members, variant.quorumSpec(), variant.consensus().mode());
  }

  /** Adds all nodes without starting them. */
  public static SimulatedNetwork of(
      ClusterSpec spec, NetworkFaults faults, DiskFaults disks, List<SimulatedNode> nodes) {
    List<NodeId> ids = spec.ids();
    SimulatedNetwork links = new SimulatedNetwork(
        spec.simulator(), ids.size(), spec.codec(), faults, new SimulatedNetwork.Receiver() {
          @Override
          public void arrived(int from, int to, byte[] bytes) {
            nodes.get(to).arrived(ids.get(from), bytes);
          }

          @Override
          public void arrivedFromOutside(NodeId from, int to, byte[] bytes) {
            nodes.get(to).arrivedFromOutside(from, bytes);
          }

          @Override
          public void partArrived(int from, int to) {
            nodes.get(to).partArrived(ids.get(from));
          }

          @Override
          public boolean listens(int node) {
            return nodes.get(node).up();
          }

          @Override
          public void refused(int by, int to) {
            nodes.get(to).refusedBy(ids.get(by));
          }

          @Override
          public void crash(int node) {
            nodes.get(node).crash();
          }
        });
    for (int i = 0; i < ids.size(); i++) {
      SimulatedDisk disk = new SimulatedDisk(
          spec.simulator(), ids.get(i).name(), spec.processes().stable(), disks);
      nodes.add(new SimulatedNode(spec, i, links, disk));
    }
    return links;
  }
}
