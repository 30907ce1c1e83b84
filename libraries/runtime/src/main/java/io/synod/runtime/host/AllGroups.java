package io.synod.runtime.host;

import com.google.inject.Stage;
import io.synod.api.host.HostInfo;
import io.synod.api.message.HostMessage;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.replication.StateComparison;
import io.synod.host.directory.Copy;
import io.synod.host.directory.Directory;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Order;
import io.synod.host.directory.PlacementWish;
import io.synod.host.directory.Wire;
import io.synod.runtime.config.check.FrameLimit;
import io.synod.runtime.host.backup.AbsentHosts;
import io.synod.runtime.host.backup.BackupIndex;
import io.synod.runtime.host.backup.Blocking;
import io.synod.runtime.host.backup.Comparisons;
import io.synod.runtime.host.backup.Cut;
import io.synod.runtime.host.backup.CutTaker;
import io.synod.runtime.host.backup.EachGroup;
import io.synod.runtime.host.backup.HoldAnswer;
import io.synod.runtime.host.backup.HostedGroups;
import io.synod.runtime.host.backup.KeptSnapshots;
import io.synod.runtime.host.backup.Relay;
import io.synod.runtime.host.backup.Restoration;
import io.synod.runtime.node.HostedNode;
import io.synod.serving.host.GroupFinder;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/** Saves, compares and restores any group of the cluster, at a host that can do it. */
final class AllGroups implements HostedGroups, CutTaker.Groups {
  private static final long MAX_PIECE = 256 << 10;

  private final HostProcess host;
  private final NodeId self;
  private final Executor threads;
  private final Relay relay;
  private final KeptSnapshots kept;
  private final AbsentHosts absent;
  /** The backups that other hosts are about to fetch from this one. */
  private final Map<String, InputStream> uploads = new ConcurrentHashMap<>();
  private final AtomicInteger restores = new AtomicInteger();

  /** A host that falls silent during a backup may only be slow, so the backup waits for it. */
  private volatile List<NodeId> liveAtCut = List.of();

  /** What one host asks of another. It is sent by name, with the name of a group or an upload. */
  private enum Task { BACKUP, VERIFY, RESTORE, UPLOAD, SETTLE, HOLD, KEEP, RENEW, FETCH, DROP }

  /** {@code numbers} are the id of a cut and the milliseconds of a hold, where a task has them. */
  private record Asked(Task task, String name, List<Long> numbers) {
    byte[] encode() {
      return Wire.encode(this, (same, out) -> {
        Wire.constant(task, out);
        out.writeUTF(name);
        for (long number : numbers) {
          out.writeLong(number);
        }
      });
    }

    static Asked decode(byte[] bytes) {
      return Wire.decode(bytes, in -> {
        Task task = Wire.constant(in, Task.class);
        return new Asked(task, in.readUTF(), switch (task) {
          case BACKUP, VERIFY, RESTORE, UPLOAD, SETTLE -> List.of();
          case KEEP, RENEW, FETCH, DROP -> List.of(in.readLong());
          case HOLD -> List.of(in.readLong(), in.readLong());
        });
      });
    }

    long cut() {
      return numbers.get(0);
    }
  }

  AllGroups(HostProcess host) {
    this.host = host;
    this.self = host.config().node();
    this.threads = Blocking.threads("synod-" + self + "-backup");
    this.kept = new KeptSnapshots(threads);
    this.absent = new AbsentHosts(() -> host.known().hosts());
    long frame = FrameLimit.of(host.config().modules(), host.config().settings());
    this.relay = new Relay(
        (other, bytes) -> Blocking.await(host.<HostMessage.Answer>ask(
            request -> host.core().relay(other, bytes, request::done))),
        this::serve, threads, (int) Math.min(MAX_PIECE, frame / 2));
  }

  Relay relay() {
    return relay;
  }

  void close() {
    relay.close();
    kept.close();
  }

  /** For the methods that block. */
  Executor threads() {
    return threads;
  }

  private InputStream at(NodeId other, Task task, String name, Long... numbers) throws IOException {
    byte[] request = new Asked(task, name, List.of(numbers)).encode();
    return other.equals(self) ? serve(self, request) : relay.open(other, request);
  }

  /** As {@link #at}, but does not wait long for a silent host. */
  private InputStream tryAt(NodeId other, Task task, String name, Long... numbers)
      throws IOException {
    byte[] request = new Asked(task, name, List.of(numbers)).encode();
    return other.equals(self) ? serve(self, request) : relay.attempt(other, request);
  }

  private List<NodeId> liveHosts() {
    return host.known().hosts().stream().filter(HostInfo::live).map(HostInfo::name).toList();
  }

