package io.synod.api.passive;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/** Checks the URL of a web service that a setting names. Any thread; does not block. */
public final class ServiceUrl {
  private static final int MAX_PORT = 65_535;

  private ServiceUrl() {}

  /**
   * Why {@code url} is not of the form {@code http[s]://host[:port][/path]}; empty if it is. The
   * message names {@code key}, and does not repeat a URL that may contain a secret.
   */
  public static Optional<String> validationError(String key, String url) {
    if (url.matches("(?s).*[@?#].*")) {
      return Optional.of(key + " has a URL with '@', '?' or '#': name only the scheme, the host,"
          + " the port and a path");
    }
    return isValid(url) ? Optional.empty() : Optional.of(key + " has '" + url
        + "', but needs a URL such as https://host:port or http://host:port");
  }

  private static boolean isValid(String url) {
    try {
      URI parsed = new URI(url);
      return url.matches("(?i)https?://.*") && parsed.getHost() != null
          && parsed.getPort() != 0 && parsed.getPort() <= MAX_PORT;
    } catch (URISyntaxException e) {
      return false;
    }
  }

  /** A valid URL followed by {@code path}, which begins with a slash. */
  public static URI resolve(String url, String path) {
    return URI.create(url.replaceAll("/+$", "") + path);
  }
}
