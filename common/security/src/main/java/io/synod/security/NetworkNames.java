package io.synod.security;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Locale;

/** What host names mean on real machines. Any thread. */
public final class NetworkNames {
  private static final SafeLog LOG = SafeLog.of(NetworkNames.class);

  private NetworkNames() {}

  /** Whether other machines may know another address for it than this one does. */
  public static boolean isSharedName(String host) {
    return !host.toLowerCase(Locale.ROOT).matches("[0-9.]+|.*(:|localhost|loopback).*");
  }

  /** Debian and Ubuntu give this address to the name of the machine. */
  public static boolean standsForMachine(InetAddress address) {
    return address.getHostAddress().equals("127.0.1.1");
  }

  /** For a port that was just bound. */
  public static void warnIfUnreachable(String port, String host, SocketAddress bound) {
    if (isSharedName(host) && bound instanceof InetSocketAddress at
        && at.getAddress().isLoopbackAddress()) {
      LOG.warn("{} is the loopback address {} on this machine, so other machines cannot reach the"
          + " {}. If they should, let it listen at 0.0.0.0:{}", host,
          at.getAddress().getHostAddress(), port, at.getPort());
    }
  }
}