  private InputStream serve(NodeId from, byte[] bytes) throws IOException {
    Asked request = Asked.decode(bytes);
    String name = request.name();
    return switch (request.task()) {
      case BACKUP -> Blocking.await(replica(name).backup());
      case VERIFY ->
          new ByteArrayInputStream(Comparisons.encode(Blocking.await(replica(name).verify())));
      case RESTORE -> restoreHere(from, name);
      case UPLOAD -> Optional.ofNullable(uploads.remove(name))
          .orElseThrow(() -> new IOException("the restore was interrupted"));
      case SETTLE -> settleHere(name);
      case HOLD -> new ByteArrayInputStream(
          holdHere(request.cut(), name, Duration.ofMillis(request.numbers().get(1))).encode());
      case KEEP -> {
        kept.put(request.cut(), name, Blocking.await(replica(name).backup()));
        yield new ByteArrayInputStream(self.name().getBytes(StandardCharsets.UTF_8));
      }
      case RENEW -> {
        kept.renew(request.cut());
        yield InputStream.nullInputStream();
      }
      case FETCH -> kept.take(request.cut(), name);
      case DROP -> {
        kept.drop(request.cut());
        yield InputStream.nullInputStream();
      }
    };
  }

  private HoldAnswer holdHere(long cut, String group, Duration time) throws IOException {
    HostedNode.Started replica = started(group);
    Optional<byte[]> command = Blocking.await(replica.holdForBackup().apply(cut, time));
    return command.isEmpty() ? HoldAnswer.NOT_NEEDED
        : HoldAnswer.of(Blocking.await(replica.node().submit(command.get())));
  }

  private Node replica(String group) throws IOException {
    return started(group).node();
  }

  private HostedNode.Started started(String group) throws IOException {
    return Blocking.await(host.replica(group))
        .orElseThrow(() -> new IOException(self + " has no replica of " + group));
  }

  /** Asks the hosts with the state, fit ones first, until one can. This one needs no network. */
  private InputStream atReplica(Task task, String name, Long... numbers) throws IOException {
    List<NodeId> hosts = new ArrayList<>(host.known().entry(name).map(GroupFinder::serving)
        .orElseThrow(() -> new IOException("no group is named " + name)));
    List<NodeId> live = liveHosts();
    hosts.retainAll(task != Task.VERIFY && Collections.disjoint(hosts, live) ? liveAtCut : live);
    hosts.sort(Comparator.comparing((NodeId other) -> host.known().isUnfit(name, other))
        .thenComparing(other -> !other.equals(self)));
    List<IOException> failures = new ArrayList<>();
    for (NodeId other : hosts) {
      try {
        return failures.size() + 1 < hosts.size()
            ? tryAt(other, task, name, numbers) : at(other, task, name, numbers);
      } catch (IOException e) {
        failures.add(e);
      }
    }
    throw failures.isEmpty()
        ? new IOException("no host with a replica of " + name + " is up") : failures.get(0);
  }

  private static byte[] whole(InputStream answer) throws IOException {
    try (answer) {
      return answer.readAllBytes();
    }
  }

  @Override
  public Cut cut() throws IOException {
    liveAtCut = liveHosts();
    return new CutTaker(host.parts().random().nextLong(), this).take(threads);
  }

  @Override
  public HoldAnswer hold(long cut, String group, Duration time) throws IOException {
    keepAlive(cut);
    return HoldAnswer.decode(whole(atReplica(Task.HOLD, group, cut, time.toMillis())));
  }

  @Override
  public NodeId keepSnapshot(long cut, String group) throws IOException {
    return NodeId.of(new String(whole(atReplica(Task.KEEP, group, cut)), StandardCharsets.UTF_8));
  }

  /** Asks all hosts, because the answer of one that keeps a snapshot may have been lost. */
  @Override
  public void dropSnapshots(long cut) {
    List<String> live = host.known().hosts().stream().filter(HostInfo::live)
        .map(other -> other.name().name()).toList();
    EachGroup.run(
        live, "asked", line -> {}, other -> whole(tryAt(NodeId.of(other), Task.DROP, "", cut)));
  }

  /** A host that misses this drops its snapshots, and the backup notices when it fetches them. */
  private void keepAlive(long cut) {
    if (kept.renewIfDue(cut)) {
      host.known().hosts().stream().filter(HostInfo::live).forEach(
          other -> Blocking.on(threads, () -> whole(at(other.name(), Task.RENEW, "", cut))));
    }
  }

