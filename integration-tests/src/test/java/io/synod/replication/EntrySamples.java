package io.synod.replication;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Limits;
import io.synod.replication.log.LogEntry;
import io.synod.replication.log.LogPosition;
import java.util.Map;

/** One log entry of each kind. Releases have stored their bytes: add samples, but change none. */
public final class EntrySamples {
  private EntrySamples() {}

  /** The entries by name. */
  public static Map<String, byte[]> all() {
    byte[] command = LogEntry.command(11, 12, 10, new byte[] {1, 2, 3});
    return Map.of(
        "command", command,
        "open", LogEntry.open(-5, 11, InstanceId.of(70_000)),
        "keep-alive", LogEntry.keepAlive(11),
        "note", LogEntry.note(new byte[] {1, 2, 3}),
        "limits", LogEntry.limits(3, new Limits(60_000, 2 << 10, 3 << 10, 4 << 10)),
        "skip", LogEntry.skip(new LogPosition(InstanceId.of(70_000), 17)),
        "format", LogEntry.format(2),
        "too-large", LogEntry.tooLarge(command, 1 << 20));
  }
}
