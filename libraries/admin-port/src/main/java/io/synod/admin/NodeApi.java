package io.synod.admin;

import static io.synod.admin.Answers.soon;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.synod.admin.http.AdminRequest;
import io.synod.admin.http.AdminResponse;
import io.synod.admin.http.EventStream;
import io.synod.api.membership.DiskState;
import io.synod.api.membership.MembershipStatus;
import io.synod.api.membership.MembershipStatus.MemberStatus;
import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import io.synod.api.node.Node;
import io.synod.api.node.NodeResources;
import io.synod.api.node.NodeStatus;
import io.synod.api.node.ProcessCounts;
import io.synod.api.node.UpgradeStatus;
import io.synod.quorum.FailureCases;
import io.synod.runtime.node.StopAdvisor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The answers of a single node. Any thread; the node's threads complete them. */
record NodeApi(Node node, Supplier<Health> ports, RecentMeasurements recent) implements Served {
  /** Longer than the node waits for the members, and then for a master. */
  private static final long STOP_SECONDS = 18;

  @Override
  public String[] pages() {
    return new String[] {
        "dashboard.html", "dashboard.css", "dashboard.js", "page.js", "history.js"};
  }

  @Override
  public Optional<String> lacks(AdminRoute.Scope scope) {
    return scope != AdminRoute.Scope.HOSTS ? Optional.empty() : Optional.of(
        "this is a single node, not a host of groups: use 'synod status' and 'synod members'");
  }

  /** A request for one group must not act on a whole node. */
  @Override
  public AdminRequest checked(AdminRequest request) {
    if (request.optional(HostApi.GROUP).isPresent()) {
      throw new IllegalArgumentException("this is a single node, which has no groups: leave out"
          + " the group");
    }
    return request;
  }

  @Override
  public CompletionStage<?> alive() {
    return node.stopped().toCompletableFuture().isDone()
        ? CompletableFuture.failedFuture(new IllegalStateException("the node has stopped"))
        : soon(node.status());
  }

  @Override
  public CompletionStage<Health> health() {
    return Health.of(node).thenApply(own -> own.and(ports.get()));
  }

  /** An application outlives its node, so this names the failure that has stopped it. */
  @Override
  public CompletionStage<Map<String, Object>> status() {
    CompletableFuture<Void> stopped = node.stopped().toCompletableFuture();
    return stopped.isCompletedExceptionally() ? stopped.thenApply(never -> Map.of())
        : describe(node, ports);
  }

  @Override
  public CompletionStage<AdminResponse> mayStop(AdminRequest request) {
    Optional<NodeId> named = Served.toStop(request);
    return soon(node.status()).thenApply(own -> named.orElse(own.node()))
        .thenCompose(member -> whyNeeded(member).thenApply(reason -> {
          Map<String, Object> fields = new LinkedHashMap<>();
          fields.put("node", member.name());
          fields.put("mayStop", reason.isEmpty());
          reason.ifPresent(why -> fields.put("error", "do not stop " + member + " now: " + why));
          return AdminResponse.of(
              reason.isEmpty() ? HttpResponseStatus.OK : HttpResponseStatus.CONFLICT, fields);
        }));
  }

  private CompletionStage<Optional<String>> whyNeeded(NodeId member) {
    return node instanceof StopAdvisor advisor
        ? Answers.within(STOP_SECONDS, "node", advisor.whyNeeded(member))
        : CompletableFuture.completedFuture(Optional.of("this node cannot ask the others"));
  }

  @Override
  public CompletionStage<UpgradeStatus> upgradeStatus() {
    return soon(node.upgradeStatus());
  }

  @Override
  public CompletionStage<UpgradeStatus> finalizeUpgrade() {
    return node.finalizeUpgrade();
  }

  @Override
  public CompletionStage<Node> replica(AdminRequest request) {
    return CompletableFuture.completedFuture(node);
  }

  @Override
  public void start(EventStream events) {
    new Dashboard(() -> view().thenApply(ClusterView::moment), events, recent,
        ProcessCounts.of(node.resources())).start();
  }

