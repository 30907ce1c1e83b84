package io.synod.server.kv;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class KvLimitsTest {
  private static final int RESULT = 10_000;
  private static final String BIG = "x".repeat(4000);
  final Machine kv = new Machine();

  @BeforeEach
  void fill() {
    kv.limit(RESULT, 1 << 20);
    kv.apply("SET", "big", BIG);
    kv.apply("SET", "other", "1", "EX", "100");
    kv.apply("LEASE", "ACQUIRE", "printer", "me", "1000");
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET big", "GETSET big 1", "SET big 1 GET", "MGET big other", "INCR n",
      "APPEND big x", "DEL big", "FLUSHALL", "LEASE RELEASE printer 1", "LEASE REVOKE printer",
      "LEASE ACQUIRE plotter me 10", "PERSIST other", "SETNX new 1", "MSET other 2 new 2"})
  void aTransactionWithTooLargeRepliesChangesNothing(String first) throws IOException {
    final long before = kv.machine.digest();
    final long bytes = kv.bytes();
    String[] all = {first, "SET late " + BIG, "GET late", "GET late", "GET late"};
    assertThat(kv.multi(all)).matches("-ERR the reply would have 1[0-9]{4} bytes, the limit is"
        + " 9936: nothing was done; ask for less at a time");
    assertThat(kv.machine.digest()).isEqualTo(before);
    assertThat(kv.bytes()).isEqualTo(bytes).isEqualTo(restored().bytes());
    assertThat(kv.query("GET", "big")).endsWith(BIG);
    kv.time += 100_000;
    assertThat(kv.apply("GET", "other")).as("still expires").isEqualTo("$-1");
  }

  private Machine restored() throws IOException {
    return kv.copy();
  }

  @Test
  void theSizeOfAReplyIsKnownBeforeItIsBuilt() {
    kv.limit(64 << 20, 1L << 40);
    kv.apply(KvCodec.encode(Operation.SET, new byte[] {'h'}, new byte[60 << 20]));
    String[] keys = new String[1 + 50_000];
    java.util.Arrays.fill(keys, "h");
    keys[0] = "MGET";
    String size = "3145729000"; // 50,000 times 60 MB are more than fit into an int or a heap
    assertThat(kv.apply(keys)).startsWith("-ERR the reply would have 31457")
        .hasSizeGreaterThan(size.length());
    assertThat(kv.query(keys)).startsWith("-ERR the reply would have 31457");
    assertThat(kv.apply("STRLEN", "h")).isEqualTo(":" + (60 << 20));
  }

  @Test
  void everyReplyThatMayBeLargeIsLimited() {
    for (int i = 0; i < 10; i++) {
      kv.apply("SET", i + "k".repeat(2000), "v");
    }
    assertThat(kv.apply("KEYS", "*")).startsWith("-ERR the reply would have");
    assertThat(kv.query("KEYS", "*")).startsWith("-ERR the reply would have");
    assertThat(kv.query("SCAN", "0", "COUNT", "9999")).startsWith("-ERR the reply would have");
    assertThat(kv.query("MGET", "big", "big", "big")).startsWith("-ERR the reply would have");
    kv.limit(1024, 1 << 20);
    long before = kv.machine.digest();
    for (String command : List.of("GET big", "GETSET big 1", "SET big 1 GET")) {
      assertThat(kv.apply(command.split(" "))).startsWith("-ERR the reply would have 4");
      assertThat(kv.apply(KvCodec.once("c", 1, Machine.encode(command.split(" ")))))
          .startsWith("-ERR the reply would have 4");
    }
    assertThat(kv.machine.digest()).isEqualTo(before);
    assertThat(kv.apply(KvCodec.once("c", 1, Machine.encode("INCR", "n"))))
        .as("what was rejected may be tried again").isEqualTo(":1");
  }

  @Test
  void noValueGrowsAboveTheReplyLimit() {
    String large = "x".repeat(RESULT);
    for (String command : List.of("SET k L", "SETNX k L", "GETSET k L", "MSET a 1 k L",
        "APPEND k L", "CAS other 1 L", "SET k L NX")) {
      assertThat(kv.apply(command.replace("L", large).split(" ")))
          .startsWith("-ERR a value of 10000 bytes is too large: the limit is 8976 bytes");
    }
    assertThat(kv.apply("MGET", "a", "k", "other")).isEqualTo("*3 $-1 $-1 $1 1");
    assertThat(kv.apply("APPEND", "big", BIG)).isEqualTo(":8000");
    assertThat(kv.apply("APPEND", "big", BIG)).startsWith("-ERR a value of 12000 bytes");
    assertThat(kv.multi("GET big")).startsWith("*1 $8000 x");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SET new 1", "SET small 123", "APPEND small 1", "SETNX new 1",
      "GETSET small 12", "MSET new 1", "INCR new", "CAS small 1 22",
      "LEASE ACQUIRE plotter me 1000", "SET 0123456789 1"})
  void atTheDataLimitCommandsThatAddDataAreRejected(String command) throws IOException {
    kv.apply("SET", "small", "1");
    kv.limit(RESULT, kv.bytes());
    final long before = kv.machine.digest();
    String[] words = command.split(" ");
    String refusal = "-OOM nothing was done: the data would take ";
    assertThat(kv.apply(words)).startsWith(refusal).contains("the limit is " + kv.bytes());
    assertThat(kv.multi("DEL other", "SET other 1", command)).startsWith(refusal);
    assertThat(kv.apply(KvCodec.once("c", 1, Machine.encode(words)))).startsWith(refusal);
    assertThat(kv.machine.digest()).isEqualTo(before);
    assertThat(restored().bytes()).isEqualTo(kv.bytes());
  }

  @Test
  void atTheDataLimitDeletionsAndSmallerWritesAreAccepted() {
    kv.apply("SET", "n", "1");
    kv.limit(RESULT, kv.bytes());
    assertThat(kv.apply("SET", "n", "2")).isEqualTo("+OK");
    assertThat(kv.apply("INCR", "n")).isEqualTo(":3");
    assertThat(kv.apply("EXPIRE", "n", "10")).isEqualTo(":1");
    assertThat(kv.apply("LEASE", "RENEW", "printer", "1", "1000")).isEqualTo(":1");
    assertThat(kv.multi("DEL other", "SET m 1")).as("makes room first").isEqualTo("*2 :1 +OK");
    assertThat(kv.apply(KvCodec.once("c", 1, Machine.encode("DEL", "m")))).isEqualTo(":1");
    assertThat(kv.apply("DEL", "big")).isEqualTo(":1");
    assertThat(kv.apply("SET", "new", "1")).isEqualTo("+OK");
    assertThat(kv.apply("FLUSHALL")).isEqualTo("+OK");
  }

  @Test
  void expiredKeysReleaseSpace() {
    for (int i = 0; i < 2000; i++) {
      kv.apply("SET", "k" + i, "v", "EX", "1");
    }
    kv.limit(RESULT, kv.bytes());
    assertThat(kv.apply("SET", "new", "1")).startsWith("-OOM");
    kv.time += 1000;
    assertThat(kv.apply("SET", "new", BIG)).isEqualTo("+OK");
  }

  @Test
  void repliesOfOnceCountTowardsTheDataLimit() throws IOException {
    kv.limit(1 << 20, 16 << 20);
    kv.apply("SET", "big", "x".repeat(600_000));
    for (int i = 0; i < 60; i++) {
      assertThat(kv.apply(KvCodec.once("c", i, Machine.encode("GET", "big")))).startsWith("$6");
    }
    assertThat(kv.bytes()).isBetween(1_800_000L, 2_000_000L).isEqualTo(restored().bytes());
    assertThat(kv.apply(KvCodec.once("c", 1, Machine.encode("GET", "big"))))
        .startsWith("-ERR this command took effect earlier");
    String last = "";
    for (int i = 0; i < 60; i++) {
      last = kv.apply(KvCodec.once("client" + i, 1, Machine.encode("GET", "big")));
    }
    assertThat(last).startsWith("-OOM");
    assertThat(kv.bytes()).isLessThan(18 << 20);
    assertThat(kv.apply(KvCodec.once("client99", 1, Machine.encode("DEL", "big")))).isEqualTo(":1");
  }

  /** The number of bytes is always that of the content of a snapshot. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void theNumberOfBytesDependsOnlyOnTheState(long seed) throws IOException {
    kv.limit(2000, 12_000);
    Machine twin = kv.copy();
    twin.limits = kv.limits;
    Random random = new Random(seed);
    int rejected = 0;
    for (int i = 0; i < 4000; i++) {
      String[] commands = new String[1 + random.nextInt(4)];
      for (int j = 0; j < commands.length; j++) {
        commands[j] = randomCommand(random);
      }
      String reply = kv.multi(commands);
      rejected += reply.startsWith("-OOM") || reply.startsWith("-ERR the reply") ? 1 : 0;
      assertThat(twin.multi(commands)).isEqualTo(reply);
      kv.time += random.nextInt(5);
      twin.time = kv.time;
      if (i % 400 == 0) {
        twin = kv.copy();
        twin.limits = kv.limits;
        assertThat(twin.bytes()).isEqualTo(kv.bytes());
        assertThat(twin.machine.digest()).isEqualTo(kv.machine.digest());
      }
    }
    assertThat(rejected).isBetween(100, 3900);
  }

  private static String randomCommand(Random random) {
    String key = "k" + random.nextInt(80);
    return switch (random.nextInt(12)) {
      case 0 -> "SET " + key + " " + "v".repeat(1 + random.nextInt(900));
      case 1 -> "APPEND " + key + " " + "a".repeat(1 + random.nextInt(300));
      case 2 -> "DEL " + key;
      case 3 -> "GETSET " + key + " 1";
      case 4 -> "PEXPIRE " + key + " " + random.nextInt(300);
      case 5 -> random.nextInt(20) == 0 ? "FLUSHALL" : "DBSIZE";
      case 6 -> "KEYS k1*";
      case 7 -> "LEASE ACQUIRE r" + random.nextInt(9) + " h" + random.nextInt(3) + " 50";
      case 8 -> "SET " + key + " 5 PX " + (1 + random.nextInt(500));
      default -> "GET " + key;
    };
  }

  @Test
  void aBatchStopsWhenItsReplyIsFull() {
    List<byte[]> commands = List.of(Machine.encode("INCR", "n"), Machine.encode("GETSET", "big",
        "1"), Machine.encode("INCR", "n"));
    CommandBatch.Result first = batch(100, commands);
    assertThat(first.done()).isEqualTo(1);
    assertThat(text(first.next())).isEqualTo(":1\r\n");
    assertThat(kv.query("STRLEN", "big")).as("not run").isEqualTo(":4000");
    CommandBatch.Result second = batch(first.needed(), commands.subList(1, 3));
    assertThat(second.done()).isEqualTo(1);
    assertThat(text(second.next())).startsWith("$4000").hasSize(first.needed() - 12);
    CommandBatch.Result third = batch(100, commands.subList(2, 3));
    assertThat(third.done()).isEqualTo(1);
    assertThat(third.needed()).isZero();
    assertThat(kv.query("MGET", "n", "big")).isEqualTo("*2 $1 2 $1 1");
    assertThat(
        kv.apply(CommandBatch.encode(100, List.of(Machine.encode("INCR", "n"), new byte[] {99}))))
        .isEqualTo("-ERR malformed command");
    assertThat(kv.query("GET", "n")).isEqualTo("$1 2");
  }

  private CommandBatch.Result batch(long room, List<byte[]> commands) {
    byte[] result = kv.applied(CommandBatch.encode(room, commands));
    assertThat(CommandBatch.isResult(result)).isTrue();
    assertThat(result.length).isLessThanOrEqualTo((int) room);
    return new CommandBatch.Result(result);
  }

  private static String text(ByteBuffer reply) {
    return java.nio.charset.StandardCharsets.ISO_8859_1.decode(reply).toString();
  }

  @Test
  void noCommandKeepsTheNodeBusyForLong() {
    String[] appends = new String[2000];
    java.util.Arrays.fill(appends, "APPEND big x");
    assertThat(kv.multi(appends)).startsWith("-ERR the transaction would copy or search more than");
    assertThat(kv.apply("STRLEN", "big")).isEqualTo(":4000");
    kv.limit(4 << 20, 1 << 30);
    kv.apply("SET", "a".repeat(200_000), "");
    assertThat(kv.apply("KEYS", "*" + "a".repeat(50_000) + "b"))
        .startsWith("-ERR the search takes too long");
  }

  /** Each transaction has 256 KB, and takes minutes or all memory if nothing limits it. */
  @ParameterizedTest
  @Timeout(60)
  @ValueSource(strings = {"GETRANGE big 0 -1", "KEYS *aaaaaaaaaaaaaaab", "SCAN 0 COUNT 9999999",
      "INCRBYFLOAT number x", "INCRBYFLOAT number 1", "FLUSHALL"})
  void noTransactionKeepsTheNodeBusyForLong(String command) {
    kv.apply(KvCodec.encode(Operation.SET, "big".getBytes(US_ASCII), new byte[15 << 20]));
    kv.apply("SET", "a".repeat(200_000), "");
    kv.apply("SET", "number", "9".repeat(4900));
    String[] commands = new String[(256 << 10) / command.length()];
    java.util.Arrays.fill(commands, command);
    final long start = cpuNanos();

    kv.multi(commands);

    assertThat(Duration.ofNanos(cpuNanos() - start)).isLessThan(Duration.ofSeconds(30));
  }

  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  @ParameterizedTest
  @CsvSource({"DEL a, true", "FLUSHALL, true", "LEASE RELEASE r 1, true", "SET a b, false",
      "LEASE ACQUIRE r h 1, false"})
  void aFullDiskTakesOnlyWhatAddsNothingHoweverItIsWrapped(String words, boolean taken) {
    byte[] multi = KvCodec.encode(
        Operation.MULTI, Machine.encode("DEL", "b"), Machine.encode(words.split(" ")));
    byte[] batch = CommandBatch.encode(100, List.of(KvCodec.once("client", 1, multi)));
    assertThat(new KeyValueMachine().freesSpace(batch)).isEqualTo(taken);
  }
}
