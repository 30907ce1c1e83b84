package io.synod.admin;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.synod.admin.http.AdminRequest;
import io.synod.admin.http.AdminResponse;
import io.synod.admin.http.EventStream;
import io.synod.api.host.GroupId;
import io.synod.api.host.GroupInfo;
import io.synod.api.host.GroupSpec;
import io.synod.api.message.KnownError;
import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import io.synod.api.node.Node;
import io.synod.api.node.ProcessCounts;
import io.synod.api.node.UpgradeStatus;
import io.synod.api.replication.StateComparison;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.host.ServerHost;
import io.synod.runtime.host.backup.Restoration;
import io.synod.runtime.node.ReplicaProxy;
import io.synod.runtime.node.monitor.CertificateWatch;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The answers of a host. Any thread. */
final class HostApi implements Served {
  /** The parameter that names a group. */
  static final String GROUP = "group";

  /** Reserved, so that asking for it starts no replica. */
  private static final String NO_GROUP = "synod.none";
  private static final String NO_NODE = "this is a host, whose placement service decides on the"
      + " members of its groups: use 'synod hosts' and 'synod groups'";

  private final ServerHost host;
  private final RecentOverview recent;
  private final HostBackups backups;
  private final CertificateWatch certificate;
  private final HostSampler sampler;
  private volatile Executor port;

  HostApi(ServerHost host, NodeConfig config, Supplier<Health> ports, ServerMetrics metrics,
      UnaryOperator<Restoration> defaults) {
    this.host = host;
    this.backups = new HostBackups(host, defaults);
    this.certificate = new CertificateWatch(config);
    Supplier<Health> around =
        () -> ports.get().and(new Health(Optional.empty(), certificate.warning()));
    this.recent = new RecentOverview(host::overview, this::onPort, System::nanoTime, overview ->
        new HostView(host.name(), overview, around.get(), host.resources()));
    this.sampler =
        new HostSampler(host, ProcessCounts.of(host.resources()), recent, metrics.recent());
    metrics.watch(host, recent, around);
  }

  @Override
  public void start(EventStream events) {
    port = events.loop();
    sampler.start(events);
    CompletableFuture<Void> closed = new CompletableFuture<>();
    events.loop().terminationFuture().addListener(done -> closed.complete(null));
    certificate.followUntil(closed);
  }

  private void onPort(Runnable task) {
    port.execute(task);
  }

  @Override
  public String[] pages() {
    return new String[] {
        "hosts.html", "dashboard.css", "hosts.css", "hosts.js", "page.js", "history.js"};
  }

  @Override
  public Optional<String> lacks(AdminRoute.Scope scope) {
    return scope == AdminRoute.Scope.NODE ? Optional.of(NO_NODE) : Optional.empty();
  }

  @Override
  public CompletionStage<?> alive() {
    return Answers.within(Answers.SOON_SECONDS, "host", host.replica(NO_GROUP));
  }

  @Override
  public CompletionStage<Health> health() {
    return recent.get().thenApply(HostView::health);
  }

  @Override
  public CompletionStage<Map<String, Object>> status() {
    return recent.get().thenCombine(upgradeStatus(), (view, upgrade) -> {
      Map<String, Object> fields = view.status();
      fields.putAll(UpgradeApi.level(upgrade.level()));
      fields.put("releases", UpgradeApi.members(upgrade));
      return fields;
    });
  }

  HostBackups backups() {
    return backups;
  }

  @Override
  public CompletionStage<InputStream> backup(AdminRequest request) {
    return backups.backup(named(request).id().name(), request);
  }

  @Override
  public CompletionStage<StateComparison> verify(AdminRequest request) {
    return backups.verify(named(request).id().name());
  }

  @Override
  public CompletionStage<AdminResponse> leader(AdminRequest request) {
    return new HostLeaders(host, recent).show(name(request));
  }

  @Override
  public CompletionStage<AdminResponse> transfer(AdminRequest request) {
    return new HostLeaders(host, recent)
        .transfer(name(request), NodeId.of(request.parameter("to")));
  }

  HostPlans plans() {
    return new HostPlans(host, recent);
  }

  CompletionStage<AdminResponse> show(Function<HostView, Map<String, Object>> fields) {
    return recent.get().thenApply(fields).thenApply(AdminResponse::ok);
  }

  /** Asks the hosts again, because a script may have stopped another one a moment ago. */
  @Override
  public CompletionStage<AdminResponse> mayStop(AdminRequest request) {
    NodeId name = Served.toStop(request).orElse(host.name());
    boolean trustsUnchecked = request.number("trustUnchecked", 0, 1) == 1;
    recent.forget();
    return recent.get().thenApply(view -> view.mayStop(name, trustsUnchecked));
  }

  private static String name(AdminRequest request) {
    return GroupId.checkedName(request.optional(GROUP).orElseThrow(() ->
        new IllegalArgumentException(KnownError.NEEDS_GROUP.words() + ": name one with --group, or"
            + " as in " + request.path() + "?group=a")));
  }

  private GroupInfo named(AdminRequest request) {
    String name = name(request);
    return host.group(name).orElseThrow(() -> new IllegalArgumentException(unknown(name)));
  }

  static String unknown(String name) {
    return "no group is named " + name + "; see 'synod groups list'";
  }

  @Override
  public CompletionStage<UpgradeStatus> upgradeStatus() {
    return Answers.within(Answers.SOON_SECONDS, "host", host.upgradeStatus());
  }

  @Override
  public CompletionStage<UpgradeStatus> finalizeUpgrade() {
    return host.finalizeUpgrade();
  }

  @Override
  public CompletionStage<Node> replica(AdminRequest request) {
    String name = name(request);
    GroupInfo group = named(request);
    return Answers.within(Answers.SOON_SECONDS, "host", host.replica(name)).thenApply(found ->
        found.orElseThrow(() -> new IllegalArgumentException(group.hosts().contains(host.name())
            ? "the replica of " + name + " at " + host.name() + " cannot be used directly"
            : host.name() + " has no replica of " + name + ": ask one of " + group.hosts())));
  }

  /** A replica that is stopped, stuck or unloaded has no status, but its group still has one. */
  CompletionStage<AdminResponse> group(AdminRequest request) {
    String name = name(request);
    CompletionStage<Map<String, Object>> local = Answers.within(Answers.SOON_SECONDS, "replica",
        host.replica(name).thenCompose(found -> found.filter(node -> !ReplicaProxy.isUnloaded(node))
            .map(node -> NodeApi.describe(node, () -> Health.GOOD))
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
  CompletionStage<AdminResponse> change(AdminRequest request) {
    return outcome(CompletableFuture.allOf(HostChangeRequest.parse(request.body()).stream()
        .map(change -> host.change(change).toCompletableFuture())
        .toArray(CompletableFuture<?>[]::new)).thenApply(done -> Map.of("stored", true)));
  }

  CompletionStage<AdminResponse> restore(AdminRequest request, InputStream backup) {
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
