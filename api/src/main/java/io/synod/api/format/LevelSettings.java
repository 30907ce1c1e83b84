package io.synod.api.format;

import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import java.util.List;

/** Says how far the level of a cluster may rise without an operator. */
public final class LevelSettings {
  public static final String AUTO = "auto";
  public static final String MANUAL = "manual";

  /** The releases up to this level raise it by themselves, and scripts rely on that. */
  public static final int AUTOMATIC_BY_DEFAULT = 4;
  public static final String DEFAULT = "auto-up-to-" + AUTOMATIC_BY_DEFAULT;

  public static final Setting<String> FINALIZE = Setting.choice(
      "synod.upgrade.finalize", DEFAULT, List.of(DEFAULT, AUTO, MANUAL),
      "when the level of the cluster rises, after which you can no longer roll back; auto: as"
          + " soon as all members can run it; manual: with 'synod upgrade finalize'; the most"
          + " cautious member counts");

  /** Only tests and the simulator set this, at all nodes alike; a configuration file cannot. */
  public static final Setting<Integer> FIRST_LEVEL = Setting.integer("simulator.first-level",
      Feature.HIGHEST_LEVEL, 1, Feature.HIGHEST_LEVEL, "the level of a new cluster");

  private LevelSettings() {}

  /** The highest level to which a member with these settings lets its cluster rise by itself. */
  public static int allowedLevel(Settings settings) {
    return switch (settings.get(FINALIZE)) {
      case AUTO -> Feature.HIGHEST_LEVEL;
      case MANUAL -> 0;
      default -> AUTOMATIC_BY_DEFAULT;
    };
  }
}
