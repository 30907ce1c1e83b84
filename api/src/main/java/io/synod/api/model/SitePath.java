package io.synod.api.model;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The syntax of sites, and their place at the end of a member's URI. There they survive every codec
 * and program that knows only the four components of {@link Member}.
 */
public final class SitePath {
  private static final String MARK = "synod-site=";
  private static final String PART = "[A-Za-z0-9][A-Za-z0-9._-]{0,63}";
  private static final Pattern PATH = Pattern.compile(PART + "(/" + PART + ")?");

  private SitePath() {}

  public static boolean isValid(String site) {
    return PATH.matcher(site).matches();
  }

  /** Refuses a text that is no site. */
  public static String checked(String site) {
    if (!isValid(site)) {
      throw new IllegalArgumentException("a site is one or two names of up to 64 letters, digits,"
          + " '.', '-' or '_', as in eu/n1@host:7371 or eu/a/n1@host:7371, but was '" + site + "'");
    }
    return site;
  }

  /** The names in that site, the widest first. */
  public static List<String> parts(String site) {
    return List.of(site.split("/", -1));
  }

  /** Whether {@code site} is {@code wider}, or a part of it. */
  public static boolean isIn(String site, String wider) {
    return site.equals(wider) || site.startsWith(wider + "/");
  }

  /** How many names the two sites share, from the widest on. */
  public static int shared(String one, String other) {
    return one.equals(other) ? parts(one).size() : isIn(other, parts(one).get(0)) ? 1 : 0;
  }

  /** What stands before the name of a member with that site. */
  public static String prefix(Optional<String> site) {
    return site.map(path -> path + "/").orElse("");
  }

  public static Optional<String> of(URI acceptor) {
    String fragment = acceptor.getRawFragment();
    int mark = fragment == null ? -1 : fragment.lastIndexOf(MARK);
    return mark < 0 || mark > 0 && fragment.charAt(mark - 1) != ';' ? Optional.empty()
        : Optional.of(fragment.substring(mark + MARK.length())).filter(SitePath::isValid);
  }

  public static URI without(URI acceptor) {
    return of(acceptor).map(site -> {
      String text = acceptor.toString();
      return URI.create(text.substring(0, text.length() - site.length() - MARK.length() - 1));
    }).orElse(acceptor);
  }

  /** The address of a database may have a fragment of its own. */
  public static URI with(URI acceptor, String site) {
    URI address = without(acceptor);
    return URI.create(address + (address.getRawFragment() == null ? "#" : ";") + MARK
        + checked(site));
  }
}
