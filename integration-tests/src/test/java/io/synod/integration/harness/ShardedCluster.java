package io.synod.integration.harness;

import static io.synod.integration.harness.Waiting.eventuallyInParallel;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.integration.harness.ServersInProcess.Result;
import io.synod.testkit.cluster.RealCluster;
import io.synod.tools.cluster.Directories;
import io.synod.typed.StateClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisMovedDataException;

/** Hosts with three shards, and the data that their operator expects. */
final class ShardedCluster implements AutoCloseable {
  /** A hash tag of each shard. */
  static final List<String> TAGS = List.of("{b}", "{c}", "{a}");

  final ServersInProcess servers;
  /** The hosts that should run. The first one gets the commands. */
  final List<NodeId> hosts = new ArrayList<>();
  final List<String> written = new ArrayList<>();
  private final Map<String, String> keys;
  private int names;

  ShardedCluster(Program program, Path directory, Map<String, String> own, boolean tls)
      throws IOException {
    servers = new ServersInProcess(program, Files.createDirectories(directory), tls);
    keys = new LinkedHashMap<>(own);
    keys.put("synod.kv.shards", "" + TAGS.size());
    keys.put("synod.storage.file.segment", "1M");
  }

  /** Stops all hosts, and starts a new cluster on three new machines. */
  void found(String name, boolean forRestore) throws Exception {
    keys.put("synod.cluster", name);
    keys.put("synod.kv.restore", "" + forRestore);
    keys.put("synod.bootstrap", "true");
    startAll(Stream.generate(servers::newMachine).limit(3).toList());
    keys.put("synod.bootstrap", "false");
    if (isApplication() && !forRestore) {
      hosts.forEach(this::awaitReady);
      TAGS.forEach(tag -> ask("groups", "create", shardOf(tag), "--copies", 3).succeeded());
    }
  }

  boolean isApplication() {
    return servers.program == Program.APPLICATION;
  }

  private static String shardOf(String tag) {
    return "shard-" + TAGS.indexOf(tag);
  }

  /** Stops all hosts, and starts these with files that name them all. */
  void startAll(List<Seat> seats) throws Exception {
    servers.close();
    hosts.clear();
    keys.put("synod.members", RealCluster.text(seats));
    for (Seat seat : seats) {
      servers.configure(seat, keys);
      start(seat.id());
    }
  }

  NodeId add() throws Exception {
    Seat seat = servers.newMachine();
    servers.configure(seat, keys);
    start(seat.id());
    return seat.id();
  }

  void start(NodeId host) throws Exception {
    servers.startHost(host);
    hosts.add(host);
  }

  void stop(NodeId host) {
    servers.stop(host);
    hosts.remove(host);
  }

  /** Stops the host, and empties its disk. */
  void lose(NodeId host) throws IOException {
    stop(host);
    Directories.delete(servers.data(host));
  }

  Result ask(String command, Object... arguments) {
    return servers.at(
        hosts.get(0), command, Stream.of(arguments).map(Object::toString).toArray(String[]::new));
  }

  Result offline(Object... arguments) {
    return servers.run(Stream.of(arguments).map(Object::toString).toList());
  }

  JsonNode get(String path) {
    return servers.get(hosts.get(0), path);
  }

  JsonNode group(String name) {
    return get("/group?group=" + name);
  }

  List<NodeId> hostsOf(String group) {
    List<NodeId> found = new ArrayList<>();
    group(group).path("hosts").forEach(host -> found.add(NodeId.of(host.asText())));
    return found;
  }

  /** Asks the first host that does not redirect. */
  <T> T redis(Function<Jedis, T> request) {
    List<String> redirections = new ArrayList<>();
    for (NodeId host : hosts) {
      try (Jedis redis = servers.redis(host)) {
        return request.apply(redis);
      } catch (JedisMovedDataException e) {
        redirections.add(e.getMessage());
      }
    }
    throw new AssertionError("all hosts redirect: " + redirections);
  }

  /** The first answer of a shard that is no error, to the request that fits the program. */
  private <T> T surely(
      String tag, Function<Jedis, T> toServer, Function<StateClient<Notes>, T> toApplication) {
    AtomicReference<T> answer = new AtomicReference<>();
    eventuallyInParallel(() -> answer.set(isApplication()
        ? toApplication.apply(servers.notes(hosts.get(0)).group(shardOf(tag))) : redis(toServer)));
    return answer.get();
  }

  /** Writes a key to each shard. */
  void write() {
    for (String tag : TAGS) {
      String key = tag + ++names;
      surely(tag, redis -> redis.set(key, key), notes -> notes.submit(new Notes.Put(key, key)));
      written.add(key);
    }
  }

  /** A new fencing token of each shard. */
  List<Long> tokens() {
    String resource = "door" + ++names;
    return TAGS.stream().map(tag -> surely(tag, redis -> (Long) redis.sendCommand(
        () -> Procedures.bytes("LEASE"), "ACQUIRE", tag + resource, "me", "60000"),
        notes -> notes.submit(new Notes.Put(resource, "me")))).toList();
  }

  void awaitReady(NodeId host) {
    eventuallyInParallel(() -> servers.get(host, "/ready"));
  }

  /** All hosts are ready, all groups are healthy and in place, and they have all writes. */
  void assertServes() {
    hosts.forEach(this::awaitReady);
    eventuallyInParallel(() -> assertThat(List.of("synod.master", "shard-0", "shard-1", "shard-2"))
        .map(this::group).allMatch(group -> group.path("health").asText().equals("healthy")
            && !group.path("moving").asBoolean()));
    write();
    for (String tag : TAGS) {
      String[] own = written.stream().filter(key -> key.startsWith(tag)).toArray(String[]::new);
      List<String> values = surely(tag, redis -> redis.mget(own),
          notes -> Stream.of(own).map(notes.query(new Notes.All())::get).toList());
      assertThat(values).containsExactly(own);
    }
  }

  @Override
  public void close() {
    servers.close();
  }
}
