package io.synod.runtime.host;

import io.synod.api.host.GroupId;
import io.synod.api.host.Host;
import io.synod.api.model.NodeId;
import io.synod.runtime.host.backup.HostedGroups;
import java.io.InputStream;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** What Synod's own server needs of a host, beyond the API. Every started host implements it. */
public interface ServerHost extends Host {
  /** The last group of that name, also if it is deleted, as far as this host knows. */
  Optional<GroupId> lastGroup(String name);

  /** Whether the hosts that this one hears usually suffice for that group. Wakes no replica. */
  boolean reachesQuorum(String group);

  /** Whether the heartbeats of that host say that others would serve the group better. */
  boolean isUnfit(String group, NodeId host);

  /** Sets what says why a port rejects writes, so that the heartbeats tell the other hosts. */
  void watchPort(Supplier<Optional<String>> shortage);

  /** A fact that the master stores for the life of the cluster, as far as this host knows. */
  Optional<String> constant(String name);

  /**
   * Stores a constant, unless it has a value. Completes with true when this host knows the value,
   * and with false if nothing can be stored at the level of the cluster.
   */
  CompletionStage<Boolean> define(String name, String value);

  /**
   * As {@link #restore(GroupSpec, InputStream)}, but what is not given stays as it was.
   *
   * @param variant by default that of the deleted group of this name, or else that of the backup
   * @param copies 0 for those of the deleted group if it had the variant, or else the usual number
   */
  CompletionStage<GroupId> restore(
      String name, Optional<String> variant, int copies, InputStream backup);

  /** All groups of the cluster, through this host. */
  HostedGroups groups();
}
