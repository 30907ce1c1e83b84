package io.synod.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.ThreadMXBean;
import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.load.ClusterStateMachines;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a command costs three real nodes in this process, as counts: they do not depend on how fast
 * or busy the machine is. The bounds leave room for other releases of the JVM and the kernel.
 */
@Tag("slow")
class CostOfACommandTest {
  private static final int PAYLOAD = 1024;
  private static final int TOGETHER = 512;
  /** Afterwards the journals reuse their files; before, they also write zeros into new ones. */
  private static final int WARM_UP = 160;
  /** Pings wake threads by time, so a slow machine would count more of them for each command. */
  private static final Map<String, String> NO_PINGS =
      Map.of("synod.transport.ping-interval", "120s", "synod.transport.idle-timeout", "600s");

  @TempDir
  private static Path directory;
  private static LocalCluster cluster;
  private static Node leader;
  private static AtomicLong forces;

  @BeforeAll
  static void start() throws InterruptedException {
    forces = new AtomicLong();
    SynodStarter counting = new SynodStarter(new NodeObserver() {
      @Override
      public void forced(long nanos) {
        forces.incrementAndGet();
      }
    });
    cluster = new LocalCluster(
        "costs", 3, 0, directory, NO_PINGS, new ClusterStateMachines(), counting);
    cluster.start();
    leader = cluster.node(cluster.awaitLeader());
    submit(WARM_UP, TOGETHER);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  /** The number of rounds, and of concurrent commands in each. */
  private static void submit(int times, int together) {
    for (int i = 0; i < times; i++) {
      List<CompletableFuture<?>> answers = IntStream.range(0, together)
          .<CompletableFuture<?>>mapToObj(
              n -> leader.submit(new byte[PAYLOAD]).toCompletableFuture()).toList();
      answers.forEach(CompletableFuture::join);
    }
  }

  private static double perCommand(int times, int together, LongSupplier counter) {
    long before = counter.getAsLong();
    submit(times, together);
    return (counter.getAsLong() - before) / (double) (times * together);
  }

  private static long decided() {
    return leader.status().toCompletableFuture().join().decided().number();
  }

  @Test
  void concurrentCommandsShareInstancesAndForces() {
    assertThat(1 / perCommand(20, TOGETHER, CostOfACommandTest::decided)).as("commands an instance")
        .isGreaterThan(TOGETHER / 16.0);
  }

  /** A node that is behind forces several batches at once. */
  @Test
  void eachNodeForcesABatchOnce() {
    assertThat(perCommand(300, 1, forces::get)).as("forces of three nodes").isBetween(2.0, 3.5);
  }

  /**
   * Each of the three loops; the payload itself is copied once or twice. Each window begins after a
   * snapshot and ends before the next one is due, because the log in memory grows while a snapshot
   * waits for the disk.
   */
  @Test
  void theLoopAllocatesLittleExceptTheCommand() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    List<Long> loops = Stream.of(threads.getThreadInfo(threads.getAllThreadIds()))
        .filter(thread -> thread != null && thread.getThreadName().matches("synod-n[1-3]"))
        .map(thread -> thread.getThreadId()).toList();
    assertThat(loops).hasSize(3);
    LongSupplier allocated = () -> loops.stream().mapToLong(threads::getThreadAllocatedBytes).sum();
    List<Double> windows = Stream.generate(() -> {
      snapshotEverywhere();
      return perCommand(20, TOGETHER, allocated);
    }).limit(10).toList();
    assertThat(windows).as("bytes a command, of %s", PAYLOAD)
        .allSatisfy(bytes -> assertThat(bytes).isLessThan(3 * PAYLOAD + 3 * 700));
  }

  private static void snapshotEverywhere() {
    for (Node node : IntStream.range(0, 3).mapToObj(cluster::node).toList()) {
      await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(5)).ignoreExceptions()
          .until(() -> node.snapshot().toCompletableFuture().get() != null);
    }
  }

  /** A force writes its first and last block as a whole. */
  @Test
  void aCommandIsWrittenOnceToEachJournal() {
    assumeTrue(Files.exists(Path.of("/proc/self/io")), "only Linux counts what is written");
    assertThat(perCommand(40, TOGETHER, CostOfACommandTest::written)).as("bytes written a command")
        .isBetween(3.0 * PAYLOAD, 3.5 * PAYLOAD);
  }

  private static long written() {
    return sum("synod-journal", "io", "wchar: (\\d+)");
  }

  @Test
  void aSingleCommandWakesFewThreads() {
    assumeTrue(Files.exists(Path.of("/proc/self/task")), "only Linux counts switches");
    submit(500, 1);
    assertThat(perCommand(500, 1, () -> switches("synod-(n|journal)")))
        .as("thread switches a command").isLessThan(30);
  }

  @Test
  void aCallerThatBlocksNeedsNoThreadForCallbacks() {
    assumeTrue(Files.exists(Path.of("/proc/self/task")), "only Linux counts switches");
    LongSupplier ofCallbacks = () -> switches("synod-n[1-3]-call");
    assertThat(ofCallbacks.getAsLong()).as("switches during the warm-up").isPositive();
    assertThat(perCommand(500, 1, ofCallbacks)).as("thread switches a command").isLessThan(0.5);
  }

  @Test
  void messagesOfPeersWakeNoNetworkThread() {
    assumeTrue(text(Path.of("/proc/self/maps")).contains("shaded_netty_transport_native_epoll"),
        "does not apply: only epoll is polled");
    assertThat(perCommand(500, 1, () -> switches("synod-net"))).as("thread switches a command")
        .isLessThan(0.1);
  }

  private static long switches(String names) {
    return sum(names, "status", "\nvoluntary_ctxt_switches:\\s+(\\d+)");
  }

  /** Adds a counter of the threads whose names begin with the pattern {@code names}. */
  private static long sum(String names, String file, String counter) {
    try (Stream<Path> tasks = Files.list(Path.of("/proc/self/task"))) {
      return tasks.filter(task -> text(task.resolve("comm")).matches("(?s)" + names + ".*"))
          .mapToLong(task -> number(task.resolve(file), counter)).sum();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static long number(Path file, String pattern) {
    Matcher matcher = Pattern.compile(pattern).matcher(text(file));
    return matcher.find() ? Long.parseLong(matcher.group(1)) : 0;
  }

  /** A thread may have ended in the meantime. */
  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return "";
    }
  }
}
