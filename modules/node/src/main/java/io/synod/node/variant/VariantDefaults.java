package io.synod.node.variant;

import io.synod.api.plugin.Slot;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A variant as a set of defaults. Real nodes and the simulator use the same table.
 *
 * @param choices what the variant depends on, in addition to {@link #COMMON}: by key, the name of a
 *     plugin or the value of a setting
 * @param passive the scheme of the addresses of the passive acceptors that it needs, if any
 */
public record VariantDefaults(
    String name, String meaning, Map<String, Object> choices, Optional<String> passive) {

  /** The plugins of a variant that chooses no others. */
  public static final Map<Slot, String> COMMON = common();

  /** Copies the choices, in the order of their keys. */
  public VariantDefaults {
    choices = Collections.unmodifiableMap(new TreeMap<>(choices));
  }

  /** All variants; the first one is the default. */
  public static List<VariantDefaults> all() {
    return List.of(
        ofProcesses("multi-paxos", "crash-recovery; one round trip and one fsync per command",
            keys(Slot.CONSENSUS.key(), "fast")),
        ofProcesses("paxos", "crash-recovery; every proposal reads, then writes, one at a time",
            keys(Slot.CONSENSUS.key(), "classic",
                "synod.broadcast.window", 1,
                "synod.broadcast.forced-delivery", true)),
        ofProcesses("cheap-paxos",
            "crash-recovery; auxiliaries vote only while a main does not answer",
            keys(Slot.QUORUM.key(), "cheap")),
        ofProcesses("unstable-processes",
            "multi-paxos, avoids leaders that crash and restart again and again",
            keys(Slot.ELECTION.key(), "unstable-processes")),
        ofPassives("disk-paxos",
            "multi-paxos, but disks vote: one running process and a majority of the disks suffice",
            "disk"),
        ofPassives("sql", "multi-paxos, but databases vote, by compare-and-swap", "jdbc"),
        ofPassives("shared-storage",
            "multi-paxos, but votes are kept in shared storage; a lease protects each write",
            "leased"),
        ofProcesses("vertical-paxos",
            "crash-recovery; all acceptors vote; a separate group keeps the configuration",
            keys(Slot.CONSENSUS.key(), "fast",
                Slot.QUORUM.key(), "all",
                Slot.RECONFIG.key(), "master",
                "synod.election.confirm", "self")),
        ofProcesses("crash-stop", "no disk: a restarted node only learns",
            keys(Slot.REGISTER.key(), "volatile", Slot.STORAGE.key(), "memory")),
        ofProcesses("diskless",
            "no disk: fewer than half may crash; a restarted node catches up and votes again",
            keys(Slot.REGISTER.key(), "volatile",
                Slot.QUORUM.key(), "diskless",
                Slot.STORAGE.key(), "memory")),
        ofProcesses("abd", "atomic registers: no log, no leader, no consensus", keys()));
  }

  /** All defaults of this variant as texts by key, the plugins first. */
  public Map<String, String> texts() {
    Map<String, String> texts = new LinkedHashMap<>();
    COMMON.forEach((slot, plugin) -> texts.put(slot.key(), plugin));
    choices.forEach((key, value) -> texts.put(key, value.toString()));
    return texts;
  }

  private static Map<Slot, String> common() {
    Map<Slot, String> common = new EnumMap<>(Slot.class);
    common.put(Slot.REGISTER, "stable");
    common.put(Slot.CONSENSUS, "fast");
    common.put(Slot.ELECTION, "omega");
    common.put(Slot.BROADCAST, "pipelined");
    common.put(Slot.QUORUM, "majority");
    common.put(Slot.STORAGE, "file");
    common.put(Slot.TRANSPORT, "netty");
    common.put(Slot.RECONFIG, "log");
    return Collections.unmodifiableMap(common);
  }

  private static Map<String, Object> keys(Object... keysAndValues) {
    Map<String, Object> choices = new TreeMap<>();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      choices.put((String) keysAndValues[i], keysAndValues[i + 1]);
    }
    return choices;
  }

  private static VariantDefaults ofProcesses(
      String name, String meaning, Map<String, Object> choices) {
    return new VariantDefaults(name, meaning, choices, Optional.empty());
  }

  private static VariantDefaults ofPassives(String name, String meaning, String scheme) {
    return new VariantDefaults(
        name, meaning, keys(Slot.REGISTER.key(), "stable"), Optional.of(scheme));
  }
}
