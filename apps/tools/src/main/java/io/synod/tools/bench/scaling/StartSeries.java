package io.synod.tools.bench.scaling;

import io.synod.client.SynodClient;
import io.synod.server.ServerSettings;
import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import io.synod.server.resp.ShardSlots;
import io.synod.server.shards.Shards;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.Stretch;
import io.synod.tools.report.Row;
import io.synod.tools.report.Series;
import io.synod.tools.scenario.Run;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Measures how soon three new servers with 64 shards reach their speed. Blocks. */
record StartSeries(Run run, long millis) {
  private static final Shards SHARDS = new Shards(64);
  private static final long HEAP_BYTES = 1L << 30;
  private static final int STEPS = 10;
  private static final int OUTSTANDING = 256;
  private static final int KEYS = 100_000;
  private static final int VALUE_BYTES = 128;

  Series measure() throws IOException, InterruptedException {
    SynodClient client = run.own(run.servers(3, 0,
        Map.of(ServerSettings.KV_SHARDS.key(), "" + SHARDS.count()), HEAP_BYTES)
        .newClientOfHosts());
    List<SynodClient> shards =
        IntStream.range(0, SHARDS.count()).mapToObj(Shards::name).map(client::group).toList();
    ClosedLoop load = run.own(new ClosedLoop(value -> {
      byte[] key = ("key:" + ThreadLocalRandom.current().nextInt(KEYS))
          .getBytes(StandardCharsets.US_ASCII);
      return shards.get(SHARDS.of(ShardSlots.slotOf(key)))
          .submit(KvCodec.encode(Operation.SET, key, value));
    }, OUTSTANDING, VALUE_BYTES).begin());
    List<Row> rows = new ArrayList<>();
    for (int step = 0; step < STEPS; step++) {
      String seconds = "" + step * millis / 1_000;
      run.show("new servers after " + seconds + " s of load");
      Stretch measured = load.measure(millis);
      rows.add(new Row().add("after s", seconds).add(LoadSeries.THROUGHPUT, measured.throughput())
          .add(LoadSeries.P99, measured.micros(99)));
    }
    return new Series("New servers with 64 shards", rows);
  }
}
