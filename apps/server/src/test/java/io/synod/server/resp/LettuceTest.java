package io.synod.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.KeyValue;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.RedisURI;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.SetArgs;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.protocol.ProtocolVersion;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LettuceTest {
  private static final String UNLOCK = "if redis.call(\"get\", KEYS[1]) == ARGV[1]"
      + " then return redis.call(\"del\", KEYS[1]) else return 0 end";

  @ParameterizedTest
  @EnumSource(value = ProtocolVersion.class, names = {"RESP2", "RESP3"})
  void lettuceWorksWithBothProtocols(ProtocolVersion protocol) throws Exception {
    try (RespFixture fixture = new RespFixture();
        RedisClient client = RedisClient.create(RedisURI.create("127.0.0.1", fixture.port))) {
      client.setOptions(ClientOptions.builder().protocolVersion(protocol).build());
      try (StatefulRedisConnection<String, String> connection = client.connect()) {
        RedisCommands<String, String> redis = connection.sync();
        assertThat(redis.set("k", "v", SetArgs.Builder.nx().ex(100))).isEqualTo("OK");
        assertThat(redis.set("k", "w", SetArgs.Builder.nx())).isNull();
        assertThat(redis.ttl("k")).isEqualTo(100);
        assertThat(redis.mget("k", "none"))
            .containsExactly(KeyValue.just("k", "v"), KeyValue.empty("none"));
        RedisFuture<Long> first = connection.async().incr("n");
        RedisFuture<Long> second = connection.async().incrby("n", 41);
        assertThat(List.of(first.get(), second.get())).isEqualTo(List.of(1L, 42L));
        redis.multi();
        redis.incr("n");
        redis.get("none");
        assertThat(redis.exec()).containsExactly(43L, null);
        assertThat(unlock(redis, "other")).isZero();
        assertThat(unlock(redis, "v")).isOne();
      }
    }
  }

  private static long unlock(RedisCommands<String, String> redis, String owner) {
    return redis.<Long>eval(UNLOCK, ScriptOutputType.INTEGER, new String[] {"k"}, owner);
  }
}
