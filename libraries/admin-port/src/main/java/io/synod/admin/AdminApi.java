package io.synod.admin;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.synod.admin.http.AdminRequest;
import io.synod.admin.http.AdminResponse;
import io.synod.admin.http.HttpRoutes;
import io.synod.api.node.Health;
import io.synod.api.node.Node;
import io.synod.api.storage.SnapshotInfo;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Says who answers each {@link AdminRoute}, at a node and at a host. */
record AdminApi(Served served, ServerMetrics metrics) {
  /** Answers a request with a part of a replica. */
  private interface Answer<T> extends BiFunction<T, AdminRequest, CompletionStage<AdminResponse>> {}

  HttpRoutes routes() {
    HttpRoutes routes = new HttpRoutes();
    for (AdminRoute route : AdminRoute.values()) {
      served.lacks(route.scope())
          .ifPresentOrElse(why -> routes.absent(route.path(), why), () -> serve(route, routes));
    }
    return routes;
  }

  /** An expression, so that a route without an answer does not compile. */
  private HttpRoutes serve(AdminRoute route, HttpRoutes routes) {
    Function<HttpRoutes.Route, HttpRoutes> with = answer ->
        route.form().add(routes, route.path(), request -> answer.apply(served.checked(request)));
    return switch (route) {
      case DASHBOARD -> routes.files(AdminApi.class, served.pages());
      case EVENTS -> routes; // every port sends its events itself
      case STATUS -> with.apply(request -> served.status().thenApply(AdminResponse::ok));
      case METRICS -> with.apply(request -> metrics.page());
      case LIVE -> with.apply(
          request -> served.alive().thenApply(any -> AdminResponse.ok(Map.of("live", true))));
      case READY -> with.apply(request -> served.health().thenApply(AdminApi::readiness));

      case SNAPSHOT -> with.apply(atReplica((node, request) -> snapshot(node)));
      case VERIFY -> with.apply(request -> served.verify(request).thenApply(VerifyApi::answer));
      case ACCEPT_DIFFERENCES -> with.apply(
          atReplica((node, request) -> node.acceptDifferences().thenApply(VerifyApi::answer)));
      case REBUILD -> with.apply(atReplica(VerifyApi::rebuild));
      case BACKUP -> routes.stream(route.path(), request -> backup(served.checked(request)));
      case LIMITS -> with.apply(atReplica(LimitsApi::new, LimitsApi::show));
      case CHANGE_LIMITS -> with.apply(atReplica(LimitsApi::new, LimitsApi::change));
      case MEMBERS -> with.apply(atReplica(MembersApi::new, MembersApi::list));
      case CHANGE_MEMBERS -> with.apply(atReplica(MembersApi::new, MembersApi::change));
      case CANCEL_CHANGE -> with.apply(atReplica(MembersApi::new, MembersApi::cancel));
      case PLAN_CHANGE -> with.apply(atReplica(MembersApi::new, MembersApi::plan));
      case GOAL -> with.apply(atReplica(GoalApi::new, GoalApi::show));
      case SET_GOAL -> with.apply(atReplica(GoalApi::new, GoalApi::set));
      case UPGRADE -> with.apply(request -> UpgradeApi.answer(request, served::upgradeStatus));
      case FINALIZE_UPGRADE ->
          with.apply(request -> UpgradeApi.answer(request, served::finalizeUpgrade));
      case LEADER -> with.apply(served::leader);
      case TRANSFER_LEADERSHIP -> with.apply(served::transfer);

      case HOSTS -> with.apply(request -> host().show(HostView::hosts));
      case GROUPS -> with.apply(request -> host().show(new GroupSearch(request)::page));
      case GRID -> with.apply(request -> host().show(new GroupSearch(request)::grid));
      case MAY_STOP -> with.apply(served::mayStop);
      case GROUP -> with.apply(host()::group);
      case CHANGE -> with.apply(host()::change);
      case PLAN -> with.apply(host().plans()::plan);
      case RESTORE -> routes.upload(route.path(), host()::restore);
      case BACKUP_INDEX -> routes.stream(route.path(), host().backups()::index);
      case BACKUP_CUT -> routes.stream(route.path(), host().backups()::cut);
      case RESTORE_SETTLE -> with.apply(host().backups()::settle);
      case RESTORE_PART -> routes.upload(route.path(), host().backups()::restore);
    };
  }

  private CompletionStage<InputStream> backup(AdminRequest request) {
    return request.optional("force").equals(Optional.of("true"))
        ? served.replica(request).thenCompose(Node::forceBackup) : served.backup(request);
  }

  /** Only for the routes that a node lacks. */
  private HostApi host() {
    return (HostApi) served;
  }

  private HttpRoutes.Route atReplica(Answer<Node> answer) {
    return request -> served.replica(request).thenCompose(node -> answer.apply(node, request));
  }

  private <T> HttpRoutes.Route atReplica(Function<Node, T> part, Answer<T> answer) {
    return atReplica((node, request) -> answer.apply(part.apply(node), request));
  }

  private static AdminResponse readiness(Health health) {
    return health.problem()
        .map(problem -> AdminResponse.error(HttpResponseStatus.SERVICE_UNAVAILABLE, problem))
        .orElse(AdminResponse.ok(Map.of("ready", true)));
  }

  private static CompletionStage<AdminResponse> snapshot(Node node) {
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
}
