package io.synod.runtime.host;

import io.synod.api.model.Configuration;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Slot;
import io.synod.api.plugin.VariantNames;
import io.synod.host.directory.ResolvedVariant;
import io.synod.node.settings.NodeSettings;
import io.synod.node.variant.ComposedVariant;
import io.synod.node.variant.QuorumKeys;
import io.synod.node.variant.VariantText;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.Interpolation;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.Origin;
import io.synod.runtime.config.Variant;
import io.synod.runtime.config.VariantLookup;
import io.synod.runtime.config.VariantTarget;
import io.synod.runtime.config.text.SettingText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes down the keys of a variant. What the variant chooses counts. For a layer that it leaves
 * open, the host's key counts, and the label then shows it. Thread-safe.
 */
final class VariantKeys {
  private static final List<Slot> LAYERS = List.of(
      Slot.REGISTER, Slot.CONSENSUS, Slot.ELECTION, Slot.BROADCAST, Slot.RECONFIG, Slot.QUORUM);

  private final Catalog catalog;

  VariantKeys(Catalog catalog) {
    this.catalog = catalog;
  }

  /** The keys that the variant gives, without those of the host's journal and connections. */
  Map<String, String> chosenBy(ComposedVariant variant) {
    Map<String, String> keys = new TreeMap<>();
    variant.choices().forEach((key, choice) -> keys.put(key, SettingText.show(choice.value())));
    keys.keySet().retainAll(catalog.keys().keySet());
    keys.remove(Slot.TRANSPORT.key());
    if (isDurable(catalog.options(Slot.STORAGE).get(variant.plugin(Slot.STORAGE)))) {
      keys.remove(Slot.STORAGE.key());
    }
    return keys;
  }

  private static boolean isDurable(Plugin plugin) {
    return plugin instanceof Plugins.StoragePlugin storage && storage.durable();
  }

  /**
   * What a replica of that variant runs with this configuration.
   *
   * @param named the plugins that its keys name; those of the application wrap or replace them
   * @param written the keys of its files that were put above those of the host
   */
  ResolvedVariant of(String name, ComposedVariant variant, Map<Slot, Plugin> named,
      NodeConfig config, Set<String> written) {
    Configuration era = config.initialConfiguration();
    Map<String, String> chosen = chosenBy(variant);
    Set<String> ofQuorum = new TreeSet<>();
    Stream.of(named, config.modules()).forEach(plugins ->
        plugins.get(Slot.QUORUM).settings().forEach(setting -> ofQuorum.add(setting.key())));
    SortedMap<String, String> ofEra = new TreeMap<>();
    SortedMap<String, String> ofReplicas = new TreeMap<>();
    for (NodeConfig.Value value : config.values()) {
      String key = value.setting().key();
      if (ofQuorum.contains(key)) {
        ofEra.put(key, value.text());
      } else if (chosen.containsKey(key)) {
        // A reference may stand for a secret or a path of this host, so each host fills it itself.
        boolean refers = chosen.get(key).contains("${") && variant.choices().get(key).written()
            && (written.contains(key) || value.origin().kind() == Origin.Kind.VARIANT);
        ofReplicas.put(key, refers ? chosen.get(key) : Interpolation.escaped(value.text()));
      }
    }
    if (isDurable(config.modules().get(Slot.STORAGE))) {
      ofReplicas.remove(Slot.STORAGE.key());
    }
    String label = name;
    for (Slot slot : LAYERS) {
      String plugin = named.get(slot).name();
      boolean inEra = slot == Slot.QUORUM || slot == Slot.RECONFIG
          || slot == Slot.CONSENSUS && era.mode().isPresent() && NodeSettings.namesMode(plugin);
      ofReplicas.remove(slot.key());
      (inEra ? ofEra : ofReplicas).put(slot.key(), plugin);
      if (slot == Slot.QUORUM ? !has(variant, era.quorum())
          : !plugin.equals(VariantNames.plugin(slot, variant.plugin(slot)))) {
        label = label(label, slot, slot == Slot.QUORUM ? era.quorum() : plugin);
      }
    }
    ResolvedVariant all = new ResolvedVariant(label, era.quorum(), era.mode(), ofEra, ofReplicas);
    boolean fits = Quorums.name(era.quorum()).equals(config.modules().get(Slot.QUORUM).name());
    return fits ? all : withQuorum(all, era.quorum()); // a single copy has no choice
  }

  private boolean has(ComposedVariant variant, String quorum) {
    try {
      return VariantTarget.of(catalog, VariantLookup.variant(variant)).quorum().equals(quorum);
    } catch (IllegalArgumentException e) {
      return false; // it leaves their parameters to the host
    }
  }

  /** The same with the quorums and the mode of that era, which count whatever the keys say. */
  ResolvedVariant in(Configuration era, ResolvedVariant keys) {
    ResolvedVariant now =
        era.quorum().equals(keys.quorum()) ? keys : withQuorum(keys, era.quorum());
    if (era.mode().isEmpty() || !now.ofEra().containsKey(Slot.CONSENSUS.key())
        || era.mode().equals(now.mode())) {
      return now;
    }
    String mode = era.mode().get().label();
    SortedMap<String, String> ofEra = new TreeMap<>(now.ofEra());
    ofEra.put(Slot.CONSENSUS.key(), mode);
    return new ResolvedVariant(label(now.label(), Slot.CONSENSUS, mode), now.quorum(), era.mode(),
        ofEra, now.ofReplicas());
  }

  /** The keys for quorums such as {@code flexible:read=2}. Refuses wrong ones. */
  SortedMap<String, String> ofQuorum(String spec) {
    SortedMap<String, String> keys = new TreeMap<>();
    QuorumKeys.of(spec, catalog.options(Slot.QUORUM).values(), key -> Optional.empty())
        .forEach((key, value) -> keys.put(key, SettingText.show(value)));
    return keys;
  }

  /** The same with these quorums, written as an era names them. */
  ResolvedVariant withQuorum(ResolvedVariant variant, String spec) {
    SortedMap<String, String> ofEra = ofQuorum(spec);
    Stream.of(Slot.CONSENSUS.key(), Slot.RECONFIG.key()).filter(variant.ofEra()::containsKey)
        .forEach(key -> ofEra.put(key, variant.ofEra().get(key)));
    return new ResolvedVariant(label(variant.label(), Slot.QUORUM, spec), spec, variant.mode(),
        ofEra, variant.ofReplicas());
  }

  /** A mixture that has this part for the slot, in the place of any other. */
  private String label(String mixture, Slot slot, String part) {
    List<String> parts = new ArrayList<>(List.of(mixture.split(Pattern.quote(VariantText.AND))));
    parts.removeIf(other -> catalog.options(slot)
        .containsKey(VariantNames.plugin(slot, Quorums.name(other.strip()))));
    if (parts.isEmpty()) {
      parts.add(Variant.DEFAULT);
    }
    if (parts.size() > 1 || Variant.named(parts.get(0))
        .filter(base -> part.equals(base.defaults().get(slot.key()))).isEmpty()) {
      parts.add(part);
    }
    return String.join(VariantText.AND, parts);
  }
}
