package io.synod.server;

import io.synod.api.format.Feature;
import io.synod.api.host.CopyMove;
import io.synod.api.host.GroupId;
import io.synod.api.host.GroupInfo;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.GroupStatus;
import io.synod.api.host.GroupStatus.Health;
import io.synod.api.host.HostChange;
import io.synod.api.host.HostInfo;
import io.synod.api.host.Overview;
import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeResources;
import io.synod.api.node.ProcessCounts;
import io.synod.api.node.UpgradeStatus;
import io.synod.api.transport.PeerAddress;
import io.synod.runtime.host.ServerHost;
import io.synod.runtime.host.backup.HostedGroups;
import io.synod.runtime.node.monitor.ProcessResources;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The host h1 of three, which shows the groups that a test gives it, and only notes changes. */
public class FakeHost implements ServerHost {
  public final List<HostChange> changes = new CopyOnWriteArrayList<>();
  public final List<String> problems = new CopyOnWriteArrayList<>();
  /** The bytes of the first backup that it was given. */
  public final CompletableFuture<Long> restored = new CompletableFuture<>();

  private final Map<String, GroupStatus> groups = new ConcurrentSkipListMap<>();
  private final Map<String, String> constants = new ConcurrentSkipListMap<>();
  private volatile Optional<RuntimeException> failure = Optional.empty();

  /** A group at h1 and h2. It is moving from h3 if {@code moving} is true. */
  public void add(String name, Health health, boolean moving, String... said) {
    groups.put(name, status(name, health, moving, said));
  }

  /** A group at h1, h2 and h3, of which h1 has not checked its replica. */
  public void addUnchecked(String name) {
    List<NodeId> all = List.of(NodeId.of("h1"), NodeId.of("h2"), NodeId.of("h3"));
    groups.put(name, new GroupStatus(
        new GroupInfo(new GroupId(name, 1), "multi-paxos", all, List.of(), all.get(0), false),
        Health.DEGRADED, Optional.empty(), true, List.of("not checked yet"), Map.of(),
        OptionalInt.of(0), all.subList(1, 3), all.subList(0, 1), List.of()));
  }

  private static GroupStatus status(String name, Health health, boolean moving, String... said) {
    NodeId first = NodeId.of("h1");
    return new GroupStatus(new GroupInfo(new GroupId(name, 1), "vertical-paxos",
        List.of(first, NodeId.of("h2")), moving ? List.of(NodeId.of("h3")) : List.of(), first,
        moving), health, Optional.of(first), !moving, List.of(said));
  }

  /** All later changes and plans fail with this. */
  public void fail(RuntimeException why) {
    failure = Optional.of(why);
  }

  private <T> CompletionStage<T> answer(T value) {
    return failure.map(CompletableFuture::<T>failedFuture)
        .orElse(CompletableFuture.completedFuture(value));
  }

  @Override
  public CompletionStage<UpgradeStatus> upgradeStatus() {
    return CompletableFuture.completedFuture(
        new UpgradeStatus(Feature.HIGHEST_LEVEL, Feature.HIGHEST_LEVEL, List.of()));
  }

  @Override
  public NodeId name() {
    return NodeId.of("h1");
  }

  @Override
  public CompletionStage<GroupId> create(GroupSpec group) {
    return change(new HostChange.Create(group)).thenApply(done -> new GroupId(group.name(), 1));
  }

  @Override
  public CompletionStage<GroupId> restore(GroupSpec group, InputStream backup) {
    return failure.isPresent() ? answer(null) : restored.completeAsync(() -> {
      try {
        return backup.transferTo(OutputStream.nullOutputStream());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }).thenCompose(bytes -> create(group));
  }

  @Override
  public CompletionStage<GroupId> restore(
      String name, Optional<String> variant, int copies, InputStream backup) {
    GroupSpec usual = GroupSpec.named(name).copies(copies);
    return restore(variant.map(usual::variant).orElse(usual), backup);
  }

  @Override
  public HostedGroups groups() {
    throw new IllegalStateException("this host has no data");
  }

  @Override
  public Optional<GroupId> lastGroup(String name) {
    return group(name).map(GroupInfo::id);
  }

  @Override
  public boolean isUnfit(String group, NodeId at) {
    return false;
  }

  @Override
  public void watchPort(Supplier<Optional<String>> shortage) {}

  @Override
  public boolean reachesQuorum(String group) {
    return true;
  }

  @Override
  public NodeResources resources() {
    ProcessCounts counts = new ProcessCounts();
    counts.joined(new ClusterId(1));
    return new ProcessResources(Path.of(""), 0, Optional::empty, counts);
  }

  @Override
  public Optional<String> constant(String name) {
    return Optional.ofNullable(constants.get(name));
  }

  @Override
  public CompletionStage<Boolean> define(String name, String value) {
    constants.putIfAbsent(name, value);
    return answer(true);
  }

  @Override
  public CompletionStage<Void> change(HostChange change) {
    changes.add(change);
    return answer(null);
  }

  @Override
  public CompletionStage<List<CopyMove>> plan(HostChange change) {
    return answer(List.of());
  }

  @Override
  public CompletionStage<Optional<Node>> replica(String group) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  @Override
  public Optional<GroupInfo> group(String name) {
    return Optional.ofNullable(groups.get(name)).map(GroupStatus::info);
  }

  @Override
  public List<HostInfo> hosts() {
    return Stream.of("h1", "h2", "h3").map(name -> new HostInfo(NodeId.of(name),
        new PeerAddress(name, 7371), "<i>rack</i>", new TreeMap<>(), true, false, 0, 0)).toList();
  }

  @Override
  public CompletionStage<Overview> overview() {
    return CompletableFuture.completedFuture(new Overview(hosts(), List.copyOf(groups.values()),
        Optional.of(status("synod.master", Health.HEALTHY, false)), problems));
  }

  @Override
  public CompletionStage<Void> stopped() {
    return new CompletableFuture<>();
  }

  @Override
  public void close() {}
}
