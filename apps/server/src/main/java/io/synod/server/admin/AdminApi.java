package io.synod.server.admin;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.synod.api.membership.MembershipStatus;
import io.synod.api.membership.MembershipStatus.MemberStatus;
import io.synod.api.node.Node;
import io.synod.api.node.NodeResources;
import io.synod.api.node.NodeStatus;
import io.synod.api.storage.SnapshotInfo;
import io.synod.quorum.FailureCases;
import io.synod.server.http.AdminRequest;
import io.synod.server.http.AdminResponse;
import io.synod.server.http.HttpRoutes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What the admin port answers. May be used on any thread; the node's threads complete the answers.
 */
final class AdminApi {
  private static final long STATUS_SECONDS = 5;
  private static final String NO_HOST = "this is a single node, not a host of groups: use 'synod"
      + " status' and 'synod members'";

  private final Node node;
  private final Supplier<Optional<String>> portProblem;
  private final ServerMetrics metrics;
  private final MembersApi members;
  private final LimitsApi limits;

  AdminApi(Node node, ServerMetrics metrics, Supplier<Optional<String>> portProblem) {
    this.portProblem = portProblem;
    this.node = node;
    this.metrics = metrics;
    this.members = new MembersApi(node, this::status);
    this.limits = new LimitsApi(node);
  }

  /** The answers to all of {@link AdminRoute}. */
  HttpRoutes routes() {
    HttpRoutes routes = new HttpRoutes();
    for (AdminRoute route : AdminRoute.values()) {
      serve(route, routes);
    }
    for (HostRoute route : HostRoute.values()) {
      routes.absent(route.path(), NO_HOST);
    }
    return routes;
  }

  /** A request for one group must not act on a whole node. */
  private static AdminRequest withoutGroup(AdminRequest request) {
    if (request.optional(HostApi.GROUP).isPresent()) {
      throw new IllegalArgumentException("this is a single node, which has no groups: leave out"
          + " the group");
    }
    return request;
  }

  /** An expression, so that a route without an answer does not compile. */
  private HttpRoutes serve(AdminRoute route, HttpRoutes routes) {
    Function<HttpRoutes.Route, HttpRoutes> with = answer ->
        route.form().add(routes, route.path(), request -> answer.apply(withoutGroup(request)));
    return switch (route) {
      case DASHBOARD -> routes.files(
          AdminApi.class, "dashboard.html", "dashboard.css", "dashboard.js", "page.js");
      case EVENTS -> routes; // every port sends its events itself
      case STATUS -> with.apply(request -> status().thenCombine(soon(node.membership().status()),
          (own, known) -> AdminResponse.ok(describe(node, own, known, portProblem))));
      case METRICS -> with.apply(request -> soon(metrics.page()));
      case LIVE -> with.apply(request -> live());
      case READY -> with.apply(request -> ready());
      case SNAPSHOT -> with.apply(request -> snapshot(node));
      case VERIFY -> with.apply(request -> VerifyApi.verify(node));
      case BACKUP -> routes.stream(route.path(), request -> {
        withoutGroup(request);
        return node.backup();
      });
      case MEMBERS -> with.apply(members::list);
      case CHANGE_MEMBERS -> with.apply(members::change);
      case CANCEL_CHANGE -> with.apply(members::cancel);
      case PLAN_CHANGE -> with.apply(members::plan);
      case LIMITS -> with.apply(limits::show);
      case CHANGE_LIMITS -> with.apply(limits::change);
      case LEADER -> with.apply(members::leader);
      case TRANSFER_LEADERSHIP -> with.apply(members::transfer);
    };
  }

  private CompletionStage<NodeStatus> status() {
    return soon(node.status());
  }

  /** Limits the time for answers that the node's loop gives without other nodes. */
  static <T> CompletionStage<T> soon(CompletionStage<T> answer) {
    return within(STATUS_SECONDS, "node", answer);
  }

  static <T> CompletionStage<T> within(long seconds, String asked, CompletionStage<T> answer) {
    return answer.toCompletableFuture().copy().orTimeout(seconds, TimeUnit.SECONDS)
        .exceptionally(failure -> {
          throw AdminResponse.cause(failure) instanceof TimeoutException
              ? new IllegalStateException(
                  "the " + asked + "'s loop did not answer within " + seconds + " s", failure)
              : new CompletionException(failure);
        });
  }

  private CompletionStage<AdminResponse> live() {
    CompletableFuture<Void> stopped = node.stopped().toCompletableFuture();
    if (stopped.isDone()) {
      return AdminResponse.refusal(HttpResponseStatus.SERVICE_UNAVAILABLE, "the node has stopped");
    }
    return status().thenApply(s -> AdminResponse.ok(Map.of("live", true)));
  }

  private CompletionStage<AdminResponse> ready() {
    return status().thenApply(s -> s.problem().or(portProblem)
        .map(problem -> AdminResponse.error(HttpResponseStatus.SERVICE_UNAVAILABLE, problem))
        .orElse(AdminResponse.ok(Map.of("ready", true))));
  }

  static CompletionStage<AdminResponse> snapshot(Node node) {
    long start = System.nanoTime();
    CompletableFuture<SnapshotInfo> taken = node.snapshot().toCompletableFuture();
    return taken.handle((info, failure) -> {
      if (failure != null) {
        return AdminResponse.error(
            HttpResponseStatus.CONFLICT, "no snapshot: " + AdminResponse.reason(failure));
      }
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("instance", info.last().number());
      fields.put("bytes", info.length());
      fields.put("millis", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
      return AdminResponse.ok(fields);
    });
  }

  /** What the dashboard shows, as the answers to {@code /status} and {@code /members} show it. */
  CompletionStage<ClusterView> view() {
    return status().thenCombine(soon(node.membership().status()), (own, known) -> new ClusterView(
        own, known, describe(node, own, known, portProblem), MembersJson.status(own, known)));
  }

  /** The answer to {@code /status}. */
  static CompletionStage<Map<String, Object>> describe(
      Node node, Supplier<Optional<String>> portProblem) {
    return soon(node.status()).thenCombine(soon(node.membership().status()),
        (own, known) -> describe(node, own, known, portProblem));
  }

  private static Map<String, Object> describe(Node node, NodeStatus status,
      MembershipStatus membership, Supplier<Optional<String>> portProblem) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("node", status.node().name());
    fields.put("incarnation", status.incarnation().toString());
    fields.put("epoch", status.epoch());
    fields.put("leader", status.leader().map(Object::toString).orElse(null));
    fields.put("leading", status.leading());
    fields.put("speaking", status.voting());
    fields.put("problem", status.problem().or(portProblem).orElse(null));
    fields.put("localProblem", status.localProblem());
    fields.put("warning", status.warning().orElse(null));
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
    fields.put("clusterId", status.clusterId().isKnown() ? status.clusterId().toString() : null);
    fields.put("retained", status.firstIndex().number());
    fields.put("snapshot", status.snapshot().number());
    fields.put("snapshotProblem", status.snapshotProblem().orElse(null));
    fields.put("waiting", status.pendingCommands());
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
      fields.putAll(MembersJson.setup(membership.memberStatuses().stream()
          .filter(each -> each.id().equals(member.id())).findFirst().flatMap(MemberStatus::setup)));
      members.add(fields);
    });
    return members;
  }
}
