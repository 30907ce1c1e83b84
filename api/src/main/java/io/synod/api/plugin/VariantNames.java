package io.synod.api.plugin;

import java.util.Map;

/**
 * The names of variants. Some have a well-known name and another one, for example from the paper;
 * both are accepted everywhere.
 */
public final class VariantNames {
  private static final Map<String, String> WELL_KNOWN = Map.of(
      "fall", "multi-paxos",
      "classic", "paxos",
      "cheap", "cheap-paxos",
      "vertical", "vertical-paxos",
      "summer", "disk-paxos",
      "cas", "sql",
      "leased", "shared-storage",
      "winter", "diskless",
      "spring", "unstable-processes");

  private VariantNames() {}

  /** The well-known name for a name of either kind. */
  public static String wellKnown(String name) {
    return WELL_KNOWN.getOrDefault(name, name);
  }

  /**
   * The name of a plugin for {@code slot}. Some quorums and elections have a second name, which
   * comes from a paper.
   *
   * @param name may be followed by parameters
   */
  public static String plugin(Slot slot, String name) {
    return switch (slot) {
      case QUORUM -> name.replaceFirst("^winter\\b", "diskless");
      case ELECTION -> switch (name) {
        case "spring" -> "unstable-processes";
        case "sloppy" -> "round-trip";
        default -> name;
      };
      default -> name;
    };
  }

  /** The other name of a variant; empty if it has only one. */
  public static String otherName(String wellKnown) {
    return WELL_KNOWN.entrySet().stream().filter(names -> names.getValue().equals(wellKnown))
        .map(Map.Entry::getKey).findFirst().orElse("");
  }
}
