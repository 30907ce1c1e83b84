package io.synod.testkit.mutation;

import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.host.directory.Changes;
import io.synod.host.directory.Copy;
import io.synod.host.directory.Directory;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Layout;
import io.synod.host.directory.Order;
import io.synod.host.directory.Verdict;
import io.synod.reconfig.master.MasterState;
import io.synod.reconfig.rules.Suspension;
import io.synod.testkit.simulator.host.HostAlteration;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** Mutants of the master of hosts. Most let the directory do its work, and then change an entry. */
final class DirectoryMutants {
  private DirectoryMutants() {}

  static List<Mutant> all() {
    return List.of(
        mutant("founder-returns", "a replica that returns to a host gets the name of an initial"
            + " member",
            "a joining replica has a new name (C2)", DirectoryMutants::founderReturns),
        mutant("retired-at-once", "a replica is retired as soon as its move begins",
            "it stays until the new members have the log (C7)",
            (directory, order) -> retiredAtOnce(directory, order, false)),
        mutant("deleted-register-answers", "the register of a deleted group is empty",
            "it refuses every call (D1)", DirectoryMutants::deletedIsEmpty),
        mutant("retired-while-named", "a replica is retired while an era at the placement service"
            + " names it",
            "no era from the complete one on names a retired replica (D2)",
            (directory, order) -> retiredAtOnce(directory, order, true)),
        mutant("copies-of-any-store", "a host with an empty directory creates its replicas again",
            "a replica belongs to one store (D3)", DirectoryMutants::anyStore),
        mutant("start-unchecked", "the placement service accepts the start of a rolled-back host",
            "vertical groups vote only after the placement service has checked the start (D4)",
            (directory, order) -> directory.run(order instanceof Order.Register start
                ? new Order.Register(
                    start.host(), Integer.MAX_VALUE, 1, start.known(), start.founders()) : order)),
        mutant("suspended-copy-promoted", "a suspended replica goes on alone when its host returns",
            "a replica without a vote in the complete era is never promoted by itself (D5)",
            DirectoryMutants::promotes),
        mutant("master-forgets-ballots", "the placement service forgets ballots whenever a host"
            + " starts",
            "it is never restored while its groups exist (D6)", DirectoryMutants::forgetsBallots));
  }

  private static Mutant mutant(
      String name, String meaning, String rule, BiFunction<Directory, Order, byte[]> run) {
    return HostMutants.mutant(name, meaning, rule, new HostAlteration() {
      @Override
      public byte[] master(Directory directory, Order order) {
        return run.apply(directory, order);
      }
    });
  }

  private static byte[] founderReturns(Directory directory, Order order) {
    byte[] result = directory.run(order);
    placed(directory, order).ifPresent(group -> replace(directory, group,
        group.layout().copies().stream().map(copy -> group.founders().stream()
            .filter(founder -> founder.host().equals(copy.host())
                && !group.layout().leaving().contains(founder))
            .map(founder -> new Copy(founder.number(), copy.host(), copy.store())).findFirst()
            .orElse(copy)).toList(), group.layout().leaving()));
    return result;
  }

  private static byte[] retiredAtOnce(Directory directory, Order order, boolean mastered) {
    byte[] result = directory.run(order);
    placed(directory, order).filter(group -> group.shape().mastered() == mastered)
        .ifPresent(group -> replace(directory, group, group.layout().copies(), List.of()));
    return result;
  }

  private static byte[] deletedIsEmpty(Directory directory, Order order) {
    boolean deleted = order instanceof Order.Swap swap && directory.entries()
        .group(swap.group().name()).filter(group -> group.id().equals(swap.group())).isEmpty();
    return deleted ? new byte[0] : directory.run(order);
  }

  private static byte[] anyStore(Directory directory, Order order) {
    byte[] result = directory.run(order);
    if (order instanceof Order.Register start) {
      directory.entries().groups().stream().filter(group -> !group.isMaster()).forEach(
          group -> replace(directory, group, group.layout().copies().stream()
              .map(copy -> copy.host().equals(start.host().name())
                  ? new Copy(copy.number(), copy.host(), start.host().store()) : copy).toList(),
              group.layout().leaving()));
    }
    return result;
  }

  private static byte[] forgetsBallots(Directory directory, Order order) {
    if (order instanceof Order.Register) {
      for (GroupEntry group : directory.entries().groups()) {
        byte[] now = register(directory, group);
        if (now.length > 0) {
          directory.run(new Order.Swap(group.id(), now,
              new MasterState(Ballot.BOTTOM, MasterState.decode(now).eras()).encode()));
        }
      }
    }
    return directory.run(order);
  }

  private static byte[] promotes(Directory directory, Order order) {
    if (order instanceof Order.Register start) {
      directory.entries().groups().stream().filter(group -> group.layout().degraded())
          .forEach(group -> group.layout().copies().stream()
              .filter(copy -> copy.isIn(start.host().name(), start.host().store()))
              .forEach(copy -> promote(directory, group, copy.id())));
    }
    return directory.run(order);
  }

  /** Adds a complete era, in which that copy is the only acceptor. */
  private static void promote(Directory directory, GroupEntry group, NodeId copy) {
    byte[] now = register(directory, group);
    MasterState state = MasterState.decode(now);
    Configuration last = state.eras().configurations().get(state.eras().latestDecided());
    if (Suspension.of(last, copy)) {
      Era next = state.eras().latestDecided().next();
      Configuration alone = last.members(last.members().stream()
          .map(member -> member.id().equals(copy) ? voting(member)
              : Suspension.suspend(last, member))
          .toList());
      directory.run(new Order.Swap(group.id(), now, new MasterState(
          state.highest(), new KnownConfigurations(next, next, Map.of(next, alone))).encode()));
    }
  }

  private static Member voting(Member suspended) {
    Incarnation store =
        Suspension.namesRealStore(suspended) ? suspended.incarnation() : Incarnation.FIRST_STORE;
    return new Member(suspended.id(), store, suspended.acceptor(), Role.ACCEPTOR);
  }

  private static byte[] register(Directory directory, GroupEntry group) {
    return Verdict.decode(directory.query(
        ByteBuffer.wrap(new Order.Swap(group.id(), new byte[0], new byte[0]).encode()))).bytes();
  }

  private static Optional<GroupEntry> placed(Directory directory, Order order) {
    return order instanceof Order.Place place
        ? directory.entries().group(place.group().name()) : Optional.empty();
  }

  private static void replace(
      Directory directory, GroupEntry group, List<Copy> copies, List<Copy> leaving) {
    Layout old = group.layout();
    directory.entries().merge(new Changes(0, 0, List.of(), List.of(new GroupEntry(group.id(),
        group.version(), group.shape(), group.founders(), group.token(), group.restored(),
        new Layout(copies, leaving, old.leader(), old.moving(), old.pinned(), old.degraded())))));
  }
}
