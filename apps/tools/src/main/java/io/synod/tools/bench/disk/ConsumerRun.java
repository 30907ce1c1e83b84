package io.synod.tools.bench.disk;

import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.client.SynodClient;
import io.synod.tools.load.ClosedLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.HdrHistogram.Histogram;

/** A consumer with a client of its own at a follower. For one thread; blocks. */
final class ConsumerRun {
  private static final int PAGE_BYTES = 1 << 20;
  private static final int PAIRS = 10;
  private static final int MILLIS_PER_SAMPLE = 10;

  private final DiskRun disk;
  private final SynodClient leader;
  private final SynodClient consumer;
  private Position position = Position.START;

  ConsumerRun(DiskRun disk) throws InterruptedException {
    this.disk = disk;
    int node = disk.cluster().awaitLeader();
    this.leader = disk.cluster().client(node);
    this.consumer = disk.cluster().client((node + 1) % disk.cluster().size());
  }

  void measure(long millis) throws InterruptedException {
    disk.run().show("writing with and without a consumer");
    double with = 0;
    double without = 0;
    try (ClosedLoop writes = disk.beginWrites()) {
      withConsumer(writes, millis / 2);
      for (int pair = 0; pair < PAIRS; pair++) {
        without += writes.measure(millis / PAIRS / 2).throughput();
        with += withConsumer(writes, millis / PAIRS / 2);
      }
    }
    disk.results().add("writes with a consumer, times those without", with / Math.max(1, without));
    disk.run().show("reading the log");
    old();
    fresh(millis / MILLIS_PER_SAMPLE);
  }

  private InstanceId write() {
    return DiskRun.require(leader.submit(SmallWrites.next()), Outcome.Applied.class).instance();
  }

  private int take(CompletionStage<LogOutcome> read) {
    LogOutcome.Commands page = DiskRun.require(read, LogOutcome.Commands.class);
    position = page.next();
    return page.commands().size();
  }

  private CompletionStage<LogOutcome> read() {
    return consumer.readLog(position, PAGE_BYTES);
  }

  private double withConsumer(ClosedLoop writes, long millis) throws InterruptedException {
    position = Position.after(write());
    AtomicBoolean ended = new AtomicBoolean();
    CompletableFuture<Void> following = CompletableFuture.runAsync(() -> {
      while (!ended.get()) {
        take(read());
      }
    });
    double throughput = writes.measure(millis).throughput();
    ended.set(true);
    following.join();
    return throughput;
  }

  private void old() {
    InstanceId end = write();
    position = Position.START;
    if (read().toCompletableFuture().join() instanceof LogOutcome.Truncated gone) {
      position = Position.after(end.plus(-end.minus(gone.first().instance()) / 2));
    }
    long began = System.nanoTime();
    long entries = 0;
    while (!end.before(position.firstUnread())) {
      entries += take(read());
    }
    disk.results().add("old entries/s", entries * 1e9 / (System.nanoTime() - began));
  }

  private void fresh(long samples) {
    Histogram sinceSubmit = new Histogram(3);
    Histogram sinceAnswer = new Histogram(3);
    for (long i = 0; i < samples; i++) {
      CompletionStage<LogOutcome> waiting = read();
      long submitted = System.nanoTime();
      write();
      long answered = System.nanoTime();
      while (take(waiting) == 0) {
        waiting = read();
      }
      sinceSubmit.recordValue(System.nanoTime() - submitted);
      sinceAnswer.recordValue(System.nanoTime() - answered);
    }
    disk.results().add("new entry after its answer, p99 ms", p99(sinceAnswer));
    disk.results().add("new entry after its submission, p99 ms", p99(sinceSubmit));
  }

  private static double p99(Histogram nanos) {
    return nanos.getValueAtPercentile(99) / 1e6;
  }
}
