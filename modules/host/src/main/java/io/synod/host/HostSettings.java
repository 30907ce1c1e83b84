package io.synod.host;

import io.synod.api.plugin.Setting;
import java.time.Duration;
import java.util.List;

/** The configuration keys of a host. A single node ignores them. */
public final class HostSettings {
  public static final Setting<String> ZONE = Setting.text("synod.host.zone", "",
      "what can fail together with this host, such as a rack; the placement service spreads each"
          + " group over the zones, which are the sites of its quorums");

  public static final Setting<String> ADDRESS = Setting.text("synod.host.address", "",
      "host:port at which the other hosts and the clients reach this one; default: its address in"
          + " synod.members, or else synod.listen");

  public static final Setting<Duration> TIMEOUT = Setting.duration("synod.host.timeout",
      Duration.ofSeconds(1), Duration.ofMillis(100), Duration.ofMinutes(1),
      "time without a message after which a host counts as down; hosts send five heartbeats in it");

  public static final Setting<Duration> REPLACE_AFTER = Setting.duration("synod.host.replace-after",
      Duration.ofMinutes(10), Duration.ofMillis(100), Duration.ofDays(365),
      "how long a host may be down before its replicas are replaced; at most 10 s for a busy"
          + " group of vertical-paxos");

  public static final Setting<Integer> MAX_COPIES = Setting.integer("synod.host.max-copies",
      20_000, 0, 100_000,
      "the most replicas that the placement service puts on this host; at most one for each 128 KiB"
          + " of heap");

  public static final Setting<Integer> MAX_QUIESCENT = Setting.integer("synod.host.max-quiescent",
      1_000, 0, 100_000,
      "so many quiescent replicas stay in the heap; of more, the host unloads those that have been"
          + " idle longest, and starts them again for their next request");

  public static final Setting<Long> JOURNAL_BYTES = Setting.bytes("synod.host.journal-bytes",
      256L << 20, 64L << 10, 1L << 40,
      "size of the journal that all groups share, at most an eighth of the disk; groups take"
          + " snapshots to stay below it, and the records of idle ones are moved out");

  private HostSettings() {}

  public static List<Setting<?>> all() {
    return List.of(ZONE, ADDRESS, TIMEOUT, REPLACE_AFTER, MAX_COPIES, MAX_QUIESCENT, JOURNAL_BYTES);
  }
}
