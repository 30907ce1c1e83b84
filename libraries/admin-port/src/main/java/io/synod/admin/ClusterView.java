package io.synod.admin;

import io.synod.api.membership.DiskState;
import io.synod.api.membership.MembershipStatus;
import io.synod.api.membership.MembershipStatus.MemberStatus;
import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import io.synod.api.node.NodeStatus;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The cluster as one node sees it, with the answers to {@code /status} and {@code /members}. */
record ClusterView(
    NodeStatus node, MembershipStatus known, Health health, Map<String, Object> status,
    Map<String, Object> members) {
  Dashboard.Moment moment() {
    Map<String, Object> sample = new LinkedHashMap<>();
    sample.put("leader", node.leader().map(NodeId::name).orElse(null));
    sample.put("ballot", node.promised().toString());
    sample.put("era", known.active().number());
    sample.put("commands", node.commands());
    sample.put("waiting", node.pendingCommands());
    sample.put("machineLag", node.backlog().lag().toMillis());
    sample.put("lag", lag());
    sample.put("members", known.configuration().ids().stream().map(NodeId::name).toList());
    sample.put("troubles", troubles());
    sample.put("problem", health.problem().orElse(null));
    return new Dashboard.Moment(sample, Map.of("status", status, "members", members));
  }

  /** The members that are {@code silent}, or have a {@code slow} or {@code full} disk. */
  private Map<String, String> troubles() {
    Map<String, String> troubles = new TreeMap<>();
    for (MemberStatus member : known.memberStatuses()) {
      if (known.configuration().member(member.id()).isPresent()) {
        if (!member.isHeard() && !member.reserve()) {
          troubles.put(member.id().name(), "silent");
        } else if (member.disk() != DiskState.GOOD) {
          troubles.put(member.id().name(), member.disk().name().toLowerCase(Locale.ROOT));
        }
      }
    }
    return troubles;
  }

  /** How many instances the last member that answers is behind. */
  private long lag() {
    return known.memberStatuses().stream()
        .filter(MemberStatus::isHeard).flatMap(member -> member.decided().stream())
        .mapToLong(decided -> node.decided().minus(decided)).filter(lag -> lag > 0)
        .max().orElse(0);
  }
}
