package io.synod.tools.compare;

import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientTransport;
import io.synod.client.ClientSettings;
import io.synod.client.ClientTransports;
import io.synod.client.SynodClient;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.MasterGroup;
import io.synod.tools.cluster.NodeStarter;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.CountingMachine;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** A cluster of a variant with clients that connect by TCP. For one thread; blocks. */
final class VariantTrial implements AutoCloseable {
  private static final String NAME = "compare";
  private static final int PAYLOAD = 128;
  private static final int MUCH = 64;
  private static final long SETTLE_MILLIS = 1_000;
  /** Longer than any variant needs to go on after a failure. */
  private static final long FAILURE_MILLIS = 4_000;

  private final Optional<MasterGroup> masters;
  private final LocalCluster cluster;
  private final ClientTransport transport;
  private final SynodClient client;
  private final ScheduledExecutorService later = ClosedLoop.retries();

  VariantTrial(String variant, int nodes, Path directory, NodeStarter starter)
      throws InterruptedException {
    Map<String, String> keys = new HashMap<>(Map.of("synod.variant", variant));
    this.masters = MasterGroup.startFor(keys, directory, starter);
    this.cluster = new LocalCluster(
        NAME, nodes, 0, directory, keys, CountingMachine::new, starter);
    cluster.start();
    cluster.awaitLeader();
    Settings settings = Settings.DEFAULTS.with(ClientSettings.OUTSTANDING, 1 << 10);
    this.transport = ClientTransports.open(cluster.transport(), NAME, settings);
    this.client = SynodClient.builder(NAME).nodes(cluster.addresses())
        .settings(settings).transport(transport)
        .executor(Runnable::run).build();
  }

  private ClosedLoop begin(int outstanding) throws InterruptedException {
    ClosedLoop load = new ClosedLoop(client::submit, outstanding, PAYLOAD, later);
    load.begin();
    load.measure(SETTLE_MILLIS);
    return load;
  }

  /** The median latency of one client without other load. */
  double p50Micros(int seconds) throws InterruptedException {
    ClosedLoop load = begin(1);
    double micros = load.measure(TimeUnit.SECONDS.toMillis(seconds)).micros(50);
    load.end();
    return micros;
  }

  /** Commands per second of many clients. */
  double throughput(int seconds) throws InterruptedException {
    ClosedLoop load = begin(MUCH);
    double throughput = load.measure(TimeUnit.SECONDS.toMillis(seconds)).throughput();
    load.end();
    return throughput;
  }

  /** The longest time without an answer after the leader, or another main acceptor, has failed. */
  long pauseMillis(boolean ofLeader) throws InterruptedException {
    ClosedLoop load = begin(MUCH);
    int leader = cluster.awaitLeader();
    int failing = ofLeader ? leader : cluster.follower(leader);
    load.measure(1);
    cluster.kill(failing);
    long nanos = load.measure(FAILURE_MILLIS).longestGapNanos();
    load.end();
    return TimeUnit.NANOSECONDS.toMillis(nanos);
  }

  @Override
  public void close() {
    later.shutdownNow();
    client.close();
    transport.close();
    cluster.close();
    masters.ifPresent(MasterGroup::close);
  }
}
