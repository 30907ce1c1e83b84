package io.synod.integration.harness;

import static io.synod.integration.harness.Waiting.eventuallyInParallel;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.integration.harness.Procedures.Procedure;
import io.synod.testkit.cluster.FreePorts;
import io.synod.tools.cluster.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the operator of hosts does for each of the {@link Procedures}. None may be refused. */
public final class ProceduresOfHosts implements AutoCloseable {
  private static final String SHARD = "shard-0";

  private final Path directory;
  private final String variant;
  private final Map<String, String> keys;
  private final ShardedCluster cluster;
  private final ServersInProcess servers;
  private final List<NodeId> hosts;
  private List<String> saved;

  /** The server keeps its state on disk. */
  public ProceduresOfHosts(Program program, String variant, Path directory) throws IOException {
    this.directory = directory;
    this.variant = variant;
    this.keys = Map.of("synod.kv.shard-variant", variant, "synod.kv.state", "disk");
    this.cluster = new ShardedCluster(program, directory, keys, false);
    this.servers = cluster.servers;
    this.hosts = cluster.hosts;
  }

  public void start() throws Exception {
    cluster.found("old", false);
    cluster.assertServes();
  }

  private interface Steps {
    void run() throws Exception;
  }

  public void run(Procedure procedure) throws Exception {
    Steps steps = switch (procedure) {
      case ROLLING_RESTART -> this::rollingRestart;
      case TRANSFER_LEADER -> this::transferLeader;
      case LIMITS -> this::limits;
      case ADD -> this::add;
      case REMOVE -> this::remove;
      case REPLACE -> this::replace;
      case CHANGE_ADDRESS -> this::changeAddresses;
      case LOST_DISK -> this::exchangeDisks;
      case CHANGE_MODE -> this::changeMode;
      case MOVE -> this::move;
      case CHANGE_QUORUMS -> this::changeQuorums;
      case SKIP -> this::skip;
      case BACKUP -> this::backup;
      case RESTORE -> this::restore;
      case FORCE -> this::recover;
      case TLS -> this::tls;
    };
    steps.run();
    cluster.assertServes();
  }

  private void stopWhenAllowed(NodeId host) {
    cluster.ask("hosts", "may-stop", host, "--wait", 60).succeeded();
    cluster.stop(host);
    cluster.write();
  }

  private void rollingRestart() throws Exception {
    for (NodeId host : List.copyOf(hosts)) {
      stopWhenAllowed(host);
      cluster.offline("log", "verify", servers.data(host)).succeeded();
      cluster.start(host);
      cluster.awaitReady(host);
    }
  }

  private void exchangeDisks() throws Exception {
    for (NodeId host : List.copyOf(hosts)) {
      stopWhenAllowed(host);
      Directories.delete(servers.data(host));
      cluster.start(host);
      cluster.awaitReady(host);
    }
  }

  private String leader() {
    return cluster.group(SHARD).path("leader").asText();
  }

  private void transferLeader() {
    String before = leader();
    NodeId next = cluster.hostsOf(SHARD).stream().filter(host -> !host.name().equals(before))
        .findFirst().orElseThrow();
    cluster.ask("leader", "transfer", next, "--group", SHARD).succeeded();
    eventuallyInParallel(() -> assertThat(leader()).isEqualTo(next.name()));
  }

  private void limits() {
    NodeId host = NodeId.of(leader());
    servers.at(host, "limits", "set", "--group", SHARD, "--max-data", "100M").succeeded();
    assertThat(servers.get(host, "/limits?group=" + SHARD).path("maxData").asLong())
        .isEqualTo(100L << 20);
  }

  private void add() throws Exception {
    NodeId added = cluster.add();
    eventuallyInParallel(() -> assertThat(cluster.get("/hosts").path("hosts")).anyMatch(host ->
        host.path("name").asText().equals(added.name()) && host.path("copies").asInt() > 0));
  }

  private void forget(NodeId stopped) {
    eventuallyInParallel(() -> cluster.ask("hosts", "remove", stopped).succeeded());
  }

  /** Afterwards the host joins again, as its refusal says. */
  private void remove() throws Exception {
    NodeId host = hosts.get(1);
    cluster.ask("hosts", "drain", host).succeeded();
    cluster.stop(host);
    forget(host);
    assertThatThrownBy(() -> servers.startHost(host).stopped().get(1, TimeUnit.MINUTES))
        .hasMessageContaining("was removed");
    servers.stop(host);
    assertThatThrownBy(() -> servers.startHost(host)).hasMessageContaining("was removed");
    assertThat(cluster.get("/hosts").path("hosts")).hasSize(3);
    Directories.delete(servers.data(host));
    cluster.start(host);
  }

