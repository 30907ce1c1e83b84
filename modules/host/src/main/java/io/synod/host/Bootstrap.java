package io.synod.host;

import io.synod.api.model.NodeId;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.HostEntry;
import io.synod.reconfig.ChangeSettings;
import java.util.List;
import java.util.Optional;

/**
 * Keeps an empty host from founding a second cluster. The id of a cluster of hosts is the origin of
 * its directory, which each heartbeat shows. A founder starts the master only if no such heartbeat
 * has come; otherwise it copies the directory, and joins like any host that has lost its disk.
 */
final class Bootstrap {
  private final HostContext context;
  private final HostRecords records;
  private final HostPeers peers;
  private final long listensUntil;
  /** It stays until a restart: that the others are down again does not make this host right. */
  private Optional<String> conflict = Optional.empty();

  Bootstrap(HostContext context, HostRecords records, HostPeers peers) {
    this.context = context;
    this.records = records;
    this.peers = peers;
    long beat = context.settings().nanos(HostSettings.TIMEOUT) / HostPeers.BEATS_PER_TIMEOUT;
    this.listensUntil =
        context.clock().nanos() + context.environment().longestPause().toNanos() + 2 * beat;
  }

  /**
   * Whether a replica of that group may start now.
   *
   * @throws HostStoppedException if it would found the master for a second time
   */
  boolean allows(GroupEntry group) {
    if (hasForgottenFounding(group)) {
      throw new HostStoppedException("the directory of " + context.self() + " was rolled back to"
          + " before it bootstrapped the cluster. Start the host with its latest directory, or with"
          + " an empty one", null);
    }
    boolean founds = group.version() == 0 && records.created().isEmpty();
    return conflict.isEmpty() && (!founds || mayFound());
  }

  /** Several founders would refuse each other's second stores. A single one has nobody to ask. */
  private boolean hasForgottenFounding(GroupEntry group) {
    return group.isMaster() && group.version() > 0 && group.founders().size() == 1
        && group.layout().all().stream()
            .anyMatch(copy -> copy.number() == group.founders().get(0).number()
                && copy.store() == context.profile().store()
                && !records.created().containsKey(copy.number()));
  }

  private boolean mayFound() {
    return context.settings().get(ChangeSettings.BOOTSTRAP) && !peers.knowsCluster()
        && context.clock().nanos() - listensUntil >= 0;
  }

  /** Called after each heartbeat; returns true once, when the replicas must stop. */
  boolean findsConflict(NodeId caller) {
    NodeId self = context.self();
    if (conflict.isPresent() || !peers.isForeign(caller)
        || !records.entries().hosts().stream().map(HostEntry::name).toList().equals(List.of(self))
        || context.founders().size() > 1) {
      return false;
    }
    conflict = Optional.of(self + " is a cluster by itself, but " + caller + " of another cluster"
        + " with the same name calls it. Probably " + self + " has lost its disk and bootstrapped a"
        + " second cluster, so it serves nothing. If so, stop it, move its directory away, and"
        + " start it with " + ChangeSettings.BOOTSTRAP.key() + " = false. If " + self
        + " has the right data, stop " + caller + " and restart " + self);
    context.log().warn(conflict.get());
    return true;
  }

  Optional<String> problem() {
    boolean waits = !context.settings().get(ChangeSettings.BOOTSTRAP) && !peers.knowsCluster()
        && records.created().isEmpty() && context.founders().containsKey(context.self());
    return waits ? Optional.of(ChangeSettings.bootstrapForbidden(context.self())) : conflict;
  }
}
