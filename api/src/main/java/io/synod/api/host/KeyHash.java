package io.synod.api.host;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.CRC32;

/**
 * Gives each key one of a fixed list of groups: the one at the position {@code crc32(key) mod
 * size}, with the unsigned CRC-32 of zlib. No release will change that, so programs in other
 * languages can do the same. Another list, or another order, sends keys to other groups, and no
 * data follows them.
 */
public record KeyHash(List<String> groups) {
  /** Refuses an empty list or a wrong name with an IllegalArgumentException. */
  public KeyHash {
    groups = List.copyOf(groups);
    groups.forEach(GroupId::checkedName);
    if (groups.isEmpty()) {
      throw new IllegalArgumentException("keys need at least one group");
    }
  }

  /** The name of the group of that key. */
  public String groupOf(byte[] key) {
    CRC32 crc = new CRC32();
    crc.update(key);
    return groups.get((int) (crc.getValue() % groups.size()));
  }

  /** The name of the group of that key in UTF-8. */
  public String groupOf(String key) {
    return groupOf(key.getBytes(StandardCharsets.UTF_8));
  }
}
