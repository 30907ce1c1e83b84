package io.synod.node.variant;

import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Slot;
import io.synod.api.plugin.VariantNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Resolves the name of a variant. The name has one or more parts, joined by a plus. Each is a
 * built-in variant, a file, or a plugin; quorums may have parameters. Variants must not contradict
 * each other. A plugin replaces what they choose, and so do the keys of a file for its base.
 */
public final class VariantResolver {
  /** The key that names a variant, and in the file of a variant its base. */
  public static final String KEY = "synod.variant";

  /** The variant that has no log, and so mixes with no other. */
  public static final String ABD = "abd";

  private static final String PASSIVE = Slot.PASSIVE.key();
  private static final String QUORUM = Slot.QUORUM.key();
  /** All acceptors are nodes. */
  private static final String NONE = "none";
  private static final int MAX_LENGTH = 4096;
  private static final int MAX_FILES = 32;

  private final List<VariantDefaults> builtIn;
  private final List<Plugin> plugins;
  private final VariantFiles files;

  /** The first of {@code builtIn} is the base if a name or a file has none. */
  public VariantResolver(List<VariantDefaults> builtIn, List<Plugin> plugins, VariantFiles files) {
    this.builtIn = List.copyOf(builtIn);
    this.plugins = List.copyOf(plugins);
    this.files = files;
  }

  /** Refuses unknown names, wrong files and contradictions with an IllegalArgumentException. */
  public ComposedVariant resolve(String name) {
    Resolution resolution = new Resolution();
    List<String> parts = resolution.parts(name);
    SortedMap<String, Choice> choices = resolution.mixture(parts);
    List<VariantDefaults> bases =
        resolution.bases.isEmpty() ? builtIn.subList(0, 1) : resolution.bases;
    if (bases.size() > 1 && bases.stream().anyMatch(base -> base.name().equals(ABD))) {
      throw new IllegalArgumentException(
          name + ": " + ABD + " has no log, and cannot be mixed with another variant");
    }
    Optional<String> passive = Optional.ofNullable(choices.remove(PASSIVE))
        .map(choice -> choice.value().toString()).filter(scheme -> !scheme.equals(NONE));
    return new ComposedVariant(
        String.join(VariantText.AND, parts), bases, resolution.read, choices, passive);
  }

  private Optional<VariantDefaults> builtIn(String name) {
    return builtIn.stream().filter(known -> known.name().equals(name)).findFirst();
  }

  private List<Plugin> plugins(String name) {
    return plugins.stream().filter(plugin -> plugin.slot().isChosen()
        && plugin.name().equals(VariantNames.plugin(plugin.slot(), name))).toList();
  }

  private SortedMap<String, Choice> ofPlugin(String part) {
    SortedMap<String, Choice> choices = new TreeMap<>();
    if (VariantText.hasParameters(part)) {
      QuorumKeys.of(part, plugins, key -> Optional.empty())
          .forEach((key, value) -> choices.put(key, new Choice(value, part, false)));
      return choices;
    }
    plugins(part).forEach(plugin ->
        choices.put(plugin.slot().key(), new Choice(plugin.name(), part, false)));
    if (choices.size() > 1) {
      throw new IllegalArgumentException("'" + part + "' is a plugin for each of "
          + choices.keySet() + ": choose it with one of these keys");
    }
    return choices;
  }

  /** The keys of a file, with one spelling for plugins and quorums. */
  private SortedMap<String, Choice> normal(Map<String, Choice> written) {
    SortedMap<String, Choice> choices = new TreeMap<>(written);
    for (Slot slot : Slot.values()) {
      choices.computeIfPresent(slot.key(), (key, choice) ->
          new Choice(VariantNames.plugin(slot, choice.value().toString()), choice.where(), true));
    }
    Choice quorum = choices.get(QUORUM);
    if (quorum != null && quorum.value().toString().contains(":")) {
      try {
        QuorumKeys.of(quorum.value().toString(), plugins,
                key -> Optional.ofNullable(written.get(key)).map(other -> other.value().toString()))
            .forEach((key, value) ->
                choices.put(key, new Choice(value, quorum.where(), key.equals(QUORUM))));
      } catch (IllegalArgumentException e) {
        throw at(quorum, QUORUM, e);
      }
    }
    return choices;
  }

  private static IllegalArgumentException at(Choice choice, String key, RuntimeException cause) {
    return new IllegalArgumentException(
        choice.where() + ": " + key + ": " + cause.getMessage(), cause);
  }

  /** The choices of parts that have equal rights. */
  private static final class Mixture {
    private final SortedMap<String, Choice> choices = new TreeMap<>();
    private final Map<String, String> chosenBy = new TreeMap<>();

