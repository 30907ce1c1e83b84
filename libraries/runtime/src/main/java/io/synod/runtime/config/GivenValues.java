package io.synod.runtime.config;

import io.synod.api.plugin.RenamedKeys;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.plugin.VariantNames;
import io.synod.runtime.config.check.Doubts;
import io.synod.runtime.config.file.FileEntries;
import io.synod.runtime.config.file.FileEntries.Form;
import io.synod.runtime.config.text.KeyNames;
import io.synod.runtime.config.text.SafeText;
import io.synod.runtime.config.text.SettingText;
import io.synod.runtime.config.text.SpellingHints;
import io.synod.runtime.config.text.ValueText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Turns the texts that have won by precedence into values of their settings. */
public final class GivenValues {
  private final Catalog catalog;
  private final Map<String, Given> given;
  private final Map<String, String> environment;
  private final Map<String, String> kept = new HashMap<>();

  GivenValues(Catalog catalog, Map<String, Given> given, Map<String, String> environment) {
    this.catalog = catalog;
    this.given = given;
    this.environment = environment;
  }

  /** Gives a key this final text, whatever is written, also in references to the key. */
  void keep(Setting<?> setting, String text) {
    kept.put(setting.key(), text);
  }

  /** The values of all keys; one that is wrong is reported, and has its default. */
  Settings settings(BiConsumer<Setting<?>, String> wrong) {
    Settings settings = catalog.preset();
    for (Setting<?> setting : catalog.keys().values()) {
      try {
        settings = with(settings, setting);
      } catch (IllegalArgumentException e) {
        wrong.accept(setting, e.getMessage());
      }
    }
    return settings;
  }

  /** The final text; empty if the key is not given, or if the text is wrong. */
  Optional<String> filled(Setting<?> setting) {
    try {
      return text(setting);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Like {@link #filled}, but with the default where that counts. */
  Optional<String> meaning(Setting<?> setting) {
    return hasDefault(setting) ? Optional.of(Catalog.defaultText(setting)) : filled(setting);
  }

  /** Why the writer of a key may have meant another value. */
  List<String> doubts(Setting<?> setting) {
    Given value = given.get(setting.key());
    if (value == null || value.origin().kind() == Origin.Kind.OVERRIDE) {
      return List.of();
    }
    List<String> doubts = new ArrayList<>(value.entry().doubts());
    doubts.addAll(Doubts.ofValue(setting.key(), value.text(), environment));
    if (meansDefault(setting, value) && slot(setting).isEmpty()) {
      doubts.add(FileEntries.NO_VALUE);
    }
    if (KeyNames.isSecret(setting.key()) && value.text().matches("\\$\\{(?!.*:-).*")
        && filled(setting).equals(Optional.of(""))) {
      doubts.add("the variable is empty, so there is no secret; set it, or write ${NAME:-} if this"
          + " is meant");
    }
    return doubts;
  }

  private <T> Settings with(Settings settings, Setting<T> setting) {
    Optional<String> text = text(setting);
    if (text.isEmpty() || hasDefault(setting)) {
      return settings;
    }
    T parsed;
    try {
      parsed = SettingText.parse(setting, text.get());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(shown(setting) + ": " + e.getMessage(), e);
    }
    if (setting.legal().test(parsed)) {
      return parsed.equals("") && setting.defaultValue().equals("")
          ? settings : settings.with(setting, parsed);
    }
    List<String> names = names(setting);
    throw new IllegalArgumentException(shown(setting) + (names.size() == 1
        ? " is out of range: expected " + setting.range()
        : " is unknown: expected " + setting.range() + SpellingHints.hint(text.get(), names)));
  }

  private boolean hasDefault(Setting<?> setting) {
    Given value = given.get(setting.key());
    return !kept.containsKey(setting.key()) && (value == null || meansDefault(setting, value));
  }

  private static boolean meansDefault(Setting<?> setting, Given value) {
    return value.text().isEmpty() && value.entry().fault().isEmpty()
        && setting.type() == String.class && !ValueText.mayBeEmpty(setting);
  }

  private Optional<String> text(Setting<?> setting) {
    Given value = given.get(setting.key());
    if (value == null || kept.containsKey(setting.key())) {
      return Optional.ofNullable(kept.get(setting.key()));
    }
    Optional<String> fault = value.entry().fault();
    if (fault.isPresent()) {
      throw new IllegalArgumentException(fault.get());
    }
    try {
      String text = Interpolation.fill(value.text(), environment, this::referenced);
      boolean escaped = value.entry().form() == Form.ESCAPED;
      return Optional.of(setting.type() != String.class ? text.strip()
          : name(setting, ValueText.usable(setting.key(), text, escaped, environment)));
    } catch (IllegalArgumentException e) {
      boolean hidden = KeyNames.isSecret(setting.key()) || SafeText.hasSecret(value.text());
      throw new IllegalArgumentException(shown(setting) + ": "
          + (hidden && e instanceof Interpolation.UnknownReferenceException
              ? "has a reference ${…} that is not known; set it, or write $${ for the characters ${"
              : e.getMessage()), e);
    }
  }

  /** A choice may be written in capitals, and some plugins have a second name. */
  static String name(Setting<?> setting, String text) {
    List<String> names = names(setting);
    String lower = text.toLowerCase(Locale.ROOT);
    if (setting.key().equals(RuntimeSettings.VARIANT.key())) {
      return Variant.named(lower).isPresent() ? lower : text;
    }
    Optional<Slot> slot = slot(setting);
    int colon = text.indexOf(':');
    if (slot.equals(Optional.of(Slot.QUORUM)) && colon >= 0) {
      return name(setting, text.substring(0, colon).strip()) + text.substring(colon);
    }
    if (names.contains(text) || slot.isEmpty() && names.size() == 1) {
      return text;
    }
    String wanted = slot.map(its -> VariantNames.plugin(its, lower)).orElse(lower);
    return names.stream().filter(wanted::equalsIgnoreCase).findFirst()
        .orElse(slot.map(its -> VariantNames.plugin(its, text)).orElse(text));
  }

  private static List<String> names(Setting<?> setting) {
    return List.of(setting.range().split(" \\| "));
  }

  private static Optional<Slot> slot(Setting<?> setting) {
    return Arrays.stream(Slot.values()).filter(slot -> slot.key().equals(setting.key())).findAny();
  }

  private String shown(Setting<?> setting) {
    return KeyNames.isSecret(setting.key()) ? "the value"
        : "'" + SafeText.value(given.get(setting.key()).text()) + "'";
  }

  private String referenced(String written) {
    String key = catalog.keys().containsKey(written) ? written : RenamedKeys.current(written);
    Given value = given.get(key);
    Setting<?> setting = catalog.keys().get(key);
    if (kept.containsKey(key)) {
      return Interpolation.escaped(kept.get(key));
    }
    return value != null ? name(setting, value.text())
        : setting == null ? null : Catalog.defaultText(setting);
  }
}