  @Override
  public InputStream backup(String group, Optional<Cut.Place> place) throws IOException {
    if (place.isEmpty()) {
      return atReplica(Task.BACKUP, group);
    }
    long cut = place.get().cut();
    return new FilterInputStream(at(place.get().host(), Task.FETCH, group, cut)) {
      @Override
      public int read(byte[] into, int at, int max) throws IOException {
        keepAlive(cut);
        return super.read(into, at, max);
      }
    };
  }

  @Override
  public StateComparison verify(String group) throws IOException {
    return Comparisons.decode(whole(atReplica(Task.VERIFY, group)));
  }

  private CompletionStage<Void> catchUp() {
    return host.ask(request -> host.core().administration().catchUp(request));
  }

  /** Without the master a backup is needed most, and groups that are healthy can give one. */
  @Override
  public BackupIndex index() throws IOException {
    List<String> warnings = Blocking.await(catchUp().handle((done, failure) -> failure == null
        ? List.<String>of() : List.of("the placement service did not answer, so groups that " + self
            + " had not heard of are missing")));
    int level = Blocking.await(host.<Integer>ask(
        request -> request.done(host.core().administration().upgradeStatus().level())));
    return new BackupIndex(new TreeMap<>(host.known().constants()), host.known().entries().stream()
        .map(group -> new BackupIndex.Group(
            group.id().name(), group.shape(), 0, PlacementWish.of(group, level))).toList(),
        warnings);
  }

  @Override
  public Stage settle(String name, int backup) throws IOException {
    Stage stage = stage(name, backup);
    Optional<Copy> first = host.known().entry(name).flatMap(
        group -> group.founders().stream().filter(group.layout().all()::contains).findFirst());
    if (stage == Stage.MISSING || stage == Stage.FOREIGN || first.isEmpty() || wasCopied(name)) {
      return stage;
    }
    try {
      whole(at(first.get().host(), Task.SETTLE, name));
    } catch (IOException e) {
      throw new IOException("it is not known whether " + name + " has its data: " + e.getMessage()
          + ". Start " + first.get().host() + " with its directory, or delete the group with force;"
          + " then repeat the restore", e);
    }
    return stage(name, backup);
  }

  /** Only a leader with the data can end the move to the other copies. */
  private boolean wasCopied(String name) {
    return host.known().entry(name).map(GroupEntry::layout)
        .filter(layout -> !layout.moving() && layout.copies().size() > 1).isPresent();
  }

  private Stage stage(String name, int backup) throws IOException {
    Blocking.await(catchUp());
    return host.known().entry(name).map(group -> !GroupRestore.isMadeOf(group, backup)
        ? Stage.FOREIGN : group.layout().moving() ? Stage.COPYING : Stage.COMPLETE)
        .orElse(Stage.MISSING);
  }

  private InputStream settleHere(String name) throws IOException {
    Blocking.await(catchUp());
    new GroupRestore(host, name, InputStream.nullInputStream()).settle();
    return InputStream.nullInputStream();
  }

  /** The hosts take turns, because one alone may have no room for a copy of each group. */
  @Override
  public Optional<String> restore(Restoration group, InputStream content) throws IOException {
    if (host.known().constant(Directory.SUCCESSOR).isEmpty()) {
      // Groups that the backup lacks may be created again, and must not repeat their tokens.
      Order.Define order = new Order.Define(new TreeMap<>(Map.of(Directory.SUCCESSOR, "true")));
      Blocking.await(
          host.<Boolean>ask(request -> host.core().administration().define(order, request)));
    }
    List<NodeId> hosts = host.known().takers();
    NodeId first = GroupRestore.hostsFor(group, host.known()).stream().findFirst().orElseGet(
        () -> hosts.isEmpty() ? self
            : hosts.get(Math.floorMod(restores.getAndIncrement(), hosts.size())));
    String upload = UUID.randomUUID().toString();
    uploads.put(upload, group.before(content));
    try {
      return Optional.of(new String(whole(at(first, Task.RESTORE, upload)), StandardCharsets.UTF_8))
          .filter(warning -> !warning.isEmpty());
    } finally {
      uploads.remove(upload);
    }
  }

  private InputStream restoreHere(NodeId from, String upload) throws IOException {
    try (InputStream content = at(from, Task.UPLOAD, upload)) {
      Restoration group = Restoration.take(content);
      GroupRestore restore = new GroupRestore(host, group.name(), content);
      Blocking.await(restore.start(header -> restore.as(group), absent::awaitReturn));
      return new ByteArrayInputStream(
          restore.warning(group).orElse("").getBytes(StandardCharsets.UTF_8));
    }
  }
}
