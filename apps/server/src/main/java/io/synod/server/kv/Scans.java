package io.synod.server.kv;

import io.synod.api.format.Feature;
import io.synod.api.replication.Limits;

/** The rules for KEYS, SCAN and DIGEST, during which a node does nothing else. */
enum Scans {
  /** In the order of the {@link Entries}, and without a limit. */
  FREE,
  /** In the order of the disk, also in the heap. */
  SORTED,
  /** Sorted, and at most {@link #MAX_BYTES}. */
  LIMITED;

  /** As {@link KeyValueStore#bytes} counts them. A disk reads them within an election timeout. */
  static final long MAX_BYTES = 128L << 20;

  /** Replicas in the heap and on disk must agree, so only what the log says can decide. */
  static Scans inLog(int logFormat, Limits limits) {
    return !Feature.SORTED_SCANS.isIn(logFormat) ? FREE
        : limits.dataBytes() > Limits.DEFAULT.dataBytes() ? LIMITED : SORTED;
  }

  boolean allows(long bytes) {
    return this != LIMITED || bytes <= MAX_BYTES;
  }

  /** Refuses a command that would read so many bytes. */
  void require(long bytes, Operation operation, String instead) throws KvError {
    if (!allows(bytes)) {
      throw new KvError("ERR " + operation + " would read more than " + MAX_BYTES
          + " bytes, and the node could do nothing else meanwhile: use " + instead);
    }
  }
}
