package io.synod.commands.node;

import io.synod.api.model.NodeId;
import io.synod.api.plugin.InstalledPlugins;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.ShippedPlugins;
import io.synod.api.storage.StorageException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.host.store.HostInspector;
import io.synod.runtime.store.StoreCheck;
import io.synod.runtime.store.Stores;
import io.synod.runtime.wiring.NodeAssembly;
import io.synod.storage.file.FileStoragePlugin;
import io.synod.storage.file.JournalInspector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Reads a directory for {@code synod log}. The storages of Synod are read file by file, also behind
 * damage. Any other storage is read through its plugin, up to the first damage.
 */
final class StoreInspection {

  /** What was found; {@code damaged} counts places. */
  record Report(
      String cluster, NodeId node, long records, int snapshots, int damaged,
      Optional<String> firstDamaged, boolean tornTail) {}

  private StoreInspection() {}

  /** {@code configured} has the storage that the operator has named. */
  static Report run(Path directory, Optional<NodeConfig> configured, RecordPrinter printer)
      throws IOException {
    StoreCheck.refuseUnfinished(directory);
    List<Plugin> plugins =
        InstalledPlugins.find(ShippedPlugins.loaderFor(LogCommand.class)).usable();
    if (HostInspector.isHost(directory)) {
      boolean known = HostInspector.hasKnownFiles(directory,
          store -> identified(plugins, store).filter(StoreInspection::needsPlugin).isPresent());
      return known && configured.map(StorageCommand::stores)
          .filter(StoreInspection::needsPlugin).isEmpty()
          ? byFiles(plugins, directory, printer) : ofHost(configured, directory, printer);
    }
    Optional<Stores> other = configured.map(StorageCommand::stores)
        .filter(StoreInspection::needsPlugin)
        .or(() -> identified(plugins, directory).filter(StoreInspection::needsPlugin));
    return other.isPresent() ? throughPlugin(other.get(), directory, printer)
        : byFiles(plugins, directory, printer);
  }

  private static boolean needsPlugin(Stores stores) {
    return !(stores.plugin() instanceof FileStoragePlugin
        || stores.plugin() instanceof JournalInspector.OtherJournal);
  }

  private static Optional<Stores> identified(List<Plugin> plugins, Path directory) {
    return only(Plugins.StoragePlugin.class, plugins).stream()
        .flatMap(plugin -> plugin.identify(directory).stream()
            .map(owner -> new Stores(
                NodeAssembly.injected(plugin), owner.cluster(), owner.node(), Settings.DEFAULTS)))
        .findFirst();
  }

  private static <T> List<T> only(Class<T> kind, List<Plugin> plugins) {
    return plugins.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  private static Report throughPlugin(Stores stores, Path directory, RecordPrinter printer)
      throws IOException {
    if (!stores.plugin().durable()) {
      throw new StorageException("the storage '" + stores.plugin().name() + "' has no files");
    }
    StoreCheck.Result result = StoreCheck.run(stores, directory, (position, bytes) -> printer
        .record(new JournalInspector.Entry(position, directory, 0, bytes.remaining()), bytes));
    return report(stores, result, printer);
  }

  private static Report ofHost(Optional<NodeConfig> configured, Path directory,
      RecordPrinter printer) throws StorageException {
    NodeConfig config = configured.orElseThrow(() -> new StorageException(
        "a storage plugin has made " + directory + ": add --config with the file of the host"));
    return report(
        StorageCommand.stores(config), HostInspector.check(config, directory, printer), printer);
  }

  private static Report report(Stores stores, StoreCheck.Result result, RecordPrinter printer) {
    result.damage().ifPresent(printer::damaged);
    return new Report(stores.cluster(), stores.node(), result.records(), result.snapshots(),
        result.damage().isPresent() ? 1 : 0, result.damage(), result.tornTail());
  }

  private static Report byFiles(List<Plugin> plugins, Path directory, RecordPrinter printer)
      throws IOException {
    List<JournalInspector.OtherJournal> others = only(JournalInspector.OtherJournal.class, plugins);
    JournalInspector.Report found;
    try {
      found = HostInspector.isHost(directory) ? HostInspector.inspect(directory, others, printer)
          : JournalInspector.inspect(directory, others, printer);
    } catch (StorageException e) {
      throw !Files.isDirectory(directory) ? e : new StorageException(e.getMessage()
          + ". If a storage plugin has made this directory, add --config with the node's file", e);
    }
    return new Report(found.identity().cluster(), found.identity().node(), found.records(),
        found.snapshots(), found.damaged(), found.firstDamaged().map(LogCommand::where),
        found.tornTail());
  }
}
