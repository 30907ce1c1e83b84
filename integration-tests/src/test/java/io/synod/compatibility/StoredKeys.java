package io.synod.compatibility;

import static io.synod.integration.harness.Waiting.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;

/**
 * Compares a key-value cluster with the JSON of its data set: {@code nodes}, {@code members},
 * {@code maxData}, {@code values}, {@code deadlines} and {@code leases}. Times are seconds since
 * 1970; keys and values are text, or Base64 after "base64:".
 */
final class StoredKeys {
  private static final String BASE64 = "base64:";
  /** A deadline is computed from two answers. */
  private static final long SLACK_SECONDS = 60;

  private StoredKeys() {}

  /** Starts the nodes, compares what each of them holds, and writes a key. */
  static void startAndCheck(Site site, JsonNode expected) throws Exception {
    String[] nodes = expected.required("nodes").valueStream().map(JsonNode::asText)
        .toArray(String[]::new);
    site.start(nodes);
    Map<String, String> roles = new TreeMap<>();
    expected.required("members").forEachEntry((id, role) -> roles.put(id, role.asText()));
    for (String node : nodes) {
      try (Jedis redis = site.redis(node)) {
        // After one linearizable read, the replica has everything: then ask only the replica.
        eventually(() -> redis.exists("key"));
        send(redis, "READMODE", "stale");
        checkValues(redis, node, expected);
        checkLeases(redis, node, expected.required("leases"));
      }
      eventually(() -> assertThat(site.roles(node)).as("members at " + node).isEqualTo(roles));
      assertThat(Site.result(site.node(node).limits()).dataBytes()).as("max-data at " + node)
          .isEqualTo(expected.required("maxData").asLong());
    }
    site.write(nodes[0], "written-later", "yes");
    try (Jedis redis = site.redis(nodes[nodes.length - 1])) {
      eventually(() -> assertThat(redis.get("written-later")).isEqualTo("yes"));
    }
  }

  private static void checkValues(Jedis redis, String node, JsonNode expected) {
    Map<String, String> values = new TreeMap<>();
    expected.required("values").forEachEntry(
        (key, value) -> values.put(text(bytes(key)), text(bytes(value.asText()))));
    Map<String, String> held = new TreeMap<>();
    redis.keys(bytes("*")).forEach(key -> held.put(text(key), text(redis.get(key))));
    assertThat(held).as("keys at " + node).containsExactlyInAnyOrderEntriesOf(values);
    expected.get("values").fieldNames().forEachRemaining(key -> {
      JsonNode deadline = expected.required("deadlines").get(key);
      if (deadline == null) {
        assertThat(redis.ttl(bytes(key))).as("TTL of %s at %s", key, node).isEqualTo(-1);
      } else {
        checkDeadline(redis, key + " at " + node, () -> redis.ttl(bytes(key)), deadline);
      }
    });
  }

  private static void checkLeases(Jedis redis, String node, JsonNode leases) {
    leases.forEachEntry((name, lease) -> {
      String what = "lease " + name + " at " + node;
      List<?> held = (List<?>) send(redis, "HOLDER", name);
      assertThat(held).as(what).isNotNull();
      assertThat(text((byte[]) held.get(0))).as(what).isEqualTo(lease.get("holder").asText());
      assertThat(held.get(1)).as(what).isEqualTo(lease.get("token").asLong());
      checkDeadline(redis, what, () -> (Long) ((List<?>) send(redis, "HOLDER", name)).get(2) / 1000,
          lease.get("until"));
    });
  }

  /** Soon after a start the log's time jumps over the pause, perhaps between the two answers. */
  private static void checkDeadline(Jedis redis, String what, LongSupplier left, JsonNode end) {
    eventually(() -> assertThat(now(redis) + left.getAsLong()).as("end of " + what)
        .isBetween(end.asLong() - SLACK_SECONDS, end.asLong() + SLACK_SECONDS));
  }

  /** The time of the log, in seconds. */
  static long now(Jedis redis) {
    return Long.parseLong(redis.time().get(0));
  }

  /** Sends any command; its words may be "base64:…". */
  static Object send(Jedis redis, String command, Object... words) {
    return redis.sendCommand(() -> bytes(command),
        Stream.of(words).map(word -> bytes(word.toString())).toArray(byte[][]::new));
  }

  static byte[] bytes(String text) {
    return text.startsWith(BASE64) ? Base64.getDecoder().decode(text.substring(BASE64.length()))
        : text.getBytes(UTF_8);
  }

  static String text(byte[] bytes) {
    String plain = new String(bytes, UTF_8);
    return plain.matches("[ -~]*") ? plain : BASE64 + Base64.getEncoder().encodeToString(bytes);
  }
}
