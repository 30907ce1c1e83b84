package io.synod.commands.node;

import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Slot;
import io.synod.api.plugin.VariantNames;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Table;
import io.synod.node.variant.ComposedVariant;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.Variant;
import io.synod.runtime.config.VariantLookup;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code synod variants}: lists what a configuration can choose from. */
@Command(name = "variants", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Lists the variants, and the plugins that each slot can use.",
        "Includes the variant files in this directory and in jars."},
    footer = {"", "Example: synod variants --json"})
public final class VariantsCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Option(names = "--variant", paramLabel = "V",
      description = "shows the keys of one variant and where each comes from: "
          + OptionValues.VARIANT_HELP)
  private String one;

  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Override
  public Integer call() {
    Catalog catalog = ConfigurationLoader.catalog();
    ConfigurationLoader.warn(catalog.leftOut(), spec.commandLine().getErr());
    List<Variant> variants = one == null ? all(catalog) : List.of(OptionValues.variant(one));
    if (json) {
      new JsonLine().put("variants", variants(variants)).put("slots", slots(catalog))
          .print(spec.commandLine().getOut());
    } else if (one == null) {
      print(variants, catalog);
    } else {
      printKeys(variants.get(0), OptionValues.composedVariant(one));
    }
    return ExitCodes.DONE;
  }

  private List<Variant> all(Catalog catalog) {
    List<Variant> all = new ArrayList<>(catalog.variants());
    all.addAll(VariantLookup.here(catalog).own(
        warning -> ConfigurationLoader.warn(List.of(warning), spec.commandLine().getErr())));
    return all;
  }

  private void printKeys(Variant variant, ComposedVariant composed) {
    Table keys = new Table("key", "value", "from");
    variant.defaults().forEach((key, value) -> keys.row(key, value,
        composed.choices().containsKey(key) ? composed.choices().get(key).where()
            : composed.base()));
    keys.print(spec.commandLine().getOut());
  }

  private static List<Map<String, Object>> variants(List<Variant> all) {
    List<Map<String, Object>> variants = new ArrayList<>();
    for (Variant variant : all) {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("name", variant.name());
      fields.put("otherName", VariantNames.otherName(variant.name()));
      fields.put("meaning", variant.meaning());
      fields.put("defaults", variant.defaults());
      variants.add(fields);
    }
    return variants;
  }

  private static Map<String, Object> slots(Catalog catalog) {
    Map<String, Object> slots = new LinkedHashMap<>();
    for (Slot slot : Slot.values()) {
      List<Map<String, Object>> options = new ArrayList<>();
      for (Plugin plugin : catalog.options(slot).values()) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", plugin.name());
        fields.put("meaning", plugin.description());
        fields.put("plugin", Catalog.origin(plugin));
        options.add(fields);
      }
      slots.put(slot.key(), options);
    }
    return slots;
  }

  private void print(List<Variant> all, Catalog catalog) {
    Table variants = new Table("variant", "also called", "meaning");
    all.forEach(v ->
        variants.row(v.name(), VariantNames.otherName(v.name()), v.meaning()));
    variants.print(spec.commandLine().getOut());
    spec.commandLine().getOut().println();
    Table options = new Table("slot", "option", "meaning and plugin");
    for (Slot slot : Slot.values()) {
      catalog.options(slot).values().forEach(p ->
          options.row(slot.key(), p.name(), p.description() + "; " + Catalog.origin(p)));
    }
    options.print(spec.commandLine().getOut());
  }
}
