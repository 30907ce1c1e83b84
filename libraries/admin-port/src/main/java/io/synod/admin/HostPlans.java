package io.synod.admin;

import io.synod.admin.http.AdminRequest;
import io.synod.admin.http.AdminResponse;
import io.synod.api.host.CopyMove;
import io.synod.api.host.GroupPlan;
import io.synod.api.host.HostChange;
import io.synod.api.model.NodeId;
import io.synod.runtime.host.ServerHost;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** Answers {@code POST /plan} at a host. May be used on any thread. */
record HostPlans(ServerHost host, RecentOverview recent) {
  CompletionStage<AdminResponse> plan(AdminRequest request) {
    List<HostChange> changes = HostChangeRequest.parse(request.body());
    if (changes.size() > 1) {
      throw new IllegalArgumentException("a plan is for one group");
    }
    HostChange change = changes.get(0);
    return (change instanceof HostChange.Configure configure
        ? host.planGroups(configure).thenApply(HostPlans::ofGroups)
        : host.plan(change).thenCompose(moves -> planned(change, moves)))
        .exceptionally(failure -> {
          if (!HostApi.isRefusal(failure)) {
            throw new CompletionException(AdminResponse.cause(failure));
          }
          return plan(List.of(), List.of(), List.of(AdminResponse.reason(failure)));
        }).thenApply(AdminResponse::ok);
  }

  /** A drain also names the groups whose copy cannot leave. */
  private CompletionStage<Map<String, Object>> planned(HostChange change, List<CopyMove> moves) {
    if (!(change instanceof HostChange.Drain drain)) {
      return CompletableFuture.completedFuture(plan(moves, List.of(), List.of()));
    }
    Set<String> moved = moves.stream().filter(move -> move.from().equals(Optional.of(drain.host())))
        .map(CopyMove::group).collect(Collectors.toSet());
    recent.forget();
    return recent.get().thenApply(view -> plan(moves, view.all()
        .filter(group -> group.info().hosts().contains(drain.host()))
        .map(group -> group.info().id().name()).filter(name -> !moved.contains(name)).toList(),
        List.of()));
  }

  private static Map<String, Object> plan(
      List<CopyMove> moves, List<String> staying, List<String> refusals) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("moves", moves.stream().map(move -> {
      Map<String, Object> step = new LinkedHashMap<>();
      step.put("group", move.group());
      step.put("from", move.from().map(NodeId::name).orElse(null));
      step.put("to", move.to().map(NodeId::name).orElse(null));
      return step;
    }).toList());
    fields.put("staying", staying);
    fields.put("refusals", refusals);
    return fields;
  }

  private static Map<String, Object> ofGroups(List<GroupPlan> plans) {
    Map<String, Object> all =
        plan(plans.stream().flatMap(plan -> plan.moves().stream()).toList(), List.of(), List.of());
    all.put("groups", plans.stream().map(plan -> {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("group", plan.group());
      fields.put("before", setup(plan.before()));
      fields.put("after", setup(plan.after()));
      fields.put("restarts", plan.restarts().stream().map(NodeId::name).toList());
      fields.put("warnings", plan.warnings());
      return fields;
    }).toList());
    return all;
  }

  private static Map<String, Object> setup(GroupPlan.Setup setup) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("variant", setup.variant());
    fields.put("copies", setup.copies());
    fields.put("tolerates", setup.tolerates());
    fields.put("keys", setup.keys());
    return fields;
  }
}
