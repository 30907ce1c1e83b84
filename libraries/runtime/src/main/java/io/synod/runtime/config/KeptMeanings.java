package io.synod.runtime.config;

import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.storage.StoreIdentity;
import io.synod.reconfig.master.MasterSettings;
import io.synod.runtime.config.file.EarlierReading;
import io.synod.runtime.config.text.KeyNames;
import io.synod.runtime.config.text.SafeText;
import io.synod.runtime.config.text.SettingText;
import io.synod.runtime.store.StoreOwners;
import io.synod.runtime.store.Stores;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Decides where the {@link EarlierReading} still counts: for a store, a file or a directory that
 * exists under it. A node that started with an empty store beside its old one would forget its
 * votes.
 */
final class KeptMeanings {
  private final Catalog catalog;
  private final StoreOwners owners;
  private final EarlierReading earlier;
  private final GivenValues values;
  private final BiConsumer<Setting<?>, String> warn;

  KeptMeanings(Catalog catalog, EarlierReading earlier, GivenValues values,
      BiConsumer<Setting<?>, String> warn) {
    this.catalog = catalog;
    this.owners = new StoreOwners(catalog.options(Slot.STORAGE).values().stream()
        .map(Plugins.StoragePlugin.class::cast).toList());
    this.earlier = earlier;
    this.values = values;
    this.warn = warn;
  }

  void apply() {
    Optional<StoreIdentity> owner = values.meaning(catalog.keys().get(Slot.STORAGE.key()))
        .map(catalog.options(Slot.STORAGE)::get).map(Plugins.StoragePlugin.class::cast)
        .filter(Plugins.StoragePlugin::durable).flatMap(this::keepStore);
    keepName(RuntimeSettings.NODE, owner.map(found -> found.node().name()));
    keepName(RuntimeSettings.CLUSTER, owner.map(StoreIdentity::cluster));
    if (owner.isEmpty()) {
      warnOfOtherName(RuntimeSettings.CLUSTER);
    }
    if (catalog.keys().containsKey(MasterSettings.KEY.key())) { // only its plugin declares it
      warnOfOtherName(MasterSettings.KEY);
    }
    for (Setting<?> setting : catalog.keys().values()) {
      if (setting.type() != String.class) {
        keepNumber(setting);
      } else if (KeyNames.isPath(setting.key()) && !setting.equals(RuntimeSettings.DATA)) {
        keepPath(setting);
      }
    }
  }

  /** Chooses the directory; returns the owner of its store, if this matters and is known. */
  private Optional<StoreIdentity> keepStore(Plugins.StoragePlugin storage) {
    Optional<Path> now = values.filled(RuntimeSettings.DATA).flatMap(KeptMeanings::path);
    Optional<String> old = other(RuntimeSettings.DATA);
    Optional<Path> before = old.flatMap(KeptMeanings::path)
        .filter(directory -> isThisNodes(storage, directory, now));
    if (old.isPresent() && before.isPresent()) {
      keep(RuntimeSettings.DATA, old.get(), "a store exists there");
    }
    boolean renamed =
        other(RuntimeSettings.NODE).isPresent() || other(RuntimeSettings.CLUSTER).isPresent();
    return before.or(() -> now).filter(directory -> renamed)
        .flatMap(directory -> owners.of(directory).or(() -> byOpening(storage, directory)));
  }

  private boolean isThisNodes(Plugins.StoragePlugin storage, Path before, Optional<Path> now) {
    if (!owners.hasStore(before)) {
      // Files that no storage recognizes may also be the stores of today's reading.
      return StoreOwners.mayHaveStore(storage, before) && now.filter(directory ->
          StoreOwners.mayHaveStore(storage, directory)
              || directory.toAbsolutePath().startsWith(before.toAbsolutePath().normalize()))
          .isEmpty();
    }
    // Several nodes may share a file in which ${NODE:-n1} once meant n1 for all of them.
    Optional<String> self = values.filled(RuntimeSettings.NODE);
    return self.isEmpty() || !now.flatMap(this::nodeOf).equals(self) || nodeOf(before).equals(self);
  }

