package io.synod.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Locks k (for 100 ms) and forever are held by "me". */
class LockScriptTest {
  final Machine kv = new Machine();

  private String run(LockScript script, String... parameters) {
    return kv.apply(script.encode(Arrays.stream(parameters)
        .map(text -> text.getBytes(StandardCharsets.UTF_8)).toArray(byte[][]::new)));
  }

  @BeforeEach
  void lock() {
    kv.apply("SET", "k", "me", "NX", "PX", "100");
    kv.apply("SET", "forever", "me");
  }

  @Test
  void onlyTheHolderReleases() {
    assertThat(run(LockScript.RELEASE, "1", "k", "you")).isEqualTo(":0");
    assertThat(run(LockScript.RELEASE_OR_NIL, "1", "k", "you")).isEqualTo("$-1");
    assertThat(run(LockScript.RELEASE_OR_MISSING, "1", "k", "you")).isEqualTo(":0");
    assertThat(run(LockScript.RELEASE, "3", "k", "x", "forever", "me")).isEqualTo(":2");
    assertThat(run(LockScript.RELEASE, "1", "k", "me")).isEqualTo(":0");
    assertThat(run(LockScript.RELEASE_OR_MISSING, "1", "k", "me")).isEqualTo(":-1");
  }

  @Test
  void onlyTheHolderChangesTheTimeToLive() {
    assertThat(run(LockScript.EXPIRE_MILLIS, "1", "k", "you", "7")).isEqualTo(":0");
    assertThat(kv.apply("PTTL", "k")).isEqualTo(":100");
    assertThat(run(LockScript.EXPIRE_MILLIS, "1", "k", "me", "7")).isEqualTo(":1");
    assertThat(kv.apply("PTTL", "k")).isEqualTo(":7");
    assertThat(run(LockScript.EXPIRE_SECONDS, "1", "k", "me", "7")).isEqualTo(":1");
    assertThat(kv.apply("PTTL", "k")).isEqualTo(":7000");
    assertThat(run(LockScript.RENEW_OR_NIL, "1", "k", "me", "8")).isEqualTo(":1");
    assertThat(run(LockScript.RENEW_OR_NIL, "1", "k", "you", "8")).isEqualTo("$-1");
    assertThat(run(LockScript.EXPIRE_MILLIS, "1", "k", "me", "x")).startsWith("-ERR value is not");
  }

  @Test
  void extendAddsTimeOrReplacesIt() {
    assertThat(run(LockScript.PROLONG, "1", "k", "me", "20", "0")).isEqualTo(":1");
    assertThat(kv.apply("PTTL", "k")).isEqualTo(":120");
    assertThat(run(LockScript.PROLONG, "1", "k", "me", "20")).isEqualTo(":1");
    assertThat(kv.apply("PTTL", "k")).isEqualTo(":140");
    assertThat(run(LockScript.PROLONG, "1", "k", "me", "20", "1")).isEqualTo(":1");
    assertThat(kv.apply("PTTL", "k")).isEqualTo(":20");
    assertThat(run(LockScript.PROLONG, "1", "forever", "me", "20", "0")).isEqualTo(":0");
    assertThat(run(LockScript.PROLONG, "1", "k", "me", "9223372036854775000", "0"))
        .startsWith("-ERR invalid expire time");
  }

  @Test
  void severalKeysAreLockedTogetherOrNotAtAll() {
    assertThat(run(LockScript.ACQUIRE_ALL, "2", "a", "k", "you", "50")).isEqualTo(":0");
    assertThat(kv.apply("EXISTS", "a")).isEqualTo(":0");
    assertThat(run(LockScript.ACQUIRE_ALL, "2", "a", "b", "you", "50")).isEqualTo(":2");
    assertThat(run(LockScript.EXTEND_ALL, "2", "a", "k", "you", "70")).isEqualTo(":0");
    assertThat(run(LockScript.EXTEND_ALL, "2", "a", "b", "you", "70")).isEqualTo(":2");
    assertThat(kv.apply("PTTL", "b")).isEqualTo(":70");
  }

  @Test
  void obtainLocksAFreeKeyAndRenewsItsOwnLock() {
    assertThat(run(LockScript.OBTAIN, "1", "k", "you", "50")).isEqualTo("$-1");
    assertThat(run(LockScript.OBTAIN, "1", "k", "me", "50")).isEqualTo(":1");
    assertThat(kv.apply("PTTL", "k")).isEqualTo(":50");
    assertThat(run(LockScript.OBTAIN, "1", "free", "you", "60")).isEqualTo(":1");
    assertThat(kv.apply("GET", "free")).isEqualTo("$3 you");
  }

  /** Each key has a copy of the token in a snapshot, so a small call could fill all memory. */
  @Test
  void manyKeysNeedAShortToken() {
    long before = kv.machine.digest();
    String[] parameters = new String[5003];
    for (int i = 1; i <= 5000; i++) {
      parameters[i] = "new" + i;
    }
    parameters[0] = "5000";
    parameters[5001] = "t".repeat(1000);
    parameters[5002] = "100";
    assertThat(run(LockScript.ACQUIRE_ALL, parameters)).startsWith("-ERR the token is too long");
    assertThat(kv.machine.digest()).isEqualTo(before);
    parameters[5001] = "t".repeat(40);
    assertThat(run(LockScript.ACQUIRE_ALL, parameters)).isEqualTo(":5000");
  }

  @Test
  void invalidCallsChangeNothing() {
    long before = kv.machine.digest();
    assertThat(run(LockScript.RELEASE, "0", "me")).startsWith("-ERR wrong number of keys");
    assertThat(run(LockScript.RELEASE, "1", "k")).startsWith("-ERR wrong number of keys");
    assertThat(run(LockScript.RELEASE, "9", "k", "me")).isEqualTo("-ERR malformed command");
    assertThat(kv.apply("LOCKSCRIPT", "99", "1", "k", "me")).isEqualTo("-ERR malformed command");
    assertThat(kv.machine.digest()).isEqualTo(before);
  }
}
