package io.synod.runtime.config;

import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.broadcast.BroadcastSettings;
import io.synod.register.proposer.RegisterSettings;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.config.check.RoomForCommands;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Limits each budget of a node to a share of its heap, so that the node takes a snapshot or refuses
 * requests before the heap is full. Direct buffers count, too: by default Java allows as many bytes
 * of them as the heap has. This never affects the result of {@code apply}.
 */
public final class HeapShare {
  private static final String OWN = "io.synod.heap.own";
  private static final int QUEUE = 8;
  private static final int LOG = 16;
  private static final int WHOLE_LOG = 4;
  private static final int WHOLE_LOG_IF_SHORT = 32;

  /** The divisor of the heap, by key, because plugins need not be on the class path. */
  private static final Map<String, Integer> PARTS = Map.ofEntries(
      Map.entry(ReplicationSettings.SNAPSHOT_EVERY_BYTES.key(), LOG),
      Map.entry(BroadcastSettings.RETAIN_BYTES.key(), LOG),
      Map.entry(RegisterSettings.STREAM_BYTES.key(), 2 * QUEUE), // must fit into the peer's queue
      Map.entry(RuntimeSettings.QUEUE_BYTES.key(), QUEUE),
      Map.entry(ReplicationSettings.MAX_WAITING_BYTES.key(), QUEUE),
      Map.entry(BroadcastSettings.QUEUE_BYTES.key(), 2 * QUEUE), // its values are copied often
      Map.entry("synod.storage.file.buffer", QUEUE),
      Map.entry("synod.storage.rocksdb.buffer", QUEUE),
      Map.entry("synod.transport.peer-queue", QUEUE),
      Map.entry("synod.transport.client-queue", QUEUE),
      Map.entry("synod.transport.local.client-queue", QUEUE));

  private HeapShare() {}

  /** Whether this process has declared that it keeps little besides its nodes and their states. */
  public static boolean isOwn() {
    return Boolean.getBoolean(OWN);
  }

  /** Declares that, unless the flags of the JVM say otherwise. Call it before a node starts. */
  public static void own() {
    System.getProperties().putIfAbsent(OWN, "true");
  }

  /** The settings with which the parts of a node run in this process. */
  public static Settings limited(NodeConfig config) {
    return limited(config, Runtime.getRuntime().maxMemory());
  }

  static Settings limited(NodeConfig config, long heap) {
    Stream<Setting<?>> ofNode = Stream.of(
        ReplicationSettings.SNAPSHOT_EVERY_BYTES, ReplicationSettings.MAX_WAITING_BYTES,
        RuntimeSettings.QUEUE_BYTES, RegisterSettings.STREAM_BYTES, BroadcastSettings.RETAIN_BYTES,
        BroadcastSettings.QUEUE_BYTES);
    Stream<Setting<?>> ofPlugins =
        config.modules().values().stream().flatMap(plugin -> plugin.settings().stream());
    Settings settings = config.settings();
    for (Setting<?> setting : Stream.concat(ofNode, ofPlugins).toList()) {
      if (PARTS.containsKey(setting.key())) {
        settings = atMost(settings, setting, Math.max(
            heap / PARTS.get(setting.key()), RoomForCommands.needed(setting.key(), settings)));
      }
    }
    return settings;
  }

  private static <T> Settings atMost(Settings settings, Setting<T> setting, long share) {
    return settings.get(setting) instanceof Long bytes && bytes > share
        ? settings.with(setting, setting.type().cast(share)) : settings;
  }

  /** The bytes of one kind of waiting work at all replicas of a host. */
  public static long ofQueues() {
    return Runtime.getRuntime().maxMemory() / QUEUE;
  }

  /** The bytes of decided values in memory; fewer while other objects need most of the heap. */
  public static long ofLog(boolean heapIsShort) {
    return Runtime.getRuntime().maxMemory() / (heapIsShort ? WHOLE_LOG_IF_SHORT : WHOLE_LOG);
  }
}
