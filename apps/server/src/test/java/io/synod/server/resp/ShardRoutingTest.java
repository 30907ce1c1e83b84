package io.synod.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.host.GroupId;
import io.synod.api.host.GroupInfo;
import io.synod.api.host.HostInfo;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.transport.PeerAddress;
import io.synod.server.FakeHost;
import io.synod.server.FakeNode;
import io.synod.server.ServerSettings;
import io.synod.server.shards.HostLabels;
import io.synod.server.shards.ShardKeeper;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The port of the host h1, with two shards of which the test decides where they are. */
class ShardRoutingTest {
  private static final NodeId H1 = NodeId.of("h1");
  private static final NodeId H2 = NodeId.of("h2");
  /** In the slots 5061 and 12182 of the two shards. */
  private static final String FIRST = "bar";
  private static final String SECOND = "foo";

  private final List<FakeNode> nodes = List.of(new FakeNode(), new FakeNode());
  private volatile List<NodeId> wanted = List.of(H1, H2);
  private volatile List<NodeId> unfit = List.of();
  private volatile boolean otherIsUp = true;
  private volatile boolean hasQuorum = true;
  private RespServer server;
  private RespFixture.Raw client;

  @BeforeEach
  void start() throws IOException {
    Settings settings = RespFixture.with(ServerSettings.KV_SHARDS, 2)
        .with(ServerSettings.RESP_TIMEOUT, Duration.ofSeconds(1));
    Placed host = new Placed();
    ShardKeeper keeper = new ShardKeeper(host, settings);
    keeper.start();
    server = new RespServer(host, keeper, settings);
    Socket socket = new Socket("127.0.0.1", server.start(new PeerAddress("127.0.0.1", 0)));
    socket.setSoTimeout(RespFixture.SOCKET_TIMEOUT);
    client = new RespFixture.Raw(socket);
    Awaitility.await().pollDelay(Duration.ZERO).until(() -> client.ask("DBSIZE").equals(":0"));
  }

  @AfterEach
  void stop() throws IOException {
    client.socket.close();
    server.close();
    nodes.forEach(FakeNode::close);
  }

  @Test
  void aWriteWhoseShardLeavesBeforeItsAnswerIsNotRedirected() throws IOException {
    nodes.get(0).holdCommands();
    client.request("INCR", FIRST);
    Awaitility.await().until(() -> nodes.get(0).heldCommands() == 1);
    wanted = List.of(H2);
    client.request("INCR", FIRST);
    assertThat(client.reply()).startsWith("-TIMEOUT outcome unknown");
    assertThat(client.reply()).isEqualTo("-MOVED 5061 h2:6379");
  }

  @Test
  void shardsWorkSideBySideAndRepliesKeepTheirOrder() throws IOException {
    nodes.get(0).holdCommands();
    client.send(RespFixture.Raw.encode("INCRBY", FIRST, "1")
        + RespFixture.Raw.encode("INCRBY", SECOND, "2"));
    Awaitility.await().until(() -> nodes.get(1).applied() == 1);
    nodes.get(0).releaseCommands();
    assertThat(List.of(client.reply(), client.reply())).containsExactly(":1", ":2");
  }

  @Test
  void aFlushThatOnlySomeShardsRejectIsNotReportedAsWithoutEffect() throws IOException {
    Outcome refusal = new Outcome.Rejected(Outcome.Rejected.Reason.UNAVAILABLE, "no quorum");
    nodes.get(1).refuse(refusal);
    assertThat(client.ask("FLUSHALL")).startsWith("-TIMEOUT outcome unknown: 1 of 2 shards");
    nodes.get(0).refuse(refusal);
    assertThat(client.ask("FLUSHALL")).isEqualTo("-TRYAGAIN nothing was done: no quorum");
  }

