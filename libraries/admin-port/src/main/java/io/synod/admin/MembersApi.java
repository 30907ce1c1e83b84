package io.synod.admin;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.synod.admin.http.AdminRequest;
import io.synod.admin.http.AdminResponse;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.ChangePlan;
import io.synod.api.membership.Membership;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Answers the paths of members and leadership. A change is answered when its outcome is known; the
 * node, not the port, limits the time for that. May be used on any thread.
 */
final class MembersApi {
  private final Node node;

  MembersApi(Node node) {
    this.node = node;
  }

  CompletionStage<AdminResponse> list(AdminRequest request) {
    return Answers.soon(node.membership().goal()).thenCompose(progress ->
        status().thenCombine(Answers.soon(node.membership().status()), (own, members) -> {
          Map<String, Object> fields = MembersJson.status(own, members);
          fields.put("goal", progress.goal().isNone() ? null : GoalApi.fields(progress));
          return AdminResponse.ok(fields);
        }));
  }

  CompletionStage<AdminResponse> cancel(AdminRequest request) {
    return node.membership().cancel().thenApply(done -> {
      if (!done.failures().isEmpty()) {
        return AdminResponse.error(HttpResponseStatus.CONFLICT, String.join("; ", done.failures()));
      }
      return done.cancelled().isEmpty()
          ? AdminResponse.error(HttpResponseStatus.CONFLICT, "no change is pending")
          : AdminResponse.ok(Map.of("cancelled", done.cancelled()));
    });
  }

  CompletionStage<AdminResponse> plan(AdminRequest request) {
    ChangeRequest wanted = ChangeRequest.parse(request.body());
    return node.membership().plan(wanted.change())
        .thenApply(plan -> AdminResponse.ok(MembersJson.plan(plan, wrongEra(wanted, plan))));
  }

  /** The reason to refuse a change that expects another era. */
  private static Optional<String> wrongEra(ChangeRequest wanted, ChangePlan plan) {
    return wanted.expected().filter(era -> !era.equals(plan.expected()))
        .map(era -> "era " + plan.expected() + " is active, not era " + era);
  }

  CompletionStage<AdminResponse> change(AdminRequest request) {
    ChangeRequest wanted = ChangeRequest.parse(request.body());
    long start = System.nanoTime();
    return ask(wanted).handle((outcome, failure) -> failure == null
        ? answer(outcome, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start))
        : failed(failure));
  }

  private static AdminResponse failed(Throwable failure) {
    return AdminResponse.cause(failure) instanceof IllegalArgumentException
        ? AdminResponse.failed(HttpResponseStatus.BAD_REQUEST, failure)
        : answer(new ChangeOutcome.Indeterminate(AdminResponse.reason(failure)), 0);
  }

  private CompletionStage<ChangeOutcome> ask(ChangeRequest wanted) {
    Membership membership = node.membership();
    return wanted.expected().isPresent()
        ? membership.change(wanted.expected().get(), wanted.change(), progress -> { })
        : membership.change(wanted.change(), progress -> { });
  }

  private static AdminResponse answer(ChangeOutcome outcome, long millis) {
    if (outcome instanceof ChangeOutcome.Active active) {
      return AdminResponse.ok(MembersJson.active(active, millis));
    }
    if (outcome instanceof ChangeOutcome.Refused refused) {
      return AdminResponse.of(HttpResponseStatus.CONFLICT, new TreeMap<>(Map.of(
          "error", refused.reason(), "refusal", refused.kind().name().toLowerCase(Locale.ROOT))));
    }
    if (outcome instanceof ChangeOutcome.Indeterminate unknown) {
      return AdminResponse.error(HttpResponseStatus.GATEWAY_TIMEOUT,
          "it is not known whether the change takes effect: " + unknown.reason()
              + "; GET /members shows the active era");
    }
    if (outcome instanceof ChangeOutcome.NotLeader other) {
      return AdminResponse.error(HttpResponseStatus.SERVICE_UNAVAILABLE, "nothing was changed: "
          + other.leader().map(leader -> "this node does not lead, " + leader + " does; send the"
          + " request to it")
              .orElse("this node knows no leader; try again later"));
    }
    throw new IllegalStateException("no answer for " + outcome);
  }

  CompletionStage<AdminResponse> leader(AdminRequest request) {
    return status().thenApply(s -> {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("leader", s.leader().map(NodeId::name).orElse(null));
      fields.put("node", s.node().name());
      fields.put("ballot", s.promised().toString());
      fields.put("era", s.era().number());
      return AdminResponse.ok(fields);
    });
  }

  CompletionStage<AdminResponse> transfer(AdminRequest request) {
    return node.membership().transferLeadership(NodeId.of(request.parameter("to")))
        .thenApply(leader -> AdminResponse.ok(Map.of("leader", leader.name())))
        .exceptionally(MembersApi::notTransferred);
  }

  static AdminResponse notTransferred(Throwable failure) {
    return AdminResponse.failed(AdminResponse.cause(failure) instanceof IllegalArgumentException
        ? HttpResponseStatus.BAD_REQUEST : HttpResponseStatus.GATEWAY_TIMEOUT, failure);
  }

  private CompletionStage<NodeStatus> status() {
    return Answers.soon(node.status());
  }
}
