package io.synod.integration.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.tools.cluster.ProcessCluster;
import io.synod.tools.cluster.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;

/**
 * The nodes of {@code examples/cluster} as processes, with free ports and a temporary directory:
 * the first three, and the others if they are started one by one. Closing it ends them all.
 */
public final class Cluster extends ProcessCluster implements Incrementers.Nodes {
  /** How many nodes found the cluster; as many can be started besides. */
  public static final int SIZE = 3;

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final JedisClientConfig CLIENT = DefaultJedisClientConfig.builder()
      .socketTimeoutMillis(30_000).connectionTimeoutMillis(30_000)
      .autoNegotiateProtocol(false).build();

  private final Map<String, String> keys;
  private final List<Path> plugins;
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<ServerProcess> launched = new ArrayList<>();
  private volatile List<Integer> members = IntStream.range(0, SIZE).boxed().toList();

  /** Not yet started; {@code keys} go to every node. */
  public Cluster(Path directory, Map<String, String> keys) {
    this(directory, keys, List.of());
  }

  /** The same with the jars of other people's plugins. */
  public Cluster(Path directory, Map<String, String> keys, List<Path> plugins) {
    this(directory, keys, plugins, NodeAddresses.free(2 * SIZE));
  }

  /** The same at these addresses, such as those of a network with faults. */
  public Cluster(
      Path directory, Map<String, String> keys, List<Path> plugins, List<NodeAddresses> addresses) {
    super(directory, addresses, SIZE);
    this.keys = keys;
    this.plugins = plugins;
  }

  public static Cluster started(Path directory, Map<String, String> keys) {
    Cluster cluster = new Cluster(directory, keys);
    try {
      cluster.startMissing();
      return cluster;
    } catch (RuntimeException | AssertionError e) {
      cluster.close();
      throw e;
    }
  }

  /** Starts all stopped nodes and waits until they agree on a leader. */
  public void startMissing() {
    List<Integer> missing =
        IntStream.range(0, SIZE).filter(i -> !isAlive(i)).boxed().toList();
    missing.forEach(i -> launch(i, Map.of()));
    missing.forEach(i -> node(i).awaitReady());
    awaitLeader();
  }

  /** Starts one and waits until it listens. */
  public ChildProcess start(int index) {
    launch(index, Map.of()).awaitReady();
    return node(index);
  }

  /** Starts one, with keys of its own, and waits for nothing. */
  public ChildProcess launch(int index, Map<String, String> own) {
    if (isAlive(index)) {
      kill(index);
    }
    launch(index, SharedClasses.command(plugins, arguments(index, own)), ChildProcess.LOGIN);
    return node(index);
  }

  @Override
  protected synchronized void launch(
      int index, List<String> command, Map<String, String> environment) {
    super.launch(index, command, environment);
    launched.add(process(index));
  }

  /** Starts these with a heap of that size, and waits until they are ready. */
  public void startWithHeap(String heap, int... indexes) {
    for (int index : indexes) {
      List<String> command = SharedClasses.command(List.of(), arguments(index, Map.of()));
      command.addAll(command.indexOf("-cp"), List.of("-Xmx" + heap, "-XX:+ExitOnOutOfMemoryError"));
      launch(index, command, Map.of());
    }
    for (int index : indexes) {
      node(index).awaitReady();
      await().atMost(ChildProcess.TIMEOUT).untilAsserted(() ->
          assertThat(send(index, "GET", "/ready").body()).isEqualTo("{\"ready\":true}"));
    }
  }

  public boolean isReady(int index) throws IOException {
    return send(index, "GET", "/ready").statusCode() == 200;
  }

  /** Starts one with another release, and waits for nothing. */
  public ChildProcess launchRelease(int index, String classPath, Map<String, String> own) {
    launch(index, ServerProcess.command(classPath, arguments(index, own)), Map.of());
    return node(index);
  }

  /** Starts a program in place of the server, and waits for nothing. */
  public ChildProcess launchProgram(int index, String classPath, Class<?> main, String... args) {
    launch(index, ServerProcess.program(classPath, main.getName(), args), Map.of());
    return node(index);
  }

  /** The configuration file of a node, without the addresses and the directory that it gets. */
  public static Path file(int index) {
    return Examples.root().resolve("examples/cluster/" + id(index) + ".properties");
  }

  private String[] arguments(int index, Map<String, String> own) {
    Map<String, String> all = serverKeys(index, keys);
    all.put("synod.passive.allowed", directory.toString());
    all.putAll(own);
    List<String> arguments = new ArrayList<>(List.of("server", "--config", file(index).toString()));
    all.forEach((key, value) -> arguments.addAll(List.of("-D", key + "=" + value)));
    return arguments.toArray(String[]::new);
  }

  /** Sets the members after a change. */
  public void members(List<Integer> now) {
    members = List.copyOf(now);
  }

  @Override
  public List<Integer> members() {
    return members;
  }

  /** These nodes as {@code synod.members} and the command {@code members} name them. */
  public String seats(int... indexes) {
    return text(IntStream.of(indexes).mapToObj(this::seat).toList());
  }

  /** All processes in that role, as a change of members names them. */
  public Stream<String> processes(String role) {
    return IntStream.range(0, SIZE).mapToObj(i -> seat(i) + "=" + role);
  }

  /** Changes the members as an operator does it; waits until it is done. */
  public void set(String quorum, Stream<String> some, Stream<String> others) throws IOException {
    assertIsSet(askToSet(quorum, Stream.concat(some, others).toList()));
  }

