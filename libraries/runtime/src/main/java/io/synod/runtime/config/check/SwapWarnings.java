package io.synod.runtime.config.check;

import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.security.SecuritySettings;
import java.util.ArrayList;
import java.util.List;

/** The warnings about settings that a node should have only for the time of a change. */
public final class SwapWarnings {

  private SwapWarnings() {}

  /** One text for each change that is not finished, without a final full stop. */
  public static List<String> of(Settings settings) {
    List<String> warnings = new ArrayList<>();
    SecuritySettings.warning(settings).ifPresent(warnings::add);
    String second = settings.get(RuntimeSettings.SECOND_TRANSPORT);
    if (!second.isEmpty()) {
      warnings.add(RuntimeSettings.SECOND_TRANSPORT.key() + " = " + second + ": this node uses two"
          + " transports. Remove the key when all nodes have the new one as "
          + Slot.TRANSPORT.key() + " (docs/swaps.md)");
    }
    return warnings;
  }
}
