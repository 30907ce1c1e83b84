package io.synod.storage.disk;

import io.synod.passive.sharedstorage.LockTimings;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a shared storage that is written to under a lease, with its timing assumptions.
 * They are part of the address so that all processes assume the same.
 *
 * @param path of the directory
 * @param write W, the longest time from the issue of a write to its last effect
 * @param lease how long a holder may write without renewing its lease
 */
record SharedStorageAddress(String path, Duration write, Duration lease) {
  private static final String WRITE = "write";
  private static final String LEASE = "lease";
  private static final Pattern PART = Pattern.compile("(write|lease)=([0-9]{1,6})(ms|s)");
  private static final Duration USUAL_WRITE = Duration.ofMillis(500);
  private static final Duration USUAL_LEASE = Duration.ofSeconds(5);
  private static final Duration LEAST_WRITE = Duration.ofMillis(10);
  private static final Duration MAX = Duration.ofMinutes(10);

  /**
   * An error message if the address is not valid, given that clocks may drift by {@code drift}
   * percent.
   */
  static Optional<String> validationError(URI address, int drift) {
    try {
      of(address).times(drift);
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of(e.getMessage());
    }
  }

  /**
   * Parses an address.
   *
   * @throws IllegalArgumentException with a message that says what is wrong with it
   */
  static SharedStorageAddress of(URI address) {
    String path = address.getPath();
    if (path == null || path.length() < 2 || address.getRawAuthority() != null
        || address.getRawFragment() != null) {
      throw new IllegalArgumentException("expected leased:///path?write=500ms&lease=5s, a"
          + " directory that all processes reach");
    }
    Duration write = USUAL_WRITE;
    Duration lease = USUAL_LEASE;
    String query = address.getRawQuery();
    for (String part : query == null ? new String[0] : query.split("&", -1)) {
      Matcher parts = PART.matcher(part);
      if (!parts.matches()) {
        throw new IllegalArgumentException("'" + part + "' is neither write=… nor lease=… with a"
            + " time such as 500ms or 5s");
      }
      Duration value = time(Long.parseLong(parts.group(2)), parts.group(3));
      write = parts.group(1).equals(WRITE) ? value : write;
      lease = parts.group(1).equals(LEASE) ? value : lease;
    }
    return new SharedStorageAddress(path, write, lease);
  }

  private static Duration time(long count, String unit) {
    return unit.equals("ms") ? Duration.ofMillis(count) : Duration.ofSeconds(count);
  }

  /** The timings that follow from the address. Refuses a lease that is too short for any write. */
  LockTimings times(int drift) {
    if (write.compareTo(LEAST_WRITE) < 0 || lease.compareTo(MAX) > 0) {
      throw new IllegalArgumentException(WRITE + " is at least " + LEAST_WRITE.toMillis()
          + "ms and " + LEASE + " at most " + MAX.toSeconds() + "s");
    }
    long least = LockTimings.leastTerm(write.toNanos(), drift);
    if (lease.toNanos() <= least) {
      throw new IllegalArgumentException(LEASE + "=" + lease.toMillis() + "ms is too short for "
          + WRITE + "=" + write.toMillis() + "ms: a claim takes three writes, and a fourth must fit"
          + " behind it, though clocks are wrong by " + drift + "%; it must be longer than "
          + Duration.ofNanos(least).toMillis() + "ms");
    }
    return LockTimings.within(write.toNanos(), lease.toNanos(), drift);
  }
}
