package io.synod.tools.cluster;

import io.synod.api.plugin.Settings;
import io.synod.client.ClientSettings;
import io.synod.client.SynodClient;
import io.synod.client.SynodClientBuilder;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.keys.KeysCommand;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.testkit.cluster.RealCluster;
import io.synod.testkit.cluster.TcpProxy;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine;

/** The ports and certificates of the nodes of a measurement, and the distance between them. */
public final class Wiring implements AutoCloseable {
  private static final String USER = "bench";

  private final List<NodeAddresses> addresses;
  private final Optional<Path> authority;
  private final List<TcpProxy> proxies = new ArrayList<>();

  private Wiring(List<NodeAddresses> addresses, Optional<Path> authority) {
    this.addresses = new ArrayList<>(addresses);
    this.authority = authority;
  }

  /** Free ports of the loopback interface, without TLS and without a delay. */
  public static Wiring direct(int nodes) {
    return at(NodeAddresses.free(nodes));
  }

  /** These addresses, without TLS. */
  public static Wiring at(List<NodeAddresses> addresses) {
    return new Wiring(addresses, Optional.empty());
  }

  /**
   * Free ports of the loopback interface.
   *
   * @param directory gets the certificates
   * @param roundTrip is added between two members, but not between a client and a node
   */
  public static Wiring of(int nodes, Path directory, boolean tls, Duration roundTrip)
      throws IOException {
    Wiring wiring = new Wiring(
        NodeAddresses.free(nodes), tls ? Optional.of(certify(nodes, directory)) : Optional.empty());
    for (int i = 0; i < nodes && !roundTrip.isZero(); i++) {
      NodeAddresses own = wiring.addresses.get(i);
      TcpProxy proxy = new TcpProxy(own.listen().port());
      proxy.delay(roundTrip.dividedBy(2));
      wiring.proxies.add(proxy);
      wiring.addresses.set(i, own.behind(proxy.port()));
    }
    return wiring;
  }

  private static Path certify(int nodes, Path directory) {
    Path keys = directory.resolve("keys");
    runKeys(keys, "init");
    runKeys(keys, "user", USER);
    IntStream.range(0, nodes).forEach(node -> runKeys(keys, "node", RealCluster.id(node)));
    return keys;
  }

  private static void runKeys(Path directory, String... words) {
    StringWriter said = new StringWriter();
    String[] arguments = Stream.concat(Stream.of(words), Stream.of("--dir", directory.toString()))
        .toArray(String[]::new);
    if (new CommandLine(new KeysCommand()).setOut(new PrintWriter(said))
        .setErr(new PrintWriter(said)).execute(arguments) != ExitCodes.DONE) {
      throw CommandFailedException.failed("cannot create certificates: " + said);
    }
  }

  /** Clients use {@code listen}, and the other nodes {@code member}. */
  public List<NodeAddresses> addresses() {
    return List.copyOf(addresses);
  }

  /** The directory with the certificate of a node; empty without TLS. */
  public Optional<Path> keys(int node) {
    return authority.map(keys -> keys.resolve(RealCluster.id(node)));
  }

  /** The same for clients. */
  public Optional<Path> clientKeys() {
    return authority.map(keys -> keys.resolve(USER));
  }

  /** A client that uses only this node, and calls back on its own thread. */
  public SynodClient client(String cluster, int node) {
    SynodClientBuilder builder = SynodClient.builder(cluster)
        .nodes(List.of(addresses.get(node).listen())).executor(Runnable::run)
        .settings(Settings.DEFAULTS.with(ClientSettings.OUTSTANDING, 1 << 20)
            .with(ClientSettings.LEARN_MEMBERS, false));
    clientKeys().ifPresent(builder::keys);
    return builder.build();
  }

  @Override
  public void close() {
    proxies.forEach(TcpProxy::close);
  }
}
