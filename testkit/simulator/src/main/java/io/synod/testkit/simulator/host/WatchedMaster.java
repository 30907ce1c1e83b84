package io.synod.testkit.simulator.host;

import io.synod.api.host.GroupPlacement;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.host.ReplicaPlan;
import io.synod.host.directory.Changes;
import io.synod.host.directory.Copy;
import io.synod.host.directory.Directory;
import io.synod.host.directory.Entries;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Order;
import io.synod.host.directory.Verdict;
import io.synod.host.directory.Wire;
import io.synod.reconfig.master.MasterState;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The directory as the log of the master has made it, taken from the replica that applies a command
 * first, and the oracles for it.
 */
final class WatchedMaster {
  private final HostWorld world;
  private final Entries entries = new Entries();

  /** The hash of each result, by instance and index. */
  private final Map<List<Long>, Integer> results = new HashMap<>();

  /** Each copy as it first appeared, by its number. */
  private final Map<Long, Copy> copies = new TreeMap<>();

  private final Set<Long> retired = new TreeSet<>();

  /** The starts that the master has accepted, by store. */
  private final Map<Long, Set<Long>> starts = new TreeMap<>();

  WatchedMaster(HostWorld world) {
    this.world = world;
  }

  Entries entries() {
    return entries;
  }

  long commands() {
    return results.size();
  }

  /** How many starts of that store the master has recorded. */
  int startsOf(long store) {
    return starts.getOrDefault(store, Set.of()).size();
  }

  /** The state machine for one start of a replica of the master. */
  StateMachine watched(StateMachine machine) {
    Directory directory = (Directory) machine;
    return new ForwardingStateMachine() {
      @Override
      protected StateMachine inner() {
        return machine;
      }

      @Override
      public byte[] apply(Context context, ByteBuffer command) {
        Order order = Order.decode(Wire.of(command));
        byte[] result;
        try {
          result = world.alteration.master(directory, order);
        } catch (IllegalArgumentException refusal) {
          isFirst(context, refusal.getMessage().hashCode());
          throw new CommandRejectedException(refusal.getMessage());
        }
        if (isFirst(context, Arrays.hashCode(result))) {
          applied(order, result, directory.entries().after(entries.version(), Integer.MAX_VALUE));
          if (order instanceof Order.Register) {
            readRegisters(directory);
          }
        }
        return result;
      }
    };
  }

  private boolean isFirst(StateMachine.Context at, int result) {
    Integer known =
        results.putIfAbsent(List.of(at.instance().number(), (long) at.index()), result);
    if (known != null && known != result) {
      world.findings.violated("SameResult", "a replica of the placement service has applied"
          + " command " + at.index() + " of instance " + at.instance(), "another one has another"
          + " result");
    }
    return known == null;
  }

  private void applied(Order order, byte[] result, Changes changes) {
    List<GroupEntry> before =
        changes.groups().stream().flatMap(group -> entries.last(group.id().name()).stream())
            .toList();
    entries.merge(changes);
    changes.groups().forEach(this::changed);
    before.stream().flatMap(group -> group.layout().all().stream()
        .filter(copy -> entries.last(group.id().name()).orElseThrow().layout().all().stream()
            .noneMatch(kept -> kept.number() == copy.number())))
        .forEach(copy -> retired.add(copy.number()));
    if (order instanceof Order.Register start) {
      starts.computeIfAbsent(start.host().store(), store -> new TreeSet<>()).add(start.token());
    } else if (order instanceof Order.Swap swap) {
      swapped(world.groups.get(swap.group().generation()), result);
    }
  }

  private void changed(GroupEntry entry) {
    world.log(() -> "metadata: " + entry.id() + " " + entry.layout() + entry.revision()
        .map(any -> " as " + entry.shape().label() + ", to restart " + entry.outdated())
        .orElse(""));
    GroupPlacement placement = entry.layout().placement();
    if (placement != GroupPlacement.AUTOMATIC
        && entry.shape().roles().size() != entry.founding().roles().size()) {
      world.findings.used(placement == GroupPlacement.MANUAL ? "manual-placement" : "every-host");
    }
    SimulatedGroup group = world.group(entry);
    group.changed(entry);
    for (Copy copy : entry.layout().all()) {
      if (copy.store() != Copy.ANY_STORE) {
        copies.putIfAbsent(copy.number(), copy);
      }
      if (retired.contains(copy.number())) {
        group.violated("OneHistory", copy.id() + " was retired", "the metadata names it again");
      }
    }
  }

  /** Besides each swap, so that a loss shows although the group rests. */
  private void readRegisters(Directory directory) {
    entries.groups().stream().filter(GroupEntry::usesMaster).forEach(group -> {
      byte[] query = new Order.Swap(group.id(), new byte[0], new byte[0]).encode();
      swapped(world.group(group), Verdict.decode(directory.query(ByteBuffer.wrap(query))).bytes());
    });
  }

  private void swapped(SimulatedGroup group, byte[] register) {
    if (group.entry().isEmpty()) {
      group.violated("OneHistory", "which is deleted", "its register at the placement service"
          + " answers");
    } else if (register.length > 0) {
      group.registered(MasterState.decode(register));
      group.checkRegister(group.entry().get());
    }
  }

  /** A replica starts in that store. Only a founder of the master cannot know its own. */
  void starts(ReplicaPlan plan, long store) {
    Copy made = copies.get(plan.copy().number());
    if (made != null && made.store() != store && plan.copy().store() != Copy.ANY_STORE) {
      world.group(plan.group()).violated("OneHistory",
          made.id() + " was made for the store " + made.store(), "it starts in " + store);
    }
  }
}
