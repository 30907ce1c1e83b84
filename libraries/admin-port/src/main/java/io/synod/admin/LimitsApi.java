package io.synod.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.synod.admin.http.AdminRequest;
import io.synod.admin.http.AdminResponse;
import io.synod.admin.http.JsonBody;
import io.synod.api.node.Node;
import io.synod.api.replication.Limits;
import io.synod.runtime.node.DataLimit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * Answers {@code /limits}: the limits that all replicas apply, as a JSON object of whole numbers. A
 * request to change limits contains only those that change.
 */
final class LimitsApi {
  private static final String TIMEOUT = "sessionTimeoutMillis";
  private static final String RESULT = "maxResult";
  private static final String KEPT = "maxKeptResults";
  private static final String DATA = "maxData";
  /** Only in an answer, which a script may send back. */
  private static final String DATA_APPLIES = "maxDataApplies";

  private final Node node;

  LimitsApi(Node node) {
    this.node = node;
  }

  CompletionStage<AdminResponse> show(AdminRequest request) {
    return Answers.soon(node.limits()).thenApply(this::answer);
  }

  CompletionStage<AdminResponse> change(AdminRequest request) {
    Map<String, Long> wanted = read(request.body());
    return node.changeLimits(limits -> changed(limits, wanted)).handle((limits, failure) ->
        failure == null ? answer(limits)
            : AdminResponse.failed(AdminResponse.cause(failure) instanceof IllegalArgumentException
                ? HttpResponseStatus.BAD_REQUEST : HttpResponseStatus.CONFLICT, failure));
  }

  private AdminResponse answer(Limits limits) {
    Map<String, Object> fields = fields(limits);
    if (node instanceof DataLimit limit && limit.ignoresDataLimit()) {
      fields.put(DATA_APPLIES, false);
    }
    return AdminResponse.ok(fields);
  }

  private static Map<String, Object> fields(Limits limits) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put(TIMEOUT, limits.sessionTimeoutMillis());
    fields.put(RESULT, limits.resultBytes());
    fields.put(KEPT, limits.keptResultBytes());
    fields.put(DATA, limits.dataBytes());
    return fields;
  }

  static Limits changed(Limits limits, Map<String, Long> wanted) {
    long result = wanted.getOrDefault(RESULT, (long) limits.resultBytes());
    return new Limits(
        wanted.getOrDefault(TIMEOUT, limits.sessionTimeoutMillis()),
        (int) Math.max(Integer.MIN_VALUE, Math.min(result, Integer.MAX_VALUE)),
        wanted.getOrDefault(KEPT, limits.keptResultBytes()),
        wanted.getOrDefault(DATA, limits.dataBytes()));
  }

  static Map<String, Long> read(byte[] body) {
    Map<String, Long> wanted = new LinkedHashMap<>();
    ObjectNode given = object(body);
    given.remove(DATA_APPLIES);
    given.fieldNames().forEachRemaining(name -> {
      JsonNode value = given.get(name);
      boolean known = fields(Limits.DEFAULT).containsKey(name);
      if (!known || !value.isIntegralNumber() || !value.canConvertToLong()) {
        throw expected();
      }
      wanted.put(name, value.longValue());
    });
    return wanted;
  }

  private static ObjectNode object(byte[] body) {
    if (JsonBody.read(body) instanceof ObjectNode object && !object.isEmpty()) {
      return object;
    }
    throw expected();
  }

  private static IllegalArgumentException expected() {
    return new IllegalArgumentException("expected a JSON object of whole numbers with some of "
        + String.join(", ", fields(Limits.DEFAULT).keySet()));
  }
}
