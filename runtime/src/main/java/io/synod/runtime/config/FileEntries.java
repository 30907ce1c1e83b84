package io.synod.runtime.config;

import io.synod.security.SecretFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The keys of one configuration file and of the files that it includes, each with its file and
 * line.
 */
final class FileEntries {
  /** The text as it is written in the file, before references are replaced. */
  record Entry(String text, String where) {}

  private final Map<String, Entry> entries = new LinkedHashMap<>();
  private final List<String> errors;
  private boolean incomplete;

  private FileEntries(List<String> errors) {
    this.errors = errors;
  }

  /**
   * Reads a file according to its extension; adds problems to {@code errors}.
   *
   * @throws InvalidConfigurationException if the file cannot be read: further checks would only
   *     report its keys as missing
   */
  static Map<String, Entry> read(Path file, List<String> errors)
      throws InvalidConfigurationException {
    FileEntries read = new FileEntries(errors);
    String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
    if (Files.notExists(file)) {
      read.giveUp(file + ": this configuration file does not exist");
    } else if (!Files.isReadable(file)) {
      read.giveUp(SecretFiles.refusal(file));
    } else if (name.endsWith(".properties")) {
      PropertiesFile.read(file, read);
    } else if (name.endsWith(".yaml") || name.endsWith(".yml")) {
      TreeFile.readYaml(file, read);
    } else if (name.endsWith(".json")) {
      TreeFile.readJson(file, read);
    } else {
      read.giveUp(file + ": the name of a configuration file must end in .properties, .yaml, .yml"
          + " or .json");
    }
    if (read.incomplete) {
      throw new InvalidConfigurationException(errors);
    }
    return read.entries;
  }

  /**
   * Sets a key. A later value replaces an earlier one; the caller has checked that this is legal.
   */
  void put(String key, String text, String where) {
    entries.put(key, new Entry(text, where));
  }

  void duplicate(String key, String where, String firstWhere) {
    errors.add(where + ": " + key + " is given twice, first at " + firstWhere);
  }

  void unreadable(Path file, Throwable cause) {
    Throwable root = cause;
    while (root.getCause() != null && !root.getCause().equals(root)) {
      root = root.getCause();
    }
    String why = String.valueOf(root.getMessage()).strip().replaceAll("\\s*\\R\\s*", " ");
    giveUp(file + ": cannot be read: " + why);
  }

  private void giveUp(String error) {
    errors.add(error);
    incomplete = true;
  }
}
