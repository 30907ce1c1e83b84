package io.synod.integration.members;

import static io.synod.integration.harness.ClusterShape.named;
import static io.synod.integration.harness.Waiting.eventuallyInParallel;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.client.SynodClient;
import io.synod.client.SynodClientBuilder;
import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Cluster;
import io.synod.integration.harness.ClusterShape;
import io.synod.integration.harness.CountingClient;
import io.synod.integration.harness.ExamplePlugins;
import io.synod.integration.harness.GrpcExample;
import io.synod.integration.harness.Incrementers;
import io.synod.integration.harness.OperatedCluster;
import io.synod.integration.harness.ServersInProcess;
import io.synod.integration.harness.SqliteExample;
import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.cluster.RealCluster;
import io.synod.testkit.linearizability.LinearizabilityChecker;
import io.synod.testkit.linearizability.ValueModel;
import io.synod.testkit.linearizability.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/**
 * Makes the swaps of docs/swaps.md, while Redis clients and a Java client check every
 * answer. Writes the longest pause of each swap to {@code target/swap-pauses.txt}.
 */
@Tag("slow")
class SwapsTest {
  private static final String STORAGE = "synod.storage";
  private static final String TRANSPORT = "synod.transport";
  private static final String SECOND = "synod.transport.second";
  private static final String SECURITY = "synod.security";
  private static final List<String> PAUSES = new ArrayList<>();

  @TempDir
  private Path directory;
  private OperatedCluster cluster;
  private ServersInProcess servers;
  private Incrementers load;
  private JavaLoad java;
  /** What the operator has changed in the files of all nodes. */
  private final Map<String, String> keys = new TreeMap<>();
  /** Where each node listens with its second transport, if it does. */
  private final Map<NodeId, String> secondAddresses = new TreeMap<>();
  private String clientTransport = "netty";

  private interface Step {
    void run() throws Exception;
  }

  @Test
  @ExtendWith(ExamplePlugins.class)
  void everySwapKeepsEveryAnswer() throws Exception {
    underLoad(this::swapEverything);
  }

  @Test
  @Tag("faults")
  @ExtendWith(GrpcExample.class)
  void theTransportOnGrpcIsSwappedInAndOutAndSwapsItsTls() throws Exception {
    underLoad(() -> {
      measure("transport netty to grpc", () -> transportOfPeersAndClients("netty", "grpc"));
      measure("grpc with TLS to plain", () -> tls(false));
      measure("grpc from plain to TLS", () -> tls(true));
      measure("transport grpc to netty", () -> transportOfPeersAndClients("grpc", "netty"));
    });
  }

  @Test
  void everySwapOfMembersCertificatesAndLeasesKeepsEveryAnswer() throws Exception {
    underLoad(this::swapMembers);
  }

  @Test
  @Tag("faults")
  @ExtendWith(SqliteExample.class)
  void theStorageOnSqliteIsSwappedInAndOut() throws Exception {
    underLoad(() -> {
      measure("storage file to sqlite", () -> storage("file", "sqlite"));
      awaitAtAllMembers("storage", "sqlite");
      measure("storage sqlite to file", () -> storage("sqlite", "file"));
      awaitAtAllMembers("storage", "file");
    });
  }

  private void underLoad(Step swaps) throws Exception {
    try (OperatedCluster started = new OperatedCluster(named("multi-paxos"), directory, true)) {
      cluster = started;
      servers = started.servers;
      cluster.start();
      keys.put("synod.transport.shm.directory", directory.resolve("shm").toString());
      try (Incrementers redis = new Incrementers(new Replicas(), "swaps", 3)) {
        load = redis;
        java = new JavaLoad(true);
        load.awaitMore(200);
        swaps.run();
        load.endAndCheck();
        assertThat(new LinearizabilityChecker(ValueModel.counter()).check(load.history()))
            .isInstanceOf(Verdict.Linearizable.class);
      } finally {
        Files.write(Path.of("target", "swap-pauses.txt"), PAUSES);
        if (java != null) {
          java.end();
        }
      }
    }
  }

