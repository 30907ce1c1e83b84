package io.synod.serving.host;

import io.synod.api.host.GroupInfo;
import io.synod.api.host.HostInfo;
import io.synod.host.directory.GroupEntry;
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
