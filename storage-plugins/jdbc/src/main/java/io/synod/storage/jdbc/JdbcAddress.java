package io.synod.storage.jdbc;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Iterator;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a database. Only URLs of known forms with known parameters are accepted, because a
 * driver can do more than connect: other parameters make H2 execute statements, or make
 * PostgreSQL's driver load classes and write files. Other URLs never reach a driver.
 *
 * @param url as the user has written it
 * @param server its {@code host:port}, or the path of a database in a file
 */
record JdbcAddress(String url, Dialect dialect, String server) {
  private static final String HOST = "([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+])(?::([0-9]{1,5}))?";
  private static final Pattern POSTGRESQL =
      Pattern.compile("jdbc:postgresql://" + HOST + "/[\\w.%-]+(?:\\?(.*))?");
  private static final Pattern H2_SERVER =
      Pattern.compile("jdbc:h2:(?:tcp|ssl)://" + HOST + "/[^;:?*]+(?:;(.*))?");
  private static final Pattern H2_FILE = Pattern.compile(
      "jdbc:h2:(?:file:)?(\\.{0,2}/[^;:?*]+|[A-Za-z]:/[^;:?*]+)(?:;(.*))?");

  /** A value cannot contain a separator, a quote, white space or an escape. */
  private static final String VALUE = "[\\w.%+@!$~-]*";
  private static final Pattern POSTGRESQL_PARAMETER = Pattern.compile(
      "(?:user|password|currentSchema|ssl|sslmode|ApplicationName)=" + VALUE);
  private static final Pattern H2_PARAMETER = Pattern.compile(
      "(?i)(?:(?:user|password)=" + VALUE + "|(?:schema|auto_server|ifexists)=\\w+)");

  private static final Pattern CURRENT_SCHEMA = Pattern.compile("(?<=[?&])currentSchema=([^&]*)&?");

  private static final String POSTGRESQL_PORT = "5432";
  private static final String H2_PORT = "9092";

  /** An error message if the address is not valid. */
  static Optional<String> validationError(URI address) {
    try {
      JdbcAddress read = of(address);
      return read.hasDriver() ? Optional.empty()
          : Optional.of("no driver on the class path takes it: add the jar of the driver for "
              + read.dialect.prefix());
    } catch (IllegalArgumentException e) {
      return Optional.of(e.getMessage());
    }
  }

  /**
   * Parses an address.
   *
   * @throws IllegalArgumentException with a message that says what is wrong with it
   */
  static JdbcAddress of(URI address) {
    String url = address.toString();
    if (url.startsWith(Dialect.H2.prefix() + "mem:")) {
      throw new IllegalArgumentException("a database in memory exists once for each process, but"
          + " all processes"
          + " must share the acceptor, and it must be durable");
    }
    Matcher parts = POSTGRESQL.matcher(url);
    if (parts.matches()) {
      check(parts.group(3), "&", POSTGRESQL_PARAMETER,
          "user, password, currentSchema, ssl, sslmode, ApplicationName");
      return new JdbcAddress(url, Dialect.POSTGRESQL, server(parts, POSTGRESQL_PORT));
    }
    parts = H2_SERVER.matcher(url);
    if (parts.matches()) {
      checkH2(parts.group(3));
      return new JdbcAddress(url, Dialect.H2, server(parts, H2_PORT));
    }
    parts = H2_FILE.matcher(url);
    if (parts.matches()) {
      checkH2(parts.group(2));
      return new JdbcAddress(url, Dialect.H2,
          Path.of(parts.group(1)).toAbsolutePath().normalize().toString());
    }
    throw new IllegalArgumentException("expected jdbc:postgresql://host:port/database,"
        + " jdbc:h2:/path for a database that H2 keeps in a file, or jdbc:h2:tcp://host:port/path;"
        + " no other is known");
  }

  private static String server(Matcher parts, String defaultPort) {
    return parts.group(1) + ":" + Optional.ofNullable(parts.group(2)).orElse(defaultPort);
  }

  private static void checkH2(String parameters) {
    check(parameters, ";", H2_PARAMETER, "USER, PASSWORD, SCHEMA, AUTO_SERVER, IFEXISTS");
  }

  private static void check(String parameters, String separator, Pattern legal, String known) {
    for (String one : parameters == null ? new String[0] : parameters.split(separator, -1)) {
      if (!legal.matcher(one).matches()) {
        throw new IllegalArgumentException("the parameter '" + masked(one) + "' is not allowed;"
            + " allowed are " + known + ", with plain values");
      }
    }
  }

  private boolean hasDriver() {
    for (Iterator<Driver> all = DriverManager.drivers().iterator(); all.hasNext();) {
      try {
        if (all.next().acceptsURL(url)) {
          return true;
        }
      } catch (SQLException e) {
        return false; // The URL's own driver reports that it is malformed.
      }
    }
    return false;
  }

  /**
   * The search path of PostgreSQL, if the URL names one. Each transaction sets it: the driver would
   * send it with the login, which PgBouncer refuses or ignores.
   */
  Optional<String> schema() {
    return CURRENT_SCHEMA.matcher(url).results().reduce((earlier, later) -> later)
        .map(found -> URLDecoder.decode(found.group(1), StandardCharsets.UTF_8));
  }

  /** The URL without the {@link #schema}. */
  String driverUrl() {
    return CURRENT_SCHEMA.matcher(url).replaceAll("");
  }

  /** Whether the URL contains the user. */
  boolean namesUser() {
    return url.toLowerCase(Locale.ROOT).matches(".*[;?&]user=.*");
  }

  /** The login for the driver; empty if no user is given. */
  Properties login(String user, String password) {
    Properties login = new Properties();
    if (!namesUser()) {
      if (!user.isEmpty()) {
        login.setProperty("user", user);
      }
      if (!password.isEmpty()) {
        login.setProperty("password", password);
      }
    }
    return login;
  }

  /** The location for messages, without any password. */
  String place() {
    return masked(url);
  }

  /** A text that may quote a URL, in one line and without any password. */
  static String masked(String text) {
    return text.replaceAll("(?i)(password=)[^;&\\s\"']*", "$1***")
        .replaceAll("(//[^/:@\\s]+:)[^/@\\s]+@", "$1***@").replaceAll("\\s+", " ").strip();
  }
}