  private Optional<String> nodeOf(Path directory) {
    return owners.of(directory).map(owner -> owner.node().name());
  }

  private Optional<StoreIdentity> byOpening(Plugins.StoragePlugin storage, Path directory) {
    Optional<String> cluster = earlier.text(RuntimeSettings.CLUSTER);
    Optional<String> node = earlier.text(RuntimeSettings.NODE);
    if (cluster.isEmpty() || node.isEmpty() || !StoreOwners.mayHaveStore(storage, directory)) {
      return Optional.empty();
    }
    Settings settings = values.settings((setting, reportedLater) -> { });
    try {
      return StoreOwners.byOpening(
          new Stores(storage, cluster.get(), NodeId.of(node.get()), settings), directory);
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // no id, so no release has made a store with it
    }
  }

  private void keepPath(Setting<?> setting) {
    other(setting).filter(text -> exists(text) && !text.equals(setting.defaultValue()))
        .filter(text -> values.filled(setting).filter(KeptMeanings::exists).isEmpty())
        .ifPresent(text -> keep(setting, text, "only that path exists"));
  }

  private static boolean exists(String text) {
    return path(text).filter(Files::exists).isPresent();
  }

  private void keepName(Setting<String> setting, Optional<String> stored) {
    other(setting).filter(text -> stored.equals(Optional.of(text)))
        .ifPresent(text -> keep(setting, text, "the store has this name"));
  }

  /** Without a store, nothing tells whether other nodes run under the earlier name. */
  private void warnOfOtherName(Setting<String> setting) {
    other(setting).filter(text -> values.filled(setting).isPresent()).ifPresent(text ->
        warn.accept(setting, readAs(text) + "; write that if the cluster has run with one of them,"
            + " otherwise put the value in quotes, or write a variable as ${env:NAME}"));
  }

  /** YAML has more ways to write a number, and takes 010 for 8. */
  private void keepNumber(Setting<?> setting) {
    Optional<String> old = earlier.isRetyped(setting) ? earlier.text(setting) : Optional.empty();
    Optional<Object> before = old.flatMap(text -> parsed(setting, text));
    if (old.isEmpty() || before.isEmpty()) {
      return;
    }
    Optional<Object> now = values.filled(setting).flatMap(text -> parsed(setting, text));
    if (now.isEmpty()) {
      keep(setting, old.get(), "it has no other meaning");
    } else if (!now.equals(before)) {
      warn.accept(setting, readAs(old.get()) + ", but it means " + SettingText.show(now.get()));
    }
  }

  private static Optional<Object> parsed(Setting<?> setting, String text) {
    try {
      return Optional.of(SettingText.parse(setting, text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** The earlier text, if it is not the one of today. */
  private Optional<String> other(Setting<?> setting) {
    Optional<String> now = values.meaning(setting);
    return earlier.text(setting).filter(text -> !now.equals(Optional.of(text)));
  }

  private void keep(Setting<?> setting, String text, String why) {
    String advice = !KeyNames.isPath(setting.key()) ? "write exactly that, in YAML in quotes"
        : "stop the node and move it to " + values.filled(setting).map(KeptMeanings::shown)
            .orElse("another path, which you then write here");
    warn.accept(setting, readAs(text) + ", which is still used, because " + why
        + "; to end this warning, " + advice + (earlier.hasReference(setting)
            ? ". If it belongs to another node, write each variable as ${env:NAME}" : ""));
    values.keep(setting, text);
  }

  private static String readAs(String text) {
    return "earlier releases read this as " + shown(text);
  }

  private static String shown(String text) {
    return "'" + SafeText.value(text) + "'";
  }

  private static Optional<Path> path(String text) {
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(Path.of(text));
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
  }
}
