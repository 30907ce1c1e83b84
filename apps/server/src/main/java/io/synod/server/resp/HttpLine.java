package io.synod.server.resp;

import java.util.regex.Pattern;

/**
 * Distinguishes HTTP from commands typed by a person. A web page can make a browser send lines to
 * any port, but it cannot choose the first line, nor avoid the header lines after it.
 */
final class HttpLine {
  /** A request line with any method, a method that is no Redis command, or a header. */
  private static final Pattern HTTP = Pattern.compile("(?i)(.*\\sHTTP/[0-9.]+\\s*"
      + "|(POST|PUT|HEAD|PATCH|DELETE|OPTIONS|CONNECT|TRACE|PRI)(\\s.*)?"
      + "|[!#$%&'*+.^_`|~0-9a-z-]+:(\\s.*)?)", Pattern.DOTALL);

  private HttpLine() {}

  static boolean matches(String line) {
    return HTTP.matcher(line).matches();
  }
}
