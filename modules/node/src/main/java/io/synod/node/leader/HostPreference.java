package io.synod.node.leader;

import io.synod.api.model.NodeId;
import java.util.List;

/** What a host knows about the next leader of a group. It replaces the keys and the reports. */
public interface HostPreference {
  /** The members that should lead in the place of this one, the best one first. */
  List<NodeId> order();

  /** Whether that member is healthy and can be reached, and its host has been well for a while. */
  boolean isFit(NodeId member);
}
