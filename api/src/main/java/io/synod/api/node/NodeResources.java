package io.synod.api.node;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a node needs from its machine, and what can run out. Each call gives the present value, or
 * nothing if there is none or it cannot be read. Any thread may call the methods. They may block on
 * the file system, so a state machine must not call them.
 */
public interface NodeResources {
  /** The size of all files in the node's directory, in bytes; empty if it has no directory. */
  default OptionalLong dataBytes() {
    return OptionalLong.empty();
  }

  /** The bytes that are free for the node on the disk of its directory. */
  default OptionalLong freeDiskBytes() {
    return OptionalLong.empty();
  }

  /**
   * The free bytes below which the node rejects writes. It keeps more with its state on disk,
   * because a database needs space to compact its files.
   */
  default OptionalLong reservedDiskBytes() {
    return OptionalLong.empty();
  }

  /**
   * When the certificate in use ends, or an authority that has signed it if that is earlier. After
   * this time new connections fail. Empty if the node has no certificate.
   */
  default Optional<Instant> certificateEnd() {
    return Optional.empty();
  }
}
