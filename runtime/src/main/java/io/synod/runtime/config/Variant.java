package io.synod.runtime.config;

import io.synod.api.plugin.Slot;
import io.synod.api.plugin.VariantNames;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A Paxos variant: a named bundle of defaults. Each of them can be overridden by its key.
 *
 * @param defaults texts by key
 * @param passive the scheme of the addresses of the passive acceptors that the variant needs, if
 *     any
 */
public record Variant(
    String name, String meaning, Map<String, String> defaults, Optional<String> passive) {
  /** The variant that is used if none is configured. */
  public static final String DEFAULT = "multi-paxos";

  /** The variant that has no log; of the slots it uses quorum, storage and transport only. */
  public static final String ABD = "abd";

  public Variant {
    defaults = Collections.unmodifiableMap(new LinkedHashMap<>(defaults));
  }

  /** All variants. */
  public static List<Variant> all() {
    return List.of(
        ofProcesses(DEFAULT, "crash-recovery; one round trip and one forced log per command",
            multiPaxos()),
        ofProcesses("paxos", "crash-recovery; every proposal reads, then writes, one at a time",
            multiPaxosBut(Map.of(
                Slot.CONSENSUS.key(), "classic",
                "synod.broadcast.window", "1",
                "synod.broadcast.forced-delivery", "true"))),
        ofProcesses("cheap-paxos",
            "crash-recovery; auxiliaries vote only while a main does not answer",
            multiPaxosBut(Map.of(Slot.QUORUM.key(), "cheap"))),
        ofProcesses("unstable-processes",
            "multi-paxos, avoids leaders that crash and restart again and again",
            multiPaxosBut(Map.of(Slot.ELECTION.key(), "unstable-processes"))),
        new Variant("disk-paxos",
            "multi-paxos, but disks vote: one running process and a majority of the disks suffice",
            multiPaxos(), Optional.of("disk")),
        new Variant("sql", "multi-paxos, but databases vote, by compare-and-swap",
            multiPaxos(), Optional.of("jdbc")),
        new Variant("shared-storage",
            "multi-paxos, but votes are kept in shared storage; a lease protects each write",
            multiPaxos(), Optional.of("leased")),
        ofProcesses("vertical-paxos",
            "crash-recovery; all acceptors vote; a separate group keeps the"
                + " configuration", multiPaxosBut(Map.of(
                Slot.QUORUM.key(), "all",
                Slot.RECONFIG.key(), "master",
                "synod.election.confirm", "self"))),
        ofProcesses("crash-stop", "no disk: a restarted node only learns",
            multiPaxosBut(Map.of(
                Slot.REGISTER.key(), "volatile",
                Slot.STORAGE.key(), "memory"))),
        ofProcesses("diskless", "no disk: fewer than half may crash; a restarted node catches up"
            + " and votes again",
            multiPaxosBut(Map.of(
                Slot.REGISTER.key(), "volatile",
                Slot.QUORUM.key(), "diskless",
                Slot.STORAGE.key(), "memory"))),
        ofProcesses(ABD, "atomic registers: no log, no leader, no consensus", multiPaxos()));
  }

  /** The variant of this name, which may also be the name used in the paper. */
  public static Optional<Variant> named(String name) {
    String wanted = VariantNames.wellKnown(name);
    return all().stream().filter(variant -> variant.name.equals(wanted)).findFirst();
  }

  /** Says that no variant has this name, and lists the known ones; empty if one has. */
  public static Optional<String> validationError(String name) {
    List<String> known = all().stream().map(Variant::name).toList();
    return named(name).isPresent() ? Optional.empty() : Optional.of("no variant is named '" + name
        + "'; known: " + String.join(", ", known) + SpellingHints.hint(name, known));
  }

  /** A variant that needs no passive acceptors. */
  private static Variant ofProcesses(String name, String meaning, Map<String, String> defaults) {
    return new Variant(name, meaning, defaults, Optional.empty());
  }

  private static Map<String, String> multiPaxos() {
    Map<String, String> keys = new LinkedHashMap<>();
    keys.put(Slot.REGISTER.key(), "stable");
    keys.put(Slot.CONSENSUS.key(), "fast");
    keys.put(Slot.ELECTION.key(), "omega");
    keys.put(Slot.BROADCAST.key(), "pipelined");
    keys.put(Slot.QUORUM.key(), "majority");
    keys.put(Slot.STORAGE.key(), "file");
    keys.put(Slot.TRANSPORT.key(), "netty");
    keys.put(Slot.RECONFIG.key(), "log");
    return keys;
  }

  private static Map<String, String> multiPaxosBut(Map<String, String> differences) {
    Map<String, String> variant = multiPaxos();
    variant.putAll(differences);
    return variant;
  }
}
