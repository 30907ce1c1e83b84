package io.synod.security;

import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The configuration keys that decide who can use the ports of a node. */
public final class SecuritySettings {
  /** The directory of the certificate. */
  public static final Setting<String> KEYS = Setting.text("synod.keys", "",
      "directory with the certificate of this process, as 'synod keys' creates it: ca.crt, tls.crt"
          + " and tls.key; all ports, and connections to nodes and disk servers, then use TLS");

  /** The file with the users. */
  public static final Setting<String> USERS = Setting.text("synod.users", "",
      "file with the users who have a password for the Redis port and the admin port, as"
          + " 'synod keys user --password' creates it; it also limits their certificates");

  /** Who may read the log. */
  public static final Setting<String> LOG_READERS = Setting.text("synod.log.readers", "",
      "users, separated by commas, whose certificates may read the log without the role admin");

  /** The transports that need not use the certificates. */
  public static final Setting<String> SECURED = Setting.text("synod.transport.secured", "",
      "transports, separated by commas, that are secured by other means than synod.keys; everybody"
          + " who reaches one can read and write all data, and act as a member");

  private static final String NONE = "none";
  private static final String MIXED = "mixed";

  /** Whether ports may be open to other machines without certificates. */
  public static final Setting<String> SECURITY = Setting.choice("synod.security", "required",
      List.of("required", MIXED, NONE),
      "required: without synod.keys, ports listen on loopback addresses only; none: everybody who"
          + " reaches a port can use it; mixed: with synod.keys, the node also accepts and opens"
          + " connections without TLS, while a cluster changes to or from TLS");

  private static final Pattern IPV4 = Pattern.compile("[0-9]+(\\.[0-9]+){3}");

  private SecuritySettings() {}

  /** All settings of this class. */
  public static List<Setting<?>> all() {
    return List.of(KEYS, SECURITY, USERS, LOG_READERS, SECURED);
  }

  /** The names in {@link #LOG_READERS}. */
  public static List<String> logReaders(Settings settings) {
    return names(settings.get(LOG_READERS));
  }

  /** Whether {@link #SECURED} names this transport. */
  static boolean isSecuredOtherwise(String transport, Settings settings) {
    return names(settings.get(SECURED)).contains(transport);
  }

  private static List<String> names(String text) {
    return Stream.of(text.split(",")).map(String::strip)
        .filter(name -> !name.isEmpty()).toList();
  }

  /** Whether the configuration has certificates. */
  public static boolean hasKeys(Settings settings) {
    return !settings.get(KEYS).isEmpty() || TlsManagers.in(settings).isPresent();
  }

  /** Whether the node has certificates, but allows connections without TLS, too. */
  public static boolean isMixed(Settings settings) {
    return hasKeys(settings) && settings.get(SECURITY).equals(MIXED);
  }

  /** What an operator must know as long as the configuration says {@code mixed}. */
  public static Optional<String> warning(Settings settings) {
    if (!settings.get(SECURITY).equals(MIXED)) {
      return Optional.empty();
    }
    return Optional.of(SECURITY.key() + " = " + MIXED + (hasKeys(settings)
        ? ": this node allows connections without TLS, so certificates do not protect it. End the"
            + " change when all nodes and clients are ready (docs/swaps.md)"
        : " has no effect without " + KEYS.key() + ": this node uses no TLS"));
  }

  /** Whether everybody who reaches a port may use it. */
  public static boolean isNone(Settings settings) {
    return settings.get(SECURITY).equals(NONE);
  }

  /**
   * The reason why a port must not listen on this address; empty if it may.
   *
   * @param key the configuration key with the address
   */
  public static Optional<String> validationError(
      Setting<?> key, PeerAddress listen, Settings settings) {
    if (hasKeys(settings) || isNone(settings) || isLoopback(listen.host())) {
      return Optional.empty();
    }
    return Optional.of("other machines can reach " + key.key() + " = " + listen + ", but there are"
        + " no certificates. Create some with 'synod keys' and set " + KEYS.key() + ", or set "
        + SECURITY.key() + " = " + NONE + " to let everybody in who reaches the port");
  }

  /**
   * Whether only processes of this machine can connect to this host. Does not ask name servers: a
   * name other than {@code localhost} counts as an address that others can reach.
   */
  public static boolean isLoopback(String host) {
    if (host.equalsIgnoreCase("localhost")) {
      return true;
    }
    try {
      return (IPV4.matcher(host).matches() || host.contains(":"))
          && InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException e) {
      return false; // not an address, which is reported when the port is opened
    }
  }
}
