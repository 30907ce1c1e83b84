package io.synod.storage.disk;

import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.passive.ProcessNote;
import io.synod.api.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One process' access to the files of a disk. The process writes only the files of its own area,
 * which no other process writes, and reads the files of all areas. This interface does not
 * interpret their content. One thread at a time; every method may block. After a failure it is
 * unknown which parts of the operation took effect.
 */
interface DiskBlocks extends AutoCloseable {
  /** Used in place of a log's generation, it means the header. Generations of logs start at 1. */
  long HEADER = 0;

  /** The length of a header file. */
  int HEADER_BYTES = 3 * 4096;

  /**
   * The distance between the parts of a header. It ensures that one torn write cannot damage two
   * parts.
   */
  int PART_DISTANCE = 4096;

  /** How many bytes of each part of a header are read. */
  int PART_BYTES = 256;

  /** The largest number of bytes that one call of {@link #log} returns. */
  int CHUNK = 1 << 20;

  /** The location of the disk, for messages; the files are below it. */
  String place();

  /** The incarnation of the disk. */
  Incarnation incarnation();

  /**
   * Writes all blocks in order, then reads the headers of all areas, including its own: the
   * first {@link #PART_BYTES} of each part, one after the other. If a header does not exist yet,
   * its first block creates it completely and durably, or not at all.
   */
  Map<NodeId, ByteBuffer> exchange(List<BlockWrite> blocks) throws StorageException;

  /**
   * The next bytes of a log from offset {@code from} on; no bytes at its end; empty if there is no
   * such log.
   */
  Optional<ByteBuffer> log(NodeId area, long generation, long from) throws StorageException;

  /** Deletes its own logs of all other generations. */
  void keepOnly(long generation) throws StorageException;

  /** The note in its own area; empty if the disk keeps none. Does not block. */
  default Optional<ProcessNote> note() {
    return Optional.empty();
  }

  /** As {@link io.synod.api.passive.PassiveAcceptorStore#claim}. */
  default Optional<ClusterId> claim(ClusterId cluster) throws StorageException {
    return Optional.empty();
  }

  /** Releases its own area. */
  @Override
  void close();

  /** The path of a file below {@link #place}. */
  static String file(NodeId area, long generation) {
    return "area-" + area
        + (generation == HEADER ? "/header" : String.format("/log-%016x", generation));
  }
}
