package io.synod.tools.bench.disk;

import io.synod.api.replication.ReadOutcome;
import io.synod.client.SynodClient;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.server.ServerSettings;
import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import io.synod.tools.cluster.ServerCluster;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.Stretch;
import io.synod.tools.report.Row;
import io.synod.tools.scenario.Run;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Inserts, deletes and lets expire at a constant size, and looks for trends. Blocks. */
final class ChurnRun {
  /** The log files grow up to their limit, which they must reach during the warm-up. */
  static final Map<String, String> KEYS = Map.of(
      ServerSettings.KV_STATE.key(), "disk", ReplicationSettings.KEEP_BYTES.key(), "32M");
  private static final int LIVE_KEYS = 50_000;
  private static final int VALUE_BYTES = 400;
  private static final String LIFE_MILLIS = "10000";
  /** The callers pause, so that the rate, and with it the number of expiring keys, is steady. */
  private static final int CALLERS = 128;
  private static final Duration PAUSE = Duration.ofMillis(20);
  private static final int INTERVALS = 20;
  private static final int WARM_UP_INTERVALS = 4;
  private static final int MILLIS_PER_LOOK = 1_000;
  private static final List<String> MEASURES =
      List.of("commands/s", "p50 ms", "p99 ms", "data MB", "disk MB", "files", "resident MB");

  private final Run run;
  private final ServerCluster cluster;
  private final SynodClient client;
  private final AtomicLong sent = new AtomicLong();

  ChurnRun(Run run, ServerCluster cluster) throws InterruptedException {
    this.run = run;
    this.cluster = cluster;
    this.client = cluster.client(cluster.awaitLeader());
  }

  /** Returns a row for each interval, and adds the trends to the results. */
  List<Row> measure(long millis, Row results) throws IOException, InterruptedException {
    List<Row> rows = new ArrayList<>();
    run.show("inserting, deleting and expiring for " + millis / 1_000 + " s");
    try (ClosedLoop load =
        new ClosedLoop(unused -> client.submit(next()), CALLERS, 1).thinking(PAUSE).begin()) {
      for (int i = 1; i <= INTERVALS; i++) {
        Row row = interval(load, millis / INTERVALS, i);
        rows.add(row);
        run.show(i + " of " + INTERVALS + ": " + Stream.of("p99 ms", "disk MB", "files")
            .map(name -> name + " " + Row.text(row.number(name)))
            .collect(Collectors.joining(", ")));
      }
      results.add("churn: failed commands", load.failed());
    }
    List<Row> steady = rows.subList(WARM_UP_INTERVALS, INTERVALS);
    MEASURES.stream().filter(rows.get(0).fields()::containsKey).forEach(name -> {
      Trend trend = Trend.of(Row.column(steady, name));
      results.add("churn: " + name, trend.mean());
      results.add("churn: trend of " + name + ", %", trend.percent()).as(trend.toString());
    });
    return rows;
  }

  /** In turn: a new key, the deletion of the oldest one, and a key that expires. */
  private byte[] next() {
    long number = sent.getAndIncrement();
    long round = number / 3;
    return switch ((int) (number % 3)) {
      case 0 -> SmallWrites.set(ascii("job:" + round), VALUE_BYTES);
      case 1 -> KvCodec.encode(Operation.DEL, "job:" + (round - LIVE_KEYS));
      default -> KvCodec.encode(Operation.PSETEX,
          ascii("session:" + round), ascii(LIFE_MILLIS), SmallWrites.value(VALUE_BYTES));
    };
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /** Means over the time and the servers, because each compaction and snapshot makes a jump. */
  private Row interval(ClosedLoop load, long millis, int number)
      throws IOException, InterruptedException {
    long looks = Math.max(1, millis / MILLIS_PER_LOOK);
    List<Stretch> stretches = new ArrayList<>();
    List<Footprint> seen = new ArrayList<>();
    for (long look = 0; look < looks; look++) {
      stretches.add(load.measure(millis / looks));
      for (int node = 0; node < cluster.size(); node++) {
        seen.add(Footprint.of(cluster, node));
      }
    }
    Stretch all = stretches.stream().reduce(Stretch::plus).orElseThrow();
    Row row = new Row().add("second", number * millis / 1e3).add("commands/s", all.throughput())
        .add("p50 ms", all.micros(50) / 1e3).add("p99 ms", all.micros(99) / 1e3)
        .add("data MB", dataBytes() / 1e6)
        .add("disk MB", seen.stream().mapToLong(Footprint::diskBytes).average().orElseThrow() / 1e6)
        .add("files", seen.stream().mapToInt(Footprint::files).average().orElseThrow());
    seen.stream().flatMapToDouble(one -> one.residentMegabytes().stream()).average()
        .ifPresent(megabytes -> row.add("resident MB", megabytes));
    return row;
  }

  /** With the keys that have expired, but are not removed yet. */
  private long dataBytes() {
    byte[] reply = DiskRun.require(
        client.read(KvCodec.encode(Operation.USAGE)), ReadOutcome.Answer.class).result();
    return Long.parseLong(new String(reply, StandardCharsets.US_ASCII).split("\r\n:", -1)[1]);
  }
}
