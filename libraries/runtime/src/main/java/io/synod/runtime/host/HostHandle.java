package io.synod.runtime.host;

import io.synod.api.host.CopyMove;
import io.synod.api.host.GroupId;
import io.synod.api.host.GroupInfo;
import io.synod.api.host.GroupPlan;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.HostChange;
import io.synod.api.host.HostInfo;
import io.synod.api.host.Overview;
import io.synod.api.model.NodeId;
import io.synod.api.node.ClusterAccess;
import io.synod.api.node.Node;
import io.synod.api.node.NodeResources;
import io.synod.api.node.UpgradeStatus;
import io.synod.api.replication.StateMachine;
import io.synod.host.Administration;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Order;
import io.synod.host.directory.Zones;
import io.synod.runtime.host.backup.Blocking;
import io.synod.runtime.host.backup.ClusterBackup;
import io.synod.runtime.host.backup.ClusterRestore;
import io.synod.runtime.host.backup.HostedGroups;
import io.synod.runtime.host.backup.SavedGroups;
import io.synod.runtime.node.PortOwner;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Passes the calls of the embedding program to the loop of a host. */
final class HostHandle implements ServerHost, PortOwner {
  private final HostProcess host;
  private final CompletionStage<Void> stopped;
  private volatile Runnable closePort = () -> {};

  HostHandle(HostProcess host) {
    this.host = host;
    this.stopped = forCaller(host.done().thenAccept(failure -> failure.ifPresent(cause -> {
      throw new IllegalStateException("host " + name() + " stopped: " + cause.getMessage(), cause);
    })));
  }

  @Override
  public NodeId name() {
    return host.config().node();
  }

  @Override
  public CompletionStage<GroupId> create(GroupSpec group) {
    return forCaller(prepared(group).thenCompose(
        ready -> host.ask(request -> host.core().administration().create(ready, request))));
  }

  @Override
  public CompletionStage<GroupId> restore(GroupSpec group, InputStream backup) {
    Objects.requireNonNull(group, "group");
    Objects.requireNonNull(backup, "backup");
    GroupRestore restore = new GroupRestore(host, group.name(), backup);
    return forCaller(restore.start(header -> restore.as(group)));
  }

  @Override
  public CompletionStage<GroupId> restore(
      String name, Optional<String> variant, int copies, InputStream backup) {
    GroupRestore restore = new GroupRestore(host, name, backup);
    return forCaller(restore.start(header -> restore.asBefore(header, variant, copies)));
  }

  @Override
  public CompletionStage<GroupId> importState(
      GroupSpec group, Callable<? extends StateMachine> filled) {
    GroupImport task = new GroupImport(
        host, Objects.requireNonNull(group, "group"), Objects.requireNonNull(filled, "filled"));
    return forCaller(Blocking.on(host.groups().threads(), task::run));
  }

  @Override
  public CompletionStage<List<String>> backupAll(Path directory, Consumer<String> progress) {
    ClusterBackup backup = new ClusterBackup(groups(), directory);
    Consumer<String> lines = forCaller(progress);
    return forCaller(Blocking.on(host.groups().threads(), () -> backup.write(lines).warnings()));
  }

  @Override
  public CompletionStage<List<String>> restoreAll(Path directory, Consumer<String> progress) {
    Objects.requireNonNull(directory, "directory");
    Consumer<String> lines = forCaller(progress);
    return forCaller(Blocking.on(host.groups().threads(), () -> {
      SavedGroups saved;
      try {
        saved = SavedGroups.read(directory, lines);
      } catch (IOException e) {
        throw new IllegalArgumentException(Blocking.reason(e), e);
      }
      ClusterRestore restore = new ClusterRestore(
          groups(), saved.groups().keySet().stream().map(saved::part).toList(), lines);
      return Stream.concat(saved.warnings().stream(), restore.run().warnings().stream()).toList();
    }));
  }

  @Override
  public HostedGroups groups() {
    return host.groups();
  }

  @Override
  public Optional<GroupId> lastGroup(String name) {
    return host.known().last(name).map(GroupEntry::id);
  }

  @Override
  public boolean isUnfit(String group, NodeId at) {
    return host.known().isUnfit(group, at);
  }

  @Override
  public void watchPort(Supplier<Optional<String>> shortage) {
    host.watchPort(shortage);
  }

  @Override
  public boolean reachesQuorum(String group) {
    return host.known().reachesQuorum(group);
  }

  @Override
  public ClusterAccess client() {
    return host.parts().client();
  }

  @Override
  public NodeResources resources() {
    return host.resources();
  }

  @Override
  public Optional<String> constant(String name) {
    return host.known().constant(name);
  }

  @Override
  public CompletionStage<Boolean> define(String name, String value) {
    Order.Define order = new Order.Define(new TreeMap<>(Map.of(name, value)));
    return forCaller(host.ask(request -> host.core().administration().define(order, request)));
  }

  /** Makes the shapes in the background, because the first group of a variant reads files. */
  private CompletionStage<Administration.NewGroup> prepared(GroupSpec group) {
    Objects.requireNonNull(group, "group");
    ReplicaParts parts = host.parts();
    return CompletableFuture.supplyAsync(() -> parts.shapes().ofNew(group), parts.background())
        .exceptionallyCompose(refused -> inZones(group)).thenApply(
            shapes -> new Administration.NewGroup(group, shapes, parts.random().nextLong(), false));
  }

