package io.synod.runtime.config.file;

import io.synod.api.plugin.ShippedPlugins;
import io.synod.runtime.config.Interpolation;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.file.FileEntries.Entry;
import io.synod.runtime.config.file.FileEntries.Form;
import io.synod.runtime.config.text.SafeText;
import io.synod.runtime.config.text.ValueText;
import io.synod.security.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads a properties file with {@code include = file} and {@code includeOptional = file}. */
final class PropertiesFile {
  private static final Pattern INVISIBLE_ENDS =
      Pattern.compile("^[\\p{Cf}\\p{Z}]+|[\\p{Cf}\\p{Z}]{1,20}$");

  /** Whose rules apply: those of this release, or those of the {@link EarlierReading}. */
  enum Rules { CURRENT, EARLIER }

  private final FileEntries into;
  private final Rules rules;
  private final Deque<Path> open = new ArrayDeque<>();

  private PropertiesFile(FileEntries into, Rules rules) {
    this.into = into;
    this.rules = rules;
  }

  static void read(Path file, FileEntries into) throws InvalidConfigurationException {
    byte[] bytes = into.bytes(file);
    new PropertiesFile(into, Rules.CURRENT).read(file, bytes);
    FileEntries earlier = new FileEntries(new ArrayList<>(), new ArrayList<>(), into.environment());
    try {
      new PropertiesFile(earlier, Rules.EARLIER).read(file, bytes);
    } catch (InvalidConfigurationException e) {
      earlier = into; // The file was edited since, perhaps only in other keys.
    }
    earlier.entries().forEach((key, entry) -> into.earlier().put(key, entry.text()));
  }

  /** Text that is copied from a web page has no-break spaces around its keys. */
  static String withoutInvisibleEnds(String key) {
    return INVISIBLE_ENDS.matcher(key).replaceAll("");
  }

  private void read(Path file, byte[] bytes) throws InvalidConfigurationException {
    open.push(file.toAbsolutePath().normalize());
    String text = rules == Rules.CURRENT
        ? into.text(file.toString(), bytes) : SavedText.of(bytes, StandardCharsets.UTF_8).text();
    Map<String, String> seen = new HashMap<>();
    try (PropertyReader reader = new PropertyReader(text, rules)) {
      while (reader.nextProperty()) {
        String key = withoutInvisibleEnds(reader.getPropertyName());
        Entry entry = reader.entry(file.toString());
        into.count(entry.where());
        if (key.equalsIgnoreCase("include") || key.equalsIgnoreCase("includeOptional")) {
          include(file, key, entry);
        } else if (reader.getPropertyName().isEmpty()) {
          throw into.giveUp(entry.where() + ": cannot be read: the line has no key, or has a line"
              + " separator of Unicode in it");
        } else if (key.isEmpty() && entry.text().isEmpty()) {
          continue; // only invisible characters
        } else if (seen.putIfAbsent(key, entry.where()) != null) {
          into.duplicate(key, entry.where(), seen.get(key));
        } else {
          into.put(key, entry);
        }
      }
    } catch (IOException | RuntimeException e) {
      // The message of the library may quote a secret.
      throw into.giveUp(file + ": cannot be read as a properties file");
    }
    open.pop();
  }

  private void include(Path from, String key, Entry entry)
      throws IOException, InvalidConfigurationException {
    boolean optional = !key.equalsIgnoreCase("include");
    String where = entry.where() + ": " + key + ": ";
    entry.doubts().forEach(doubt -> into.warn(where + doubt));
    String name;
    Path file;
    try {
      name = name(entry);
      file = beside(from, name);
    } catch (IllegalArgumentException e) {
      if (!optional) {
        throw into.giveUp(where + e.getMessage());
      }
      into.warn(where + "is ignored: " + e.getMessage());
      return;
    }
    if (open.contains(file.toAbsolutePath().normalize())) {
      throw into.giveUp(where + file + " includes itself");
    } else if (open.size() > FileEntries.MAX_DEPTH) {
      throw into.giveUp(where + "includes are nested too deeply: the limit is "
          + FileEntries.MAX_DEPTH + " levels");
    }
    boolean found = !name.isEmpty() && (includeFile(file)
        || includeFromHome(name, optional, where) || includeResource(name));
    if (!found && !optional) {
      throw into.giveUp(where + SafeText.value(file.toString()) + " does not exist"
          + entry.doubts().stream().findFirst().map(doubt -> "; " + doubt).orElse(""));
    }
  }

  private String name(Entry entry) {
    Map<String, String> environment = into.environment();
    if (rules == Rules.EARLIER) {
      return EarlierReading.fill(entry.text(), environment, this::textOf)
          .orElseThrow(() -> new IllegalArgumentException("has an unknown reference"));
    }
    return ValueText.usable("include.file",
        Interpolation.fill(entry.text(), environment, this::textOf), entry.form() == Form.ESCAPED,
        environment);
  }

  private String textOf(String key) {
    return Optional.ofNullable(into.entries().get(key)).map(Entry::text).orElse(null);
  }

  private static Path beside(Path from, String name) {
    return name.startsWith("file:/") ? Path.of(URI.create(name.replace(" ", "%20")))
        : from.resolveSibling(name.replaceFirst("^file:", ""));
  }

  private boolean includeFile(Path file) throws InvalidConfigurationException {
    if (Files.notExists(file)) {
      return false;
    }
    read(file, into.bytes(file));
    return true;
  }

  /** A required file can mean nothing else; an optional one is usually there by chance. */
  private boolean includeFromHome(String name, boolean optional, String where)
      throws InvalidConfigurationException {
    Path file = Path.of(System.getProperty("user.home"), name);
    if (!Files.isRegularFile(file)) {
      return false;
    }
    boolean used = !optional || rules == Rules.EARLIER;
    into.warn(where + "the file is not beside this one, but in the home directory, "
        + (used ? "from where it is read" : "where only earlier releases looked for it")
        + "; write ~/" + name + " if that file is meant");
    return used && includeFile(file);
  }

  private boolean includeResource(String name) throws IOException, InvalidConfigurationException {
    ClassLoader loader = ShippedPlugins.loaderFor(PropertiesFile.class);
    try (InputStream in = loader.getResourceAsStream(name)) {
      if (in != null) {
        read(Path.of(name), into.bytes(name, in));
      }
      return in != null;
    }
  }
}
