package io.synod.integration.harness;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.commands.client.AdminClient;
import io.synod.security.Keys;
import io.synod.server.Main;
import io.synod.testkit.cluster.InProcessCluster;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.typed.StateClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/**
 * Servers and the command line in this JVM, as {@code synod} runs them: with files, sockets and,
 * if wanted, certificates.
 */
public final class ServersInProcess extends InProcessCluster<Program.Running> {
  private static final Duration ANSWER = Duration.ofSeconds(15);

  final Program program;
  private final Optional<SSLSocketFactory> tls;

  private final Map<String, AdminClient> admins = new ConcurrentHashMap<>();
  private volatile boolean clientsUseTls;

  /** The exit code of a command, and all that it has printed. */
  public record Result(int exit, String text) {
    public String succeeded() {
      assertThat(exit).as(text).isZero();
      return text;
    }

    public String refused() {
      assertThat(exit).as(text).isNotZero();
      return text;
    }
  }

  public ServersInProcess(Path directory, boolean secure) throws IOException {
    this(Program.SERVER, directory, secure);
  }

  ServersInProcess(Program program, Path directory, boolean secure) throws IOException {
    super(directory, List.of(), 0, Program.Running::close, Program.Running::close);
    this.program = program;
    if (secure) {
      keys("init");
      keys("user", "--role", "admin", "alice");
    }
    this.tls = secure
        ? Optional.of(Keys.open(keysOf("alice")).context().getSocketFactory()) : Optional.empty();
    this.clientsUseTls = secure;
  }

  /** Whether later connections of clients and commands use TLS, if there are certificates. */
  public void clientsUseTls(boolean use) {
    clientsUseTls = use;
    admins.clear();
  }

  public void keys(String... arguments) {
    List<String> all = new ArrayList<>(List.of("keys"));
    all.addAll(List.of(arguments));
    all.addAll(List.of("--dir", directory.resolve("keys").toString()));
    run(all).succeeded();
  }

  private Path keysOf(String owner) {
    return directory.resolve("keys").resolve(owner);
  }

  /** The value of a key that names the certificate of that owner; empty without TLS. */
  public String keysSetting(String owner) {
    return tls.isPresent() ? keysOf(owner).toString() : "";
  }

  /** Gives the next node its ports and its certificate. */
  public Seat newMachine() {
    int index = add(NodeAddresses.free(1).get(0));
    if (tls.isPresent()) {
      keys("node", id(index));
    }
    return seat(index);
  }

  public Path file(NodeId id) {
    return directory.resolve(id + ".properties");
  }

  @Override
  public Path data(int index) {
    return directory.resolve("data").resolve(id(index));
  }

  public Path data(NodeId id) {
    return data(index(id.name()));
  }

  private NodeAddresses of(NodeId id) {
    return addresses(index(id.name()));
  }

  public String resp(NodeId id) {
    return of(id).redis().toString();
  }

  String admin(NodeId id) {
    return of(id).admin().toString();
  }

  /** Writes the file of a node, with these further keys, which name the first members. */
  public void configure(Seat seat, Map<String, String> more) throws IOException {
    NodeId id = seat.id();
    Map<String, String> keys = serverKeys(index(id.name()), more);
    keys.putAll(Map.of("synod.members", more.get("synod.members"),
        "synod.listen", seat.acceptor().getAuthority(), "synod.keys", keysSetting(id.name())));
    Files.writeString(file(id), keys.entrySet().stream()
        .filter(key -> program.knows(key.getKey()))
        .map(key -> key.getKey() + " = " + key.getValue() + "\n").collect(Collectors.joining()));
  }

  public void start(NodeId id, Map<String, String> overrides) throws Exception {
    start(index(id.name()), Map.of(), unused -> program.node(file(id), overrides));
  }

  Program.Running startHost(NodeId id) throws Exception {
    return startHost(id, Map.of());
  }

  Program.Running startHost(NodeId id, Map<String, String> overrides) throws Exception {
    start(index(id.name()), Map.of(), unused -> program.host(file(id), overrides));
    return node(index(id.name()));
  }

  public void stop(NodeId id) {
    stop(index(id.name()));
  }

  /** Runs {@code synod} with these arguments. */
  public Result run(List<String> arguments) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    int exit = Main.commandLineFor(arguments.get(0)).setOut(out).setErr(out)
        .execute(arguments.toArray(String[]::new));
    return new Result(exit, "synod " + String.join(" ", arguments) + "\n" + text);
  }

  /** Runs a command that talks to the admin port of that node. */
  public Result at(NodeId id, String command, String... arguments) {
    List<String> all = new ArrayList<>(List.of(command, "--server", admin(id)));
    if (clientsUseTls) {
      all.addAll(List.of("--keys", keysSetting("alice")));
    }
    all.addAll(List.of(arguments));
    return run(all);
  }

  /**
   * Runs {@code synod members}, which must succeed. On a busy machine, a leader may have suspended
   * a member that runs; some changes are refused until that member has its vote back.
   */
  public void change(NodeId id, String... arguments) {
    Waiting.until(() -> at(id, "members", arguments),
        result -> !result.text().contains("have lost their votes after a failure")).succeeded();
  }

  /** Fails unless the answer is 200. */
  public JsonNode get(NodeId id, String path) {
    return admins.computeIfAbsent(admin(id), address -> clientsUseTls
        ? AdminClient.of(address, keysOf("alice")) : AdminClient.of(address)).get(path, ANSWER);
  }

  /** What that node shows to a client that connects now. */
  public Certificate certificate(NodeId id) throws IOException {
    // A new context, because a resumed session has the certificate of the first one.
    try (SSLSocket socket = (SSLSocket) Keys.open(keysOf("alice")).context().getSocketFactory()
        .createSocket("127.0.0.1", of(id).redis().port())) {
      return socket.getSession().getPeerCertificates()[0];
    }
  }

  /** The client inside the application at that machine. */
  StateClient<Notes> notes(NodeId id) {
    return node(index(id.name())).notes().orElseThrow();
  }

  // The options that replace the deprecated ones cannot use PEM files.
  @SuppressWarnings("deprecation")
  public Jedis redis(NodeId id) {
    return new Jedis(new HostAndPort("localhost", of(id).redis().port()),
        DefaultJedisClientConfig.builder().serverDefaultProtocol().ssl(clientsUseTls)
            .sslSocketFactory(tls.orElse(null)).timeoutMillis((int) ANSWER.toMillis()).build());
  }

  @Override
  public void close() {
    running().parallelStream().forEach(this::stop);
  }
}
