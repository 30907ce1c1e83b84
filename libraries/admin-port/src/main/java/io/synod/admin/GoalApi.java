package io.synod.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.synod.admin.http.AdminRequest;
import io.synod.admin.http.AdminResponse;
import io.synod.admin.http.JsonBody;
import io.synod.api.membership.MemberGoal;
import io.synod.api.membership.Seat;
import io.synod.api.node.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Answers {@code /members/goal}. May be used on any thread. */
record GoalApi(Node node) {
  private static final String CANDIDATES = "candidates";
  private static final String ACCEPTORS = "acceptors";
  private static final String REPLACE_AFTER = "replaceAfterMillis";

  CompletionStage<AdminResponse> show(AdminRequest request) {
    return Answers.soon(node.membership().goal()).thenApply(now -> AdminResponse.ok(fields(now)));
  }

  CompletionStage<AdminResponse> set(AdminRequest request) {
    return node.membership().want(read(JsonBody.read(request.body())))
        .thenCompose(stored -> show(request)).exceptionally(failure ->
            AdminResponse.failed(AdminResponse.cause(failure) instanceof IllegalArgumentException
                ? HttpResponseStatus.BAD_REQUEST : HttpResponseStatus.CONFLICT, failure));
  }

  static Map<String, Object> fields(MemberGoal.Progress progress) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put(CANDIDATES, progress.goal().candidates().stream().map(Seat::toString).toList());
    fields.put(ACCEPTORS, progress.goal().acceptors());
    fields.put(REPLACE_AFTER, progress.goal().replaceAfter().toMillis());
    fields.put("waitsFor", progress.waitsFor().orElse(null));
    return fields;
  }

  private static MemberGoal read(JsonNode body) {
    JsonNode candidates = body.path(CANDIDATES);
    boolean whole = body.size() == 3 && body.path(ACCEPTORS).isInt()
        && body.path(REPLACE_AFTER).isInt();
    if (!candidates.isArray() || !(whole || candidates.isEmpty() && body.size() == 1)) {
      throw new IllegalArgumentException("expected a JSON object with exactly " + CANDIDATES
          + " (a list), " + ACCEPTORS + " and " + REPLACE_AFTER + " (whole numbers, up to a week)");
    }
    List<Seat> seats = new ArrayList<>();
    candidates.forEach(seat -> seats.add(Seat.parse(seat.asText())));
    return new MemberGoal(seats, body.path(ACCEPTORS).asInt(),
        Duration.ofMillis(body.path(REPLACE_AFTER).asInt()));
  }
}
