package io.synod.tools.torture.fault;

import io.synod.testkit.cluster.Wait;
import io.synod.tools.network.Network;
import io.synod.tools.torture.cluster.RecoveryTimeout;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.cluster.TorturePlan;
import io.synod.tools.torture.report.NodeWatch;
import io.synod.tools.torture.report.Timeline;
import io.synod.tools.torture.workload.Workload;
import io.synod.tools.workload.RedisSession;
import io.synod.tools.workload.Session;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** What a fault can use. For the thread of the faults. */
public final class Scene {
  private static final int LEAST_HOLD_MILLIS = 1_500;
  private static final int HOLD_MILLIS = 4_000;
  private static final Duration FIRST_START = Duration.ofMinutes(10);
  private static final long POLL_MILLIS = 100;
  private static final int VALUE_BYTES = 64 << 10;
  private static final int ANSWER_MILLIS = 2_000;
  private static final int FAILOVER_SECONDS = 20;

  public final TortureCluster cluster;
  final Network network;
  final NodeWatch watch;
  public final Workload workload;
  final Random random;
  private final Timeline timeline;
  private final RecoveryTimeout timeLimit;
  private final boolean failsOver;
  private final StringBuilder details = new StringBuilder();
  private Optional<Integer> damaged = Optional.empty();

  public Scene(TortureCluster cluster, Network network, NodeWatch watch, Timeline timeline,
      TorturePlan plan, Workload workload) {
    this.cluster = cluster;
    this.network = network;
    this.watch = watch;
    this.workload = workload;
    this.timeline = timeline;
    this.random = new Random(plan.seed());
    this.timeLimit = plan.timeLimit();
    this.failsOver = plan.subject().failsOver();
  }

  /** Reports what the current fault does. */
  public void say(String text) {
    details.append(details.isEmpty() ? "" : "; ").append(text);
    timeline.say("  " + text);
  }

  /** Reports something that must not happen. */
  void finding(String text) {
    timeline.finding(text);
  }

  /** Reports something that a slow or busy machine can cause, too. */
  void slow(String text) {
    timeline.slow(text);
  }

  /** How long a healthy service may need for anything. */
  Duration timeLimit() {
    return timeLimit.time();
  }

  /** A shorter limit, which a slow machine may exceed in the same proportion. */
  Duration timeLimit(int seconds) {
    return timeLimit.scaled(seconds);
  }

  /** What was reported since the last call. */
  public String details() {
    String all = details.toString();
    details.setLength(0);
    return all;
  }

  /** Lets the fault last for some seconds. */
  public void hold() throws InterruptedException {
    Wait.pause(LEAST_HOLD_MILLIS + random.nextInt(HOLD_MILLIS));
  }

  /** Lets the fault of one node last until another member accepts a command, as it must. */
  void holdWithout(int victim) throws InterruptedException {
    holdWithout(List.of(victim), TortureCluster.id(victim));
  }

  /** The same for several nodes, which have that name together. */
  void holdWithout(List<Integer> victims, String name) throws InterruptedException {
    hold();
    refusal(replica -> !victims.contains(replica), timeLimit()).ifPresent(reason -> slow(
        "while " + name + " does not work, no other member accepts commands: " + reason));
  }

  /** Lets a fault last until some member accepts a command, as it must. */
  void holdWhileServing(String fault) throws InterruptedException {
    hold();
    refusal(replica -> true, timeLimit()).ifPresent(
        reason -> slow("while " + fault + ", no member accepts commands: " + reason));
  }

  /**
   * Kills a node whose files are to be damaged. Where a member can lose its vote, a slow machine
   * may just have made this node the only one with the newest writes, and nothing survives their
   * loss. So there the others must first go on; if they do not, the node is started again.
   *
   * @return whether the files may be damaged
   */
  boolean killToDamage(int victim) throws IOException, InterruptedException {
    cluster.kill(List.of(victim));
    damaged = Optional.of(victim);
    if (!failsOver
        || refusal(replica -> replica != victim, timeLimit(FAILOVER_SECONDS)).isEmpty()) {
      return true;
    }
    say(TortureCluster.id(victim) + " keeps its files: it may have the only copy of some writes");
    start(List.of(victim));
    return false;
  }

  /** The last node that was killed to damage its files. */
  Optional<Integer> damaged() {
    return damaged;
  }

  /** Asks these replicas until one accepts a command; otherwise returns the last refusal. */
  private Optional<String> refusal(IntPredicate asked, Duration limit)
      throws InterruptedException {
    long until = System.nanoTime() + limit.toNanos();
    Optional<String> refusal = Optional.of("no other member keeps the data");
    do {
      Wait.pause(POLL_MILLIS);
      List<Integer> nodes = replicas().stream().filter(asked::test).toList();
      if (!nodes.isEmpty()) {
        refusal = workload.refusal(nodes.get(random.nextInt(nodes.size())));
      }
    } while (refusal.isPresent() && until - System.nanoTime() > 0);
    return refusal;
  }

  /** The members; all nodes if none answers, or if they are hosts. */
  public List<Integer> members() {
    return cluster.newestStatus().map(TortureCluster::members).orElse(all());
  }

  /** The members that serve clients; all nodes if none answers. */
  public List<Integer> replicas() {
    return cluster.newestStatus().map(TortureCluster::replicas).orElse(all());
  }

  public List<Integer> all() {
    return IntStream.range(0, cluster.size()).boxed().toList();
  }

  /** A member; every second time the leader. */
  int victim() {
    return oneOf(members());
  }

  /** A member that keeps the data; every second time the leader. */
  int replica() {
    return oneOf(replicas());
  }

  private int oneOf(List<Integer> members) {
    Optional<Integer> leader = watch.leader();
    return leader.isPresent() && members.contains(leader.get()) && random.nextBoolean()
        ? leader.get() : members.get(random.nextInt(members.size()));
  }

  /** All nodes but this one. */
  List<Integer> others(int node) {
    List<Integer> others = new ArrayList<>(all());
    others.remove((Integer) node);
    return others;
  }

  /** Lets clients write about this many bytes to each shard. Some of the requests may fail. */
  void write(int bytes) {
    String value = "x".repeat(VALUE_BYTES);
    try (Session session = new RedisSession(
        cluster.redisAddresses(), random.nextInt(cluster.size()), "linearizable", ANSWER_MILLIS)) {
      for (int i = 0; i < bytes / VALUE_BYTES; i++) {
        cluster.keysOfAllShards("large").forEach(key -> session.call("SET", key, value));
      }
    }
  }

  /** Starts servers with their files, and waits until each listens or has ended. */
  public void start(List<Integer> nodes) throws IOException, InterruptedException {
    start(nodes, timeLimit());
  }

  /** Starts all servers for the first time. This shows how slow the machine is. */
  public void startAll() throws IOException, InterruptedException {
    long begin = System.nanoTime();
    start(all(), FIRST_START);
    timeLimit.adapt(Duration.ofNanos(System.nanoTime() - begin));
  }

  private void start(List<Integer> nodes, Duration limit)
      throws IOException, InterruptedException {
    for (int node : nodes) {
      cluster.start(node);
    }
    for (int node : nodes) {
      awaitStart(node, limit);
    }
  }

  /** Waits until a server listens, has ended, or needs very long. */
  public void awaitStart(int node) throws InterruptedException {
    awaitStart(node, timeLimit());
  }

  private void awaitStart(int node, Duration limit) throws InterruptedException {
    Wait.until(limit, POLL_MILLIS,
        () -> cluster.process(node).readyLine().isPresent() || !cluster.isAlive(node));
  }
}