  /** Tries a refused group again with zones, because its quorums may only lack sites. */
  private CompletionStage<Administration.Shapes> inZones(GroupSpec group) {
    return host.<Zones>ask(request -> host.core().administration().zones(group, request))
        .thenApplyAsync(zones -> {
          Supplier<Administration.Shapes> shapes =
              GroupShapes.outcome(() -> host.parts().shapes().ofNew(group, zones));
          // A group that exists needs no file any more. So the refusal waits until the placement
          // service has said that the group is new.
          return (hosts, resolved) -> shapes.get().of(hosts, resolved);
        }, host.parts().background());
  }

  private CompletionStage<List<Administration.NewShape>> prepared(HostChange.Configure change) {
    return host.<List<GroupEntry>>ask(
            request -> host.core().administration().changeable(change.groups(), request))
        .thenCombineAsync(
            host.<Zones>ask(request -> request.done(host.core().administration().zones())),
            (groups, zones) -> host.parts().shapes().changed(groups, change, zones),
            host.parts().background());
  }

  private CompletionStage<List<GroupPlan>> plan(List<Administration.NewShape> shapes) {
    return host.ask(request -> host.core().administration().plan(shapes, request));
  }

  @Override
  public CompletionStage<List<GroupPlan>> planGroups(HostChange.Configure change) {
    return forCaller(prepared(Objects.requireNonNull(change, "change")).thenCompose(this::plan));
  }

  private CompletionStage<Void> reshape(List<Administration.NewShape> shapes) {
    CompletableFuture<Void> all = CompletableFuture.allOf(shapes.stream().map(shape -> host
            .<Void>ask(request -> host.core().administration().reshape(shape, request))
            .toCompletableFuture()).toArray(CompletableFuture<?>[]::new));
    return shapes.size() == 1 ? all : all.exceptionally(failure -> {
      throw new IllegalStateException("only some of the groups may be changed, so repeat the"
          + " change: " + failure.getCause().getMessage(), failure.getCause());
    });
  }

  @Override
  public CompletionStage<Void> change(HostChange change) {
    if (Objects.requireNonNull(change, "change") instanceof HostChange.Create create) {
      return create(create.group()).thenAccept(id -> {});
    } else if (change instanceof HostChange.Configure configure) {
      return forCaller(prepared(configure)
          .thenCompose(shapes -> plan(shapes).thenCompose(passed -> reshape(shapes))));
    }
    return forCaller(withRules(change).thenCompose(
        any -> host.ask(request -> host.core().administration().change(change, request))));
  }

  /** A host that has just heard of a group must load its plugins to judge another size. */
  private CompletionStage<?> withRules(HostChange change) {
    String group = change instanceof HostChange.AddReplica c ? c.group()
        : change instanceof HostChange.RemoveReplica c ? c.group()
        : change instanceof HostChange.SetPlacement c ? c.group() : null;
    return group == null || group.equals(GroupEntry.MASTER.name())
        ? CompletableFuture.completedStage(null)
        : host.<List<GroupEntry>>ask(
                request -> host.core().administration().changeable(List.of(group), request))
            .thenApplyAsync(found -> host.parts().configs().usable(found.get(0).shape()),
                host.parts().background());
  }

  @Override
  public CompletionStage<List<CopyMove>> plan(HostChange change) {
    if (Objects.requireNonNull(change, "change") instanceof HostChange.Create create) {
      return forCaller(prepared(create.group()).thenCompose(
          ready -> host.ask(request -> host.core().administration().plan(ready, request))));
    } else if (change instanceof HostChange.Configure configure) {
      return planGroups(configure)
          .thenApply(plans -> plans.stream().flatMap(plan -> plan.moves().stream()).toList());
    }
    return forCaller(withRules(change).thenCompose(
        any -> host.ask(request -> host.core().administration().plan(change, request))));
  }

  @Override
  public CompletionStage<Optional<Node>> replica(String group) {
    return forCaller(host.node(Objects.requireNonNull(group, "group")));
  }

  @Override
  public Optional<GroupInfo> group(String name) {
    return host.known().group(name);
  }

  @Override
  public List<HostInfo> hosts() {
    return host.known().hosts();
  }

  @Override
  public CompletionStage<Overview> overview() {
    return forCaller(host.ask(request -> host.core().overview(request::done)));
  }

  @Override
  public CompletionStage<UpgradeStatus> upgradeStatus() {
    return forCaller(
        host.ask(request -> request.done(host.core().administration().upgradeStatus())));
  }

  @Override
  public CompletionStage<UpgradeStatus> finalizeUpgrade() {
    return forCaller(host.ask(request -> host.core().administration().finalizeUpgrade(request)));
  }

  private Consumer<String> forCaller(Consumer<String> progress) {
    Objects.requireNonNull(progress, "progress");
    return line -> host.parts().callbacks().run(() -> progress.accept(line));
  }

  /** Code that the caller chains to the result must never run on a loop. */
  private <T> CompletionStage<T> forCaller(CompletionStage<T> inner) {
    CompletableFuture<T> stage = new CompletableFuture<>();
    inner.whenComplete((result, failure) -> host.parts().callbacks().run(() -> {
      if (failure == null) {
        stage.complete(result);
      } else {
        stage.completeExceptionally(
            failure instanceof CompletionException wrapper ? wrapper.getCause() : failure);
      }
    }));
    return stage;
  }

  @Override
  public CompletionStage<Void> stopped() {
    return stopped;
  }

  @Override
  public void closeFirst(Runnable port) {
    closePort = port;
  }

  @Override
  public void close() {
    closePort.run();
    host.drain();
    host.loop().stop();
    host.done().join();
  }

  @Override
  public String toString() {
    return "host " + name();
  }
}
