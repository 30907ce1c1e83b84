package io.synod.admin.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.NetUtil;
import io.synod.api.transport.PeerAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rejects requests that a web page may have made a browser send. A page of another site has a
 * foreign {@code Origin}. A page whose name was changed to point to this machine has a foreign
 * {@code Host}. A page can send a POST without permission only if its content type is not JSON.
 * Immutable.
 */
final class RequestCheck {
  /**
   * Load balancers and supervisors may use any host name for these paths, which reveal nothing
   * else.
   */
  private static final Set<String> PROBES = Set.of("/live", "/ready");
  private static final CharSequence FETCH_SITE = "sec-fetch-site";
  private static final CharSequence FETCH_MODE = "sec-fetch-mode";
  private static final CharSequence FETCH_DESTINATION = "sec-fetch-dest";
  private static final Set<String> OWN_SITE = Set.of("same-origin", "none");
  private static final String JSON = "application/json";
  private static final String LOCALHOST = "localhost";
  /** A name, an IPv4 address or an IPv6 address in brackets, with an optional port. */
  private static final Pattern HOST =
      Pattern.compile("(\\[[\\w:.%]+]|[^\\s:/?#@\\[\\]\\\\,]+)(?::([0-9]{1,5}))?");
  private static final Pattern ORIGIN = Pattern.compile("(?i)(https?)://(.+)");

  private record HostPort(String host, Optional<Integer> port) {
    boolean is(HostPort other, int defaultPort) {
      return host.equals(other.host)
          && port.orElse(defaultPort).equals(other.port.orElse(defaultPort));
    }
  }

  private final Set<String> names = new HashSet<>(Set.of(LOCALHOST));
  private final boolean tls;

  /**
   * Checks requests to a port that listens on this address.
   *
   * @param names further names of this machine
   * @param tls whether browsers compare the name with the certificate of the port, so that every
   *     name in {@code Host} is right
   */
  RequestCheck(PeerAddress listen, List<String> names, boolean tls) {
    this.tls = tls;
    this.names.add(normalized(listen.host()));
    names.forEach(name -> this.names.add(normalized(name)));
  }

  /** The reason to reject a request; empty if it is allowed. */
  Optional<AdminResponse> rejected(HttpRequest request) {
    return rejected(request, JSON);
  }

  /** The same for an upload. A page needs a permission for its type, as it does for JSON. */
  Optional<AdminResponse> rejectedUpload(HttpRequest request) {
    return rejected(request, "application/octet-stream");
  }

  private Optional<AdminResponse> rejected(HttpRequest request, String contentType) {
    if (!request.uri().startsWith("/")) {
      return rejected(HttpResponseStatus.BAD_REQUEST, "the request target must be a path");
    }
    HttpHeaders headers = request.headers();
    for (CharSequence name : List.of(HttpHeaderNames.HOST, HttpHeaderNames.ORIGIN,
        HttpHeaderNames.CONTENT_TYPE, FETCH_SITE)) {
      if (headers.getAll(name).size() > 1) {
        return rejected(HttpResponseStatus.BAD_REQUEST, "there is more than one header " + name);
      }
    }
    if (isProbe(request.uri())) {
      return Optional.empty();
    }
    return rejectedHost(request).or(() -> rejectedContent(request, contentType));
  }

  /** Whether everybody may send a request to this target. */
  static boolean isProbe(String uri) {
    return PROBES.contains(uri.split("[?]", 2)[0]);
  }

  /**
   * Whether somebody has followed a link from another site, for example to the dashboard. The
   * browser shows the answer in a page of its own, and the other site cannot read it.
   */
  private static boolean isLink(HttpRequest request) {
    HttpHeaders headers = request.headers();
    return request.method().equals(HttpMethod.GET)
        && headers.get(FETCH_MODE, "").equals("navigate")
        && headers.get(FETCH_DESTINATION, "").equals("document");
  }

  private Optional<AdminResponse> rejectedHost(HttpRequest request) {
    HttpHeaders headers = request.headers();
    Optional<HostPort> host = hostPort(headers.get(HttpHeaderNames.HOST, ""));
    if (host.isEmpty()) {
      return rejected(HttpResponseStatus.BAD_REQUEST, "the header Host is missing or malformed");
    }
    String name = host.get().host();
    if (!tls && !isAddress(name) && !names.contains(name)) {
      return rejected(HttpResponseStatus.FORBIDDEN, "the header Host names an unknown host: use an"
          + " IP address or localhost, or add the name to " + AdminSettings.HOSTS.key());
    }
    String origin = headers.get(HttpHeaderNames.ORIGIN);
    if (origin != null && !isOwn(origin, host.get())
        || !OWN_SITE.contains(headers.get(FETCH_SITE, "none")) && !isLink(request)) {
      return rejected(HttpResponseStatus.FORBIDDEN, "requests from other web sites are rejected");
    }
    return Optional.empty();
  }

  private static Optional<AdminResponse> rejectedContent(HttpRequest request, String expected) {
    String type = request.headers().get(HttpHeaderNames.CONTENT_TYPE, "");
    if (type.isEmpty() && !request.method().equals(HttpMethod.POST)
        || type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT).equals(expected)) {
      return Optional.empty();
    }
    return rejected(HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE,
        "send the header Content-Type: " + expected + ", also without a body");
  }

  private static boolean isOwn(String origin, HostPort host) {
    Matcher parts = ORIGIN.matcher(origin);
    if (!parts.matches()) {
      return false; // also "null"
    }
    int defaultPort = parts.group(1).equalsIgnoreCase("https") ? 443 : 80;
    return hostPort(parts.group(2)).filter(from -> from.is(host, defaultPort)).isPresent();
  }

  private static Optional<HostPort> hostPort(String text) {
    Matcher parts = HOST.matcher(text);
    return parts.matches() ? Optional.of(new HostPort(normalized(parts.group(1)),
        Optional.ofNullable(parts.group(2)).map(Integer::valueOf))) : Optional.empty();
  }

  private static String normalized(String host) {
    String lower = host.strip().toLowerCase(Locale.ROOT);
    return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
  }

  private static boolean isAddress(String host) {
    return host.startsWith("[") ? NetUtil.isValidIpV6Address(host.substring(1, host.length() - 1))
        : NetUtil.isValidIpV4Address(host);
  }

  private static Optional<AdminResponse> rejected(HttpResponseStatus status, String message) {
    return Optional.of(AdminResponse.error(status, message));
  }
}
