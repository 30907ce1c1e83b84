package io.synod.runtime.config;

import io.synod.api.model.Authority;
import io.synod.api.model.ConsensusMode;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.ShippedPlugins;
import io.synod.api.plugin.Slot;
import io.synod.api.plugin.VariantNames;
import io.synod.node.settings.RegisterKind;
import io.synod.node.variant.UnknownVariantException;
import io.synod.node.variant.VariantText;
import io.synod.runtime.config.check.ConfigurationChecks;
import io.synod.runtime.config.text.SettingText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A variant as the target of {@code members variant}: what an era can say about it, and the rest.
 *
 * @param quorum the quorums as a configuration names them
 * @param mode empty if the variant's consensus has none
 * @param authority as {@link Plugins.Reconfig#authority}
 * @param ofNodes the keys of the variant that no era contains, with their values
 */
public record VariantTarget(
    Variant variant, String quorum, Optional<ConsensusMode> mode, Optional<Authority> authority,
    RegisterKind register, Map<String, String> ofNodes) {
  /** Copies the map, in the order of its keys. */
  public VariantTarget {
    ofNodes = Collections.unmodifiableMap(new TreeMap<>(ofNodes));
  }

  /**
   * The variant of that name for a node: built in, beside its file, or in a jar. Reads files.
   * Refuses a path, because the name may come from the network.
   */
  public static VariantTarget at(NodeConfig node, String name) {
    if (VariantText.mayHavePath(name)) {
      throw new IllegalArgumentException("a node takes the name of a variant, not a path: put the"
          + " file beside that of the node, and give its name without the extension");
    }
    Catalog catalog = catalog(node);
    VariantLookup lookup =
        VariantLookup.of(catalog, new ConfigurationInputs(node.file(), Map.of(), Map.of()), true);
    try {
      return of(catalog, VariantLookup.variant(lookup.compose(name, warning -> { })));
    } catch (UnknownVariantException e) {
      throw new IllegalArgumentException(e.getMessage() + lookup.hint(e.name()), e);
    }
  }

  /** With the keys of the program that runs the node. */
  private static Catalog catalog(NodeConfig node) {
    try {
      ClassLoader loader = ShippedPlugins.loaderFor(VariantTarget.class);
      Set<String> known = Catalog.discover(loader, List.of()).keys().keySet();
      return Catalog.discover(loader, node.values().stream()
          .<Setting<?>>map(NodeConfig.Value::setting)
          .filter(setting -> !known.contains(setting.key())).toList());
    } catch (InvalidConfigurationException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /** Refuses a variant whose quorums or consensus are unknown or wrong. */
  public static VariantTarget of(Catalog catalog, Variant variant) {
    Map<String, String> rest = new TreeMap<>(variant.defaults());
    Plugins.Quorum quorum = (Plugins.Quorum) plugin(catalog, variant, Slot.QUORUM);
    Settings settings = settings(quorum, rest);
    quorum.settings().forEach(setting -> rest.remove(setting.key()));
    Optional<ConsensusMode> mode =
        ((Plugins.Consensus) plugin(catalog, variant, Slot.CONSENSUS)).mode();
    List.of(RuntimeSettings.VARIANT.key(), Slot.QUORUM.key(), Slot.CONSENSUS.key(),
        Slot.RECONFIG.key(), Slot.REGISTER.key()).forEach(rest::remove);
    return new VariantTarget(variant, Quorums.spec(quorum, settings), mode,
        ((Plugins.Reconfig) plugin(catalog, variant, Slot.RECONFIG)).authority(),
        RegisterKind.of((Plugins.Register) plugin(catalog, variant, Slot.REGISTER)), rest);
  }

  /** The values that these texts give the keys of a plugin. */
  public static Settings settings(Plugin plugin, Map<String, String> texts) {
    Settings settings = Settings.DEFAULTS;
    for (Setting<?> setting : plugin.settings()) {
      String text = texts.getOrDefault(setting.key(), "");
      settings = text.isEmpty() ? settings : with(settings, setting, text);
    }
    return settings;
  }

  private static <T> Settings with(Settings settings, Setting<T> setting, String text) {
    return settings.with(setting, SettingText.parse(setting, text));
  }

  private static Plugin plugin(Catalog catalog, Variant variant, Slot slot) {
    String name = VariantNames.plugin(slot, variant.defaults().get(slot.key()));
    return Optional.ofNullable(catalog.options(slot).get(name))
        .orElseThrow(() -> new IllegalArgumentException("the variant " + variant.name() + " has "
            + slot.key() + " = " + name + ", which is not installed here"));
  }

  /** The name of the plugin that the variant chooses for a slot. */
  public String plugin(Slot slot) {
    return VariantNames.plugin(slot, variant.defaults().get(slot.key()));
  }

  /** The schemes of passive acceptors of which the variant needs one; empty if it needs none. */
  public List<String> schemes() {
    return variant.passive().map(ConfigurationChecks::schemes).orElse(List.of());
  }

  /** A name for the same plugins and quorums that needs no file. */
  public String asMixture() {
    Map<String, String> ofBase =
        Variant.named(variant.base()).map(Variant::defaults).orElse(Map.of());
    List<String> parts = new ArrayList<>(List.of(variant.base()));
    Stream.of(Slot.REGISTER, Slot.CONSENSUS, Slot.RECONFIG, Slot.ELECTION)
        .filter(slot -> !plugin(slot).equals(ofBase.get(slot.key())))
        .forEach(slot -> parts.add(plugin(slot)));
    if (!quorum.equals(ofBase.get(Slot.QUORUM.key()))) {
      parts.add(quorum);
    }
    return String.join(VariantText.AND, parts);
  }
}
