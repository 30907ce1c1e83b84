package io.synod.quorum;

import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import java.util.List;

/** The quorums {@code majority}: more than half of the acceptors, to read and to write. */
public final class MajorityPlugin implements Plugins.Quorum {
  /** The name of these quorums. */
  public static final String NAME = "majority";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String description() {
    return "more than half of the acceptors read and write";
  }

  @Override
  public QuorumSystem create(List<NodeId> acceptors, Settings settings) {
    int majority = acceptors.size() / 2 + 1;
    return ThresholdQuorums.counted(acceptors, majority, majority);
  }
}
