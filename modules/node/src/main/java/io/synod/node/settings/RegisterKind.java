package io.synod.node.settings;

import io.synod.api.plugin.Plugins;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A register as a store records it, or a peer tells it. Earlier releases compare the name and
 * ignore other keys, so the kind has a key of its own.
 *
 * @param kind as {@link Plugins.Register#acceptorKind}
 */
public record RegisterKind(String name, String kind) {
  static final String KEY = "acceptor";

  public static RegisterKind of(Plugins.Register plugin) {
    return new RegisterKind(plugin.name(), plugin.acceptorKind());
  }

  /** Reads what {@link #values} has given; empty if these name no register. */
  static Optional<RegisterKind> in(Map<String, String> values) {
    return Optional.ofNullable(values.get(NodeSettings.REGISTER))
        .map(name -> new RegisterKind(name, values.getOrDefault(KEY, name)));
  }

  /** The kind comes first, so that no crash leaves a store with the name alone. */
  public SortedMap<String, String> values() {
    SortedMap<String, String> values = new TreeMap<>();
    values.put(NodeSettings.REGISTER, name);
    if (isDeclared()) {
      values.put(KEY, kind);
    }
    return values;
  }

  /**
   * Whether the two can use one store, and run in one cluster. Where a release or a version of the
   * plugin has declared no kind, the name must suffice.
   */
  public boolean fits(RegisterKind other) {
    return kind.equals(other.kind)
        || name.equals(other.name) && !(isDeclared() && other.isDeclared());
  }

  boolean isDeclared() {
    return !kind.equals(name);
  }

  @Override
  public String toString() {
    return isDeclared() ? name + " (acceptor " + kind + ")" : name;
  }
}
