package io.synod.tools.bench.disk;

import io.synod.client.SynodClient;
import io.synod.server.ServerSettings;
import io.synod.server.resp.ShardSlots;
import io.synod.server.shards.Shards;
import io.synod.tools.cluster.ServerCluster;
import io.synod.tools.report.Row;
import io.synod.tools.scenario.Run;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/** Fills three hosts that each have all shards, kills them, and starts them again. Blocks. */
final class ShardsRun {
  private static final List<Integer> HOSTS = List.of(0, 1, 2);
  /** So many of the last keys are read again, and as many from all over the state. */
  private static final int CHECKED = 500;

  private final Run run;
  private final Row results;
  private final Shards shards;
  private final ServerCluster cluster;

  ShardsRun(Run run, Row results, Shards shards) throws IOException, InterruptedException {
    this.run = run;
    this.results = results;
    this.shards = shards;
    this.cluster = run.servers(HOSTS.size(), 0, Map.of(ServerSettings.KV_STATE.key(), "disk",
        ServerSettings.KV_SHARDS.key(), "" + shards.count()), SmallWrites.HEAP_BYTES);
  }

  void measure(int megabytes) throws IOException, InterruptedException {
    List<byte[]> keys = DiskRun.largeKeys(megabytes);
    long began = System.nanoTime();
    try (SynodClient client = cluster.newClientOfHosts()) {
      DiskRun.fill(run, keys, key -> shardOf(client, key));
    }
    results.add("shards: written, MB/s", megabytes / Run.secondsSince(began));
    peakMegabytes().ifPresent(peak -> results.add("shards: most resident, MB", peak));

    run.show("restarting all hosts");
    cluster.kill(HOSTS);
    began = System.nanoTime();
    for (int host : HOSTS) {
      cluster.listenAgain(host);
    }
    cluster.awaitShards();
    results.add("shards: restart of all hosts, s", Run.secondsSince(began));
    try (SynodClient client = cluster.newClientOfHosts()) {
      int step = Math.max(1, keys.size() / CHECKED);
      IntStream.range(0, keys.size()).filter(i -> i % step == 0 || i >= keys.size() - CHECKED)
          .mapToObj(keys::get).forEach(key -> DiskRun.requireValue(shardOf(client, key), key));
    }
    peakMegabytes().ifPresent(peak -> results.add("shards: most resident since then, MB", peak));
  }

  private SynodClient shardOf(SynodClient client, byte[] key) {
    return client.group(Shards.name(shards.of(ShardSlots.slotOf(key))));
  }

  /** The most that any host has had since its start; empty on systems other than Linux. */
  private OptionalDouble peakMegabytes() throws IOException {
    List<Double> peaks = new ArrayList<>();
    for (int host : HOSTS) {
      Footprint.megabytes(cluster, host, "VmHWM:").ifPresent(peaks::add);
    }
    return peaks.stream().mapToDouble(Double::doubleValue).max();
  }
}
