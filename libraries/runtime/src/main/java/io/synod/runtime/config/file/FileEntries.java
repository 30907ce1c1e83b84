package io.synod.runtime.config.file;

import io.synod.api.plugin.RenamedKeys;
import io.synod.api.plugin.Setting;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.text.KeyNames;
import io.synod.runtime.config.text.SafeText;
import io.synod.runtime.config.text.ValueText;
import io.synod.security.SavedText;
import io.synod.security.SecretFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The keys of one configuration file and of the files that it includes, each with its file and
 * line.
 */
public final class FileEntries {
  public static final String NO_VALUE =
      "the value is empty, so the default counts; give a value, or remove the key";

  /** The limit for a file together with those that it includes. */
  static final int MAX_BYTES = 1 << 20;
  /** The limit for sections in sections, includes in includes, and references in references. */
  public static final int MAX_DEPTH = 20;
  static final int MAX_KEYS = 2_000;

  /** How a value is written. */
  public enum Form {
    PLAIN,
    /** With backslashes, which may have become other characters. */
    ESCAPED,
    /** Not at all: null in YAML and JSON. This may also be a section without keys. */
    NULL
  }

  /**
   * A value before its references are replaced. Fault and doubts count only if no other source
   * overrides the value; they never repeat it.
   *
   * @param fault why the value must not be used
   * @param doubts why the writer may have meant something else
   */
  public record Entry(
      String text, String where, Form form, Optional<String> fault, List<String> doubts) {
    public Entry(String text, String where, Form form, List<String> doubts) {
      this(text, where, form, Optional.empty(), doubts);
    }

    static Entry faulty(String where, String fault) {
      return new Entry("", where, Form.PLAIN, Optional.of(fault), List.of());
    }
  }

  private final Map<String, Entry> entries = new LinkedHashMap<>();
  private final Map<String, String> earlier = new LinkedHashMap<>();
  private final List<String> errors;
  private final List<String> warnings;
  private final Map<String, String> environment;
  private int bytesLeft = MAX_BYTES;
  private int keysLeft = MAX_KEYS;

  FileEntries(List<String> errors, List<String> warnings, Map<String, String> environment) {
    this.environment = environment;
    this.errors = errors;
    this.warnings = warnings;
  }

  /**
   * Reads a file according to its extension; adds problems to {@code errors}.
   *
   * @throws InvalidConfigurationException if the file cannot be read: further checks would only
   *     report its keys as missing
   */
  public static FileEntries of(
      Path file, List<String> errors, List<String> warnings, Map<String, String> environment)
      throws InvalidConfigurationException {
    FileEntries read = new FileEntries(errors, warnings, environment);
    String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
    if (Files.notExists(file)) {
      throw read.giveUp(file + ": this configuration file does not exist");
    } else if (name.endsWith(".properties")) {
      PropertiesFile.read(file, read);
    } else if (name.endsWith(".yaml") || name.endsWith(".yml")) {
      TreeFile.read(file, read.text(file.toString(), read.bytes(file)), read);
    } else if (name.endsWith(".json")) {
      TreeFile.read(file, JsonText.asYaml(read.text(file.toString(), read.bytes(file))), read);
    } else {
      throw read.giveUp(file + ": the name of a configuration file must end in .properties, .yaml,"
          + " .yml or .json");
    }
    return read;
  }

  Map<String, Entry> entries() {
    return entries;
  }

  /** The entries that give a value to a key of the catalog; reports the others. */
  public Map<String, Entry> known(Catalog catalog) {
    Map<String, Entry> known = new LinkedHashMap<>();
    Set<String> keys = catalog.keys().keySet();
    boolean afterSecret = false;
    for (Map.Entry<String, Entry> each : entries.entrySet()) {
      String key = each.getKey();
      Entry entry = each.getValue();
      Setting<?> setting = catalog.keys().get(keys.contains(key) ? key : RenamedKeys.current(key));
      boolean none = entry.form() == Form.NULL && entry.fault().isEmpty();
      if (setting != null && (!none || ValueText.mayBeEmpty(setting))) {
        known.put(key, entry);
      } else if (none && KeyNames.isSection(key, keys)) {
        continue; // all its keys are commented out
      } else if (setting != null) {
        warn(entry.where() + ": " + key + ": " + NO_VALUE);
      } else {
        (none && KeyNames.valueAbove(key, keys).isEmpty() ? warnings : errors).add(entry.where()
            + ": " + KeyNames.unknown(key, afterSecret || entry.text().isEmpty(), keys));
      }
      afterSecret = KeyNames.isSecret(key);
    }
    return known;
  }

  /** The texts by key as the releases up to a8a64b76 read them: see {@link EarlierReading}. */
  public Map<String, String> earlier() {
    return earlier;
  }

  /** The variables that the name of an included file may use. */
  Map<String, String> environment() {
    return environment;
  }

  byte[] bytes(Path file) throws InvalidConfigurationException {
    if (!Files.isReadable(file)) {
      throw giveUp(SecretFiles.refusal(file));
    } else if (Files.isDirectory(file)) {
      throw giveUp(file + ": is a directory, not a configuration file");
    }
    try (InputStream in = Files.newInputStream(file)) {
      return bytes(file.toString(), in);
    } catch (IOException e) {
      throw giveUp(file + ": cannot be read: " + e.getMessage());
    }
  }

  byte[] bytes(String file, InputStream in) throws IOException, InvalidConfigurationException {
    byte[] bytes = in.readNBytes(bytesLeft + 1);
    bytesLeft -= bytes.length;
    if (bytesLeft < 0) {
      throw giveUp(file + ": too large: a configuration file and those that it includes may have at"
          + " most " + MAX_BYTES + " bytes together");
    }
    return bytes;
  }

  String text(String file, byte[] bytes) {
    SavedText saved = SavedText.of(bytes);
    List<String> lines = saved.text().lines().toList();
    saved.guessedLines().stream()
        .filter(number -> !lines.get(number - 1).strip().matches("(?s)(#|!|//).*"))
        .findFirst().ifPresent(number -> warn(file + ":" + number
            + ": this line is not UTF-8, and is read as Windows-1252: save the file as UTF-8"));
    return saved.text();
  }

  /** Counts a key, a section or an element of a list. */
  void count(String where) throws InvalidConfigurationException {
    if (--keysLeft < 0) {
      throw giveUp(where + ": too many keys: a configuration may have at most " + MAX_KEYS
          + " keys, sections, includes and elements of lists");
    }
  }

  /**
   * Sets a key. A later value replaces an earlier one; the caller has checked that this is legal.
   */
  void put(String key, Entry entry) {
    entries.put(key, entry);
  }

  void duplicate(String key, String where, String firstWhere) {
    errors.add(where + ": " + KeyNames.shown(key) + " is given twice, first at " + firstWhere);
  }

  void warn(String warning) {
    warnings.add(warning);
  }

  InvalidConfigurationException giveUp(String error) {
    errors.add(error);
    return new InvalidConfigurationException(SafeText.messages(errors));
  }
}
