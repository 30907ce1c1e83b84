package io.synod.admin;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.synod.admin.http.AdminRequest;
import io.synod.admin.http.AdminResponse;
import io.synod.api.format.Feature;
import io.synod.api.node.UpgradeStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Answers {@code /upgrade}, and gives {@code /status} its fields about the level. */
final class UpgradeApi {
  private UpgradeApi() {}

  static CompletionStage<AdminResponse> answer(
      AdminRequest request, Supplier<CompletionStage<UpgradeStatus>> call) {
    if (request.optional(HostApi.GROUP).isPresent()) {
      throw new IllegalArgumentException("all groups have one level: leave out the group");
    }
    return call.get().handle((status, failure) -> failure == null
        ? AdminResponse.ok(fields(status)) : AdminResponse.failed(HostApi.isRefusal(failure)
            ? HttpResponseStatus.CONFLICT : HttpResponseStatus.GATEWAY_TIMEOUT, failure));
  }

  private static Map<String, Object> fields(UpgradeStatus status) {
    Map<String, Object> fields = level(status.level());
    fields.put("members", members(status));
    fields.put("obstacle", status.obstacle().orElse(null));
    return fields;
  }

  static Map<String, Object> level(int level) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("level", level);
    fields.put("highestLevel", Feature.HIGHEST_LEVEL);
    fields.put("waitingFeatures", Feature.waitingAt(level));
    return fields;
  }

  static List<Map<String, Object>> members(UpgradeStatus status) {
    return status.members().stream().map(UpgradeApi::member).toList();
  }

  private static Map<String, Object> member(UpgradeStatus.MemberRelease member) {
    OptionalInt level = member.highestLevel();
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("name", member.name().name());
    fields.put("release", member.release().orElse(null));
    fields.put("highestLevel", level.isEmpty() ? null : level.getAsInt());
    return fields;
  }
}
