package io.synod.commands.node;

import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.IoErrors;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Table;
import io.synod.files.OsDisk;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.host.store.HostInspector;
import io.synod.runtime.host.store.HostLayout;
import io.synod.runtime.store.NodeLayout;
import io.synod.runtime.store.StoreContent;
import io.synod.runtime.store.StoreConversion;
import io.synod.runtime.store.StoreLayout;
import io.synod.runtime.store.StoreOwners;
import io.synod.runtime.store.Stores;
import io.synod.runtime.wiring.NodeAssembly;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code synod storage convert}: gives the store of a stopped node to another storage. */
@Command(name = "storage", sortOptions = false, mixinStandardHelpOptions = true,
    description = "Converts the files of a stopped node or host to another storage.",
    footer = {"", "Example: synod storage convert --config n1.properties --to rocksdb"})
public final class StorageCommand implements Callable<Integer> {

  @Spec
  private CommandSpec spec;

  @Override
  public Integer call() {
    throw CommandFailedException.usage(
        "storage needs the subcommand convert; see synod storage --help");
  }

  @Command(name = "convert", sortOptions = false, mixinStandardHelpOptions = true,
      description = {"Converts the directory of a stopped node or host in place, with its votes.",
          "Needs free space for a second copy. If it is interrupted, run it again."},
      footer = {"", "Example: synod storage convert --config n1.properties --to rocksdb"})
  int convert(
      @Option(names = "--config", required = true, paramLabel = "FILE",
          description = "the node's configuration file") Path file,
      @Option(names = "--to", required = true, paramLabel = "STORAGE",
          description = "the new storage") String to,
      @Option(names = "--from", paramLabel = "STORAGE",
          description = "the present storage; default: synod.storage of the file") String from,
      @Option(names = "-D", paramLabel = "key=value",
          description = "overrides a key of the file; may be repeated")
          Map<String, String> overrides,
      @Option(names = "--json", description = "prints one JSON object as the last line")
          boolean json) {
    Map<String, String> keys = new LinkedHashMap<>(overrides == null ? Map.of() : overrides);
    NodeConfig source = with(file, keys, "--from", from);
    NodeConfig target = with(file, keys, "--to", to);
    // The owner may follow from the present store, which the new storage cannot read.
    Stores converted =
        new Stores(stores(target).plugin(), source.cluster(), source.node(), target.settings());
    ConfigurationLoader.warn(source.warnings(), spec.commandLine().getErr());
    StoreConversion.Result result;
    try {
      StoreLayout layout =
          HostInspector.isHost(source.data()) ? new HostLayout(source) : new NodeLayout();
      refuseToMove(file, source, layout);
      result =
          new StoreConversion(layout, stores(source), converted, source.data(), new OsDisk()).run();
    } catch (IOException e) {
      boolean same = from == null && stores(source).plugin().name().equals(to);
      throw CommandFailedException.failed(IoErrors.withFile(e)
          + (same ? ". If the file names the new storage already, add --from" : ""), e);
    }
    result.replaced().ifPresent(kept -> ConfigurationLoader.warn(List.of(kept + " has all that was"
        + " in the directory before, because the former storage does not name its files. Take out"
        + " what is yours, and delete the rest"), spec.commandLine().getErr()));
    print(result, source, to, json);
    return ExitCodes.DONE;
  }

  /** A storage may claim everything in its directory. */
  private static void refuseToMove(Path file, NodeConfig config, StoreLayout layout)
      throws IOException {
    Plugins.StoragePlugin storage = stores(config).plugin();
    if (!storage.durable() || !Files.isDirectory(config.data())) {
      return;
    }
    Path inside = config.data().toRealPath().relativize(file.toRealPath());
    if (!inside.startsWith("..")
        && StoreOwners.mayBelongTo(layout.ownFiles(storage), inside.getName(0).toString())) {
      throw CommandFailedException.usage(file + " lies in the directory of the store, and would be"
          + " taken for a file of '" + storage.name() + "': move it and other files away");
    }
  }

  private static NodeConfig with(
      Path file, Map<String, String> overrides, String option, String storage) {
    Map<String, String> keys = new LinkedHashMap<>(overrides);
    if (storage != null) {
      OptionValues.checkPlugin(option, Slot.STORAGE, storage);
      keys.put(Slot.STORAGE.key(), storage);
    }
    return offline(file, keys);
  }

  /** The configuration for a command that uses only the store. */
  static NodeConfig offline(Path file, Map<String, String> overrides) {
    try {
      return ConfigurationLoader.withoutKeys(file, overrides);
    } catch (InvalidConfigurationException e) {
      throw CommandFailedException.usage(e.getMessage(), e);
    }
  }

  static Stores stores(NodeConfig config) {
    Plugins.StoragePlugin plugin = config.module(Slot.STORAGE, Plugins.StoragePlugin.class);
    return new Stores(
        NodeAssembly.injected(plugin), config.cluster(), config.node(), config.settings());
  }

  private void print(StoreConversion.Result result, NodeConfig config, String to, boolean json) {
    PrintWriter out = spec.commandLine().getOut();
    StoreContent content = result.content();
    Long snapshot = content.snapshot().map(info -> info.last().number()).orElse(null);
    if (json) {
      new JsonLine().put("converted", result.converted()).put("storage", to)
          .put("node", config.node().name())
          .put("incarnation", content.identity().incarnation().toString())
          .put("records", content.records()).put("snapshot", snapshot).print(out);
      return;
    }
    new Table("node", "store", "storage", "records", "snapshot as of")
        .row(config.node(), content.identity().incarnation(), to, content.records(), snapshot)
        .print(out);
    out.println(config.data() + (result.converted() ? " is converted" : " has this storage already")
        + ". Start the node with " + Slot.STORAGE.key() + " = " + to + ".");
    out.flush();
  }
}
