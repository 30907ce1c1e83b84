package io.synod.runtime.config.file;

/** JSON is YAML, except for tabs, the escape of a slash, and the comments that editors allow. */
final class JsonText {
  private JsonText() {}

  /** The same content as YAML, with the same lines. */
  static String asYaml(String json) {
    String text = json.replace('\t', ' ');
    StringBuilder yaml = new StringBuilder(text.length());
    int at = 0;
    while (at < text.length()) {
      // Elsewhere these characters are part of a value without quotes, which YAML allows.
      boolean betweenValues = at == 0 || " \n,{}[]\"".indexOf(text.charAt(at - 1)) >= 0;
      char next = text.charAt(at);
      if (next == '"' && (betweenValues || text.charAt(at - 1) == ':')) {
        at = copyColon(text, copyString(text, at, yaml), yaml);
      } else if (betweenValues && (next == '#' || text.startsWith("//", at))) {
        at = after(text, "\n", at);
        yaml.append('\n');
      } else if (betweenValues && text.startsWith("/*", at)) {
        int end = after(text, "*/", at + 2);
        yaml.append(text.substring(at, end).replaceAll("[^\n]", " "));
        at = end;
      } else if (betweenValues && next == '\'') {
        int end = after(text, "'", at + 1);
        yaml.append(text, at, end);
        at = end;
      } else {
        yaml.append(next);
        at++;
      }
    }
    return yaml.toString();
  }

  private static int copyString(String text, int start, StringBuilder yaml) {
    yaml.append('"');
    int at = start + 1;
    while (at < text.length()) {
      char next = text.charAt(at++);
      if (next == '\\' && at < text.length()) {
        char escaped = text.charAt(at++);
        yaml.append(escaped == '/' ? "" : "\\").append(escaped);
      } else {
        yaml.append(next);
        if (next == '"') {
          break;
        }
      }
    }
    return at;
  }

  /** YAML wants the colon in the line of its key. */
  private static int copyColon(String text, int start, StringBuilder yaml) {
    int at = start;
    while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
    if (!text.startsWith(":", at)) {
      return start;
    }
    yaml.append(':').append(text, start, at);
    return at + 1;
  }

  private static int after(String text, String end, int from) {
    int found = text.indexOf(end, from);
    return found < 0 ? text.length() : found + end.length();
  }
}
