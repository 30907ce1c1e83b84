package io.synod.testkit.simulator;

import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;

/** What the simulator must know of a variant besides its plugins. It travels in the settings. */
public final class VariantMarks {
  private static final Setting<Boolean> REGISTERS =
      Setting.flag("simulator.registers", false, "whether the base of the variant is abd");
  private static final Setting<Boolean> OWN =
      Setting.flag("simulator.own", false, "whether a user has defined the variant");

  private VariantMarks() {}

  /**
   * The settings with these marks.
   *
   * @param registers whether nodes have atomic registers instead of a log
   * @param own whether a user has defined the variant, so that no seed begins with other quorums
   */
  public static Settings marked(Settings settings, boolean registers, boolean own) {
    return settings.with(REGISTERS, registers).with(OWN, own);
  }

  /** Whether nodes have atomic registers instead of a log. */
  public static boolean keepsRegisters(Variant variant) {
    return variant.name().equals(Variants.ABD) || variant.settings().get(REGISTERS);
  }

  public static boolean isOwn(Variant variant) {
    return variant.settings().get(OWN);
  }
}
