package io.synod.server.shards;

import io.synod.admin.AnnouncedPorts;
import io.synod.api.host.HostInfo;
import io.synod.api.transport.PeerAddress;
import io.synod.runtime.config.NodeConfig;
import io.synod.server.ServerSettings;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What the hosts of a server tell each other: their ports, and their number of shards. */
public final class HostLabels {
  public static final String REDIS = "redis";
  public static final String SHARDS = "shards";
  static final String RESTORE = "restore";

  private HostLabels() {}

  /** The labels of this host. */
  public static Map<String, String> of(NodeConfig config) {
    Map<String, String> labels = new TreeMap<>();
    labels.put(SHARDS, config.get(ServerSettings.KV_SHARDS).toString());
    if (config.get(ServerSettings.KV_RESTORE)) {
      labels.put(RESTORE, "true");
    }
    AnnouncedPorts.reachable(config, ServerSettings.RESP_LISTEN)
        .map(own -> AnnouncedPorts.reachable(config, ServerSettings.RESP_ANNOUNCE).orElse(own))
        .ifPresent(at -> labels.put(REDIS, "" + at));
    AnnouncedPorts.reachable(config, ServerSettings.ADMIN_LISTEN)
        .ifPresent(at -> labels.put(AnnouncedPorts.ADMIN, "" + at));
    return labels;
  }

  /** The Redis port of a host; empty if it has none. */
  public static Optional<PeerAddress> redis(HostInfo host) {
    return AnnouncedPorts.address(host.labels().getOrDefault(REDIS, ""));
  }
}
