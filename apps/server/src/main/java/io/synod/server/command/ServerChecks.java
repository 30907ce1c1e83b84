package io.synod.server.command;

import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.replication.limits.SkippedCommand;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.security.SecuritySettings;
import io.synod.server.ServerSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks the ports in the configuration of a server, and what its shards and its state need. */
final class ServerChecks {
  private static final Set<String> ALL_INTERFACES = Set.of("0.0.0.0", "::", "[::]");

  private final Settings settings;
  private final Map<String, PeerAddress> ports = new LinkedHashMap<>();
  private final List<String> errors = new ArrayList<>();

  private ServerChecks(Settings settings) {
    this.settings = settings;
  }

  static List<String> errors(Settings settings, Optional<PeerAddress> listen) {
    ServerChecks checks = new ServerChecks(settings);
    listen.ifPresent(address -> checks.check(RuntimeSettings.LISTEN, address));
    checks.check(ServerSettings.RESP_LISTEN);
    checks.check(ServerSettings.ADMIN_LISTEN);
    checks.checkAnnounced();
    PeerAddress redis = checks.ports.get(ServerSettings.RESP_LISTEN.key());
    if (ServerSettings.isHost(settings) && redis != null && redis.port() == 0) {
      checks.errors.add(ServerSettings.RESP_LISTEN.key() + ": with "
          + ServerSettings.KV_SHARDS.key() + " the port cannot be 0, because other hosts name it");
    }
    (ServerSettings.isHost(settings) ? SkippedCommand.errorAtHost(settings)
        : SkippedCommand.errorAtNode(settings)).ifPresent(checks.errors::add);
    if (settings.get(ServerSettings.KV_RESTORE) && !ServerSettings.isHost(settings)) {
      checks.errors.add(ServerSettings.KV_RESTORE.key() + " needs " + ServerSettings.KV_SHARDS.key()
          + ": remove it, and restore a single node first, with 'synod restore --config'");
    }
    if (ServerSettings.isOnDisk(settings) && !hasRocksDb()) {
      checks.errors.add(ServerSettings.KV_STATE.key() + " = disk needs RocksDB, which is not on the"
          + " class path: install the package of Synod again, or put the jar of"
          + " org.rocksdb:rocksdbjni into its directory 'plugins'");
    }
    return checks.errors;
  }

  private void checkAnnounced() {
    String key = ServerSettings.RESP_ANNOUNCE.key();
    String text = settings.get(ServerSettings.RESP_ANNOUNCE);
    if (text.isEmpty()) {
      return;
    }
    try {
      PeerAddress address = PeerAddress.parse(text);
      if (address.port() == 0 || ALL_INTERFACES.contains(address.host())) {
        errors.add(key + ": no client can connect to " + address + "; give the name or IP address"
            + " and the port that clients use");
      }
    } catch (IllegalArgumentException e) {
      errors.add(key + ": " + e.getMessage());
    }
  }

  private static boolean hasRocksDb() {
    return ServerChecks.class.getResource("/org/rocksdb/RocksDB.class") != null;
  }

  private void check(Setting<String> port) {
    if (settings.get(port).isEmpty()) {
      return;
    }
    try {
      check(port, PeerAddress.parse(settings.get(port)));
    } catch (IllegalArgumentException e) {
      errors.add(port.key() + ": " + e.getMessage());
    }
  }

  private void check(Setting<String> port, PeerAddress address) {
    SecuritySettings.validationError(port, address, settings).ifPresent(errors::add);
    ports.forEach((key, other) -> {
      if (collide(address, other)) {
        errors.add(key + " = " + other + " and " + port.key() + " = " + address
            + " use the same port: give each its own");
      }
    });
    ports.put(port.key(), address);
  }

  /** For port 0 the system chooses a free one. Name servers are not asked, as in other checks. */
  private static boolean collide(PeerAddress a, PeerAddress b) {
    return a.port() == b.port() && a.port() != 0 && (host(a).equals(host(b))
        || ALL_INTERFACES.contains(a.host()) || ALL_INTERFACES.contains(b.host()));
  }

  private static String host(PeerAddress address) {
    return address.host().equals("localhost") ? "127.0.0.1" : address.host();
  }
}