  private void swapEverything() throws Exception {
    measure("TLS to plain", () -> tls(false));
    exchangeLayersAndMachines();
    keys.putAll(modules("stable", "fast"));
    measure("modules and election back", () -> round(Map.of("synod.election", "omega")));
    measure("transport shm to netty", () -> transport("shm", "netty"));
    measure("storage rocksdb to file", () -> storage("rocksdb", "file"));
    measure("variant paxos and back", () -> members("variant", "paxos", "multi-paxos"));
    measure("variant cheap-paxos and back", () -> members("variant", "cheap-paxos", "multi-paxos"));
    verticalPaxosAndBack();
    measure("quorums", () -> members("quorum", "flexible:read=3,write=2", "majority"));
    measure("consensus mode", () -> members("mode", "classic", "fast"));
    measure("plain to TLS", () -> tls(true));
  }

  /** The steps of "Exchange everything". */
  private void exchangeLayersAndMachines() throws Exception {
    List<NodeId> first = ids();
    measure("storage file to rocksdb", () -> storage("file", "rocksdb"));
    measure("transport netty to shm", () -> transport("netty", "shm"));
    measure("register and consensus", this::tryModulesAndKeepThem);
    measure("election omega to lease", () -> round(Map.of("synod.election", "lease")));
    measure("every machine", () -> replaceEachMember("rocksdb"));
    assertThat(ids()).doesNotContainAnyElementsOf(first);
    Map.of("register", "thrifty", "consensus", "figure6", "election", "lease", "transport", "shm")
        .forEach(this::awaitAtAllMembers);
  }

  private static Map<String, String> modules(String register, String consensus) {
    return Map.of("synod.register", register, "synod.consensus", consensus);
  }

  private void tryModulesAndKeepThem() throws Exception {
    keys.putAll(modules("thrifty", "figure6"));
    List<NodeId> order = leaderLast();
    restart(order.get(0), id -> { });
    eventuallyInParallel(() -> assertThat(warning(order.get(0)))
        .contains("synod.register is thrifty at", "synod.consensus is figure6 at"));
    for (NodeId id : order) {
      load.during(() -> servers.at(id, "leader", "transfer", id.name()).succeeded());
    }
    assertThat(servers.at(order.get(0), "members", "mode", "classic").refused())
        .contains("only one mode");
    assertThat(servers.at(order.get(0), "members", "variant", "multi-paxos").refused())
        .contains("synod.register = stable and synod.consensus = fast in a rolling restart");
    for (NodeId id : order.subList(1, order.size())) {
      restart(id, stopped -> { });
    }
  }

  private void awaitAtAllMembers(String field, String value) {
    eventuallyInParallel(() -> assertThat(servers.get(leader(), "/members").path("members")
        .findValuesAsText(field)).containsExactly(value, value, value));
  }

  private void swapMembers() throws Exception {
    measure("certificates", this::renewCertificates);
    for (String variant : List.of("disk-paxos", "shared-storage", "sql", "witness")) {
      measure("variant " + variant + " and back", () -> passiveAcceptorsAndBack(named(variant)));
    }
    measure("storage file to memory", () -> replaceEachMember("memory"));
    measure("storage memory to file", () -> replaceEachMember("file"));
    measure("address", this::changeAnAddress);
    measure("lease settings", this::leaseSettings);
  }

  private void renewCertificates() throws Exception {
    for (NodeId id : ids()) {
      Certificate before = servers.certificate(id);
      servers.keys("node", id.name());
      eventuallyInParallel(() -> assertThat(servers.certificate(id)).isNotEqualTo(before));
    }
  }

  private void leaseSettings() throws Exception {
    keys.putAll(Map.of("synod.lease.duration", "300ms", "synod.clock.drift-percent", "7"));
    List<NodeId> order = leaderLast();
    restart(order.get(0), id -> { });
    eventuallyInParallel(
        () -> assertThat(ids()).allMatch(id -> warning(id).contains("LEASE reads ask a quorum")));
    for (NodeId next : order.subList(1, order.size())) {
      restart(next, id -> { });
    }
    eventuallyInParallel(
        () -> assertThat(ids()).noneMatch(id -> warning(id).contains("different settings")));
  }

  private void passiveAcceptorsAndBack(ClusterShape shape) throws Exception {
    List<Seat> seats = new ArrayList<>(cluster.newPassives(shape));
    cluster.processes().forEach(seat -> seats.add(seat.as(shape.roles().get(0))));
    variant(shape.keys().get("synod.variant"), seats);
    variant("multi-paxos", cluster.processes());
  }