  /** The same where the acceptors may pause: asks again while they are unavailable. */
  public void setWhenAvailable(String quorum, Stream<String> some, Stream<String> others)
      throws IOException {
    List<String> seats = Stream.concat(some, others).toList();
    assertIsSet(await().atMost(ChildProcess.TIMEOUT).until(() -> askToSet(quorum, seats),
        result -> !result.lastLine().contains("\"refusal\":\"unavailable\"")));
  }

  private ChildProcess.Result askToSet(String quorum, List<String> seats) {
    return ThisJvm.synod("members", "--server", admin(0), "--json", "set", String.join(",", seats),
        "--quorum", quorum);
  }

  private static void assertIsSet(ChildProcess.Result result) throws IOException {
    assertThat(result.exit()).as(result.err() + result.out()).isZero();
    JsonNode done = JSON.readTree(result.lastLine());
    assertThat(done.path("safeToStop").isArray()).as(result.out()).isTrue();
  }

  @Override
  public Path data(int index) {
    return directory.resolve("data").resolve(id(index));
  }

  public int replicationPort(int index) {
    return addresses(index).listen().port();
  }

  public int respPort(int index) {
    return addresses(index).redis().port();
  }

  public int adminPort(int index) {
    return addresses(index).admin().port();
  }

  /** The address of a node for the command line. */
  public String admin(int index) {
    return addresses(index).admin().toString();
  }

  public ChildProcess node(int index) {
    return new ChildProcess(process(index));
  }

  public void kill(int... indexes) {
    kill(IntStream.of(indexes).boxed().toList());
  }

  /** A connection of a Redis client. */
  @Override
  public Jedis redis(int index) {
    return new Jedis(new HostAndPort(FreePorts.HOST, respPort(index)), CLIENT);
  }

  /** What the admin port says of the node. */
  public JsonNode status(int index) throws IOException {
    return get(index, "/status");
  }

  public String metrics(int index) throws IOException {
    return send(index, "GET", "/metrics").body();
  }

  public JsonNode get(int index, String path) throws IOException {
    return JSON.readTree(send(index, "GET", path).body());
  }

  public HttpResponse<String> post(int index, String path) throws IOException {
    return send(index, "POST", path);
  }

  private HttpResponse<String> send(int index, String method, String path) throws IOException {
    HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + admin(index) + path))
        .method(method, HttpRequest.BodyPublishers.noBody())
        .header("Content-Type", "application/json").timeout(ChildProcess.TIMEOUT).build();
    try {
      return http.send(request, HttpResponse.BodyHandlers.ofString());
    } catch (InterruptedException e) {
      throw new IllegalStateException("interrupted", e);
    }
  }

  /** The node that leads, once all members that run name the same. */
  public int awaitLeader() {
    await().atMost(ChildProcess.TIMEOUT).until(() -> leader().isPresent());
    return leader().orElseGet(this::awaitLeader);
  }

  /** Some member that runs and does not lead. */
  public int awaitFollower() {
    int leader = awaitLeader();
    return members.stream().filter(i -> i != leader && isAlive(i)).findFirst().orElseThrow();
  }

  private OptionalInt leader() {
    List<String> named = new ArrayList<>();
    int leading = -1;
    for (int i : members) {
      if (isAlive(i)) {
        try {
          JsonNode status = status(i);
          named.add(status.path("leader").asText());
          leading = status.path("leading").asBoolean() ? i : leading;
        } catch (IOException e) {
          return OptionalInt.empty();
        }
      }
    }
    String leader = leading < 0 ? "" : id(leading);
    return named.stream().allMatch(leader::equals) ? OptionalInt.of(leading)
        : OptionalInt.empty();
  }

  /** Every key and value that a node itself holds, without asking the others. */
  public Map<String, String> heldBy(int index) {
    return heldBy(redis(index));
  }

  /** The same for the node of a connection, which is closed afterwards. */
  public static Map<String, String> heldBy(Jedis redis) {
    try (redis) {
      redis.sendCommand(SynodCommands.command("READMODE"), "stale");
      Map<String, String> held = new TreeMap<>();
      List<String> names = List.copyOf(redis.keys("*"));
      if (!names.isEmpty()) {
        List<String> values = redis.mget(names.toArray(String[]::new));
        IntStream.range(0, names.size()).forEach(i -> held.put(names.get(i), values.get(i)));
      }
      return held;
    }
  }

  /** Waits until every member holds the same as the first; returns it. */
  @Override
  public Map<String, String> awaitAgreement() {
    await().atMost(ChildProcess.TIMEOUT).ignoreExceptions().until(() ->
        members.stream().map(this::heldBy).distinct().count() == 1);
    return heldBy(members.get(0));
  }

  /** That failure with the logs. The summary of CI shows only the first lines of a message. */
  public synchronized AssertionError explain(Throwable failure) {
    List<String> lastWords = launched.stream().filter(server -> !server.isAlive())
        .map(server -> server.err().lines().reduce("", (before, last) -> last)).toList();
    return new AssertionError("servers that have ended: " + lastWords + "\n" + failure
        + launched.stream().map(server -> "\n\n" + server.err()).collect(Collectors.joining()),
        failure);
  }

  /** Ends all nodes, and fails if a thread of any of their processes has died of an exception. */
  @Override
  public synchronized void close() {
    super.close();
    assertThat(launched).map(ServerProcess::err)
        .noneMatch(log -> log.contains(ChildProcess.UNCAUGHT));
  }
}
