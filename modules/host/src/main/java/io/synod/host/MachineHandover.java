package io.synod.host;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Lets one replica of each group have a state machine, because an application may have one object
 * or one database for the name of a group. A replica that is made again at this host starts when
 * the old one has closed its machine. The old one still votes, since the group may need it for the
 * change. A new group likewise waits for the deleted one of its name.
 */
final class MachineHandover {
  private final Function<String, List<LocalReplica>> replicas;
  private final Consumer<Runnable> loop;
  private final Consumer<LocalReplica> start;
  /** By the name of the group. The holder may be retired. */
  private final Map<String, Hold> holds = new LinkedHashMap<>();

  private enum Stage { RUNS, CLOSING }

  /** One replica's hold on the state machine. The tasks in {@code waiting} run when it ends. */
  private record Hold(LocalReplica holder, Stage stage, List<Runnable> waiting) {}

  MachineHandover(Function<String, List<LocalReplica>> replicas, Consumer<Runnable> loop,
      Consumer<LocalReplica> start) {
    this.replicas = replicas;
    this.loop = loop;
    this.start = start;
  }

  private static String name(LocalReplica replica) {
    return replica.group().id().name();
  }

  /** Each start makes a state machine, so an older replica that waits goes first. */
  boolean admits(LocalReplica replica) {
    return !holds.containsKey(name(replica)) && waitingBefore(replica).isEmpty();
  }

  /**
   * The oldest replica of the group that is to start before {@code replica}. The placement service
   * is exempt: its state machine is not the application's.
   */
  Optional<LocalReplica> waitingBefore(LocalReplica replica) {
    return replicas.apply(name(replica)).stream().filter(other -> !other.group().isMaster())
        .filter(other -> other.copy().number() < replica.copy().number() && other.isStartable())
        .min(Comparator.comparingLong(other -> other.copy().number()));
  }

  void starts(LocalReplica replica) {
    if (!replica.group().isMaster()) {
      holds.put(name(replica), new Hold(replica, Stage.RUNS, new ArrayList<>(0)));
    }
  }

  /** Returns false, and drops the task, unless that replica waits for another one. */
  boolean afterTurn(LocalReplica replica, Runnable task) {
    Hold hold = holds.get(name(replica));
    return hold != null && replica.isStartable() && hold.waiting().add(task);
  }

  /** Called when a replica of {@code group} has changed: the holder may have to give way. */
  void review(String group) {
    Hold hold = holds.get(group);
    if (hold == null || hold.stage() == Stage.CLOSING || hold.holder().running().isEmpty()) {
      return;
    }
    LocalReplica holder = hold.holder();
    Hold closing = new Hold(holder, Stage.CLOSING, hold.waiting());
    if (holder.group().layout().isSuperseded(holder.copy())) {
      holds.put(group, closing);
      holder.running().orElseThrow().closeMachine(() -> loop.accept(() -> release(closing)));
    } else if (waitingBefore(holder).isPresent()) { // it has failed, and gets another try
      holds.put(group, closing);
      holder.restart();
    }
  }

  /** Called when {@code replica} has stopped. */
  void ended(LocalReplica replica) {
    Optional.ofNullable(holds.get(name(replica))).filter(hold -> hold.holder() == replica)
        .ifPresent(this::release);
  }

  private void release(Hold hold) {
    String group = name(hold.holder());
    if (holds.remove(group, hold)) {
      loop.accept(() -> {
        replicas.apply(group).stream().filter(LocalReplica::isWaiting)
            .filter(next -> next != hold.holder()).forEach(start);
        hold.waiting().forEach(Runnable::run);
      });
    }
  }
}
