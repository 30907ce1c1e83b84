package io.synod.tools.demo;

import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.PeerAddress;
import io.synod.client.ClientTransports;
import io.synod.client.SynodClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** All clients of the demo: some record their history, the others only create load. */
final class DemoLoad implements AutoCloseable {
  static final int RECORDED_COUNTERS = 4;
  static final int LOAD_COUNTERS = 8;
  static final int COUNTERS = RECORDED_COUNTERS + LOAD_COUNTERS;
  private static final int LOOPS_PER_LOAD_CLIENT = 32;

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(task -> {
        Thread daemon = new Thread(task, "demo-clients");
        daemon.setDaemon(true);
        return daemon;
      });
  private final ClientTransport transport;
  private final List<SynodClient> connections = new ArrayList<>();
  private final List<DemoClient> clients = new ArrayList<>();
  private final ClientStatistics statistics;

  DemoLoad(DemoPlan plan, List<PeerAddress> nodes) {
    int count = plan.clients();
    this.statistics = new ClientStatistics(count);
    this.transport =
        ClientTransports.open(plan.clientTransport(), DemoPlan.CLUSTER, Settings.DEFAULTS);
    for (int i = 0; i < count; i++) {
      SynodClient connection = SynodClient.builder(DemoPlan.CLUSTER).nodes(nodes)
          .transport(this.transport).executor(thread).build();
      connections.add(connection);
      List<SynodClient> groups = plan.groups() == 0 ? List.of(connection) : IntStream
          .range(0, plan.groups()).mapToObj(DemoPlan::group).map(connection::group).toList();
      clients.add(i < recorded(count)
          ? new RecordedClient(i, groups, statistics, thread, RECORDED_COUNTERS)
          : new LoadClient(i, groups, statistics, thread, RECORDED_COUNTERS, LOAD_COUNTERS));
    }
  }

  /** The number of recorded clients: a quarter of all, but at least two if there are two. */
  static int recorded(int clients) {
    return Math.min(clients, Math.max(2, clients / 4));
  }

  void begin() {
    for (DemoClient client : clients) {
      client.begin(client instanceof LoadClient ? LOOPS_PER_LOAD_CLIENT : 1);
    }
  }

  /** Waits until every request is answered; false if the time ends first. */
  boolean end(long millis) throws InterruptedException {
    CountDownLatch ended = new CountDownLatch(clients.size());
    clients.forEach(client -> client.end(ended::countDown));
    return ended.await(millis, TimeUnit.MILLISECONDS);
  }

  /** Runs {@code question} on the clients' thread and waits for the result. */
  <T> T onThread(Function<ClientStatistics, T> question) throws InterruptedException {
    FutureTask<T> task = new FutureTask<>(() -> question.apply(statistics));
    thread.execute(task);
    try {
      return task.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("reading the statistics failed", e);
    }
  }

  void tell(Consumer<ClientStatistics> fact) {
    thread.execute(() -> fact.accept(statistics));
  }

  /** Closes the clients, then ends their thread. */
  @Override
  public void close() {
    connections.forEach(SynodClient::close);
    transport.close();
    thread.shutdown();
  }
}
