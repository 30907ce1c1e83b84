package io.synod.host;

import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import io.synod.host.directory.GroupEntry;
import io.synod.host.replica.ReplicaReport;
import io.synod.host.replica.Unloaded;
import io.synod.peers.timing.Durations;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Knows which records of unloaded replicas prove nothing, and has these replicas loaded in the
 * background. A record from before the start does not know the files and the code that the host has
 * now. One that was made while a host was down does not know whether the peer there has caught up.
 * A replica is checked when it has restored its state and is ready, whoever has asked for it.
 */
final class ReplicaChecks {
  /** A load takes all hosts of a group about 10 ms of processor time together. */
  private static final int PER_SECOND = 40;
  /** Not above the lowest limit on concurrent starts, so that other replicas go first. */
  private static final int AT_ONCE = 8;
  /** A load that takes longer no longer holds up the others, and shows what it waits for. */
  private static final long LOADING_NANOS = Durations.PATIENCE;

  private final HostContext context;
  private final Predicate<GroupEntry> mayWork;
  private final Set<LocalReplica> due = new LinkedHashSet<>();
  /**
   * Replicas that are due, but could not be unloaded again, because too many hosts of their groups
   * are down.
   */
  private final Set<LocalReplica> postponed = new LinkedHashSet<>();
  /** Replicas that were unloaded while a peer's host was down. They become due when it is back. */
  private final Set<LocalReplica> missingHosts = new LinkedHashSet<>();
  private final Map<LocalReplica, Load> loads = new LinkedHashMap<>();
  /** When the progress was last logged; empty while no check runs. */
  private OptionalLong loggedAt = OptionalLong.empty();

  private record Load(long since, ReplicaReport recorded) {}

  ReplicaChecks(HostContext context, Predicate<GroupEntry> mayWork) {
    this.context = context;
    this.mayWork = mayWork;
  }

  /** Called for a replica that an earlier run of the host has unloaded. */
  void stored(LocalReplica replica) {
    due.add(replica);
  }

  /** Called when {@code replica} has just been unloaded. */
  void unloaded(LocalReplica replica) {
    if (hasPeerBack(replica)) {
      due.add(replica);
    } else if (!missed(replica).isEmpty()) {
      missingHosts.add(replica);
    }
  }

  private static List<NodeId> missed(LocalReplica replica) {
    return replica.unloaded().map(Unloaded::missed).orElse(List.of());
  }

  private boolean hasPeerBack(LocalReplica replica) {
    return missed(replica).stream().anyMatch(context.environment().liveness()::answers);
  }

  /** Hosts have failed or returned. */
  void onLiveness() {
    due.addAll(postponed);
    postponed.clear();
    missingHosts.removeIf(replica -> hasPeerBack(replica) && due.add(replica));
  }

  /** Called just before {@code replica} starts. */
  void starts(LocalReplica replica) {
    forget(replica);
    replica.unloaded()
        .ifPresent(rest -> loads.put(replica, new Load(context.clock().nanos(), rest.report())));
  }

  /** Called when {@code replica} has stopped or is retired. */
  void forget(LocalReplica replica) {
    due.remove(replica);
    postponed.remove(replica);
    missingHosts.remove(replica);
    loads.remove(replica);
  }

  /**
   * What the host says about that replica. A load keeps the report of the record for a moment, or
   * the check would make some groups look unavailable all the time.
   */
  ReplicaReport reportOf(LocalReplica replica) {
    ReplicaReport own = replica.lastReport();
    Load load = loads.get(replica);
    if (load == null) {
      return due.contains(replica) || postponed.contains(replica) ? own.asUnchecked() : own;
    } else if (replica.works()) {
      return isRestored(replica) ? own : own.asUnchecked();
    }
    return isLate(load) || own.state() == ReplicaReport.State.STOPPED ? own
        : new ReplicaReport(load.recorded().state(), false, Health.GOOD).asUnchecked();
  }

  private static boolean isRestored(LocalReplica replica) {
    return replica.running().filter(HostContext.Running::isRestored).isPresent();
  }

  private boolean isLate(Load load) {
    return context.clock().nanos() - load.since() >= LOADING_NANOS;
  }

  /** Forgets the loads that are over, so that those replicas report for themselves again. */
  void review() {
    loads.entrySet().removeIf(load ->
        isRestored(load.getKey()) && (load.getKey().works() || isLate(load.getValue())));
    logProgress();
  }

  /**
   * The replicas to load in the next {@code intervalNanos}, while {@code starting} others start.
   */
  List<LocalReplica> next(long intervalNanos, int starting) {
    if (due.isEmpty()) {
      return List.of();
    }
    long loading = loads.values().stream().filter(load -> !isLate(load)).count();
    long wanted = Math.min(AT_ONCE - Math.max(starting, loading),
        Math.max(1, PER_SECOND * intervalNanos / TimeUnit.SECONDS.toNanos(1)));
    List<LocalReplica> next = new ArrayList<>();
    for (Iterator<LocalReplica> all = due.iterator(); next.size() < wanted && all.hasNext();) {
      LocalReplica replica = all.next();
      if (mayWork.test(replica.group())) {
        next.add(replica);
      } else {
        all.remove();
        postponed.add(replica);
      }
    }
    return next;
  }

  private void logProgress() {
    int left = due.size() + postponed.size();
    long now = context.clock().nanos();
    if (left > 0 && (loggedAt.isEmpty() || now - loggedAt.getAsLong() >= Durations.SELDOM)) {
      loggedAt = OptionalLong.of(now);
      context.log().info("checks its unloaded replicas in the background; " + left + " are left."
          + " Until a replica is checked, may-stop does not count it");
    } else if (left == 0 && loggedAt.isPresent()) {
      loggedAt = OptionalLong.empty();
      context.log().info("has started the last of its unchecked replicas");
    }
  }
}
