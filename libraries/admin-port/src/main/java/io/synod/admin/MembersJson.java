package io.synod.admin;

import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.ChangePlan;
import io.synod.api.membership.DiskState;
import io.synod.api.membership.MemberSetup;
import io.synod.api.membership.MembershipStatus;
import io.synod.api.membership.MembershipStatus.MemberStatus;
import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.node.NodeStatus;
import io.synod.quorum.FailureCases;
import io.synod.reconfig.rules.Suspension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Writes members, changes and plans as JSON fields; {@code members[]} is the same in all answers.
 */
final class MembersJson {
  private MembersJson() {}

  static Map<String, Object> status(NodeStatus node, MembershipStatus status) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("node", node.node().name());
    fields.put("leader", node.leader().map(NodeId::name).orElse(null));
    fields.put("era", status.active().number());
    fields.put("made", status.latestDecided().number());
    fields.put("quorum", status.configuration().quorum());
    fields.put("mode", mode(status.configuration()));
    fields.put("authority", authority(status.configuration()));
    fields.put("decidedBy", status.authority().label());
    fields.put("members", statusOf(status.configuration(), node, status.memberStatuses()));
    fields.put("pending", status.pending().map(MembersJson::configuration).orElse(null));
    fields.putAll(tolerance(status));
    fields.put("others", others(node, status));
    fields.put("change", status.change().orElse(null));
    List<Map<String, Object>> trips = new ArrayList<>();
    status.roundTrips().forEach((from, measured) -> measured.forEach((to, time) -> trips.add(
        new TreeMap<>(Map.of("from", from.name(), "to", to.name(),
            "micros", TimeUnit.NANOSECONDS.toMicros(time.toNanos()))))));
    fields.put("roundTrips", trips);
    return fields;
  }

  /** Null where the node cannot know. */
  static Map<String, Object> tolerance(MembershipStatus status) {
    Map<String, Object> fields = new LinkedHashMap<>();
    Optional<ChangePlan.FaultTolerance> known = status.tolerance();
    fields.put("tolerates", known.map(ChangePlan.FaultTolerance::tolerates).orElse(null));
    fields.put("smallestLoss", known.map(now -> names(now.smallestLoss())).orElse(null));
    fields.put("sites", known.map(MembersJson::sites).orElse(List.of()));
    return fields;
  }

  private static List<Map<String, Object>> sites(ChangePlan.FaultTolerance tolerance) {
    return tolerance.sites().entrySet().stream().<Map<String, Object>>map(site -> new TreeMap<>(
        Map.of("site", site.getKey(), "effect", site.getValue().description(),
            "loss", site.getValue().name().toLowerCase(Locale.ROOT).replace('_', '-')))).toList();
  }

  static Map<String, Object> active(ChangeOutcome.Active active, long millis) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("era", active.era().number());
    fields.putAll(configuration(active.configuration()));
    fields.put("activeMillis", millis);
    fields.put("safeToStop", names(active.safeToStop()));
    fields.put("warnings", active.warnings());
    return fields;
  }

  static Map<String, Object> plan(ChangePlan plan, Optional<String> refusal) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("era", plan.expected().number());
    fields.put("before", faultTolerance(plan.before()));
    fields.put("during", faultTolerance(plan.during()));
    fields.put("after", faultTolerance(plan.after()));
    List<Map<String, Object>> copies = new ArrayList<>();
    plan.copies().forEach(transfer -> copies.add(Map.of("to", transfer.to().name(),
        "bytes", transfer.bytes(), "instances", transfer.instances())));
    fields.put("copies", copies);
    List<String> refusals = new ArrayList<>(plan.refusals());
    refusal.ifPresent(refusals::add);
    fields.put("refusals", refusals);
    fields.put("warnings", plan.warnings());
    return fields;
  }

  private static Map<String, Object> faultTolerance(ChangePlan.FaultTolerance tolerance) {
    Map<String, Object> fields = configuration(tolerance.configuration());
    fields.put("tolerates", tolerance.tolerates());
    fields.put("silent", names(tolerance.silent()));
    fields.put("smallestLoss", names(tolerance.smallestLoss()));
    fields.put("failures", FailureCases.of(tolerance));
    fields.put("sites", sites(tolerance));
    return fields;
  }

  private static Map<String, Object> configuration(Configuration configuration) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("members", configuration.members().stream().map(MembersJson::member).toList());
    fields.put("quorum", configuration.quorum());
    fields.put("mode", mode(configuration));
    fields.put("authority", authority(configuration));
    return fields;
  }

  /** Null until the cluster has changed it: synod.reconfig applies. */
  private static String authority(Configuration configuration) {
    return configuration.authority().map(Authority::label).orElse(null);
  }

  /** Null if the configuration file of each node sets the mode. */
  static String mode(Configuration configuration) {
    return configuration.mode().map(ConsensusMode::label).orElse(null);
  }

  /**
   * The fields of one member; {@code incarnation} is the store that its era names, 0 for the first
   * one.
   */
  static Map<String, Object> member(Member member) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("id", member.id().name());
    fields.put("role", member.role().name().toLowerCase(Locale.ROOT));
    fields.put("address", member.address().toString());
    fields.put("site", member.site().orElse(null));
    fields.put("incarnation", member.incarnation().toString());
    return fields;
  }

  private static List<Map<String, Object>> statusOf(
      Configuration configuration, NodeStatus node, List<MemberStatus> memberStatuses) {
    List<Map<String, Object>> members = new ArrayList<>();
    for (Member member : configuration.members()) {
      Map<String, Object> fields = member(member);
      fields.put("suspended", Suspension.of(configuration, member.id()));
      fields.put("leader", node.leader().filter(member.id()::equals).isPresent());
      MemberStatus said = memberStatuses.stream()
          .filter(s -> s.id().equals(member.id())).findFirst()
          .orElse(new MemberStatus(member.id(), Optional.empty(), Optional.empty(),
              Optional.empty(), Optional.empty(), member.role().votes(), false,
              DiskState.GOOD));
      fields.putAll(said(said, node.decided()));
      members.add(fields);
    }
    return members;
  }

  private static List<Map<String, Object>> others(NodeStatus node, MembershipStatus status) {
    List<Map<String, Object>> others = new ArrayList<>();
    for (MemberStatus memberStatus : status.memberStatuses()) {
      if (status.configuration().member(memberStatus.id()).isEmpty()) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("id", memberStatus.id().name());
        fields.putAll(said(memberStatus, node.decided()));
        others.add(fields);
      }
    }
    return others;
  }

  private static Map<String, Object> said(MemberStatus status, InstanceId decided) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("store", status.store().map(Object::toString).orElse(null));
    fields.put("votes", status.votes());
    fields.put("heard", status.isHeard());
    fields.put("reserve", status.reserve());
    fields.put("disk", status.disk().name().toLowerCase(Locale.ROOT));
    fields.put("silentMillis", status.silence().map(Duration::toMillis).orElse(null));
    fields.put("decided", status.decided().map(InstanceId::number).orElse(null));
    fields.put("lag", status.decided().map(d -> Math.max(0, decided.minus(d))).orElse(null));
    fields.put("recorded", status.recorded().map(era -> era.number()).orElse(null));
    fields.putAll(setup(status.setup()));
    return fields;
  }

  /** What a member runs; null if it has not told this node. */
  static Map<String, Object> setup(Optional<MemberSetup> setup) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("storage", setup.map(MemberSetup::storage).orElse(null));
    fields.put("transport", setup.map(MemberSetup::transport).orElse(null));
    fields.put("tls", setup.map(MemberSetup::tls).orElse(null));
    fields.put("election", setup.map(MemberSetup::election).orElse(null));
    fields.put("release", setup.map(MemberSetup::release).orElse(null));
    fields.put("register", setup.map(MemberSetup::register).orElse(null));
    fields.put("consensus", setup.map(MemberSetup::consensus).orElse(null));
    return fields;
  }

  private static List<String> names(List<NodeId> ids) {
    return ids.stream().map(NodeId::name).toList();
  }
}
