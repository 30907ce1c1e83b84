package io.synod.security;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * The addresses of a host name as of a few seconds ago. Any thread; blocks.
 *
 * <p>The JDK remembers each answer for 30 s, and only the whole JVM could change that. A DNS client
 * such as Netty's would pass by the other name services of the system and the JVM. But the JDK's
 * cache tells capitals from small letters, and DNS does not (RFC 4343), so this varies them.
 */
public final class RecentAddresses {
  private static final SafeLog LOG = SafeLog.of(RecentAddresses.class);
  private static final long CACHED_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final long SHORTEST_TURN_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final int VARIED_LETTERS = 8;
  /** The JDK would look up anything else as a name. */
  private static final Pattern NUMERIC = Pattern.compile("\\d+(\\.\\d+){3}|[\\p{XDigit}]*:.*");

  /** The name service; blocks. */
  public interface Service {
    List<InetSocketAddress> addressesOf(String host) throws UnknownHostException;
  }

  private RecentAddresses() {}

  /** Looks up {@code host} with {@code service}, whose answers the JDK caches. */
  public static List<InetSocketAddress> of(String host, Service service)
      throws UnknownHostException {
    return of(host, service, Path.of("/etc/hosts"), System.nanoTime());
  }

  /**
   * musl finds a name in the hosts file only as it is written there, and asks DNS for any other
   * spelling. So for a name in that file, another spelling may only confirm what the file says.
   */
  static List<InetSocketAddress> of(String host, Service service, Path hostsFile, long nanos)
      throws UnknownHostException {
    Set<InetAddress> listed = listedIn(hostsFile, host);
    String varied = spelling(host, nanos);
    for (String name : listed.isEmpty() ? List.of(varied) : List.of(host, varied)) {
      try {
        List<InetSocketAddress> found = service.addressesOf(name);
        if (listed.isEmpty()
            || found.stream().map(InetSocketAddress::getAddress).allMatch(listed::contains)) {
          return found;
        }
      } catch (UnknownHostException e) {
        LOG.debug("{} has no address", name, e);
      }
    }
    return service.addressesOf(host);
  }

  private static Set<InetAddress> listedIn(Path hostsFile, String host) {
    Set<InetAddress> listed = new HashSet<>();
    try {
      for (String line : Files.readAllLines(hostsFile, StandardCharsets.ISO_8859_1)) {
        List<String> words = List.of(line.split("#", 2)[0].strip().split("\\s+"));
        if (words.stream().skip(1).anyMatch(host::equalsIgnoreCase)
            && NUMERIC.matcher(words.get(0)).matches()) {
          listed.add(InetAddress.getByName(words.get(0)));
        }
      }
    } catch (IOException e) {
      LOG.debug("{} cannot be read", hostsFile, e);
    }
    return listed;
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
}
