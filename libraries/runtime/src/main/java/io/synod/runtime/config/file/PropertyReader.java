package io.synod.runtime.config.file;

import io.synod.runtime.config.check.Doubts;
import io.synod.runtime.config.file.FileEntries.Entry;
import io.synod.runtime.config.file.FileEntries.Form;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.configuration2.PropertiesConfiguration;

/**
 * Reads the keys of one properties file. A backslash that can be neither an escape nor the
 * continuation of a line stays what it is, as in a path of Windows.
 */
final class PropertyReader extends PropertiesConfiguration.PropertiesReader {
  private static final Pattern BEGINS_KEY =
      Pattern.compile("(?i)(synod\\.[\\w.-]+|include(Optional)?)\\s*(=|:(?!\\d))");
  private static final Pattern BROKEN_UNICODE = Pattern.compile("\\\\u(?!\\p{XDigit}{4})");
  private static final Pattern LONE_BACKSLASH = Pattern.compile("\\\\[^rftnbu:#=!'\"]");
  private static final Pattern CONTROL_ESCAPE = Pattern.compile("\\\\[rftnb]");

  private final List<String> lines;
  private final PropertiesFile.Rules rules;
  private final List<String> doubts = new ArrayList<>();
  private int firstLine;
  private String written = "";

  PropertyReader(String text, PropertiesFile.Rules rules) {
    super(new StringReader(text));
    this.lines = text.lines().map(String::trim).toList();
    this.rules = rules;
  }

  @Override
  public boolean nextProperty() throws IOException {
    doubts.clear();
    firstLine = 0;
    return super.nextProperty();
  }

  /** The value that {@link #nextProperty} has found. */
  Entry entry(String file) {
    List<String> all = new ArrayList<>(doubts);
    all.addAll(Doubts.ofPlainText(written));
    return new Entry(getPropertyValue().strip(), file + ":" + firstLine,
        written.contains("\\") ? Form.ESCAPED : Form.PLAIN, all);
  }

  @Override
  public String readLine() throws IOException {
    String line = super.readLine();
    if (line == null || isComment(line.trim())) {
      return line;
    }
    firstLine = firstLine == 0 ? getLineNumber() : firstLine;
    if (rules == PropertiesFile.Rules.EARLIER || !withoutPairs(line.trim()).endsWith("\\")) {
      return line;
    }
    int next = getLineNumber();
    while (next < lines.size() && isComment(lines.get(next))) {
      next++;
    }
    if (next < lines.size() && !BEGINS_KEY.matcher(lines.get(next)).lookingAt()) {
      return line;
    }
    String value = line.trim().substring(0, line.trim().length() - 1);
    if (value.stripTrailing().endsWith(",") || value.endsWith(" ")) {
      return value; // the last line of a list was deleted
    }
    doubts.add("no line continues the value, so the backslash at its end is a part of it; write"
        + " \\\\ if this is meant");
    return value + "\\\\";
  }

  @Override
  protected String unescapePropertyName(String name) {
    return BROKEN_UNICODE.matcher(name).find() ? name : super.unescapePropertyName(name);
  }

  @Override
  protected String unescapePropertyValue(String value) {
    written = value;
    String single = withoutPairs(value);
    if (rules == PropertiesFile.Rules.CURRENT && BROKEN_UNICODE.matcher(single).find()) {
      doubts.add("\\u begins no escape here, so all backslashes are taken as they are; write \\\\"
          + " for a backslash, or / in a path");
      return value;
    }
    if (CONTROL_ESCAPE.matcher(single).find()
        || LONE_BACKSLASH.matcher(single).find() && !single.equals(value)) {
      doubts.add("a backslash begins an escape, such as \\n for a line break or \\\\ for one"
          + " backslash; write each backslash that is meant twice");
    }
    return super.unescapePropertyValue(value);
  }

  private static String withoutPairs(String text) {
    return text.replace("\\\\", "/");
  }

  private static boolean isComment(String line) {
    return line.isEmpty() || line.startsWith("#") || line.startsWith("!");
  }
}
