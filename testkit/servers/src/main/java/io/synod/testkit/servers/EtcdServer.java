package io.synod.testkit.servers;

import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.cluster.Wait;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * A real etcd on a free port; {@code etcd} must be on the PATH.
 */
public final class EtcdServer implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final long PAUSE_MILLIS = 50;
  private static final Path MEMORY = Path.of("/dev/shm");

  private final Path directory;
  private final Process process;
  private final String endpoint;

  private EtcdServer(Path directory, Process process, String endpoint) {
    this.directory = directory;
    this.process = process;
    this.endpoint = endpoint;
  }

  /** Whether such a program is on the PATH. */
  public static boolean installed(String program) {
    return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
  }

  /** Starts the server; returns when it answers. */
  public static EtcdServer start() throws Exception {
    return start("", List.of());
  }

  /**
   * Starts a server that also listens at {@code url}, for clients with a certificate. It has this
   * certificate itself, and trusts no other.
   */
  public static EtcdServer startWithTls(String url, Path certificate, Path key) throws Exception {
    return start("," + url, List.of("--cert-file", certificate.toString(), "--key-file",
        key.toString(), "--trusted-ca-file", certificate.toString(), "--client-cert-auth"));
  }

  private static EtcdServer start(String moreUrls, List<String> options) throws Exception {
    // It forces each write; in memory this takes no time.
    Path directory = Files.isWritable(MEMORY) ? Files.createTempDirectory(MEMORY, "synod-etcd-")
        : Files.createTempDirectory("synod-etcd-");
    List<Integer> ports = FreePorts.find(2);
    String clients = "http://127.0.0.1:" + ports.get(0);
    String peers = "http://127.0.0.1:" + ports.get(1);
    Path log = directory.resolve("etcd.log");
    List<String> command = new ArrayList<>(List.of("etcd",
        "--data-dir", directory.resolve("data").toString(),
        "--listen-client-urls", clients + moreUrls, "--advertise-client-urls", clients,
        "--listen-peer-urls", peers, "--initial-advertise-peer-urls", peers,
        "--initial-cluster", "default=" + peers));
    command.addAll(options);
    Process process = new ProcessBuilder(command)
        .redirectErrorStream(true).redirectOutput(log.toFile()).start();
    EtcdServer server = new EtcdServer(directory, process, clients);
    HttpClient http = HttpClient.newHttpClient();
    await(() -> answers(http, URI.create(clients + "/health")), process, log);
    return server;
  }

  /** Waits until a server that was just started is ready, as long as its process runs. */
  public static void await(Callable<Boolean> ready, Process process, Path log) throws Exception {
    if (!Wait.until(TIMEOUT, PAUSE_MILLIS, ready::call, yes -> yes || !process.isAlive())) {
      process.destroyForcibly();
      throw new IOException("a server of the test does not start: " + Files.readString(log));
    }
  }

  private static boolean answers(HttpClient http, URI health) throws InterruptedException {
    try {
      return http.send(HttpRequest.newBuilder(health).timeout(Duration.ofSeconds(1)).build(),
          HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
    } catch (IOException e) {
      return false; // it is starting
    }
  }

  /** The URL for clients. */
  public String endpoint() {
    return endpoint;
  }

  @Override
  public void close() throws IOException, InterruptedException {
    process.destroyForcibly().waitFor();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
