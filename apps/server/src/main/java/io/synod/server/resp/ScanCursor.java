package io.synod.server.resp;

import io.synod.api.model.Invariant;
import io.synod.server.shards.Shards;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The cursor of a SCAN at a host. It stays below 2^53, because some clients keep it in a double.
 *
 * @param map the {@link #fingerprint} with which the scan has begun
 * @param inner the cursor within the shard
 */
record ScanCursor(long map, int shard, long inner) {
  private static final long INNER_CURSORS = 1L << 12;
  private static final int FINGERPRINTS = (1 << 30) - 1;

  static ScanCursor of(long number) {
    long rest = number / Shards.MAX;
    return new ScanCursor(rest / INNER_CURSORS, (int) (number % Shards.MAX), rest % INNER_CURSORS);
  }

  /** Of the map of all shards, and of those that the scan covers; never 0. */
  static long fingerprint(String map, List<Integer> covered) {
    CRC32C checksum = new CRC32C();
    checksum.update((map + covered).getBytes(StandardCharsets.UTF_8));
    return 1 + checksum.getValue() % FINGERPRINTS;
  }

  long number() {
    Invariant.check(inner < INNER_CURSORS, "the cursor %s of shard %s", inner, shard);
    return (map * INNER_CURSORS + inner) * Shards.MAX + shard;
  }
}
