package io.synod.quorum;

import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import java.util.List;

/**
 * The quorums {@code all}: one acceptor is a read quorum, and only all acceptors are a write
 * quorum. A new leader needs a single acceptor, but one acceptor that does not answer stops all
 * writes until it is replaced.
 */
public final class WriteAllPlugin implements Plugins.Quorum {
  @Override
  public String name() {
    return "all";
  }

  @Override
  public String description() {
    return "any one acceptor reads, all of them write";
  }

  @Override
  public QuorumSystem create(List<NodeId> acceptors, Settings settings) {
    return ThresholdQuorums.counted(acceptors, 1, acceptors.size());
  }
}