    void add(String part, Map<String, Choice> more) {
      more.forEach((key, choice) -> {
        Choice other = choices.putIfAbsent(key, choice);
        String by = chosenBy.putIfAbsent(key, part);
        if (other != null && !other.agreesWith(choice)) {
          throw new IllegalArgumentException(by + " and " + part + " contradict each other: "
              + key + " = " + other.value() + " and " + key + " = " + choice.value());
        }
      });
    }
  }

  /** One call of {@link #resolve}. */
  private final class Resolution {
    private final List<VariantDefaults> bases = new ArrayList<>();
    private final List<String> read = new ArrayList<>();
    /** The files that wait for their base, the innermost one last. */
    private final List<String> open = new ArrayList<>();

    List<String> parts(String name) {
      if (name.length() > MAX_LENGTH) {
        throw new IllegalArgumentException(
            "the name of a variant has at most " + MAX_LENGTH + " characters");
      }
      return VariantText.parts(name, this::isKnown).stream().map(VariantNames::wellKnown).toList();
    }

    private boolean isKnown(String part) {
      return builtIn(VariantNames.wellKnown(part)).isPresent() || !plugins(part).isEmpty()
          || find(part).isPresent();
    }

    private Optional<String> find(String part) {
      return part.isEmpty() ? Optional.empty() : files.find(part, namedIn());
    }

    private Optional<String> namedIn() {
      return open.isEmpty() ? Optional.empty() : Optional.of(open.get(open.size() - 1));
    }

    SortedMap<String, Choice> mixture(List<String> parts) {
      Mixture variants = new Mixture();
      Mixture replacements = new Mixture();
      for (int i = 0; i < parts.size(); i++) {
        String part = parts.get(i);
        Optional<VariantDefaults> known = builtIn(part);
        boolean plugin = VariantText.hasParameters(part) || !plugins(part).isEmpty();
        // A file may have the name of the plugin that it chooses: there only the first part is it.
        Optional<String> file = known.isPresent() || VariantText.hasParameters(part)
            || plugin && i > 0 ? Optional.empty() : find(part);
        if (known.isPresent()) {
          variants.add(part, ofBuiltIn(known.get()));
        } else if (file.isPresent()) {
          variants.add(part, ofFile(file.get()));
        } else if (plugin) {
          replacements.add(part, ofPlugin(part));
        } else {
          throw unknown(part);
        }
      }
      variants.choices.putAll(replacements.choices);
      return variants.choices;
    }

    private IllegalArgumentException unknown(String part) {
      if (part.isEmpty()) {
        return new IllegalArgumentException("a name is missing: expected a variant, such as "
            + builtIn.get(0).name() + ", or a mixture, such as paxos+lease");
      }
      String searched = files.searched(part, namedIn());
      return VariantText.isPath(part) ? new IllegalArgumentException(searched)
          : new UnknownVariantException("no variant is named '" + part + "'; known: "
              + String.join(", ", builtIn.stream().map(VariantDefaults::name).toList()) + "; "
              + searched, part, searched);
    }

    private SortedMap<String, Choice> ofBuiltIn(VariantDefaults known) {
      if (!bases.contains(known)) {
        bases.add(known);
      }
      SortedMap<String, Choice> choices = new TreeMap<>();
      known.choices()
          .forEach((key, value) -> choices.put(key, new Choice(value, known.name(), false)));
      // The quorums of a variant are meant for its own kind of acceptors.
      known.passive().or(() -> Optional.of(NONE).filter(none -> choices.containsKey(QUORUM)))
          .ifPresent(scheme -> choices.put(PASSIVE, new Choice(scheme, known.name(), false)));
      return choices;
    }

    private SortedMap<String, Choice> ofFile(String location) {
      if (open.contains(location)) {
        throw new IllegalArgumentException("a variant cannot be its own base: "
            + String.join(" -> ", open.subList(open.indexOf(location), open.size())) + " -> "
            + location);
      }
      if (read.size() == MAX_FILES) {
        throw new IllegalArgumentException("a variant has at most " + MAX_FILES + " files");
      }
      read.add(location);
      SortedMap<String, Choice> own = normal(files.read(location));
      Choice base = own.remove(KEY);
      SortedMap<String, Choice> choices = new TreeMap<>();
      if (base != null) {
        open.add(location);
        try {
          choices.putAll(mixture(parts(base.value().toString())));
        } catch (IllegalArgumentException e) {
          throw at(base, KEY, e);
        } finally {
          open.remove(location);
        }
      }
      choices.putAll(own);
      return choices;
    }
  }
}
