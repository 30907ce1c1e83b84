package io.synod.commands.node;

import io.synod.commands.application.DefaultApplication;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Table;
import io.synod.node.leader.LeaderPreference;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.Origin;
import io.synod.runtime.config.Variant;
import io.synod.runtime.host.HostChecks;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code synod check-config}: checks a configuration. */
@Command(name = "check-config", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Checks a configuration without starting anything.",
      "Prints the plugin chosen for each slot, or every error found."},
    footer = {"", "Example: synod check-config examples/cluster/n1.properties"})
public final class CheckConfigCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Parameters(paramLabel = "FILE", description = "the configuration to check")
  private Path file;

  @Option(names = "-D", paramLabel = "key=value",
      description = "overrides a key of the file; may be repeated")
  private Map<String, String> overrides = new LinkedHashMap<>();

  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Override
  public Integer call() {
    Map<String, String> modules = new LinkedHashMap<>();
    Map<String, String> origins = new LinkedHashMap<>();
    List<String> errors = List.of();
    List<String> warnings = List.of();
    try {
      NodeConfig config = ConfigurationLoader.resolve(file, overrides);
      config.modules().forEach((slot, plugin) -> modules.put(slot.key(), plugin.name()));
      config.values().stream().filter(value -> value.origin().kind() != Origin.Kind.DEFAULT)
          .forEach(value -> origins.put(value.setting().key(), value.origin().toString()));
      boolean isHost = DefaultApplication.installed().hosts().areIn(config.settings());
      warnings = Stream.concat(config.warnings().stream(),
          isHost ? HostChecks.warnings(config).stream() : skippedLeaders(config)).toList();
      ConfigurationLoader.warn(warnings, spec.commandLine().getErr());
      if (!json) {
        print(config, origins);
      }
    } catch (InvalidConfigurationException e) {
      errors = e.errors();
      errors.forEach(error -> spec.commandLine().getErr().println("synod: " + error));
    }
    if (json) {
      new JsonLine().put("valid", errors.isEmpty()).put("errors", errors)
          .put("modules", modules).put("origins", origins).put("warnings", warnings)
          .print(spec.commandLine().getOut());
    }
    return errors.isEmpty() ? ExitCodes.DONE : ExitCodes.USAGE;
  }

  /** A node says this itself, because it knows the members of later eras. */
  private static Stream<String> skippedLeaders(NodeConfig config) {
    return LeaderPreference.skipped(config.settings(), config.initialConfiguration()).stream()
        .map(name -> LeaderPreference.PREFER.key() + " names " + name + ", which is no member of"
            + " synod.members that may lead, nor the site of one; it is skipped until it is");
  }

  private void print(NodeConfig config, Map<String, String> origins) {
    Table table = new Table("slot", "module", "from", "meaning");
    config.modules().forEach((slot, plugin) ->
        table.row(slot.key(), plugin.name(), origins.get(slot.key()), plugin.description()));
    table.print(spec.commandLine().getOut());
    if (Variant.named(config.variant().name()).isEmpty()) {
      printKeysOfVariant(config);
    }
  }

  /** Also those that the node overrides. A variant has no secrets. */
  private void printKeysOfVariant(NodeConfig config) {
    Set<String> keys = new TreeSet<>(config.variant().defaults().keySet());
    config.modules().keySet().forEach(slot -> keys.remove(slot.key()));
    Table table = new Table("key of the variant", "value", "from");
    config.values().stream().filter(value -> keys.contains(value.setting().key()))
        .forEach(value -> table.row(value.setting().key(), value.text(), value.origin()));
    spec.commandLine().getOut().println();
    table.print(spec.commandLine().getOut());
  }
}
