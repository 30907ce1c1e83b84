package io.synod.api.plugin;

import static java.util.Map.entry;

import java.util.Map;

/** The configuration keys of earlier releases that have another name now. Both names work. */
public final class RenamedKeys {
  private static final Map<String, String> CURRENT = Map.ofEntries(
      entry("synod.broadcast.progress", "synod.broadcast.progress-interval"),
      entry("synod.cheap.silence", "synod.cheap.failure-timeout"),
      entry("synod.election.calm", "synod.election.timeout-decay"),
      entry("synod.election.cap", "synod.election.timeout-max"),
      entry("synod.learn", "synod.votes.to"),
      entry("synod.lease.drift", "synod.clock.drift-percent"),
      entry("synod.link.resend", "synod.retransmission.interval"),
      entry("synod.link.resend-most", "synod.retransmission.interval-max"),
      entry("synod.link.stream-bytes", "synod.register.stream-bytes"),
      entry("synod.master.silence", "synod.master.failure-timeout"),
      entry("synod.memory.checkpoint-bytes", "synod.abd.checkpoint-bytes"),
      entry("synod.memory.completion", "synod.abd.completion"),
      entry("synod.memory.max-value", "synod.abd.max-value"),
      entry("synod.memory.writer", "synod.abd.writer"),
      entry("synod.runtime.queue-bytes", "synod.loop.queue-bytes"),
      entry("synod.runtime.spin", "synod.loop.spin"),
      entry("synod.winter.crashes", "synod.diskless.max-crashes"),
      entry("synod.winter.readmit", "synod.diskless.auto-rejoin"));

  private RenamedKeys() {}

  /** The current name of each old key. Later releases may add keys. */
  public static Map<String, String> all() {
    return CURRENT;
  }

  /** The current name of a key; the key itself if it was not renamed. */
  public static String current(String key) {
    return CURRENT.getOrDefault(key, key);
  }
}
