package io.synod.security;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** What host names mean on real machines. Any thread. */
public final class NetworkNames {
  private static final SafeLog LOG = SafeLog.of(NetworkNames.class);
  private static final long CACHED_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final long SHORTEST_TURN_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final int VARIED_LETTERS = 8;

  /** The name service; blocks. */
  public interface Service<T> {
    T addressesOf(String host) throws UnknownHostException;
  }

  private NetworkNames() {}

  /**
   * The addresses as of a few seconds ago. The JDK remembers each answer for 30 s, and only the
   * whole JVM could change that. But its cache tells capitals from small letters, and name services
   * do not (RFC 4343). Blocks.
   */
  public static <T> T recent(Service<T> service, String host) throws UnknownHostException {
    try {
      return service.addressesOf(spelling(host, System.nanoTime()));
    } catch (UnknownHostException e) {
      return service.addressesOf(host);
    }
  }

  /** The spellings take turns, so that the cache has dropped each one when it comes again. */
  static String spelling(String host, long nanos) {
    char[] name = host.toLowerCase(Locale.ROOT).toCharArray();
    int letters = (int) Math.min(VARIED_LETTERS,
        new String(name).chars().filter(Character::isLowerCase).count());
    long turn = nanos / Math.max(SHORTEST_TURN_NANOS, CACHED_NANOS >> letters);
    int capitals = Math.floorMod(turn, 1 << letters);
    for (int i = 0; capitals > 0; i++) {
      if (Character.isLowerCase(name[i])) {
        name[i] = (capitals & 1) == 0 ? name[i] : Character.toUpperCase(name[i]);
        capitals >>= 1;
      }
    }
    return new String(name);
  }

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
