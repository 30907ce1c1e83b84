package io.synod.node.variant;

import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.plugin.VariantNames;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Translates quorums as a configuration names them, such as {@code flexible:read=3}, to keys. */
public final class QuorumKeys {
  private QuorumKeys() {}

  /**
   * {@code synod.quorum} with the plugin's name, and all keys of the plugin with values of their
   * types. A missing parameter gives the default, so that no value of a base variant is left.
   *
   * @param beside the text of a key that stands in the same file. It supplies a missing parameter
   *     and is then left out; it is refused if it contradicts one
   */
  public static Map<String, Object> of(
      String spec, Collection<Plugin> plugins, Function<String, Optional<String>> beside) {
    String plain = VariantNames.plugin(Slot.QUORUM, spec.replaceAll("\\s", ""));
    Plugins.Quorum plugin = plugin(Quorums.name(plain), plugins);
    Settings settings = Quorums.settings(plugin, plain);
    Map<String, Object> keys = new TreeMap<>();
    keys.put(Slot.QUORUM.key(), plugin.name());
    for (Setting<?> setting : plugin.settings()) {
      Object value = settings.get(setting);
      Optional<String> other = beside.apply(setting.key());
      if (other.isEmpty()) {
        keys.put(setting.key(), value);
      } else if (!value.equals(setting.defaultValue()) && !other.get().equals(value.toString())) {
        throw new IllegalArgumentException(
            plain + " contradicts " + setting.key() + " = " + other.get() + "; remove one");
      }
    }
    return keys;
  }

  private static Plugins.Quorum plugin(String name, Collection<Plugin> plugins) {
    List<Plugins.Quorum> quorums = plugins.stream().filter(Plugins.Quorum.class::isInstance)
        .map(Plugins.Quorum.class::cast).toList();
    return quorums.stream().filter(quorum -> quorum.name().equals(name)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no quorum system is named '" + name
            + "'; known: " + String.join(", ", quorums.stream().map(Plugin::name).sorted()
                .toList())));
  }
}
