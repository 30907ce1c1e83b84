package io.synod.admin;

import io.synod.admin.http.AdminRequest;
import io.synod.admin.http.AdminResponse;
import io.synod.api.host.GroupId;
import io.synod.api.model.NodeId;
import io.synod.api.replication.StateComparison;
import io.synod.runtime.host.ServerHost;
import io.synod.runtime.host.backup.Blocking;
import io.synod.runtime.host.backup.Cut;
import io.synod.runtime.host.backup.Restoration;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

/** Answers the requests that save, compare and restore groups wherever they are. Any thread. */
final class HostBackups {
  private final ServerHost host;
  private final UnaryOperator<Restoration> defaults;
  private final Executor threads;

  HostBackups(ServerHost host, UnaryOperator<Restoration> defaults) {
    this.host = host;
    this.defaults = defaults;
    this.threads = Blocking.threads("synod-" + host.name() + "-admin-backup");
  }

  CompletionStage<InputStream> backup(String group, AdminRequest request) {
    Optional<Cut.Place> place = request.optional("cut")
        .map(cut -> new Cut.Place(Long.parseLong(cut), NodeId.of(request.parameter("host"))));
    return Blocking.on(threads, () -> host.groups().backup(group, place));
  }

  CompletionStage<InputStream> cut(AdminRequest request) {
    return Blocking.on(threads, () -> new ByteArrayInputStream(host.groups().cut().encode()));
  }

  CompletionStage<StateComparison> verify(String group) {
    return Blocking.on(threads, () -> host.groups().verify(group));
  }

  CompletionStage<InputStream> index(AdminRequest request) {
    return Blocking.on(threads, () -> new ByteArrayInputStream(host.groups().index().encode()));
  }

  CompletionStage<AdminResponse> settle(AdminRequest request) {
    String group = GroupId.checkedName(request.parameter(HostApi.GROUP));
    int backup = Integer.parseInt(request.parameter("backup"));
    return Blocking.on(threads, () -> AdminResponse.ok(
        Map.of("stage", host.groups().settle(group, backup).name().toLowerCase(Locale.ROOT))));
  }

  CompletionStage<AdminResponse> restore(AdminRequest request, InputStream body) {
    return Blocking.on(threads, () -> {
      Restoration group = Restoration.take(body);
      group.variant().ifPresent(HostChangeRequest::variant);
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("warning", host.groups().restore(defaults.apply(group), body).orElse(null));
      return AdminResponse.ok(fields);
    });
  }
}
