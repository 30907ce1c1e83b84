package io.synod.runtime.config.text;

import io.synod.api.plugin.Setting;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.security.PlainText;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The rules for the value of a key of the type text, after its references are replaced. */
public final class ValueText {
  /** The headers of stores and of shared memory have no room for more. */
  private static final int MAX_CLUSTER_BYTES = 255;
  private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");
  /** Such a secret would have no effect, and the checks of the value would print it. */
  private static final Pattern SWALLOWED_SECRET = Pattern.compile(
      "synod\\.[\\w.-]{0,99}(password|token)\"?\\s{0,99}[=:]|\\h(password|token): ");
  private static final String LISTS = "hosts|servers|endpoints|allowed";
  private static final Pattern LIST = Pattern.compile("\\.(" + LISTS + ")$");
  private static final Pattern ONE_LINE = Pattern.compile("^synod\\.(cluster|master\\.key)$|[.-]("
      + "password|passphrase|token|listen|user|server|endpoint|region|" + LISTS + ")$");

  private ValueText() {}

  /** Whether the empty text is a value of its own, as the description of the key says. */
  public static boolean mayBeEmpty(Setting<?> setting) {
    return setting.defaultValue().equals("")
        || setting.type() == String.class && setting.meaning().contains("empty:");
  }

  /**
   * The text that the node uses.
   *
   * @param escaped whether it was written with backslashes
   * @throws IllegalArgumentException if it cannot be used; the message does not repeat a secret
   */
  public static String usable(
      String key, String text, boolean escaped, Map<String, String> environment) {
    if (SWALLOWED_SECRET.matcher(text).find()) {
      throw new IllegalArgumentException("contains the key of a password or token; give each key"
          + " a line of its own, and check the quotes");
    }
    refuseControlCharacters(key, text, escaped);
    int bytes = text.getBytes(StandardCharsets.UTF_8).length;
    if (key.equals(RuntimeSettings.CLUSTER.key()) && bytes > MAX_CLUSTER_BYTES) {
      throw new IllegalArgumentException("too long: the name has " + bytes + " bytes, and may have"
          + " at most " + MAX_CLUSTER_BYTES);
    } else if (key.equals(RuntimeSettings.PASSIVE_ALLOWED.key())) {
      return Arrays.stream(text.split(",", -1))
          .map(place -> place.strip().startsWith("~/")
              ? PathText.expand(place.strip(), environment) : place)
          .collect(Collectors.joining(","));
    }
    return KeyNames.isPath(key) ? PathText.expand(text, environment) : text;
  }

  /**
   * A list may have a line for each element, and an unknown text of a plugin any lines. A tab that
   * was typed, and not made by a backslash, is meant.
   */
  private static void refuseControlCharacters(String key, String text, boolean escaped) {
    boolean oneLine = KeyNames.isPath(key) || ONE_LINE.matcher(key).find();
    String elements = LIST.matcher(key).find() ? text.replaceAll("\\s{0,99},\\s*", ",") : text;
    for (Matcher control = CONTROL.matcher(elements); control.find();) {
      char found = elements.charAt(control.start());
      boolean lineBreak = found == '\n' || found == '\r';
      if (lineBreak ? oneLine : found != '\t' || oneLine && escaped) {
        throw new IllegalArgumentException("contains "
            + (lineBreak ? "a line break" : "a control character") + " (" + PlainText.code(found)
            + ")" + (escaped ? ", because a backslash begins an escape such as \\n or \\t; write"
                + " \\\\ for a backslash, or / in a path" : "; remove it"));
      }
    }
  }
}