  /** What the dashboard shows, as the answers to {@code /status} and {@code /members} show it. */
  private CompletionStage<ClusterView> view() {
    return soon(node.status()).thenCombine(soon(node.membership().status()), (own, known) -> {
      Health health = own.health().and(ports.get());
      return new ClusterView(
          own, known, health, describe(node, own, known, health), MembersJson.status(own, known));
    });
  }

  /** The answer to {@code /status}. */
  static CompletionStage<Map<String, Object>> describe(Node node, Supplier<Health> ports) {
    return soon(node.status()).thenCombine(soon(node.membership().status()),
        (own, known) -> describe(node, own, known, own.health().and(ports.get())));
  }

  private static Map<String, Object> describe(
      Node node, NodeStatus status, MembershipStatus membership, Health health) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("node", status.node().name());
    fields.put("incarnation", status.incarnation().toString());
    fields.put("epoch", status.epoch());
    fields.put("leader", status.leader().map(Object::toString).orElse(null));
    fields.put("leading", status.leading());
    fields.put("speaking", status.voting());
    fields.put("problem", health.problem().orElse(null));
    fields.put("localProblem", status.localProblem());
    fields.put("warning", health.warning().orElse(null));
    fields.put("ballot", status.promised().toString());
    fields.put("era", status.era().number());
    fields.put("quorum", status.configuration().quorum());
    fields.put("mode", MembersJson.mode(status.configuration()));
    fields.put("members", members(status, membership));
    fields.putAll(MembersJson.tolerance(membership));
    fields.put("failures", membership.tolerance().map(FailureCases::of).orElse(List.of()));
    fields.put("decided", status.decided().number());
    fields.put("applied", status.applied().number());
    fields.put("lag", status.decided().minus(status.applied()));
    fields.put("logFormat", status.logFormat());
    if (status.configuration().learners().contains(status.node())) {
      fields.putAll(UpgradeApi.level(status.logFormat()));
    }
    fields.put("clusterId", status.clusterId().isKnown() ? status.clusterId().toString() : null);
    fields.put("retained", status.firstIndex().number());
    fields.put("snapshot", status.snapshot().number());
    fields.put("divergence", status.divergence().name().toLowerCase(Locale.ROOT));
    fields.put("snapshotProblem", status.snapshotProblem().orElse(null));
    fields.put("waiting", status.pendingCommands());
    fields.put("machineLagMillis", status.backlog().lag().toMillis());
    fields.put("machineBacklogBytes", status.backlog().bytes());
    fields.put("machineCall", status.backlog().call().orElse(null));
    NodeResources resources = node.resources();
    fields.put("diskBytes", orNull(resources.dataBytes()));
    fields.put("diskFree", orNull(resources.freeDiskBytes()));
    fields.put("certificateEnd", resources.certificateEnd().map(Object::toString).orElse(null));
    return fields;
  }

  private static Long orNull(OptionalLong number) {
    return number.isPresent() ? Long.valueOf(number.getAsLong()) : null;
  }

  private static List<Map<String, Object>> members(
      NodeStatus status, MembershipStatus membership) {
    List<Map<String, Object>> members = new ArrayList<>();
    status.configuration().members().forEach(member -> {
      Map<String, Object> fields = MembersJson.member(member);
      fields.put("leader", status.leader().filter(member.id()::equals).isPresent());
      fields.put("votes", membership.votes(member.id()));
      Optional<MemberStatus> said = membership.memberStatuses().stream()
          .filter(each -> each.id().equals(member.id())).findFirst();
      fields.put("heard", said.filter(MemberStatus::isHeard).isPresent());
      fields.put("reserve", said.filter(MemberStatus::reserve).isPresent());
      fields.put("disk",
          said.map(MemberStatus::disk).orElse(DiskState.GOOD).name().toLowerCase(Locale.ROOT));
      fields.putAll(MembersJson.setup(said.flatMap(MemberStatus::setup)));
      members.add(fields);
    });
    return members;
  }
}