  @Test
  void aCopyWithAProblemOfItsOwnRedirectsIfThereIsAnother() throws IOException {
    nodes.get(0).cutOff();
    Awaitility.await().until(() -> client.ask("GET", FIRST).equals("-MOVED 5061 h2:6379"));
    otherIsUp = false;
    assertThat(client.ask("GET", FIRST)).isEqualTo("$-1");
  }

  @Test
  void anUnfitCopyIsAnnouncedAndServesOnlyIfNoneIsFit() throws IOException {
    unfit = List.of(H1);
    assertThat(client.ask("CLUSTER", "SLOTS")).startsWith("*1 *3 :0 :16383 *4 $2 h2 :6379");
    assertThat(client.ask("GET", FIRST)).isEqualTo("-MOVED 5061 h2:6379");
    unfit = List.of(H1, H2);
    assertThat(client.ask("CLUSTER", "SLOTS")).startsWith("*1 *3 :0 :16383 *4 $2 h1 :6379");
    assertThat(client.ask("GET", FIRST)).isEqualTo("$-1");
  }

  @Test
  void aCopyWithoutAQuorumClaimsNoSlotAndAnswersOnlyStaleReads() throws IOException {
    otherIsUp = false;
    hasQuorum = false;
    nodes.get(0).cutOff();

    Awaitility.await().until(() -> client.ask("SET", FIRST, "1").startsWith("-CLUSTERDOWN"));
    assertThat(client.ask("CLUSTER", "INFO")).contains("cluster_state:fail", "slots_ok:8192");
    assertThat(client.ask("SET", SECOND, "2")).as("a copy that works alone").isEqualTo("+OK");
    client.ask("READMODE", "stale");
    assertThat(client.ask("GET", FIRST)).startsWith("$");
  }

  @Test
  void commandsAreDescribedWithTheTenFieldsOfRedis() throws IOException {
    assertThat(client.ask("COMMAND", "INFO", "mset").replaceAll("\\$\\d+ ", "")).isEqualTo(
        "*1 *10 mset :-3 *1 +write :1 :-1 :2 *1 +@write"
            + " *2 request_policy:multi_shard response_policy:all_succeeded"
            + " *1 *6 flags *3 +RW +access +update begin_search *4 type index spec *2 index :1"
            + " find_keys *4 type range spec *6 lastkey :-1 keystep :2 limit :0 *0");
  }

  @Test
  void withoutALiveCopyTheSlotIsNotServed() throws IOException {
    wanted = List.of(H2);
    otherIsUp = false;
    assertThat(client.ask("GET", FIRST)).startsWith("-CLUSTERDOWN");
    assertThat(client.ask("CLUSTER", "SLOTS")).isEqualTo("*0");
    assertThat(client.ask("CLUSTER", "NODES")).contains("h2:6379@7371 master,fail");
    wanted = List.of(H2, H1);
    assertThat(client.ask("CLUSTER", "SLOTS")).startsWith("*1 *3 :0 :16383 *4 $2 h1 :6379");
  }

  private void fillAndHandOver(NodeId... hosts) throws IOException {
    client.ask("SET", FIRST, "1");
    client.ask("SET", SECOND, "2");
    wanted = List.of(hosts);
    assertThat(client.ask("INFO")).contains("synod_own_shards:" + (hosts[0].equals(H1) ? 2 : 0));
  }

  private static String cursor(String reply) {
    return reply.split(" ", -1)[2];
  }

  @Test
  void aClientThatHasMissedAHandoverStillListsAndDeletesAllKeys() throws IOException {
    fillAndHandOver(H2, H1);
    assertThat(client.ask("KEYS", "*")).contains(FIRST, SECOND);
    String first = client.ask("SCAN", "0");
    assertThat(first + client.ask("SCAN", cursor(first))).contains(FIRST, SECOND);
    assertThat(client.ask("DBSIZE")).startsWith("-CLUSTERDOWN");
    assertThat(client.ask("FLUSHDB")).isEqualTo("+OK");
    wanted = List.of(H1, H2);
    assertThat(client.ask("DBSIZE")).isEqualTo(":0");
  }

