package io.synod.admin;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.synod.admin.http.AdminResponse;
import io.synod.api.host.GroupInfo;
import io.synod.api.host.GroupStatus;
import io.synod.api.host.HostInfo;
import io.synod.api.host.Overview;
import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import io.synod.api.node.NodeResources;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The cluster as one host has seen it at one moment, and its fields in JSON. Immutable. */
final class HostView {
  private final NodeId self;
  private final Overview overview;
  private final Health health;
  private final long diskFree;
  private final Optional<Instant> certificateEnd;

  HostView(NodeId self, Overview overview, Health surroundings, NodeResources resources) {
    this.self = self;
    this.overview = overview;
    this.health = overview.health().and(surroundings);
    this.diskFree = resources.freeDiskBytes().orElse(0);
    this.certificateEnd = resources.certificateEnd();
  }

  /** With the group of the master. */
  Stream<GroupStatus> all() {
    return overview.withMaster();
  }

  Overview overview() {
    return overview;
  }

  Health health() {
    return health;
  }

  Map<String, Object> status() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("host", self.name());
    fields.put("problem", health.problem().orElse(null));
    fields.put("warning", health.warning().orElse(null));
    fields.put("master", overview.master().map(master -> label(master.health())).orElse(null));
    fields.put("hosts", overview.hosts().size());
    fields.put("hostsDown", overview.countHosts(host -> !host.live()));
    fields.put("hostsNotReady",
        overview.countHosts(host -> !host.name().equals(self) && !host.health().isReady()));
    fields.put("groups", overview.groups().size());
    fields.putAll(groupsByHealth());
    fields.put("moving", overview.countGroups(group -> group.info().moving()));
    fields.put("resting", overview.countGroups(GroupStatus::resting));
    fields.put("copies", overview.replicasAt(self));
    fields.put("unchecked", uncheckedAt(self));
    fields.put("leading", overview.ledBy(self));
    fields.put("diskFree", diskFree);
    fields.put("certificateEnd", certificateEnd.map(Object::toString).orElse(null));
    return fields;
  }

  boolean isWell() {
    return health.isReady() && all().allMatch(one -> one.health() == GroupStatus.Health.HEALTHY);
  }

  Map<String, Integer> groupsByHealth() {
    Map<String, Integer> fields = new LinkedHashMap<>();
    for (GroupStatus.Health kind : GroupStatus.Health.values()) {
      fields.put(label(kind), overview.countGroups(group -> group.health() == kind));
    }
    return fields;
  }

  Map<String, Object> hosts() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("host", self.name());
    fields.put("hosts", overview.hosts().stream().map(this::host).toList());
    fields.put("master", overview.master().map(HostView::group).orElse(null));
    fields.put("zones", overview.stoppedByZone().entrySet().stream()
        .map(zone -> new TreeMap<>(Map.of("zone", zone.getKey(), "stops", zone.getValue())))
        .toList());
    return fields;
  }

  private int uncheckedAt(NodeId host) {
    return overview.countGroups(group -> group.unchecked().contains(host));
  }

  AdminResponse mayStop(NodeId host, boolean trustsUnchecked) {
    List<GroupStatus> all = overview.needing(host);
    List<GroupStatus> anyway =
        all.stream().filter(group -> group.needsIfChecked().contains(host)).toList();
    List<GroupStatus> needing = trustsUnchecked ? anyway : all;
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("host", host.name());
    fields.put("mayStop", needing.isEmpty());
    fields.put("forbidding", needing.size());
    fields.put("unchecked", all.size() - anyway.size());
    fields.put("groups", needing.stream().limit(AdminRoute.MAX_PAGE)
        .map(group -> Map.of("name", group.info().id().name(), "reason", whyNeeded(group)))
        .toList());
    if (needing.isEmpty()) {
      return AdminResponse.ok(fields);
    }
    fields.put("error", "do not stop " + host + " now: " + (anyway.isEmpty()
        ? "the hosts still check the unloaded replicas of " + all.size() + " of its groups. Wait"
            + " for that, or take the risk with --trust-unchecked"
        : needing.size() + " of the groups could stop serving, such as "
            + anyway.get(0).info().id().name()));
    return AdminResponse.of(HttpResponseStatus.CONFLICT, fields);
  }

  private String whyNeeded(GroupStatus group) {
    if (!group.problems().isEmpty()) {
      return String.join("; ", group.problems());
    } else if (group.info().moving()) {
      return "it is moving: wait until that is complete";
    } else if (group.tolerates().equals(OptionalInt.of(0)) || group.info().hosts().size() == 1) {
      return "it tolerates no failure: it needs more replicas, on more hosts";
    }
    return overview.hasMaster() ? "it is not known to have enough voters: ask again in a moment"
        : "the placement service is unavailable: start its hosts";
  }

  private Map<String, Object> host(HostInfo host) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("name", host.name().name());
    fields.put("address", host.address().toString());
    fields.put("zone", host.zone().isEmpty() ? null : host.zone());
    fields.put("live", host.live());
    Health its = host.name().equals(self) ? health : host.health();
    fields.put("ready", host.live() && its.isReady());
    fields.put("problem", its.problem().orElse(null));
    fields.put("warning", host.health().warning().orElse(null));
    fields.put("draining", host.draining());
    fields.put("copies", overview.replicasAt(host.name()));
    fields.put("unchecked", uncheckedAt(host.name()));
    fields.put("leaving", all().filter(one -> one.info().leaving().contains(host.name())).count());
    fields.put("leading", overview.ledBy(host.name()));
    fields.put("labels", host.labels());
    return fields;
  }

  static Map<String, Object> group(GroupStatus group) {
    GroupInfo info = group.info();
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("name", info.id().name());
    fields.put("generation", info.id().generation());
    fields.put("variant", info.variant());
    fields.put("health", label(group.health()));
    fields.put("tolerates", group.tolerates().isEmpty() ? null : group.tolerates().getAsInt());
    fields.put("hosts", names(info.hosts()));
    fields.put("leaving", names(info.leaving()));
    fields.put("placement", HostChangeRequest.label(info.placement()));
    fields.put("leader", group.leader().map(NodeId::name).orElse(null));
    fields.put("preferredLeader", info.preferredLeader().name());
    fields.put("moving", info.moving());
    fields.put("restarting", info.restarting().map(NodeId::name).orElse(null));
    fields.put("resting", group.resting());
    fields.put("problems", group.problems());
    return fields;
  }

  static String label(GroupStatus.Health health) {
    return health.name().toLowerCase(Locale.ROOT);
  }

  private static List<String> names(List<NodeId> hosts) {
    return hosts.stream().map(NodeId::name).toList();
  }
}
