package io.synod.runtime.config;

import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Slot;
import io.synod.node.variant.ComposedVariant;
import io.synod.node.variant.VariantDefaults;
import io.synod.node.variant.VariantFiles;
import io.synod.node.variant.VariantResolver;
import io.synod.runtime.config.text.SettingText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds variants by name or path: built-in ones, mixtures, and files. For one thread. */
public final class VariantLookup {
  private static final Path HERE = Path.of("");

  private final Catalog catalog;
  private final VariantFileReader files;

  /** Lets the simulator read the files of variants. */
  public static final class ForSimulator implements VariantFiles.Provider {
    /** For the service loader. */
    public ForSimulator() {}

    @Override
    public VariantFiles open(List<Plugin> plugins) {
      try {
        return here(Catalog.of(plugins, List.of())).files;
      } catch (InvalidConfigurationException e) {
        throw new IllegalArgumentException(e.getMessage(), e);
      }
    }
  }

  private VariantLookup(Catalog catalog, List<Path> directories, Map<String, String> environment) {
    this.catalog = catalog;
    this.files = new VariantFileReader(
        catalog, new VariantPlaces(directories, catalog.loader()), environment);
  }

  /** Looks in the working directory, and then on the class path. */
  public static VariantLookup here(Catalog catalog) {
    return new VariantLookup(catalog, List.of(HERE), System.getenv());
  }

  /**
   * Looks beside the node's file first.
   *
   * @param inFile whether that file names the variant; the working directory then plays no role
   */
  static VariantLookup of(Catalog catalog, ConfigurationInputs inputs, boolean inFile) {
    Stream<Path> beside = inputs.file().map(file -> file.resolveSibling("")).stream();
    return new VariantLookup(catalog,
        Stream.concat(beside, inFile ? Stream.empty() : Stream.of(HERE)).distinct().toList(),
        inputs.environment());
  }

  /** For a name that is given to a process with these inputs: beside its file, and then here. */
  public static VariantLookup beside(Catalog catalog, ConfigurationInputs inputs) {
    return of(catalog, inputs, false);
  }

  /** Refuses an unknown name or a wrong file with an IllegalArgumentException. */
  public ComposedVariant compose(String written, Consumer<String> warnings) {
    String name = spelled(written);
    ComposedVariant variant =
        new VariantResolver(VariantDefaults.all(), catalog.plugins(), files).resolve(name);
    files.takeWarnings().forEach(warnings);
    if (Variant.named(name).isPresent()) {
      files.variantFile(name).ifPresent(file -> warnings.accept(file + " is ignored, because "
          + name + " is a built-in variant: rename the file, or give its path"));
    }
    return variant;
  }

  /** The name without the capitals that a user has given to built-in variants and plugins. */
  public String spelled(String name) {
    return files.spelled(name, Optional.empty());
  }

  /** The variants in files, without those that are wrong. */
  public List<Variant> own(Consumer<String> warnings) {
    List<Variant> own = new ArrayList<>();
    for (String name : files.names()) {
      try {
        ComposedVariant composed = compose(name, warnings);
        if (!composed.files().isEmpty()) {
          own.add(variant(composed));
        }
      } catch (IllegalArgumentException e) {
        warnings.accept("the variant " + name + " cannot be used: " + e.getMessage());
      }
    }
    return own;
  }

  /** What to do about an unknown name, after a semicolon; empty if nothing is similar. */
  public String hint(String name) {
    if (name.equals("witness")) {
      return "; for a witness choose cheap-paxos, and see docs/witness.md";
    }
    List<String> known = new ArrayList<>(Variant.all().stream().map(Variant::name).toList());
    known.addAll(files.names());
    catalog.plugins().stream().filter(plugin -> plugin.slot().isChosen())
        .forEach(plugin -> known.add(plugin.name()));
    return OptionalArtifacts.hint(name, known);
  }

  /** The variant with all its defaults as texts. */
  public static Variant variant(ComposedVariant composed) {
    Optional<Variant> builtIn = Variant.named(composed.name());
    if (builtIn.isPresent()) {
      return builtIn.get();
    }
    Map<String, String> texts = new LinkedHashMap<>();
    texts.put(VariantResolver.KEY, composed.base());
    VariantDefaults.COMMON.keySet().forEach(slot -> texts.put(slot.key(), composed.plugin(slot)));
    composed.choices().forEach((key, choice) -> texts.put(key, SettingText.show(choice.value())));
    return new Variant(composed.name(), meaning(composed), texts, composed.passive());
  }

  private static String meaning(ComposedVariant composed) {
    Map<String, String> ofBases = new LinkedHashMap<>();
    VariantDefaults.COMMON.forEach((slot, plugin) -> ofBases.put(slot.key(), plugin));
    composed.bases().forEach(base ->
        base.choices().forEach((key, value) -> ofBases.put(key, value.toString())));
    List<String> others = Stream.of(Slot.values()).filter(Slot::isChosen)
        .filter(slot -> !composed.plugin(slot).equals(ofBases.get(slot.key())))
        .map(slot -> slot.key() + " = " + composed.plugin(slot)).toList();
    return composed.base() + (others.isEmpty() ? "" : " with " + String.join(", ", others))
        + (composed.files().isEmpty() ? "" : "; from " + String.join(", ", composed.files()));
  }
}
