package io.synod.compatibility;

import static io.synod.integration.harness.Waiting.eventually;

import io.synod.api.abd.AbdNode;
import io.synod.api.node.Node;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.StateMachine;
import io.synod.api.transport.PeerAddress;
import io.synod.runtime.Synod;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.server.ServerSettings;
import io.synod.server.kv.KeyValueMachine;
import io.synod.server.resp.RespServer;
import io.synod.tools.cluster.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;

/**
 * A directory with the files NODE.properties, their data, and jars in {@code plugins}. Its nodes
 * run in this JVM and use none of the ports that the files name.
 */
final class Site implements AutoCloseable {
  /** Long enough for a busy machine; nothing waits for it to pass. */
  static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Path directory;
  private final PassivePlaces places;
  private final URLClassLoader plugins;
  private final Catalog catalog;
  private final Map<String, String> overrides = new TreeMap<>(Map.of("synod.transport", "local"));
  private final Map<String, Node> nodes = new TreeMap<>();
  private final List<AbdNode> registers = new ArrayList<>();
  private final Map<String, RespServer> servers = new TreeMap<>();
  private final Map<String, Integer> ports = new TreeMap<>();

  Site(Path directory) throws IOException, InvalidConfigurationException {
    this.directory = Files.createDirectories(directory);
    this.places = new PassivePlaces(directory);
    List<URL> jars = new ArrayList<>();
    if (Files.isDirectory(directory.resolve("plugins"))) {
      try (Stream<Path> files = Files.list(directory.resolve("plugins"))) {
        for (Path jar : files.toList()) {
          jars.add(jar.toUri().toURL());
        }
      }
    }
    this.plugins = new URLClassLoader(jars.toArray(URL[]::new), getClass().getClassLoader());
    this.catalog = Catalog.discover(plugins, ServerSettings.all());
  }

  static <T> T result(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  /** Overrides a key for the nodes that start from now on. */
  Site set(String key, String value) {
    overrides.put(key, value);
    return this;
  }

  /** Writes the file of a node. */
  void configure(String node, String cluster, String members, String... lines) throws IOException {
    List<String> all = new ArrayList<>(List.of("synod.node = " + node, "synod.cluster = " + cluster,
        "synod.members = " + members, "synod.listen = " + address(node),
        "synod.data = data/" + node, "synod.storage.file.segment = 16K"));
    all.addAll(List.of(lines));
    Files.write(directory.resolve(node + ".properties"), all);
  }

  /** The address that {@link #configure} gives to the nodes n1 to n9. */
  static String address(String node) {
    return "127.0.0.1:737" + node.substring(1);
  }

  /** These nodes as in synod.members. */
  static String members(String... nodes) {
    return Stream.of(nodes).map(node -> node + "@" + address(node))
        .collect(Collectors.joining(","));
  }

  /** The configuration of a node, whose data is in data/NODE. */
  NodeConfig config(String node) throws InvalidConfigurationException {
    Map<String, String> keys = new TreeMap<>(overrides);
    keys.put("synod.data", directory.resolve("data").resolve(node).toString());
    NodeConfig read = NodeConfig.resolve(catalog, new ConfigurationInputs(
        Optional.of(directory.resolve(node + ".properties")), keys, Map.of()));
    Map<String, Plugin> passives = new TreeMap<>(read.passives());
    passives.replaceAll((scheme, plugin) -> places.redirect((Plugins.Passive) plugin));
    return new NodeConfig(read.node(), read.cluster(), read.members(), read.initialConfiguration(),
        read.listen(), read.data(), read.variant(), read.settings(), read.modules(), read.quorums(),
        passives, read.values(), read.warnings());
  }

  /** Starts nodes of the key-value service, each with a Redis port. */
  void start(String... names) throws Exception {
    for (String name : names) {
      Settings settings = config(name).settings();
      servers.put(name,
          new RespServer(start(name, KeyValueMachine.of(settings)), settings));
      ports.put(name, servers.get(name).start(new PeerAddress("127.0.0.1", 0)));
    }
  }

  /** Starts a node with another state machine. */
  Node start(String name, StateMachine machine) throws Exception {
    nodes.put(name, Synod.node().configuration(config(name)).stateMachine(machine).start());
    return node(name);
  }

  AbdNode startRegisters(String name) throws Exception {
    registers.add(Synod.node().configuration(config(name)).startRegisters());
    return registers.get(registers.size() - 1);
  }

  Node node(String name) {
    return nodes.get(name);
  }

  int respPort(String node) {
    return ports.get(node);
  }

  Jedis redis(String node) {
    return redis(node, SocketFactory.getDefault());
  }

  Jedis redis(String node, SocketFactory sockets) {
    return new Jedis(() -> {
      try {
        Socket socket = sockets.createSocket("127.0.0.1", respPort(node));
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        return socket;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }, DefaultJedisClientConfig.builder().autoNegotiateProtocol(false).build());
  }

  /** Sets a key, as soon as the cluster can. */
  void write(String node, String key, String value) {
    eventually(() -> {
      try (Jedis redis = redis(node)) {
        redis.set(key, value);
      }
    });
  }

  /** The role of each member, as that node knows it. */
  Map<String, String> roles(String node) {
    return result(node(node).status()).configuration().members().stream().collect(Collectors.toMap(
        member -> member.id().name(), member -> member.role().name().toLowerCase(Locale.ROOT)));
  }

  /** Stops a node as a crash does. */
  void kill(String node) {
    nodes.remove(node).kill();
    servers.remove(node).close();
  }

  /** Deletes the files of a stopped node. */
  void delete(String node) throws IOException {
    Files.delete(directory.resolve(node + ".properties"));
    Directories.delete(directory.resolve("data").resolve(node));
  }

  /** Kills all nodes. */
  @Override
  public void close() throws IOException {
    nodes.values().forEach(Node::kill);
    registers.forEach(AbdNode::kill);
    servers.values().forEach(RespServer::close);
    places.close();
    plugins.close();
  }
}
