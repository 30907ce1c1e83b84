package io.synod.host.directory;

import io.synod.api.model.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** How many copies each host should have, and how many groups it should lead. */
public final class Loads {
  private final Map<NodeId, Integer> copies = new TreeMap<>();
  private final Map<NodeId, Integer> leaders = new TreeMap<>();

  public int copies(NodeId host) {
    return copies.getOrDefault(host, 0);
  }

  public int leaders(NodeId host) {
    return leaders.getOrDefault(host, 0);
  }

  /** Counts a group once more, or once less. The master does not count. */
  void add(GroupEntry group, int times) {
    if (!group.isDeleted() && !group.isMaster()) {
      add(group.layout().hosts(), group.layout().leader(), times);
    }
  }

  void add(List<NodeId> hosts, int leader, int times) {
    hosts.forEach(host -> copies.merge(host, times, Integer::sum));
    leaders.merge(hosts.get(leader), times, Integer::sum);
  }

  Loads copy() {
    Loads copy = new Loads();
    copy.copies.putAll(copies);
    copy.leaders.putAll(leaders);
    return copy;
  }
}