  private void variant(String name, List<Seat> seats) {
    servers.change(leader(), "variant", name, "--members", RealCluster.text(seats));
    eventuallyInParallel(() ->
        assertThat(servers.get(leader(), "/members").path("members").findValuesAsText("role"))
        .containsExactlyInAnyOrderElementsOf(
            seats.stream().map(seat -> seat.role().name().toLowerCase(Locale.ROOT)).toList()));
    load.awaitMore();
    java.awaitMore();
  }

  private void replaceEachMember(String storage) throws Exception {
    keys.put(STORAGE, storage);
    for (Seat old : cluster.processes()) {
      Seat next = servers.newMachine();
      cluster.configure(next);
      servers.start(next.id(), keys);
      replace(old, next, leader());
      servers.stop(old.id());
      load.awaitMore();
      java.awaitMore();
      replaceJavaClient(java.tls); // it knows only the addresses that it was given
    }
    awaitAtAllMembers("storage", storage);
  }

  private void changeAnAddress() throws Exception {
    Seat old = cluster.processes().get(1);
    Seat moved = Seat.parse(old.id() + "@127.0.0.1:" + FreePorts.one());
    servers.stop(old.id());
    load.awaitMore();
    cluster.configure(moved);
    servers.start(moved.id(), keys);
    replace(old, moved, ids().get(0));
  }

  private void replace(Seat old, Seat seat, NodeId at) {
    servers.at(at, "members", "replace", old.id().name(), seat.toString()).succeeded();
    cluster.members.set(cluster.members.indexOf(old), seat);
    awaitService(seat.id());
  }

  private void verticalPaxosAndBack() throws Exception {
    try (ServersInProcess master =
        new ServersInProcess(Files.createDirectory(directory.resolve("master")), false)) {
      Seat seat = master.newMachine();
      master.configure(seat, Map.of("synod.cluster", "master", "synod.members", seat.toString()));
      master.start(seat.id(), Map.of());
      keys.put("synod.master.servers", master.resp(seat.id()));
      measure("restarts with a master", () -> round(Map.of()));
      measure("variant to vertical-paxos", () -> members("variant", "vertical-paxos"));
      eventuallyInParallel(() -> assertThat(
          servers.get(leader(), "/members").path("authority").asText()).isEqualTo("master"));
      measure("variant from vertical-paxos", () -> members("variant", "multi-paxos"));
      eventuallyInParallel(() -> assertThat(ids()).allMatch(
          id -> servers.get(id, "/members").path("authority").asText().equals("log")));
      keys.remove("synod.master.servers");
    }
  }

  private void measure(String swap, Step step) throws Exception {
    load.takeLongestPause();
    step.run();
    load.awaitMore();
    java.awaitMore();
    PAUSES.add("%6d ms  %s".formatted(load.takeLongestPause().toMillis(), swap));
    assertThat(ids()).as(swap).noneMatch(id -> warning(id).contains("docs/swaps.md"));
  }

  private void members(String change, String... values) {
    for (String value : values) {
      load.during(() -> servers.change(leader(), change, value));
    }
  }

  private void storage(String from, String to) throws Exception {
    servers.at(leader(), "snapshot").succeeded();
    assertThat(convert(leader(), from, to).refused()).contains("in use by a running node");
    List<String> stores = stores();
    round(Map.of(STORAGE, to), id -> {
      convert(id, from, to).succeeded();
      servers.run(List.of("log", "verify", servers.data(id).toString())).succeeded();
    });
    assertThat(stores()).isEqualTo(stores);
  }

  private List<String> stores() {
    List<String> stores = servers.get(leader(), "/members").findValuesAsText("incarnation");
    assertThat(stores).hasSameSizeAs(ids());
    return stores;
  }

  private ServersInProcess.Result convert(NodeId id, String from, String to) {
    return servers.run(List.of("storage", "convert", "--config", servers.file(id).toString(),
        "--from", from, "--to", to));
  }

  private void transport(String from, String to) throws Exception {
    round(Map.of(SECOND, to));
    round(Map.of(TRANSPORT, to, SECOND, from));
    assertThat(ids()).allMatch(id -> warning(id).contains("two transports"));
    round(Map.of(SECOND, ""));
  }

  private void transportOfPeersAndClients(String from, String to) throws Exception {
    ids().forEach(id -> secondAddresses.put(id, FreePorts.HOST + ":" + FreePorts.one()));
    round(Map.of(SECOND, to));
    clientTransport = to;
    replaceJavaClient(java.tls);
    round(Map.of(TRANSPORT, to, SECOND, from));
    secondAddresses.clear();
    round(Map.of(SECOND, ""));
    awaitAtAllMembers("transport", to);
  }

