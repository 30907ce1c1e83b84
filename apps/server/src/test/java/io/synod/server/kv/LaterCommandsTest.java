package io.synod.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of log format 2. Redis 8.8 gives the same replies. */
class LaterCommandsTest {
  private static final String NOT_AN_INTEGER = "-ERR value is not an integer or out of range";
  final Machine kv = new Machine();

  /** Replicas of the first release do not know these operations: they answer the same. */
  @ParameterizedTest
  @EnumSource(Operation.class)
  void beforeFormat2LaterOperationsAreMalformed(Operation operation) {
    if (operation.logFormat() == 1) {
      return;
    }
    kv.logFormat = 1;
    kv.apply("SET", "1", "1");
    byte[] later = KvCodec.encode(operation, "1", "1", "1");
    byte[] set = Machine.encode("SET", "1", "2");
    assertThat(kv.apply(later)).isEqualTo("-ERR malformed command");
    assertThat(kv.apply(KvCodec.encode(Operation.MULTI, set, later)))
        .isEqualTo("-ERR malformed command");
    assertThat(kv.apply(CommandBatch.encode(1000, List.of(set, later))))
        .isEqualTo("-ERR malformed command");
    assertThat(kv.apply("SET", "1", "2", "EXAT", "99999999999")).isEqualTo("-ERR syntax error");
    assertThat(kv.apply("GET", "1")).isEqualTo("$1 1");
  }

  @Test
  void valuesWithATimeToLive() {
    assertThat(kv.apply("SETEX", "k", "10", "v")).isEqualTo("+OK");
    assertThat(kv.apply("PTTL", "k")).isEqualTo(":10000");
    assertThat(kv.apply("PSETEX", "k", "10", "v")).isEqualTo("+OK");
    assertThat(kv.apply("PTTL", "k")).isEqualTo(":10");
    assertThat(kv.apply("SETEX", "k", "0", "v"))
        .isEqualTo("-ERR invalid expire time in 'setex' command");
    assertThat(kv.apply("PSETEX", "k", "x", "v")).isEqualTo(NOT_AN_INTEGER);
    assertThat(kv.apply("EXPIREAT", "k", "1005")).isEqualTo(":1");
    assertThat(kv.apply("PTTL", "k")).isEqualTo(":5000");
    assertThat(kv.apply("PEXPIREAT", "k", "1000007")).isEqualTo(":1");
    assertThat(kv.apply("PTTL", "k")).isEqualTo(":7");
    assertThat(kv.apply("EXPIREAT", "k", "2000", "LT")).isEqualTo(":0");
    assertThat(kv.apply("SET", "k", "v", "PXAT", "1000009")).isEqualTo("+OK");
    assertThat(kv.apply("PTTL", "k")).isEqualTo(":9");
    assertThat(kv.apply("SET", "k", "v", "EXAT", "1")).isEqualTo("+OK");
    assertThat(kv.apply("EXISTS", "k")).as("the time has passed").isEqualTo(":0");
    assertThat(kv.apply("EXPIREAT", "k", "2000", "FOO")).isEqualTo("-ERR Unsupported option FOO");
    assertThat(kv.apply("EXPIREAT", "k", "9999999999999999"))
        .isEqualTo("-ERR invalid expire time in 'expireat' command");
  }

