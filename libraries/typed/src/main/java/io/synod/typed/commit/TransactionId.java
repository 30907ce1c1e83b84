package io.synod.typed.commit;

import io.synod.typed.Context;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.UUID;

/**
 * All that is needed to ask for the outcome of a transaction, also in another process. Immutable.
 *
 * @param expiryMillis the log time, in milliseconds since 1970, after which no group prepares the
 *     transaction, and groups may forget its outcome
 * @param groups the names of all its groups: different ones, with at most 4096 bytes in all
 */
public record TransactionId(UUID unique, long expiryMillis, List<String> groups) {
  private static final int MAX_NAME_BYTES = 4096;

  /** Refuses wrong values with an IllegalArgumentException. */
  public TransactionId {
    Objects.requireNonNull(unique, "unique");
    groups = List.copyOf(groups);
    if (expiryMillis < 0) {
      throw new IllegalArgumentException("an expiry is not negative, but was " + expiryMillis);
    } else if (bytes(groups) > MAX_NAME_BYTES) {
      throw new IllegalArgumentException("the names of the groups have " + bytes(groups)
          + " bytes; the limit is " + MAX_NAME_BYTES);
    } else if (groups.isEmpty() || new TreeSet<>(groups).size() < groups.size()) {
      throw new IllegalArgumentException(
          "a transaction needs one or more different groups, not " + groups);
    }
  }

  static long bytes(List<String> names) {
    long sum = 0;
    for (String name : names) {
      sum += name.getBytes(StandardCharsets.UTF_8).length;
    }
    return sum;
  }

  /** Sorts by expiry. */
  String key() {
    return HexFormat.of().toHexDigits(expiryMillis) + unique;
  }

  boolean isExpired(Context context) {
    return context.timeMillis() > expiryMillis;
  }
}
