package io.synod.codec;

import io.synod.api.model.NodeId;
import java.nio.charset.StandardCharsets;

/**
 * The last node ids read, so that a message does not create new objects for the names of a cluster.
 * A new name replaces an older one with the same index. The table grows while that is frequent,
 * because each replica of a host has a name.
 */
final class NodeIdCache {
  private static final int FEWEST = 64;
  private static final int MOST = 1 << 15;

  private NodeId[] places = new NodeId[FEWEST];
  private int misses;

  /** The id with these bytes as its name; refuses invalid names as {@link NodeId} does. */
  NodeId get(byte[] bytes, int offset, int length) {
    int hash = length;
    for (int i = 0; i < length; i++) {
      hash = 31 * hash + bytes[offset + i];
    }
    int place = (hash ^ hash >>> 16) & (places.length - 1);
    NodeId found = places[place];
    if (found == null || !named(found.name(), bytes, offset, length)) {
      found = NodeId.of(new String(bytes, offset, length, StandardCharsets.ISO_8859_1));
      places[place] = found;
      if (places.length < MOST && ++misses > places.length) {
        places = new NodeId[2 * places.length];
        misses = 0;
      }
    }
    return found;
  }

  private static boolean named(String name, byte[] bytes, int offset, int length) {
    if (name.length() != length) {
      return false;
    }
    for (int i = 0; i < length; i++) {
      if (name.charAt(i) != bytes[offset + i]) {
        return false;
      }
    }
    return true;
  }
}
