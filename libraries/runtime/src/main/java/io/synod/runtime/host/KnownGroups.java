package io.synod.runtime.host;

import io.synod.api.host.GroupInfo;
import io.synod.api.host.HostInfo;
import io.synod.host.directory.GroupEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** What the loop of a host has last said about groups and hosts, for any thread. */
final class KnownGroups {
  private final Map<String, GroupEntry> groups = new ConcurrentHashMap<>();
  private final AtomicLong changes = new AtomicLong();
  private volatile Map<String, String> constants = Map.of();
  private volatile List<HostInfo> hosts = List.of();

  void changed(GroupEntry group) {
    if (!group.isMaster()) {
      groups.put(group.id().name(), group);
    }
    changes.incrementAndGet();
  }

  void changed(List<HostInfo> all) {
    hosts = all;
    changes.incrementAndGet();
  }

  Optional<GroupInfo> group(String name) {
    return entry(name).map(GroupEntry::info);
  }

  void defined(Map<String, String> all) {
    constants = all;
  }

  Optional<String> constant(String name) {
    return Optional.ofNullable(constants.get(name));
  }

  Optional<GroupEntry> entry(String name) {
    return last(name).filter(group -> !group.isDeleted());
  }

  /** Also if it is deleted. */
  Optional<GroupEntry> last(String name) {
    return Optional.ofNullable(groups.get(name));
  }

  /** Rises after each change. */
  long changes() {
    return changes.get();
  }

  List<HostInfo> hosts() {
    return hosts;
  }
}
