package io.synod.compatibility;

import static io.synod.integration.harness.Waiting.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.api.node.Node;
import io.synod.api.replication.Limits;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;

/**
 * Sends commands to a key-value cluster, and notes what they must have left, in the form that
 * {@link StoredKeys} reads. The values come from this model, not from the answers.
 */
final class KeyWriter {
  private static final long YEAR_2100 = 4_102_444_800L;
  private static final long SIXTY_YEARS = 2_000_000_000L;
  private static final long MAX_DATA = 32 << 20;

  private final Site site;
  private final ObjectNode expected = JsonNodeFactory.instance.objectNode();
  private final ObjectNode values = expected.putObject("values");
  private final ObjectNode deadlines = expected.putObject("deadlines");
  private final ObjectNode leases = expected.putObject("leases");

  /** Starts a new cluster, and changes a limit. */
  KeyWriter(Site site, String... nodes) throws Exception {
    this.site = site;
    site.start(nodes);
    Node first = site.node(nodes[0]);
    // Refused until the log has the format of this command.
    eventually(() -> {
      try (Jedis redis = site.redis(nodes[0])) {
        redis.getDel("nothing");
      }
    });
    eventually(() -> Site.result(first.changeLimits(now -> new Limits(
        now.sessionTimeoutMillis(), now.resultBytes(), now.keptResultBytes(), MAX_DATA))));
    expected.put("maxData", MAX_DATA);
  }

  /** Commands of all kinds, for keys that begin with the name. */
  void round(String node, String name) {
    site.write(node, name, "begun");
    values.put(name, "begun");
    try (Jedis redis = site.redis(node)) {
      strings(redis, name + ":");
      conditions(redis, name + ":");
      times(redis, name + ":");
    }
  }

  private void strings(Jedis redis, String prefix) {
    byte[] all = new byte[256];
    IntStream.range(0, all.length).forEach(i -> all[i] = (byte) i);
    leaves(redis, "", "SET", prefix + "empty", "");
    leaves(redis, "Zürich ✓", "SET", prefix + "größe 数", "Zürich ✓");
    leaves(redis, StoredKeys.text(all), "SET", prefix + "bytes\r\n\0", StoredKeys.text(all));
    // Fills several segments of the journal in the course of a few rounds.
    leaves(redis, prefix.repeat(800), "SET", prefix + "large", prefix.repeat(800));
    leaves(redis, "ab", "APPEND", prefix + "append", "ab");
    leaves(redis, "abcd", "APPEND", prefix + "append", "cd");
    leaves(redis, "\0\0xy", "SETRANGE", prefix + "range", 2, "xy");
    leaves(redis, "1.5", "INCRBYFLOAT", prefix + "float", "1.5");
    leaves(redis, "-7", "DECRBY", prefix + "number", 7);
    leaves(redis, "one", "MSET", prefix + "m", "one", prefix + "old", "two");
    redis.rename(prefix + "old", prefix + "renamed");
    values.put(prefix + "renamed", "two");
    for (String command : List.of("DEL", "GETDEL", "UNLINK")) {
      redis.set(prefix + command, "soon gone");
      StoredKeys.send(redis, command, prefix + command);
    }
  }

  private void conditions(Jedis redis, String prefix) {
    leaves(redis, "first", "SETNX", prefix + "nx", "first");
    leaves(redis, "first", "SETNX", prefix + "nx", "second");
    leaves(redis, "got", "GETSET", prefix + "cas", "got");
    leaves(redis, "swapped", "CAS", prefix + "cas", "got", "swapped");
    leaves(redis, "equal", "SET", prefix + "cas", "equal", "IFEQ", "swapped");
    for (int i = 0; i < 2; i++) {
      StoredKeys.send(redis, "ONCE", prefix, 1, "INCR", prefix + "once");
    }
    values.put(prefix + "once", "1");
    redis.set(prefix + "lock", "mine");
    redis.eval("if redis.call(\"get\", KEYS[1]) == ARGV[1] then return redis.call(\"del\","
        + " KEYS[1]) else return 0 end", 1, prefix + "lock", "mine");
    StoredKeys.send(redis, "WATCH", prefix + "watched");
    StoredKeys.send(redis, "MULTI");
    leaves(redis, "10", "INCRBY", prefix + "watched", 10);
    StoredKeys.send(redis, "EXEC");
  }

  private void times(Jedis redis, String prefix) {
    long now = StoredKeys.now(redis);
    leaves(redis, "until 2100", "SET", prefix + "exat", "until 2100", "EXAT", YEAR_2100);
    leaves(redis, "for long", "SET", prefix + "ex", "for long", "EX", SIXTY_YEARS);
    deadlines.put(prefix + "exat", YEAR_2100).put(prefix + "ex", now + SIXTY_YEARS);
    leaves(redis, "kept", "SETEX", prefix + "persist", 3600, "kept");
    redis.persist(prefix + "persist");
    StoredKeys.send(redis, "PSETEX", prefix + "ended", 1, "soon");
    eventually(() -> assertThat(redis.exists(prefix + "ended")).isFalse());
    Object token = StoredKeys.send(redis, "LEASE", "ACQUIRE", prefix, "holder", SIXTY_YEARS * 1000);
    leases.putObject(prefix).put("holder", "holder").put("token", (Long) token)
        .put("until", now + SIXTY_YEARS);
  }

  private void leaves(Jedis redis, String value, String command, Object... keyAndMore) {
    StoredKeys.send(redis, command, keyAndMore);
    values.put(keyAndMore[0].toString(), value);
  }

  /** Each node takes a snapshot of everything so far. */
  void snapshot(String... nodes) {
    for (String node : nodes) {
      try (Jedis redis = site.redis(node)) {
        eventually(() -> redis.exists("key"));
      }
      Site.result(site.node(node).snapshot());
    }
  }

  /** What a cluster of these nodes and members must hold. */
  ObjectNode expected(Map<String, String> roles, String... nodes) {
    new TreeMap<>(roles).forEach(expected.putObject("members")::put);
    Stream.of(nodes).forEach(expected.putArray("nodes")::add);
    return expected;
  }

  /** The same if the nodes are the members, and all are acceptors. */
  ObjectNode expected(String... nodes) {
    return expected(
        Stream.of(nodes).collect(Collectors.toMap(node -> node, node -> "acceptor")), nodes);
  }
}
