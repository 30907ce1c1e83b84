package io.synod.commands.node;

import io.synod.api.plugin.Setting;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Table;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.KeyScopes;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code synod config}: lists all configuration keys. */
@Command(name = "config", sortOptions = false, mixinStandardHelpOptions = true,
    description = "Lists every configuration key with its type, default, range and meaning.",
    footer = {"", "Example: synod config --format markdown"})
public final class ConfigCommand implements Callable<Integer> {
  /** What most clusters set. Everything else has a default that seldom needs a change. */
  private static final Set<String> COMMON = Set.of(
      "synod.node", "synod.cluster", "synod.members", "synod.listen", "synod.data",
      "synod.variant", "synod.quorum", "synod.storage", "synod.replication.max-data",
      "synod.resp.listen", "synod.resp.password", "synod.admin.listen", "synod.admin.hosts",
      "synod.keys", "synod.security", "synod.users", "synod.admin.token");

  /** The output formats. */
  enum Format {
    /** A table for a terminal. */
    TABLE,
    /** A table in Markdown. */
    MARKDOWN
  }

  @Spec
  private CommandSpec spec;

  @Option(names = "--format", paramLabel = "table|markdown", defaultValue = "table",
      description = "output format (default: ${DEFAULT-VALUE})")
  private Format format;

  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Override
  public Integer call() {
    List<Map<String, Object>> keys = new ArrayList<>();
    Table common = table();
    Table advanced = table();
    Catalog catalog = ConfigurationLoader.catalog();
    for (Setting<?> setting : catalog.keys().values()) {
      String type = Catalog.typeName(setting);
      String byDefault = Catalog.defaultText(setting);
      boolean often = isCommon(setting);
      Table table = often ? common : advanced;
      if (format == Format.MARKDOWN) {
        table.row(setting.key(), type, byDefault, setting.range(), setting.meaning());
      } else {
        table.row(setting.key(), setting.meaning() + " (" + type
            + (setting.range().equals(type) ? "" : ", " + setting.range())
            + (byDefault.isEmpty() ? "" : ", default " + byDefault) + ")");
      }
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("key", setting.key());
      fields.put("type", type);
      fields.put("default", byDefault);
      fields.put("range", setting.range());
      fields.put("meaning", setting.meaning());
      fields.put("common", often);
      fields.put("scope", scope(setting, catalog));
      keys.add(fields);
    }
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      new JsonLine().put("keys", keys).print(out);
      return ExitCodes.DONE;
    }
    print("Common settings", common, out);
    out.println();
    print("Advanced settings", advanced, out);
    return ExitCodes.DONE;
  }

  /** What the key concerns, in words. */
  public static String scope(Setting<?> setting, Catalog catalog) {
    return KeyScopes.of(setting, catalog).name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** Whether most clusters set this key. */
  public static boolean isCommon(Setting<?> setting) {
    return COMMON.contains(setting.key());
  }

  /** A terminal is too narrow for five columns. */
  private Table table() {
    return format == Format.MARKDOWN ? new Table("key", "type", "default", "range", "meaning")
        : new Table("key", "meaning");
  }

  private void print(String heading, Table table, PrintWriter out) {
    if (format == Format.MARKDOWN) {
      out.println("## " + heading);
      out.println();
      table.printMarkdown(out);
    } else {
      out.println(heading);
      out.println();
      table.print(out);
    }
  }
}
