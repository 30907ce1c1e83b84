package io.synod.runtime.config;

import io.synod.api.plugin.RenamedKeys;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.node.variant.Choice;
import io.synod.node.variant.VariantFiles;
import io.synod.node.variant.VariantResolver;
import io.synod.runtime.config.VariantPlaces.Place;
import io.synod.runtime.config.file.FileEntries;
import io.synod.runtime.config.text.KeyNames;
import io.synod.runtime.config.text.PathText;
import io.synod.runtime.config.text.SafeText;
import io.synod.runtime.config.text.SettingText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the files of variants, in the formats of a node's file. For one thread. */
final class VariantFileReader implements VariantFiles {
  /** Who a node is and where it runs. Tools set these keys. */
  private static final Pattern OF_A_NODE = Pattern.compile(
      "synod\\.(node|cluster|members|data|users|storage\\.new-incarnation"
          + "|(.+\\.)?(listen|keys))");

  private final Catalog catalog;
  private final VariantPlaces places;
  private final Map<String, String> environment;
  private final Map<String, Place> found = new LinkedHashMap<>();
  private final List<String> warnings = new ArrayList<>();

  VariantFileReader(Catalog catalog, VariantPlaces places, Map<String, String> environment) {
    this.catalog = catalog;
    this.places = places;
    this.environment = environment;
  }

  @Override
  public Optional<String> find(String name, Optional<String> namedIn) {
    Optional<Place> place = places(namedIn).find(withHome(name));
    place.ifPresent(each -> found.put(each.toString(), each));
    return place.map(Place::toString);
  }

  @Override
  public String searched(String name, Optional<String> namedIn) {
    return places(namedIn).searched(withHome(name));
  }

  /** The name of a variant as {@link VariantSpelling} writes it. */
  String spelled(String name, Optional<String> namedIn) {
    return new VariantSpelling(catalog, part -> find(part, namedIn).isPresent()).usual(name);
  }

  private String withHome(String name) {
    return name.startsWith("~/") ? PathText.expand(name, environment) : name;
  }

  /** Secrets too, also those of plugins, because commands print the keys of a variant. */
  private static boolean belongsToANode(String key) {
    return OF_A_NODE.matcher(key).matches() || KeyNames.isSecret(key);
  }

  private VariantPlaces places(Optional<String> namedIn) {
    return namedIn.map(found::get).map(places::beside).orElse(places);
  }

  @Override
  public Map<String, Choice> read(String location) {
    List<String> errors = new ArrayList<>();
    Map<String, Choice> written = entries(found.get(location), errors, warnings);
    Map<String, Choice> choices = new LinkedHashMap<>();
    written.forEach((given, choice) -> {
      String key = catalog.keys().containsKey(given) ? given : RenamedKeys.current(given);
      if (belongsToANode(key)) {
        errors.add(choice.where() + ": " + given + " belongs to a node and not to a variant: move"
            + " it to the node's file");
      } else if (key.equals(given)) {
        choices.put(key, choice);
      } else {
        choices.putIfAbsent(key, choice);
        warnings.add(choice.where() + ": " + given + " is deprecated: it is now called " + key);
      }
    });
    if (!errors.isEmpty()) {
      throw new IllegalArgumentException(String.join("; ", SafeText.messages(errors)));
    }
    // Other keys may refer to those of the node, which are not known yet.
    Map<String, Choice> filled = new LinkedHashMap<>(choices);
    Stream.concat(Stream.of(VariantResolver.KEY), Stream.of(Slot.values()).map(Slot::key))
        .filter(choices::containsKey).forEach(key ->
            filled.put(key, new Choice(fill(key, choices), choices.get(key).where(), true)));
    filled.computeIfPresent(VariantResolver.KEY, (key, base) ->
        new Choice(spelled(base.value().toString(), Optional.of(location)), base.where(), true));
    return filled;
  }

  private Map<String, Choice> entries(Place place, List<String> errors, List<String> doubts) {
    Map<String, Choice> choices = new LinkedHashMap<>();
    List<String> ofFile = new ArrayList<>();
    try {
      place.read(file -> FileEntries.of(file, ofFile, doubts, environment).known(catalog))
          .forEach((key, entry) -> {
            String where = place.inJar(entry.where());
            entry.fault().ifPresent(fault -> errors.add(where + ": " + key + ": " + fault));
            entry.doubts().forEach(doubt -> doubts.add(where + ": " + key + ": " + doubt));
            choices.put(key, new Choice(entry.text(), where, true));
          });
    } catch (IOException e) {
      throw new IllegalArgumentException(place + ": cannot be read: " + e.getMessage(), e);
    } catch (InvalidConfigurationException e) {
      throw new IllegalArgumentException(place.inJar(String.join("; ", e.errors())), e);
    }
    ofFile.forEach(error -> errors.add(place.inJar(error)));
    return choices;
  }

  private String fill(String key, Map<String, Choice> choices) {
    try {
      String text = Interpolation.fill(choices.get(key).value().toString(), environment, other ->
          choices.containsKey(other) ? choices.get(other).value().toString() : Optional
              .ofNullable(catalog.keys().get(other)).map(Catalog::defaultText).orElse(null));
      return GivenValues.name(catalog.keys().get(key), text);
    } catch (IllegalArgumentException e) {
      throw wrong(key, choices, e);
    }
  }

  @Override
  public Settings settings(Map<String, Choice> written) {
    Settings settings = Settings.DEFAULTS;
    for (String key : written.keySet()) {
      String text = fill(key, written);
      try {
        settings = with(settings, catalog.keys().get(key), text);
      } catch (IllegalArgumentException e) {
        throw wrong(key, written, e);
      }
    }
    return settings;
  }

  private static <T> Settings with(Settings settings, Setting<T> setting, String text) {
    return text.isEmpty() && setting.type() == String.class ? settings
        : settings.with(setting, SettingText.parse(setting, text));
  }

  private static IllegalArgumentException wrong(
      String key, Map<String, Choice> choices, IllegalArgumentException cause) {
    return new IllegalArgumentException(
        choices.get(key).where() + ": " + key + ": " + cause.getMessage(), cause);
  }

  /** The warnings since the last call. */
  List<String> takeWarnings() {
    List<String> taken = List.copyOf(warnings);
    warnings.clear();
    return taken;
  }

  /** The names of all files for which {@link #variantFile} holds. */
  List<String> names() {
    return places.names().stream().filter(name -> variantFile(name).isPresent()).toList();
  }

  /** The file of this name, if it names a base variant and is not the file of a node. */
  Optional<Place> variantFile(String name) {
    try {
      return places.find(name).filter(place -> {
        Map<String, Choice> keys = entries(place, new ArrayList<>(), new ArrayList<>());
        return keys.containsKey(VariantResolver.KEY)
            && keys.keySet().stream().noneMatch(VariantFileReader::belongsToANode);
      });
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // a file of another program
    }
  }
}