  @Test
  void getExChangesTheTimeToLive() {
    assertThat(kv.apply("GETEX", "k", "EX", "0")).isEqualTo("$-1");
    kv.apply("SET", "k", "v");
    assertThat(kv.apply("GETEX", "k", "EX", "3")).isEqualTo("$1 v");
    assertThat(kv.apply("PTTL", "k")).isEqualTo(":3000");
    assertThat(kv.apply("GETEX", "k")).isEqualTo("$1 v");
    assertThat(kv.apply("PTTL", "k")).isEqualTo(":3000");
    assertThat(kv.apply("GETEX", "k", "PERSIST")).isEqualTo("$1 v");
    assertThat(kv.apply("PTTL", "k")).isEqualTo(":-1");
    assertThat(kv.apply("GETEX", "k", "PXAT", "5")).isEqualTo("$1 v");
    assertThat(kv.apply("EXISTS", "k")).isEqualTo(":0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"EX", "FOO", "PERSIST EX 1", "EX 1 PX 1"})
  void getExRefusesWrongOptions(String options) {
    assertThat(kv.apply(("GETEX k " + options).split(" "))).isEqualTo("-ERR syntax error");
  }

  @Test
  void keysAreDeletedAndRenamed() {
    kv.apply("SET", "k", "v", "PX", "50");
    assertThat(kv.apply("TYPE", "k")).isEqualTo("+string");
    assertThat(kv.apply("RENAME", "k", "m")).isEqualTo("+OK");
    assertThat(kv.apply("TYPE", "k")).isEqualTo("+none");
    assertThat(kv.apply("PTTL", "m")).isEqualTo(":50");
    assertThat(kv.apply("RENAME", "m", "m")).isEqualTo("+OK");
    assertThat(kv.apply("RENAME", "k", "m")).isEqualTo("-ERR no such key");
    assertThat(kv.apply("GETDEL", "m")).isEqualTo("$1 v");
    assertThat(kv.apply("GETDEL", "m")).isEqualTo("$-1");
    assertThat(kv.apply("MSETNX", "a", "1", "b", "2")).isEqualTo(":1");
    assertThat(kv.apply("MSETNX", "b", "3", "c", "4")).isEqualTo(":0");
    assertThat(kv.apply("MGET", "a", "b", "c")).isEqualTo("*3 $1 1 $1 2 $-1");
    assertThat(kv.apply("UNLINK", "a", "x")).isEqualTo(":1");
    assertThat(kv.apply("FLUSHDB", "ASYNC")).isEqualTo("+OK");
    assertThat(kv.apply("DBSIZE")).isEqualTo(":0");
  }

  @Test
  void rangesOfAValue() {
    assertThat(kv.apply("SETRANGE", "k", "0", "")).isEqualTo(":0");
    assertThat(kv.apply("EXISTS", "k")).isEqualTo(":0");
    assertThat(kv.apply("SETRANGE", "k", "2", "cd")).isEqualTo(":4");
    assertThat(kv.apply("GET", "k")).isEqualTo("$4 \0\0cd");
    assertThat(kv.apply("SETRANGE", "k", "0", "ab")).isEqualTo(":4");
    assertThat(kv.apply("SETRANGE", "k", "-1", "x")).isEqualTo("-ERR offset is out of range");
    assertThat(kv.apply("SETRANGE", "k", "9999999999999", "x")).startsWith("-ERR a value of");
    assertThat(kv.apply("GET", "k")).isEqualTo("$4 abcd");
  }

  @ParameterizedTest
  @CsvSource({"0,-1,abcd", "1,2,bc", "-3,-2,bc", "-100,100,abcd", "2,1,''", "-1,-3,''", "4,9,''",
      "0,-9,a", "-9223372036854775808,9223372036854775807,abcd"})
  void getRangeCountsFromBothEnds(String first, String last, String part) {
    kv.apply("SET", "k", "abcd");
    assertThat(kv.query("GETRANGE", "k", first, last))
        .isEqualTo(("$" + part.length() + " " + part).trim());
    assertThat(kv.query("GETRANGE", "none", first, last)).isEqualTo("$0");
  }

  /** Each result is that of a real Redis server. */
  @ParameterizedTest
  @CsvSource({"0.1,0.2,0.3", "0.3,1e20,100000000000000000000", "5.0e3,-5.0e3,0", "19,.5,19.5",
      "5.,+5,10", "0,0.3333333333333333333333333,0.33333333333333333", "0,-1e-19,0",
      "0.33333333333333333,1e17,100000000000000000.3359375", "10.5,0.1,10.6", "-1.5,1e-3,-1.499"})
  void floatsAreAddedAsRedisDoes(String value, String increment, String sum) {
    kv.apply("SET", "f", value, "PX", "70");
    assertThat(kv.apply("INCRBYFLOAT", "f", increment)).isEqualTo("$" + sum.length() + " " + sum);
    assertThat(kv.apply("GET", "f")).endsWith(" " + sum);
    assertThat(kv.apply("PTTL", "f")).isEqualTo(":70");
  }

  @ParameterizedTest
  @ValueSource(strings = {"x", "nan", " 1", "", "1e5000", "1e-5000", "1e999999999", "1 "})
  void incrByFloatRefusesOtherValues(String value) {
    assertThat(kv.apply("INCRBYFLOAT", "f", value)).isEqualTo("-ERR value is not a valid float");
    assertThat(kv.apply("INCRBYFLOAT", "f", "-inf"))
        .isEqualTo("-ERR increment would produce NaN or Infinity");
    assertThat(kv.apply("EXISTS", "f")).isEqualTo(":0");
  }

  @Test
  void timeReturnsTheTimeThatExpiresKeys() {
    kv.time = 1_234_567;
    kv.apply("SET", "k", "v");
    assertThat(kv.apply("TIME")).isEqualTo("*2 $4 1234 $6 567000");
    assertThat(kv.queryAt(1_235_001, "TIME")).isEqualTo("*2 $4 1235 $4 1000");
  }
}
