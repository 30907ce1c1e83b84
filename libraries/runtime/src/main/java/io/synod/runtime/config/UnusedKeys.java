package io.synod.runtime.config;

import io.synod.abd.AbdSettings;
import io.synod.api.model.Configuration;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.node.leader.LeaderPreference;
import io.synod.reconfig.master.MasterSettings;
import io.synod.runtime.injection.PluginInjector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the keys that belong only to plugins or features which a configuration does not use. */
final class UnusedKeys {
  private final Catalog catalog;
  private final Variant variant;
  private final Map<Slot, Plugin> modules;
  private final Settings settings;
  private final List<Setting<?>> used = new ArrayList<>();

  UnusedKeys(
      Catalog catalog, Variant variant, Map<Slot, Plugin> modules, Settings settings,
      Configuration initial) {
    this.catalog = catalog;
    this.variant = variant;
    this.modules = modules;
    this.settings = settings;
    modules.values().forEach(plugin -> used.addAll(plugin.settings()));
    boolean mayBeAdded = !settings.get(RuntimeSettings.PASSIVE_ALLOWED).isEmpty();
    catalog.options(Slot.PASSIVE).forEach((scheme, plugin) -> {
      if (mayBeAdded || initial.passive().stream()
          .anyMatch(member -> scheme.equals(member.acceptor().getScheme()))) {
        used.addAll(plugin.settings());
      }
    });
    if (!settings.get(MasterSettings.SERVERS).isEmpty()) {
      used.addAll(MasterSettings.all());
    }
  }

  /** Why this key has no effect; empty if it may have one. */
  Optional<String> reason(String key) {
    if (has(AbdSettings.all(), key) && !variant.keepsRegisters()) {
      return Optional.of("it belongs to the variant " + Variant.ABD + ", but "
          + RuntimeSettings.VARIANT.key() + " = " + variant.name());
    }
    if (has(LeaderPreference.all(), key)) {
      boolean cleared = key.equals(LeaderPreference.PREFER.key())
          && settings.get(LeaderPreference.PREFER).isBlank();
      return cleared ? Optional.empty() : withoutPreference();
    }
    List<Plugin> owners =
        catalog.plugins().stream().filter(plugin -> has(plugin.settings(), key)).toList();
    if (catalog.isAlwaysRead(key) || has(used, key) || owners.isEmpty()
        || owners.stream().anyMatch(this::isWrapped)) {
      return Optional.empty();
    }
    Slot slot = owners.get(0).slot();
    String names = owners.stream().filter(plugin -> plugin.slot() == slot).map(Plugin::name)
        .collect(Collectors.joining(" or "));
    return Optional.of(slot.isChosen()
        ? "it belongs to " + slot.key() + " = " + names + ", but " + modules.get(slot).name()
            + " is chosen"
        : "it belongs to passive acceptors of the kind " + names + ", but neither "
            + RuntimeSettings.MEMBERS.key() + " nor " + RuntimeSettings.PASSIVE_ALLOWED.key()
            + " has one");
  }

  private Optional<String> withoutPreference() {
    if (variant.keepsRegisters()) {
      return Optional.of(RuntimeSettings.VARIANT.key() + " = " + variant.name() + " has no leader");
    } else if (modules.get(Slot.ELECTION) instanceof Plugins.Election election
        && election.fixedLeader(settings).isPresent()) {
      return Optional.of("with " + Slot.ELECTION.key() + " = " + election.name() + " only "
          + election.fixedLeader(settings).orElseThrow() + " leads; choose another election");
    }
    return LeaderPreference.names(settings).isEmpty()
        ? Optional.of(LeaderPreference.PREFER.key() + " names no member") : Optional.empty();
  }

  /** A plugin that another one has injected by its name reads its keys, too. */
  private boolean isWrapped(Plugin owner) {
    return modules.values().stream().flatMap(TwoTransportsPlugin::parts)
        .anyMatch(chosen -> PluginInjector.asksFor(chosen, owner));
  }

  private static boolean has(List<Setting<?>> settings, String key) {
    return settings.stream().anyMatch(setting -> setting.key().equals(key));
  }
}
