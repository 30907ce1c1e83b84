package io.synod.tools.bench.disk;

import io.synod.api.membership.Change;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.client.SynodClient;
import io.synod.commands.cli.CommandFailedException;
import io.synod.replication.SnapshotPolicy;
import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.cluster.ServerCluster;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.Stretch;
import io.synod.tools.report.Row;
import io.synod.tools.scenario.Run;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Measurements on one cluster. For one thread; blocks. */
record DiskRun(Run run, ServerCluster cluster, Row results) {
  private static final String ELECTED = "this node leads now";
  private static final int LARGE_VALUE = 10_000;
  private static final int PER_MEGABYTE = 100;
  private static final int LOADING = 400;
  private static final long MAX_MILLIS = TimeUnit.MINUTES.toMillis(10);

  ClosedLoop beginWrites() throws InterruptedException {
    return SmallWrites.begin(cluster.client(cluster.awaitLeader())::submit);
  }

  void writes(int seconds) throws InterruptedException {
    run.show("writing for " + seconds + " s");
    long elections = cluster.logged(ELECTED).count();
    try (ClosedLoop writes = beginWrites()) {
      report("", writes.measure(TimeUnit.SECONDS.toMillis(seconds)), elections);
    }
  }

  private void report(String when, Stretch measured, long electionsBefore) {
    results.add("writes/s" + when, measured.throughput());
    results.add("longest gap" + when + ", ms", measured.longestGapMillis());
    results.add("elections" + when, (double) cluster.logged(ELECTED).count() - electionsBefore);
    results.add("pause for a snapshot" + when + ", at most ms",
        cluster.logged("paused this node for (\\d+) ms")
            .mapToDouble(found -> Long.parseLong(found.group(1))).max()
            .orElse(SnapshotPolicy.UNNOTICED_MILLIS));
  }

  void largeState(int megabytes) throws IOException, InterruptedException {
    List<byte[]> keys = largeKeys(megabytes);
    int tenth = keys.size() / 10;
    fill(keys.subList(0, tenth));
    restart(tenth / PER_MEGABYTE, keys.get(0));
    fill(keys.subList(tenth, keys.size()));
    restart(megabytes, keys.get(0));
    join();
  }

  static List<byte[]> largeKeys(int megabytes) {
    return IntStream.range(0, megabytes * PER_MEGABYTE)
        .mapToObj(i -> SmallWrites.key("large:", i)).toList();
  }

  private void fill(List<byte[]> keys) throws InterruptedException {
    SynodClient client = cluster.client(cluster.awaitLeader());
    fill(run, keys, key -> client);
  }

  /** Writes a large value at each key, with the client for that key. */
  static void fill(Run run, List<byte[]> keys, Function<byte[], SynodClient> clients) {
    Queue<CompletionStage<Outcome>> open = new ArrayDeque<>();
    for (int i = 0; i < keys.size(); i++) {
      if (i % LOADING == 0) {
        run.show("writing " + (keys.size() - i) / PER_MEGABYTE + " MB more");
      }
      open.add(clients.apply(keys.get(i)).submit(SmallWrites.set(keys.get(i), LARGE_VALUE)));
      while (open.size() > (i == keys.size() - 1 ? 0 : LOADING)) {
        require(open.remove(), Outcome.Applied.class);
      }
    }
  }

  /** Waits for an outcome, which must be of that kind. */
  static <T> T require(CompletionStage<? super T> stage, Class<T> kind) {
    Object outcome = stage.toCompletableFuture().join();
    if (!kind.isInstance(outcome)) {
      throw CommandFailedException.failed("a request of the measurement ended as " + outcome);
    }
    return kind.cast(outcome);
  }

  /** From the start of a killed follower's process until it answers a linearizable read. */
  private void restart(int megabytes, byte[] key) throws IOException, InterruptedException {
    run.show("restarting a node with " + megabytes + " MB");
    int follower = (cluster.awaitLeader() + 1) % 3;
    read(follower, key);
    cluster.kill(List.of(follower));
    long began = System.nanoTime();
    cluster.listenAgain(follower);
    read(follower, key);
    results.add("restart with " + megabytes + " MB, s", Run.secondsSince(began));
  }

  private void read(int node, byte[] key) {
    try (SynodClient client = cluster.newClient(node)) {
      requireValue(client, key);
    }
  }

  static void requireValue(SynodClient client, byte[] key) {
    byte[] reply =
        require(client.read(KvCodec.encode(Operation.GET, key)), ReadOutcome.Answer.class).result();
    if (reply.length < LARGE_VALUE) {
      throw CommandFailedException.failed(
          "the value of " + new String(key, StandardCharsets.US_ASCII) + " is lost");
    }
  }

  private void join() throws InterruptedException {
    run.show("adding a member under load");
    long elections = cluster.logged(ELECTED).count();
    ClosedLoop writes = run.own(beginWrites());
    long began = System.nanoTime();
    CompletableFuture<?> joined =
        cluster.change(cluster.awaitLeader(), new Change.Add(cluster.seat(3)));
    FutureTask<Long> copied = new FutureTask<>(() -> {
      Wait.until(Duration.ofMillis(MAX_MILLIS), 100,
          () -> joined.isDone() || cluster.process(3).err().contains("caught up with a snapshot"));
      return System.nanoTime() - began;
    });
    new Thread(copied, "bench-copy").start();
    Stretch measured = writes.measure(MAX_MILLIS, joined);
    report(" while a member joins", measured, elections);
    writes.close();
    try {
      joined.get();
      long nanos = copied.get();
      // A small state arrives as log, without a snapshot.
      Pattern.compile("copying the snapshot .*\\((\\d+) bytes").matcher(cluster.process(3).err())
          .results().reduce((earlier, last) -> last).ifPresent(copy ->
              results.add("its copy, MB/s", Long.parseLong(copy.group(1)) * 1e3 / nanos));
      results.add("until it is a member, s", measured.seconds());
    } catch (ExecutionException e) {
      throw CommandFailedException.failed("the member has not joined: " + e.getCause(), e);
    }
  }
}
