package io.synod.node.variant;

import io.synod.api.plugin.Slot;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A variant with all that its files, their bases and the parts of its name choose.
 *
 * @param name resolves to the same variant again
 * @param bases the built-in variants that it is made of; at least one
 * @param files the locations of its files, each before those of its bases
 * @param choices by key, in addition to {@link VariantDefaults#COMMON}
 * @param passive the scheme of the passive acceptors that it needs, if any
 */
public record ComposedVariant(
    String name, List<VariantDefaults> bases, List<String> files,
    SortedMap<String, Choice> choices, Optional<String> passive) {
  /** Copies the collections. */
  public ComposedVariant {
    bases = List.copyOf(bases);
    files = List.copyOf(files);
    choices = Collections.unmodifiableSortedMap(new TreeMap<>(choices));
  }

  /** The name of the plugin for a slot that a key chooses. */
  public String plugin(Slot slot) {
    Choice choice = choices.get(slot.key());
    return choice == null ? VariantDefaults.COMMON.get(slot) : choice.value().toString();
  }

  /** The names of the bases, as a mixture. */
  public String base() {
    return String.join(VariantText.AND, bases.stream().map(VariantDefaults::name).toList());
  }
}
