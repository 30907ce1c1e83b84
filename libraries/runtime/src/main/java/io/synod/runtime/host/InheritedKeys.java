package io.synod.runtime.host;

import io.synod.api.format.Feature;
import io.synod.api.plugin.KeyScope;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.ResolvedVariant;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.limits.SkippedCommand;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.KeyScopes;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.Origin;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.config.Variant;
import io.synod.runtime.node.HostedNode;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which keys of a host reach its groups. Immutable. */
final class InheritedKeys {
  /** The master needs this much for its orders, and for a page of the directory. */
  private static final long MASTER_BYTES = 1L << 20;
  /** The host itself reads these. */
  private static final List<Setting<?>> OF_THE_HOST =
      List.of(RuntimeSettings.MEMBERS, RuntimeSettings.VARIANT, ReplicationSettings.SKIP);

  private final NodeConfig host;

  InheritedKeys(NodeConfig host) {
    this.host = host;
  }

  private Stream<NodeConfig.Value> given() {
    return host.values().stream()
        .filter(value -> value.origin().kind().compareTo(Origin.Kind.VARIANT) > 0);
  }

  private Stream<Setting<?>> ofOneLog(Collection<Plugin> plugins) {
    return given().<Setting<?>>map(NodeConfig.Value::setting)
        .filter(setting -> KeyScopes.of(setting, plugins) == KeyScope.ONE_LOG);
  }

  /** The defaults that take the place of the host's values in a group with these plugins. */
  Map<String, String> withheld(Collection<Plugin> plugins) {
    return ofOneLog(plugins).collect(Collectors.toMap(Setting::key, Catalog::defaultText));
  }

  /** One sentence for each key of the host that has no effect. */
  List<String> warnings() {
    return ofOneLog(host.modules().values()).filter(setting -> !OF_THE_HOST.contains(setting))
        .map(setting -> setting.key() + " has no effect: it concerns one particular log, so the"
            + " groups of a host do not inherit it. Remove the key").toList();
  }

  /** The keys in which no variant overrules the host. One without a disk keeps its storage. */
  Set<String> ofTheProcess(Catalog catalog) {
    return given().filter(value -> KeyScopes.of(value.setting(), catalog) == KeyScope.PROCESS)
        .map(value -> value.setting().key()).filter(key -> !key.equals(Slot.STORAGE.key()))
        .collect(Collectors.toSet());
  }

  /** One sentence for each key that this variant overrules. {@code named} is of the host's keys. */
  List<String> ignoredBy(ResolvedVariant variant, Map<Slot, Plugin> named) {
    Map<String, String> own = new TreeMap<>();
    given().filter(value -> KeyScopes.of(value.setting(), named.values()) == KeyScope.EACH_LOG)
        .forEach(value -> own.put(value.setting().key(), value.text()));
    named.forEach((slot, plugin) -> own.replace(slot.key(), plugin.name()));
    return variant.keys().entrySet().stream()
        .filter(key -> !own.getOrDefault(key.getKey(), key.getValue()).equals(key.getValue()))
        .map(key -> key.getKey() + " = " + own.get(key.getKey()) + " has no effect on groups of "
            + variant.label() + ", for which the placement service stores " + key.getValue()
            + ". Remove the key, or change the groups with 'synod groups change --variant'")
        .toList();
  }

  /** For a variant that is only a name, and so is resolved beneath the keys of the host. */
  void requireUnchanged(Variant variant) {
    Map<String, String> usual = host.variant().defaults();
    for (Slot slot : List.of(Slot.QUORUM, Slot.RECONFIG)) {
      String own = variant.defaults().getOrDefault(slot.key(), usual.get(slot.key()));
      String chosen = host.modules().get(slot).name();
      if (!own.equals(usual.get(slot.key())) && !Quorums.name(own).equals(chosen)
          && given().anyMatch(value -> value.setting().key().equals(slot.key()))) {
        throw new IllegalArgumentException(variant.name() + " needs " + slot.key() + " = " + own
            + ", but this host sets it to " + chosen + ", which counts for all groups. "
            + Feature.STORED_VARIANTS.refusal("A group with its own value")
            + ". Or remove the key everywhere");
      }
    }
  }

  /** The settings of one replica. Nearly all replicas of a shape share the same object. */
  Settings of(GroupEntry group, Settings shared) {
    String skipped = SkippedCommand.positionsIn(host.settings(), HostedNode.skipName(group));
    Settings own = skipped.isEmpty() ? shared : shared.with(ReplicationSettings.SKIP, skipped);
    return group.isMaster() ? ofMaster(own) : own;
  }

  /**
   * Limits that are meant for the application must not keep the master from working. It has no
   * logical state, so a comparison of states could only warn; its results are still compared.
   */
  private Settings ofMaster(Settings inherited) {
    Settings settings = inherited.with(ReplicationSettings.VERIFY_EVERY, Duration.ZERO);
    for (Setting<Long> limit
        : List.of(ReplicationSettings.MAX_COMMAND, ReplicationSettings.MAX_RESULT)) {
      if (given().anyMatch(value -> value.setting().equals(limit))) {
        settings = settings.with(limit, Math.max(MASTER_BYTES, settings.get(limit)));
      }
    }
    return settings;
  }
}
