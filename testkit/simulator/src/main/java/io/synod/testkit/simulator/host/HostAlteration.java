package io.synod.testkit.simulator.host;

import io.synod.api.plugin.Settings;
import io.synod.api.storage.Journal;
import io.synod.host.HostContext;
import io.synod.host.ReplicaPlan;
import io.synod.host.directory.Directory;
import io.synod.host.directory.Order;
import io.synod.node.peers.PeerNetwork;
import io.synod.replication.limits.SkippedCommand;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.NodeParts;

/** Changes the parts of every host, to break a rule on purpose. Each method gives what to use. */
public interface HostAlteration extends Alteration {
  /** Changes nothing. */
  HostAlteration SOUND = new HostAlteration() {};

  @Override
  default NodeParts apply(NodeParts parts) {
    return parts;
  }

  /** As {@link #apply}, for a change that depends on the host. */
  default NodeParts replica(NodeParts parts, ReplicaPlan plan) {
    return parts;
  }

  /** Its answers about peers. */
  default PeerNetwork peers(PeerNetwork inner) {
    return inner;
  }

  /** {@code store} is the number of the host's directory. */
  default HostContext.Environment environment(HostContext.Environment inner, long store) {
    return inner;
  }

  /** Carries out a command of the master, and refuses as {@link Directory#run} does. */
  default byte[] master(Directory directory, Order order) {
    return directory.run(order);
  }

  default Journal mainJournal(Journal inner) {
    return inner;
  }

  default Journal coldJournal(Journal inner) {
    return inner;
  }

  /** Whether the host collects the garbage of its journals. */
  default boolean collects() {
    return true;
  }

  /** The commands that a replica of that group skips, at a host with these settings. */
  default String skipped(Settings host, String group) {
    return SkippedCommand.positionsIn(host, group);
  }
}
