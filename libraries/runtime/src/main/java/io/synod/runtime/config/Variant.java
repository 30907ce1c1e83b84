package io.synod.runtime.config;

import io.synod.api.plugin.VariantNames;
import io.synod.node.variant.VariantDefaults;
import io.synod.node.variant.VariantResolver;
import io.synod.runtime.config.text.SpellingHints;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A Paxos variant: a named bundle of defaults. Each of them can be overridden by its key.
 *
 * @param name as {@code synod.variant} gives it: a name, a path or a mixture
 * @param defaults texts by key; unless it is built in, {@code synod.variant} has its {@link #base}
 * @param passive the scheme of the addresses of the passive acceptors that the variant needs, if
 *     any
 */
public record Variant(
    String name, String meaning, Map<String, String> defaults, Optional<String> passive) {
  /** The variant that is used if none is configured. */
  public static final String DEFAULT = "multi-paxos";

  /** The variant that has no log; of the slots it uses quorum, storage and transport only. */
  public static final String ABD = VariantResolver.ABD;

  public Variant {
    defaults = Collections.unmodifiableMap(new LinkedHashMap<>(defaults));
  }

  /** The built-in variant that it is made from; several are joined by a plus. */
  public String base() {
    return defaults.getOrDefault(VariantResolver.KEY, name);
  }

  /** Whether its nodes keep atomic registers instead of a log: its base is {@link #ABD}. */
  public boolean keepsRegisters() {
    return base().equals(ABD);
  }

  /** All built-in variants. */
  public static List<Variant> all() {
    return VariantDefaults.all().stream()
        .map(each -> new Variant(each.name(), each.meaning(), each.texts(), each.passive()))
        .toList();
  }

  /** The built-in variant of this name, which may also be the name used in the paper. */
  public static Optional<Variant> named(String name) {
    String wanted = VariantNames.wellKnown(name);
    return all().stream().filter(variant -> variant.name.equals(wanted)).findFirst();
  }

  /** Says that no built-in variant has this name, and lists them; empty if one has. */
  public static Optional<String> validationError(String name) {
    List<String> known = all().stream().map(Variant::name).toList();
    return named(name).isPresent() ? Optional.empty() : Optional.of("no variant is named '" + name
        + "'; known: " + String.join(", ", known) + SpellingHints.hint(name, known));
  }
}
