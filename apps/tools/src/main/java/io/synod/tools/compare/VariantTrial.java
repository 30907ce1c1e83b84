package io.synod.tools.compare;

import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientTransport;
import io.synod.client.ClientSettings;
import io.synod.client.ClientTransports;
import io.synod.client.SynodClient;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.scenario.Run;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A cluster of a variant with clients that connect by TCP. For one thread; blocks. */
final class VariantTrial {
  private static final int PAYLOAD = 128;
  private static final int MUCH = 64;
  private static final long SETTLE_MILLIS = 1_000;
  /** Longer than any variant needs to go on after a failure. */
  private static final long FAILURE_MILLIS = 4_000;

  private final LocalCluster cluster;
  private final SynodClient client;

  VariantTrial(Run run, String variant, int nodes) throws InterruptedException {
    this.cluster = run.nodes(nodes).keys(Map.of("synod.variant", variant)).start();
    Settings settings = Settings.DEFAULTS.with(ClientSettings.OUTSTANDING, 1 << 10);
    ClientTransport transport =
        run.own(ClientTransports.open(cluster.transport(), Run.CLUSTER, settings));
    this.client = run.own(SynodClient.builder(Run.CLUSTER).nodes(cluster.addresses())
        .settings(settings).transport(transport).executor(Runnable::run).build());
  }

  private ClosedLoop load(int outstanding) {
    return new ClosedLoop(client::submit, outstanding, PAYLOAD);
  }

  /** The median latency of one client without other load. */
  double p50Micros(long millis) throws InterruptedException {
    return load(1).run(Math.min(millis, SETTLE_MILLIS), millis).micros(50);
  }

  /** Commands per second of many clients. */
  double throughput(long millis) throws InterruptedException {
    return load(MUCH).run(ClosedLoop.warmUpFor(millis), millis).throughput();
  }

  /** The longest time without an answer after the leader, or another main acceptor, has failed. */
  long pauseMillis(boolean ofLeader) throws InterruptedException {
    try (ClosedLoop load = load(MUCH).begin()) {
      load.measure(SETTLE_MILLIS);
      int leader = cluster.awaitLeader();
      int failing = ofLeader ? leader : cluster.follower(leader);
      load.measure(1);
      cluster.kill(failing);
      return TimeUnit.NANOSECONDS.toMillis(load.measure(FAILURE_MILLIS).longestGapNanos());
    }
  }
}
