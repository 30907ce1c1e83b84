package io.synod.tools.torture.cluster;

import io.synod.api.membership.Seat;
import io.synod.api.transport.PeerAddress;
import io.synod.reconfig.master.MasterSettings;
import io.synod.storage.disk.DiskServer;
import io.synod.testkit.cluster.TcpProxy;
import io.synod.testkit.servers.S3Server;
import io.synod.tools.cluster.MasterGroup;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A witness or a configuration master. It runs in this process, and the nodes reach it through
 * proxies.
 *
 * @param seats the members that it adds to the cluster
 * @param keys the configuration keys with which nodes reach it
 * @param environment the variables that they need for it
 */
public record Helper(List<TcpProxy> proxies, List<Seat> seats, Map<String, String> keys,
    Map<String, String> environment, AutoCloseable server) implements AutoCloseable {
  public static final String S3 = "s3";
  public static final String DISK = "disk";
  static final Helper NONE = new Helper(List.of(), List.of(), Map.of(), Map.of(), () -> {});
  private static final String LOOPBACK = "127.0.0.1";

  /** Takes over a master; {@code host} is where the nodes reach this machine. */
  static Helper master(MasterGroup group, String host) throws IOException {
    List<TcpProxy> proxies = new ArrayList<>();
    for (PeerAddress server : MasterSettings.servers(group.servers())) {
      proxies.add(new TcpProxy(host, server));
    }
    String servers = proxies.stream().map(proxy -> proxy.address().toString())
        .collect(Collectors.joining(","));
    return new Helper(
        proxies, List.of(), Map.of(MasterSettings.SERVERS.key(), servers), Map.of(), group);
  }

  /** Starts a bucket, or a disk server with this directory. */
  static Helper witness(String kind, Path directory, String host) throws IOException {
    return kind.equals(S3) ? bucket(host) : disk(directory, host);
  }

  private static Helper bucket(String host) throws IOException {
    S3Server server;
    try {
      server = new S3Server(0);
    } catch (Exception e) { // the server of buckets does not say which ones it throws
      throw new IOException("the bucket cannot be started: " + e.getMessage(), e);
    }
    TcpProxy proxy =
        new TcpProxy(host, PeerAddress.parse(URI.create(server.endpoint()).getAuthority()));
    return new Helper(List.of(proxy), seat("s3://" + S3Server.BUCKET + "/torture"),
        Map.of("synod.s3.endpoint", "http://" + proxy.address(), "synod.s3.region", "us-east-1"),
        // The nodes must neither use the credentials of the user nor ask a cloud machine for some.
        Map.of("AWS_ACCESS_KEY_ID", S3Server.KEY, "AWS_SECRET_ACCESS_KEY", S3Server.SECRET,
            "AWS_SESSION_TOKEN", "", "AWS_EC2_METADATA_DISABLED", "true"), server);
  }

  private static Helper disk(Path directory, String host) throws IOException {
    DiskServer server = DiskServer.start(
        Files.createDirectories(directory), new PeerAddress(LOOPBACK, 0), Optional.empty());
    TcpProxy proxy = new TcpProxy(host, new PeerAddress(LOOPBACK, server.port()));
    return new Helper(
        List.of(proxy), seat("disk://" + proxy.address() + "/torture"), Map.of(), Map.of(), server);
  }

  private static List<Seat> seat(String address) {
    return List.of(Seat.parse("witness@" + address + "=auxiliary"));
  }

  /** Begins or ends a fault. */
  public void set(TcpProxy.State state) {
    proxies.forEach(proxy -> proxy.set(state));
  }

  @Override
  public void close() {
    proxies.forEach(TcpProxy::close);
    try {
      server.close();
    } catch (Exception e) {
      throw new IllegalStateException("the witness or the master cannot be closed", e);
    }
  }
}
