package io.synod.tools.bench.scaling;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.server.ServerSettings;
import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.Progress;
import io.synod.server.kv.KeyValueMachine;
import io.synod.server.resp.RespServer;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.report.Series;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Measures Redis clients at the leader's port, each with one {@code SET} outstanding. The clients
 * run in their own process, because both ends of ten thousand connections would be too many open
 * files for one process.
 */
final class ConnectionSeries {
  private static final int MAX = 10_000;
  private static final int STEP = 10;

  private final Path directory;
  private final int seconds;
  private final Progress progress;

  ConnectionSeries(Path directory, int seconds, Progress progress) {
    this.directory = directory;
    this.seconds = seconds;
    this.progress = progress;
  }

  Series run() throws IOException, InterruptedException {
    Series series = new Series("Number of connections", "connections",
        LoadSeries.THROUGHPUT, LoadSeries.P99, "p50 µs");
    try (LocalCluster cluster = new LocalCluster("scaling", 3, 0,
        Files.createTempDirectory(directory, "connections"), Map.of(), KeyValueMachine::new,
        new SynodStarter())) {
      cluster.start();
      Settings settings = Settings.DEFAULTS.with(ServerSettings.RESP_MAX_CONNECTIONS, 2 * MAX);
      try (RespServer port = new RespServer(cluster.node(cluster.awaitLeader()), settings)) {
        int number = port.start(PeerAddress.parse("127.0.0.1:0"));
        clients(number, STEP); // warms up
        for (int connections = 1; connections <= MAX; connections *= STEP) {
          progress.show(connections + " connections");
          JsonNode measured = clients(number, connections);
          series.add("" + connections, measured.get("throughput").asDouble(),
              measured.get("p99Micros").asDouble(), measured.get("p50Micros").asDouble());
        }
      }
    }
    return series;
  }

  private JsonNode clients(int port, int connections) throws IOException, InterruptedException {
    Path output = Files.createTempFile(directory, "clients", ".log");
    Process process = new ProcessBuilder(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-cp", System.getProperty("java.class.path"), RedisClients.class.getName(),
        "" + port, "" + connections, "" + seconds)
        .redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      int status = process.waitFor();
      String text = Files.readString(output, StandardCharsets.UTF_8);
      if (status != 0) {
        throw CommandFailedException.failed(connections + " connections: the clients ended with "
            + text);
      }
      return new ObjectMapper().readTree(text);
    } finally {
      process.destroyForcibly();
    }
  }
}
