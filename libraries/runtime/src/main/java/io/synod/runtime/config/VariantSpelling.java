package io.synod.runtime.config;

import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.VariantNames;
import io.synod.node.variant.VariantText;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Allows capitals in the names of built-in variants and of plugins. Names of files, and parameters
 * of quorums, stay as they are written.
 *
 * @param isFile whether a variant file has this name
 */
record VariantSpelling(Catalog catalog, Predicate<String> isFile) {
  /** The variant or mixture with the names that the catalog has. */
  String usual(String variant) {
    return Stream.of(variant.split(Pattern.quote(VariantText.AND), -1)).map(this::part)
        .collect(Collectors.joining(VariantText.AND));
  }

  private String part(String part) {
    String name = Quorums.name(part).strip();
    String lower = name.toLowerCase(Locale.ROOT);
    List<String> plugins = catalog.plugins().stream().filter(plugin -> plugin.slot().isChosen()
        && plugin.name().equalsIgnoreCase(VariantNames.plugin(plugin.slot(), lower)))
        .map(Plugin::name).toList();
    if (name.equals(lower) || plugins.contains(name)) {
      return part;
    }
    String rest = part.strip().substring(name.length());
    if (Variant.named(lower).isPresent()) {
      return lower + rest;
    }
    return plugins.isEmpty() || isFile.test(part.strip()) ? part : plugins.get(0) + rest;
  }
}
