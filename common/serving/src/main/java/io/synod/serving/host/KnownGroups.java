package io.synod.serving.host;

import io.synod.api.host.GroupInfo;
import io.synod.api.host.HostInfo;
import io.synod.api.model.NodeId;
import io.synod.host.directory.GroupEntry;
import io.synod.host.replica.Condition;
import io.synod.host.replica.Liveness;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** What the loop of a host has last said about groups and hosts, for any thread. */
public final class KnownGroups {
  private final Map<String, GroupEntry> groups = new ConcurrentHashMap<>();
  private final Set<String> withoutQuorum = ConcurrentHashMap.newKeySet();
  private final AtomicLong changes = new AtomicLong();
  private volatile Map<String, String> constants = Map.of();
  private volatile List<HostInfo> hosts = List.of();
  private volatile Liveness liveness = Liveness.UNKNOWN;

  public void changed(GroupEntry group) {
    if (!group.isMaster()) {
      groups.put(group.id().name(), group);
    }
    changes.incrementAndGet();
  }

  public void changed(List<HostInfo> all) {
    hosts = all;
    changes.incrementAndGet();
  }

  public void changed(Liveness now) {
    liveness = now;
    changes.incrementAndGet();
  }

  /** Whether that host says that others would serve the group better. */
  public boolean isUnfit(String group, NodeId host) {
    Condition its = liveness.conditionOf(host);
    return !its.equals(Condition.GOOD) && entry(group).stream()
        .flatMap(entry -> entry.layout().all().stream())
        .noneMatch(copy -> copy.host().equals(host) && its.isFit(copy));
  }

  /** The hosts that can take a new replica: those that are well, if there are any. */
  public List<NodeId> takers() {
    List<NodeId> all = hosts.stream().filter(host -> host.live() && !host.draining())
        .map(HostInfo::name).toList();
    Set<NodeId> unwell = liveness.saying(its -> its.isSick() || its.isBehind());
    return unwell.containsAll(all) ? all
        : all.stream().filter(host -> !unwell.contains(host)).toList();
  }

  public Optional<GroupInfo> group(String name) {
    return entry(name).map(GroupEntry::info);
  }

  public void defined(Map<String, String> all) {
    constants = all;
  }

  public Optional<String> constant(String name) {
    return Optional.ofNullable(constants.get(name));
  }

  public Map<String, String> constants() {
    return constants;
  }

  /** By name, without those that are deleted. */
  public List<GroupEntry> entries() {
    return new TreeMap<>(groups).values().stream().filter(group -> !group.isDeleted()).toList();
  }

  public Optional<GroupEntry> entry(String name) {
    return last(name).filter(group -> !group.isDeleted());
  }

  /** Also if it is deleted. */
  public Optional<GroupEntry> last(String name) {
    return Optional.ofNullable(groups.get(name));
  }

  /** Whether the hosts that are up suffice for that group. Its replicas know better. */
  public boolean reachesQuorum(String name) {
    return !withoutQuorum.contains(name);
  }

  public void reachesQuorum(String name, boolean reaches) {
    if (reaches) {
      withoutQuorum.remove(name);
    } else {
      withoutQuorum.add(name);
    }
  }

  /** Rises after each change. */
  public long changes() {
    return changes.get();
  }

  public List<HostInfo> hosts() {
    return hosts;
  }
}
