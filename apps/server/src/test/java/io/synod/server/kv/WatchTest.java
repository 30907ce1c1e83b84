package io.synod.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** VERSIONS and UNCHANGED, with which the Redis port implements WATCH. */
class WatchTest {
  final Machine kv = new Machine();

  private String version(String key) {
    return kv.query("VERSIONS", key).substring("*1 :".length());
  }

  private String incrementIfUnchanged(Machine machine, String key, String version) {
    return machine.apply(KvCodec.encode(Operation.UNCHANGED, key.getBytes(StandardCharsets.UTF_8),
        version.getBytes(StandardCharsets.UTF_8),
        KvCodec.encode(Operation.MULTI, Machine.encode("INCR", "n"))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"SET k v", "DEL k", "EXPIRE k 10", "GETDEL k", "RENAME k m", "FLUSHALL",
      "APPEND k x", "MSET a 1 k 2"})
  void aChangeOfTheKeyIsNoticed(String change) {
    kv.apply("SET", "k", "v");
    String before = version("k");
    assertThat(incrementIfUnchanged(kv, "k", before)).isEqualTo("*1 :1");
    kv.apply(change.split(" "));
    assertThat(incrementIfUnchanged(kv, "k", before)).isEqualTo("*-1");
    assertThat(kv.query("GET", "n")).isIn("$1 1", "$-1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET k", "DEL none", "SETNX k w", "SET k w NX", "PERSIST k",
      "RENAME k k", "SET o 1"})
  void commandsWithoutAnEffectAreIgnored(String command) {
    kv.apply("SET", "k", "v");
    String before = version("k");
    kv.apply(command.split(" "));
    assertThat(incrementIfUnchanged(kv, "k", before)).isEqualTo("*1 :1");
  }

  @Test
  void expiryAndCreationCountAsChanges() {
    kv.apply("SET", "k", "v", "PX", "10");
    String before = version("k");
    kv.time += 10;
    assertThat(incrementIfUnchanged(kv, "k", before)).isEqualTo("*-1");
    String absent = version("k");
    assertThat(incrementIfUnchanged(kv, "k", absent)).isEqualTo("*1 :1");
    kv.apply("SET", "k", "v");
    kv.apply("DEL", "k");
    assertThat(incrementIfUnchanged(kv, "k", absent)).isEqualTo("*-1");
  }

  @Test
  void aRestoredReplicaDecidesAsTheOthers() throws IOException {
    kv.apply("SET", "k", "v");
    String before = version("k");
    kv.apply("SET", "k", "w");
    String after = version("k");
    Machine copy = kv.copy();
    assertThat(incrementIfUnchanged(copy, "k", before)).isEqualTo("*-1");
    assertThat(incrementIfUnchanged(copy, "k", after)).isEqualTo("*1 :1");
  }

  @Test
  void theFirstFormatHasNoCounts() throws IOException {
    kv.logFormat = 1;
    kv.apply("SET", "k", "v");
    Machine copy = kv.copy();
    for (Machine each : new Machine[] {kv, copy}) {
      each.logFormat = 2;
      each.apply("GET", "k");
      assertThat(each.query("VERSIONS", "k")).isEqualTo("*1 :1");
    }
  }

  @Test
  void onlyATransactionCanBeGuarded() {
    byte[] key = {'k'};
    byte[] version = {'0'};
    byte[] guarded =
        KvCodec.encode(Operation.UNCHANGED, key, version, KvCodec.encode(Operation.MULTI));
    assertThat(kv.apply(guarded)).isEqualTo("*0");
    assertThat(kv.apply(KvCodec.once("c", 1, guarded))).isEqualTo("-ERR malformed command");
    assertThat(kv.apply(KvCodec.encode(Operation.MULTI, guarded)))
        .isEqualTo("-ERR malformed command");
    assertThat(kv.apply(KvCodec.encode(Operation.UNCHANGED, key, version, guarded)))
        .isEqualTo("-ERR malformed command");
    assertThat(kv.apply(CommandBatch.encode(1000, List.of(guarded)))).endsWith("*0");
  }
}
