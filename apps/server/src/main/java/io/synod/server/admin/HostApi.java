package io.synod.server.admin;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.synod.api.host.GroupId;
import io.synod.api.host.GroupInfo;
import io.synod.api.host.GroupSpec;
import io.synod.api.node.Node;
import io.synod.runtime.host.ServerHost;
import io.synod.server.http.AdminRequest;
import io.synod.server.http.AdminResponse;
import io.synod.server.http.HttpRoutes;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** What the admin port of a host answers. May be used on any thread. */
final class HostApi {
  /** The parameter that names a group. */
  static final String GROUP = "group";

  private static final long LIVE_SECONDS = 5;
  /** Reserved, so that asking for it starts no replica. */
  private static final String NO_GROUP = "synod.none";
  private static final String NO_NODE = "this is a host, whose master decides on the members and"
      + " leaders of its groups: use 'synod hosts' and 'synod groups'";

  private final ServerHost host;
  private final RecentOverview recent;
  private final HostMetrics metrics;

  HostApi(ServerHost host, RecentOverview recent, HostMetrics metrics) {
    this.host = host;
    this.recent = recent;
    this.metrics = metrics;
  }

  /** The answers to all of {@link HostRoute}. */
  HttpRoutes routes() {
    HttpRoutes routes = new HttpRoutes();
    for (HostRoute route : HostRoute.values()) {
      serve(route, routes);
    }
    for (AdminRoute route : AdminRoute.values()) {
      routes.absent(route.path(), NO_NODE);
    }
    return routes;
  }

  /** An expression, so that a route without an answer does not compile. */
  private HttpRoutes serve(HostRoute route, HttpRoutes routes) {
    Function<HttpRoutes.Route, HttpRoutes> with =
        answer -> route.form().add(routes, route.path(), answer);
    return switch (route) {
      case DASHBOARD -> routes.files(
          HostApi.class, "hosts.html", "dashboard.css", "hosts.css", "hosts.js", "page.js");
      case STATUS -> with.apply(request -> show(HostView::status));
      case METRICS -> with.apply(request -> metrics.page());
      case LIVE -> with.apply(request -> AdminApi.within(LIVE_SECONDS, "host",
          host.replica(NO_GROUP)).thenApply(none -> AdminResponse.ok(Map.of("live", true))));
      case READY -> with.apply(request -> recent.get().thenApply(view -> view.problem()
          .map(problem -> AdminResponse.error(HttpResponseStatus.SERVICE_UNAVAILABLE, problem))
          .orElse(AdminResponse.ok(Map.of("ready", true)))));
      case HOSTS -> with.apply(request -> show(HostView::hosts));
      case GROUPS -> with.apply(request -> show(new GroupSearch(request)::page));
      case GRID -> with.apply(request -> show(new GroupSearch(request)::grid));
      case GROUP -> with.apply(this::group);
      case CHANGE -> with.apply(this::change);
      case PLAN -> with.apply(new HostPlans(host, recent)::plan);
      case RESTORE -> routes.upload(route.path(), this::restore);
      case BACKUP ->
          routes.stream(route.path(), request -> replica(request).thenCompose(Node::backup));
      case SNAPSHOT -> with.apply(request -> replica(request).thenCompose(AdminApi::snapshot));
      case VERIFY -> with.apply(request -> replica(request).thenCompose(VerifyApi::verify));
      case LIMITS -> with.apply(
          request -> replica(request).thenCompose(node -> new LimitsApi(node).show(request)));
      case CHANGE_LIMITS -> with.apply(
          request -> replica(request).thenCompose(node -> new LimitsApi(node).change(request)));
    };
  }

  private CompletionStage<AdminResponse> show(Function<HostView, Map<String, Object>> fields) {
    return recent.get().thenApply(fields).thenApply(AdminResponse::ok);
  }

  private static String name(AdminRequest request) {
    return GroupId.checkedName(request.optional(GROUP).orElseThrow(() ->
        new IllegalArgumentException("this is a host of many groups: name one with --group, or"
            + " as in " + request.path() + "?group=a")));
  }

  private static String unknown(String name) {
    return "no group is named " + name + "; see 'synod groups list'";
  }

  private CompletionStage<Node> replica(AdminRequest request) {
    String name = name(request);
    GroupInfo group =
        host.group(name).orElseThrow(() -> new IllegalArgumentException(unknown(name)));
    return AdminApi.within(LIVE_SECONDS, "host", host.replica(name)).thenApply(found ->
        found.orElseThrow(() -> new IllegalArgumentException(group.hosts().contains(host.name())
            ? "the copy of " + name + " at " + host.name() + " cannot be used directly"
            : host.name() + " has no copy of " + name + ": ask one of " + group.hosts())));
  }

  /** A replica that has stopped or is stuck has no status, but its group still has one. */
  private CompletionStage<AdminResponse> group(AdminRequest request) {
    String name = name(request);
    CompletionStage<Map<String, Object>> local = AdminApi.within(LIVE_SECONDS, "replica",
        host.replica(name).thenCompose(found -> found
            .map(node -> AdminApi.describe(node, Optional::empty))
            .orElse(CompletableFuture.completedFuture(null))))
        .exceptionally(failure -> Map.of("problem", AdminResponse.reason(failure)));
    return recent.get().thenCombine(local, (view, replica) ->
        view.all().filter(group -> group.info().id().name().equals(name)).findFirst().map(group -> {
          Map<String, Object> fields = HostView.group(group);
          fields.put("keys", new TreeMap<>(group.keys()));
          fields.put("replica", replica);
          return AdminResponse.ok(fields);
        }).orElseGet(() -> AdminResponse.error(HttpResponseStatus.NOT_FOUND, unknown(name))));
  }

  /** Of several groups, some may be created although the answer is a failure. */
  private CompletionStage<AdminResponse> change(AdminRequest request) {
    return outcome(CompletableFuture.allOf(HostChangeRequest.parse(request.body()).stream()
        .map(change -> host.change(change).toCompletableFuture())
        .toArray(CompletableFuture<?>[]::new)).thenApply(done -> Map.of("stored", true)));
  }

  private CompletionStage<AdminResponse> restore(AdminRequest request, InputStream backup) {
    String name = GroupSpec.named(name(request)).name();
    return outcome(host.restore(name, request.optional("variant").map(HostChangeRequest::variant),
            request.number("copies", 0, GroupSpec.MAX_COPIES), backup)
        .thenApply(id -> Map.of("name", id.name(), "generation", id.generation(),
            "variant", host.group(name).map(GroupInfo::variant).orElse(""))));
  }

  private CompletionStage<AdminResponse> outcome(CompletionStage<Map<String, ?>> change) {
    return change.handle((fields, failure) -> {
      recent.forget();
      return failure == null ? AdminResponse.ok(fields) : AdminResponse.failed(isRefusal(failure)
          ? HttpResponseStatus.CONFLICT : HttpResponseStatus.GATEWAY_TIMEOUT, failure);
    });
  }

  static boolean isRefusal(Throwable failure) {
    return AdminResponse.cause(failure) instanceof IllegalArgumentException;
  }
}
