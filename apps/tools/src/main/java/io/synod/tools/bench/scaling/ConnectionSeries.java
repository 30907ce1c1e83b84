package io.synod.tools.bench.scaling;

import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.commands.cli.CommandFailedException;
import io.synod.server.ServerSettings;
import io.synod.server.kv.KeyValueMachine;
import io.synod.server.resp.RespServer;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.report.Row;
import io.synod.tools.report.Series;
import io.synod.tools.scenario.Fork;
import io.synod.tools.scenario.Run;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures Redis clients at the leader's port, each with one {@code SET} outstanding. The clients
 * run in their own process, because both ends of ten thousand connections would be too many open
 * files for one process.
 */
record ConnectionSeries(Run run, int seconds) {
  private static final int MAX = 10_000;
  private static final int STEP = 10;

  Series measure() throws IOException, InterruptedException {
    LocalCluster cluster = run.nodes(3).machines(KeyValueMachine::new).start();
    Settings settings = Settings.DEFAULTS.with(ServerSettings.RESP_MAX_CONNECTIONS, 2 * MAX);
    int port = run.own(new RespServer(cluster.node(cluster.awaitLeader()), settings))
        .start(PeerAddress.parse("127.0.0.1:0"));
    clients(port, STEP); // warms up
    List<Row> rows = new ArrayList<>();
    for (int connections = 1; connections <= MAX; connections *= STEP) {
      run.show(connections + " connections");
      Row measured = clients(port, connections);
      rows.add(new Row().add("connections", "" + connections)
          .add(LoadSeries.THROUGHPUT, measured.number("throughput"))
          .add(LoadSeries.P99, measured.number("p99Micros"))
          .add("p50 µs", measured.number("p50Micros")));
    }
    return new Series("Number of connections", rows);
  }

  private Row clients(int port, int connections) throws IOException, InterruptedException {
    Fork fork = Fork.run(run, List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-cp", System.getProperty("java.class.path"), RedisClients.class.getName(),
        "" + port, "" + connections, "" + seconds), Fork.NO_LIMIT, row -> {});
    if (!fork.succeeded()) {
      throw CommandFailedException.failed(
          connections + " connections: the clients ended with " + fork.lastWords());
    }
    return fork.rows().get(0);
  }
}
