package io.synod.storage.disk;

import io.synod.api.model.NodeId;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.MessageCodec;
import io.synod.security.Keys;
import io.synod.security.SecuritySettings;
import io.synod.security.TlsManagers;
import io.synod.storage.file.SharedDisk;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Passive acceptors on disks: a directory that all processes can access, or a disk at a disk
 * server.
 */
public final class DiskPlugin implements Plugins.Passive {
  /** How long a disk may take for one operation. */
  public static final Setting<Duration> TIMEOUT = Setting.duration("synod.disk.timeout",
      Duration.ofSeconds(5), Duration.ofMillis(10), Duration.ofMinutes(10),
      "how long a passive disk may take to answer before it counts as failed");

  /** Kept beyond a connection, so that a wrong file leaves the earlier certificate in use. */
  private final Map<List<Object>, Optional<Keys>> keys = new ConcurrentHashMap<>();

  /** For the service loader. */
  public DiskPlugin() {}

  @Override
  public String name() {
    return "disk";
  }

  @Override
  public String description() {
    return "a directory that all reach, disk:///path, or at a server, disk://host:port/name";
  }

  @Override
  public List<Setting<?>> settings() {
    return List.of(SecuritySettings.KEYS, TIMEOUT);
  }

  @Override
  public Optional<String> validationError(URI address) {
    return DiskAddress.validationError(address);
  }

  @Override
  public String place(URI address) {
    DiskAddress where = DiskAddress.of(address);
    return where.server().map(Object::toString).orElse(where.path());
  }

  @Override
  public boolean keepsNotes() {
    return true;
  }

  @Override
  public PassiveAcceptorStore open(
      URI address, Plugins.PassiveClient use, MessageCodec codec, Settings settings)
      throws StorageException {
    DiskAddress where = DiskAddress.of(address);
    Duration timeout = settings.get(TIMEOUT);
    DiskBlocks blocks;
    if (where.server().isPresent()) {
      blocks = RemoteBlocks.open(
          where.server().get(), where.path(), use, timeout, keysOf(use.process(), settings));
    } else {
      Path directory = Path.of(where.path());
      blocks = TimeoutDiskBlocks.open(directory.toString(), timeout,
          () -> DirectoryBlocks.open(new SharedDisk(), directory, use));
    }
    return DiskStore.open(blocks, use, codec);
  }

  private Optional<Keys> keysOf(NodeId node, Settings settings) {
    return keys.computeIfAbsent(
        List.of(node.name(), settings.get(SecuritySettings.KEYS), TlsManagers.in(settings)),
        key -> Keys.ofNode(settings, node.name(), Keys.Reports.NONE));
  }
}