  /** The fourth host takes the place of one that has failed. */
  private void replace() throws Exception {
    NodeId failed = hosts.get(0);
    stopWhenAllowed(failed);
    cluster.ask("hosts", "drain", failed).succeeded();
    forget(failed);
  }

  private void changeAddresses() throws Exception {
    cluster.startAll(hosts.stream()
        .map(host -> Seat.parse(host + "@127.0.0.1:" + FreePorts.one())).toList());
  }

  private int copies() {
    return variant.equals("vertical-paxos") ? 2 : 3;
  }

  private void changeAndUndo(String key, String value, Object... change) {
    cluster.ask("groups", change).succeeded();
    eventuallyInParallel(() ->
        assertThat(cluster.group(SHARD).path("keys").path(key).asText()).contains(value));
    cluster.assertServes();
    cluster.ask("groups", "change", SHARD, "--variant", variant, "--copies", copies()).succeeded();
  }

  private void changeMode() {
    changeAndUndo("synod.consensus", "classic", "change", SHARD, "--variant", "paxos");
  }

  private void changeQuorums() {
    changeAndUndo("synod.quorum", "flexible", "change", SHARD, "--quorum", "flexible:write=2");
  }

  /** The whole cluster moves to new machines. */
  private void move() throws Exception {
    List<NodeId> old = List.copyOf(hosts);
    for (int i = 0; i < old.size(); i++) {
      cluster.awaitReady(cluster.add());
    }
    old.forEach(host -> cluster.ask("hosts", "drain", host).succeeded());
    old.forEach(cluster::stop);
    old.forEach(this::forget);
  }

  private void skip() throws Exception {
    servers.notes(hosts.get(0)).group(SHARD).submitAsync(new Notes.Bug());
    Map<String, String> advice =
        Notes.Bug.awaitAdvice(() -> cluster.ask("groups", "show", SHARD).text());
    servers.close();
    for (NodeId host : hosts) {
      servers.startHost(host, advice);
    }
  }

  private void backup() {
    saved = List.copyOf(cluster.written);
    cluster.ask("verify", "--group", SHARD).succeeded();
    cluster.ask("backup", directory.resolve("monday")).succeeded();
  }

  private void restore() throws Exception {
    List<Long> tokens = cluster.tokens();
    cluster.found("restored", true);
    cluster.ask("restore", directory.resolve("monday")).succeeded();
    cluster.written.retainAll(saved);
    assertSucceeds(tokens);
  }

  private void assertSucceeds(List<Long> tokens) {
    assertThat(cluster.tokens())
        .zipSatisfy(tokens, (now, before) -> assertThat(now).isGreaterThan(before));
    eventuallyInParallel(() -> {
      assertThat(cluster.group(SHARD).path("variant").asText()).isEqualTo(variant);
      assertThat(cluster.hostsOf(SHARD)).hasSize(copies());
    });
  }

  private void recover() throws Exception {
    loseTheMaster();
    cluster.assertServes();
    loseOneShard();
  }

  /** Adds two hosts, and makes empty shards at the hosts with these indexes. */
  private void arrange(List<List<Integer>> places) throws Exception {
    IntStream.range(0, places.size()).forEach(
        shard -> cluster.ask("groups", "delete", "shard-" + shard, "--force", "--yes").succeeded());
    List.of(cluster.add(), cluster.add()).forEach(cluster::awaitReady);
    for (int shard = 0; shard < places.size(); shard++) {
      cluster.ask("groups", "create", "shard-" + shard, "--variant", variant, "--hosts",
          places.get(shard).stream().limit(copies()).map(index -> hosts.get(index).name())
              .collect(Collectors.joining(","))).succeeded();
    }
    cluster.written.clear();
    cluster.assertServes();
    servers.at(hosts.get(0), "snapshot", "--group", SHARD).succeeded();
    cluster.write();
    cluster.ask("verify").succeeded(); // so that each replica has all writes
  }

