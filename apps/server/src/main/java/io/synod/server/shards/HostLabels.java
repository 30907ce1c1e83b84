package io.synod.server.shards;

import io.synod.api.host.HostInfo;
import io.synod.api.plugin.Setting;
import io.synod.api.transport.PeerAddress;
import io.synod.host.HostSettings;
import io.synod.runtime.config.NodeConfig;
import io.synod.server.ServerSettings;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What the hosts of a server tell each other: their ports, and their number of shards. */
public final class HostLabels {
  public static final String REDIS = "redis";
  public static final String ADMIN = "admin";
  public static final String SHARDS = "shards";
  static final String RESTORE = "restore";
  private static final Set<String> ALL_INTERFACES = Set.of("0.0.0.0", "::", "[::]");

  private HostLabels() {}

  /** The labels of this host. A port at all interfaces is named by the address of the host. */
  public static Map<String, String> of(NodeConfig config) {
    Map<String, String> labels = new TreeMap<>();
    labels.put(SHARDS, config.get(ServerSettings.KV_SHARDS).toString());
    if (config.get(ServerSettings.KV_RESTORE)) {
      labels.put(RESTORE, "true");
    }
    reachable(config, ServerSettings.RESP_LISTEN)
        .map(own -> reachable(config, ServerSettings.RESP_ANNOUNCE).orElse(own))
        .ifPresent(at -> labels.put(REDIS, "" + at));
    reachable(config, ServerSettings.ADMIN_LISTEN).ifPresent(at -> labels.put(ADMIN, "" + at));
    return labels;
  }

  private static Optional<PeerAddress> reachable(NodeConfig config, Setting<String> port) {
    PeerAddress own = address(config.get(HostSettings.ADDRESS))
        .orElse(config.members().getOrDefault(config.node(), config.listen()));
    return address(config.get(port)).filter(at -> at.port() != 0).map(
        at -> ALL_INTERFACES.contains(at.host()) ? new PeerAddress(own.host(), at.port()) : at);
  }

  /** The Redis port of a host; empty if it has none. */
  public static Optional<PeerAddress> redis(HostInfo host) {
    return address(host.labels().getOrDefault(REDIS, ""));
  }

  private static Optional<PeerAddress> address(String text) {
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(PeerAddress.parse(text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
