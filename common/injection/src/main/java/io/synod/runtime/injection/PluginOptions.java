package io.synod.runtime.injection;

import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Slot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The plugins that there are without the application. */
public final class PluginOptions {
  private final Map<Slot, Plugin> configured;
  private final List<Plugin> inUse;
  private final Supplier<? extends Collection<Plugin>> installed;
  private List<Plugin> all;

  /**
   * @param configured the plugin that the configuration names; a slot with an unknown name is
   *     missing
   * @param others also in use: quorums and passive acceptors that a later era may name
   * @param installed finds the plugins on the class path; called only if a binding needs them
   */
  public PluginOptions(
      Map<Slot, Plugin> configured, Collection<Plugin> others,
      Supplier<? extends Collection<Plugin>> installed) {
    this.configured = Map.copyOf(configured);
    this.inUse = new ArrayList<>(configured.values());
    this.inUse.addAll(others);
    this.installed = installed;
  }

  Optional<Plugin> configured(Slot slot) {
    return Optional.ofNullable(configured.get(slot));
  }

  List<Plugin> inUse() {
    return inUse;
  }

  /** First those in use, then those that another configuration could choose. */
  List<Plugin> all() {
    if (all == null) {
      all = new ArrayList<>(inUse);
      all.addAll(installed.get());
    }
    return all;
  }

  Optional<Plugin> named(Slot slot, String name) {
    return all().stream()
        .filter(plugin -> plugin.slot() == slot && plugin.name().equals(name)).findFirst();
  }
}