  /** One shard stays whole, one keeps a single replica, and one none. */
  private void loseTheMaster() throws Exception {
    arrange(List.of(List.of(0, 3, 4), List.of(3, 1, 2), List.of(1, 2)));
    List<Long> tokens = cluster.tokens();
    cluster.lose(hosts.get(2));
    cluster.lose(hosts.get(1));
    NodeId survivor = hosts.get(0);
    Path rescue = directory.resolve("rescue");
    List<Object> command = new ArrayList<>(
        List.of("hosts", "recover", "--config", servers.file(survivor), "--to", rescue));
    command.addAll(servers.program.machineOption());
    hosts.forEach(host -> command.add(servers.data(host)));
    assertThat(cluster.offline(command.toArray()).refused()).contains("is in use");
    servers.close();
    Map<String, byte[]> files = Procedures.content(servers.data(survivor));
    assertThat(cluster.offline(command.toArray()).refused()).containsPattern(
        "shard-0 .* nothing\\s+shard-1 .* writes after [^$]*shard-2 .* everything");
    assertThat(Procedures.content(servers.data(survivor))).containsExactlyEntriesOf(files);
    command.add("--accept-data-loss");
    if (cluster.isApplication()) {
      assertThat(cluster.offline(command.stream()
          .map(word -> word.toString().replace("$Machines", "$Misspelled")).toArray()).refused())
          .contains("cannot be created").doesNotContain("everything");
      command.add("-Dsynod.listen=0.0.0.0:1"); // as if its builder had the certificates
    } else {
      assertThat(cluster.offline(Stream.concat(command.stream(), Stream.of("-Dsynod.kv.shards=4"))
          .toArray()).refused()).contains("synod.kv.shards=3");
    }
    cluster.offline(command.toArray()).succeeded();
    Files.move(rescue, directory.resolve("rescue.part")); // as if it had been killed
    cluster.offline(command.toArray()).succeeded();
    assertThatThrownBy(() -> servers.startHost(survivor)).hasMessageContaining("were recovered");
    cluster.found("recovered", true);
    String lost = ShardedCluster.TAGS.get(2);
    if (cluster.isApplication()) {
      assertThat(cluster.ask("restore", rescue).succeeded()).contains("no replica of shard-2");
    } else {
      assertThat(cluster.ask("restore", rescue).refused()).contains("lacks shard-2");
      assertThatThrownBy(() -> cluster.redis(redis -> redis.get(lost)))
          .hasMessageContaining("CLUSTERDOWN");
    }
    cluster.ask("groups", "create", "shard-2").succeeded();
    cluster.written.removeIf(key -> key.startsWith(lost));
    assertSucceeds(tokens);
  }

  /** The other replicas go on without the survivor, and come back after the recovery. */
  private void loseOneShard() throws Exception {
    arrange(List.of(List.of(0, 3, 4), List.of(0, 1, 2), List.of(1, 2, 0)));
    NodeId survivor = hosts.get(0);
    List<NodeId> lost = List.copyOf(hosts.subList(3, 5));
    cluster.stop(survivor);
    List<Long> tokens = cluster.tokens();
    lost.forEach(cluster::stop);
    Path rescue = directory.resolve("rescue-shard");
    List<Object> command = new ArrayList<>(List.of("groups", "recover", SHARD, "--to", rescue,
        servers.data(survivor), "--config", servers.file(survivor), "--accept-data-loss"));
    command.addAll(servers.program.machineOption());
    assertThat(cluster.offline(command.toArray()).succeeded()).contains("writes after");
    cluster.start(survivor);
    cluster.awaitReady(survivor);
    cluster.ask("groups", "delete", SHARD, "--force", "--yes").succeeded();
    cluster.ask("groups", "restore", SHARD, rescue.resolve(SHARD + ".gz")).succeeded();
    assertSucceeds(tokens);
    cluster.write();
    for (NodeId host : lost) {
      cluster.start(host);
    }
  }

  /** A cluster of its own. A host restarts with a renewed certificate, and a new one joins. */
  private void tls() throws Exception {
    try (ShardedCluster secure =
        new ShardedCluster(servers.program, directory.resolve("tls"), keys, true)) {
      secure.found("secure", false);
      secure.assertServes();
      NodeId renewed = secure.hosts.get(1);
      secure.offline("hosts", "list", "--server", secure.servers.admin(renewed)).refused();
      secure.servers.keys("node", renewed.name());
      secure.stop(renewed);
      secure.start(renewed);
      secure.add();
      secure.assertServes();
    }
  }

  @Override
  public void close() {
    cluster.close();
  }
}