  @Test
  void aClientThatHasFetchedTheNewMapGetsNoKeyTwice() throws IOException {
    fillAndHandOver(H2, H1);
    assertThat(client.ask("KEYS", "*")).contains(FIRST);
    client.ask("CLUSTER", "SLOTS");
    assertThat(client.ask("KEYS", "*")).isEqualTo("*0");
    assertThat(client.ask("DBSIZE")).isEqualTo(":0");
  }

  @Test
  void aHandoverRedirectsAClientButOneThatComesBackIsServed() throws IOException {
    fillAndHandOver(H2, H1);
    assertThat(client.ask("GET", FIRST)).isEqualTo("-MOVED 5061 h2:6379");
    assertThat(client.ask("KEYS", "*")).isEqualTo("*0");
    Awaitility.await().until(() -> client.ask("GET", FIRST).equals("$1 1"));
  }

  @Test
  void afterTheCopyHasLeftEachCommandWithoutAKeyFailsOnce() throws IOException {
    fillAndHandOver(H2);
    for (String request : List.of("KEYS *", "SCAN 0", "DBSIZE", "FLUSHALL", "FLUSHDB")) {
      assertThat(client.ask(request.split(" "))).startsWith("-CLUSTERDOWN nothing was done");
      assertThat(client.ask(request.split(" "))).doesNotStartWith("-");
    }
  }

  @Test
  void aScanFailsIfTheMapChangesUnderIt() throws IOException {
    fillAndHandOver(H1, H2);
    String cursor = cursor(client.ask("SCAN", "0"));
    wanted = List.of(H2, H1);
    assertThat(client.ask("SCAN", cursor)).startsWith("-ERR invalid cursor: shards have moved");
  }

  @Test
  void noKeysAreListedWhileAShardHasNoLiveCopy() throws IOException {
    fillAndHandOver(H2);
    otherIsUp = false;
    assertThat(client.ask("KEYS", "*")).startsWith("-CLUSTERDOWN not all shards are served");
  }

  @Test
  void onlyAHostKnowsTheCommandsOfRedisCluster() throws IOException {
    assertThat(client.ask("INFO")).contains("cluster_enabled:1");
    assertThat(client.ask("CLUSTER", "KEYSLOT", SECOND)).isEqualTo(":12182");
    assertThat(client.ask("CLUSTER", "KEYSLOT")).startsWith("-ERR wrong number");
    assertThat(client.ask("READONLY")).isEqualTo("+OK");
    try (RespFixture single = new RespFixture()) {
      assertThat(single.connect().ask("CLUSTER", "SLOTS")).startsWith("-ERR unknown command");
    }
  }

  private final class Placed extends FakeHost {
    private final List<String> names = List.of("shard-0", "shard-1");

    @Override
    public CompletionStage<Optional<Node>> replica(String group) {
      return CompletableFuture.completedFuture(Optional.of(nodes.get(names.indexOf(group))));
    }

    @Override
    public Optional<GroupInfo> group(String name) {
      List<NodeId> now = wanted;
      return Optional.of(name).filter(names::contains).map(known ->
          new GroupInfo(new GroupId(name, 1), "multi-paxos", now, List.of(), now.get(0), false));
    }

    @Override
    public boolean isUnfit(String group, NodeId at) {
      return unfit.contains(at);
    }

    @Override
    public boolean reachesQuorum(String group) {
      return hasQuorum;
    }

    @Override
    public List<HostInfo> hosts() {
      return Stream.of(H1, H2).map(name -> new HostInfo(name, new PeerAddress(name.name(), 7371),
          "", new TreeMap<>(Map.of(HostLabels.REDIS, name + ":6379")),
          name.equals(H1) || otherIsUp, false, 0, 0)).toList();
    }
  }
}