  private void tls(boolean wanted) throws Exception {
    keys.remove("synod.keys");
    round(Map.of(SECURITY, "mixed"));
    assertThat(ids()).allMatch(id -> warning(id).contains("without TLS"));
    servers.clientsUseTls(wanted);
    replaceJavaClient(wanted);
    round(wanted ? Map.of(SECURITY, "required") : Map.of(SECURITY, "none", "synod.keys", ""));
  }

  private void replaceJavaClient(boolean tls) {
    JavaLoad old = java;
    java = new JavaLoad(tls);
    old.end();
  }

  private void round(Map<String, String> changed) throws Exception {
    round(changed, id -> { });
  }

  /** Restarts one node after the other, the leader last. */
  private void round(Map<String, String> changed, Consumer<NodeId> whileStopped) throws Exception {
    keys.putAll(changed);
    for (NodeId id : leaderLast()) {
      restart(id, whileStopped);
    }
  }

  private List<NodeId> leaderLast() {
    NodeId leader = leader();
    return ids().stream().sorted(Comparator.comparing(leader::equals)).toList();
  }

  private void restart(NodeId id, Consumer<NodeId> whileStopped) throws Exception {
    servers.stop(id);
    load.awaitMore();
    whileStopped.accept(id);
    Map<String, String> own = new TreeMap<>(keys);
    Optional.ofNullable(secondAddresses.get(id)).ifPresent(at -> own.put(SECOND + "-listen", at));
    servers.start(id, own);
    awaitService(id);
    java.awaitMore();
  }

  private void awaitService(NodeId id) {
    eventuallyInParallel(() -> {
      servers.get(id, "/ready");
      load.readAt(ids().indexOf(id));
    });
  }

  private List<NodeId> ids() {
    return cluster.processes().stream().map(Seat::id).toList();
  }

  private NodeId leader() {
    return NodeId.of(await().until(
        () -> servers.get(ids().get(0), "/status").path("leader").asText(""), id -> !id.isEmpty()));
  }

  private String warning(NodeId id) {
    return servers.get(id, "/status").path("warning").asText();
  }

  /** A Java client that keeps its session, and writes and reads until it is ended. */
  private final class JavaLoad {
    private final AtomicLong rounds = new AtomicLong();
    private final Semaphore hurry = new Semaphore(0);
    private final CompletableFuture<Void> running;
    private final boolean tls;
    private volatile boolean ended;

    JavaLoad(boolean tls) {
      this.tls = tls;
      SynodClientBuilder builder = SynodClient.builder("old").transport(clientTransport);
      if (tls) {
        builder.keys(Path.of(servers.keysSetting("alice")));
      }
      List<String> nodes = Stream.concat(secondAddresses.values().stream(),
          cluster.processes().stream().map(seat -> seat.acceptor().getAuthority())).toList();
      running = CompletableFuture.runAsync(() -> {
        try (CountingClient client = new CountingClient(builder, nodes)) {
          while (!ended) {
            client.run();
            rounds.incrementAndGet();
            hurry.tryAcquire(200, TimeUnit.MILLISECONDS);
          }
        } catch (InterruptedException e) {
          throw new IllegalStateException(e);
        }
      }, task -> new Thread(task, "java-load").start());
    }

    void awaitMore() {
      long goal = rounds.get() + 2;
      hurry.release(2);
      await().atMost(ChildProcess.TIMEOUT).pollInterval(Duration.ofMillis(10))
          .until(() -> running.isDone() || rounds.get() >= goal);
      running.getNow(null);
    }

    void end() {
      ended = true;
      running.join();
    }
  }

  private final class Replicas implements Incrementers.Nodes {
    @Override
    public List<Integer> members() {
      return IntStream.range(0, ids().size()).boxed().toList();
    }

    @Override
    public Jedis redis(int index) {
      return servers.redis(ids().get(index));
    }

    @Override
    public Map<String, String> awaitAgreement() {
      java.end();
      return await().atMost(ChildProcess.TIMEOUT).until(
          () -> members().stream().map(index -> Cluster.heldBy(redis(index))).distinct().toList(),
          held -> held.size() == 1).get(0);
    }
  }
}
