package io.synod.typed.cache;

import io.synod.typed.Keys;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A lease, or a request for one that waits behind earlier leases.
 *
 * @param id the name of its holder, a slash and a number
 * @param order the number of the command that has asked for it first
 * @param renewed the number of the last command that has asked for it
 * @param writes how many commands may still use a BATCH; 0 unless its last request was granted
 */
record Lease(String id, Kind kind, List<String> keys, long order, long renewed, int writes) {
  static final int MAX_ID = 64;
  static final int MAX_KEY_BYTES = 1_024;

  enum Kind {
    READ,
    WRITE,
    /** For some commands. Its holder caches nothing, so such leases do not conflict. */
    BATCH
  }

  /** Each key counts with one byte more than it has in UTF-8. */
  static boolean fit(List<String> keys) {
    return keys.stream().mapToLong(key -> 1L + key.getBytes(StandardCharsets.UTF_8).length).sum()
        <= MAX_KEY_BYTES;
  }

  /** The keys of a request, or the whole state if they are too long for a lease. */
  static List<String> keysFor(Object request) {
    List<String> keys = Keys.of(request);
    return fit(keys) ? List.copyOf(keys) : List.of("");
  }

  /** For two leases whose keys overlap. */
  boolean conflicts(Lease other) {
    return order != other.order && (kind != other.kind || kind == Kind.WRITE);
  }

  Lease renewedBy(long number) {
    return new Lease(id, kind, keys, order, number, writes);
  }

  Lease allowing(int commands) {
    return new Lease(id, kind, keys, order, renewed, commands);
  }

  /** Whether a command may be applied in its name. */
  boolean allowsWrite() {
    return kind == Kind.WRITE || kind == Kind.BATCH && writes > 0;
  }
}
