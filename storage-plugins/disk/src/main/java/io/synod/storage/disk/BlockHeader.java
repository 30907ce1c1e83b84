package io.synod.storage.disk;

import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Release;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.storage.StorageException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A summary of an area, which processes read instead of the log. It is in one of two slots, which
 * are written in turn. Behind the slots is a mark, which is never forced. It says which slot was
 * completed last and how long the log was. It serves only to distinguish damage from data that was
 * never written.
 *
 * @param sequence counts the writes of slots
 * @param generation of the log; {@link DiskBlocks#HEADER} before there is a log
 * @param durable how many bytes of the log are durable
 * @param merged the merged content of the log, without votes and configurations
 */
record BlockHeader(long sequence, long generation, long durable, MergedBlocks merged) {
  private static final long SLOT = 0x5359534C_4F543031L;
  private static final long MARK = 0x53594D41_524B3031L;
  private static final int VERSION = 1;
  private static final int CHECKSUM_AT = DiskBlocks.PART_BYTES - Integer.BYTES;
  private static final int PART = DiskBlocks.PART_BYTES;

  /** The bytes of the slot. */
  ByteBuffer slot(int salt) {
    byte[] proposer = merged.promised().proposer().name().getBytes(StandardCharsets.US_ASCII);
    ByteBuffer out = ByteBuffer.allocate(PART);
    out.putLong(SLOT).putInt(VERSION).putInt(proposer.length);
    out.putLong(sequence).putLong(generation).putLong(durable);
    out.putLong(merged.firstVote().number()).putLong(merged.decidedBelow().number());
    out.putLong(merged.adopted().number()).putLong(merged.active().number());
    out.putLong(merged.promised().n()).putInt(merged.promised().k()).put(proposer);
    return sealed(out, salt);
  }

  /**
   * The bytes of the mark. To be written once this header, and as much of the log as it names, are
   * durable.
   */
  ByteBuffer mark(int salt) {
    ByteBuffer out = ByteBuffer.allocate(PART);
    out.putLong(MARK).putLong(sequence).putLong(generation).putLong(durable);
    return sealed(out, salt);
  }

  /** The offset of the slot in the file. */
  long slotAt() {
    return sequence % 2 * DiskBlocks.PART_DISTANCE;
  }

  /** The offset of the mark in the file. */
  static long markAt() {
    return 2L * DiskBlocks.PART_DISTANCE;
  }

  /**
   * The newest intact header, with the length of the log that the mark names. Empty if no slot is
   * intact, or if the intact one is not the one that was completed last: then the file is damaged,
   * or was being written while it was read.
   */
  static Optional<BlockHeader> newest(ByteBuffer head, String file, int salt)
      throws StorageException {
    BlockHeader newest = null;
    for (int slot = 0; slot < 2; slot++) {
      ByteBuffer in = head.slice(slot * PART, PART);
      if (intact(in, salt) && in.getLong() == SLOT) {
        BlockHeader found = read(in, file);
        newest = newest == null || found.sequence > newest.sequence ? found : newest;
      }
    }
    ByteBuffer mark = head.slice(2 * PART, PART);
    if (newest == null || !intact(mark, salt) || mark.getLong() != MARK) {
      return Optional.ofNullable(newest);
    }
    return newest.marked(mark.getLong(), mark.getLong(), mark.getLong());
  }

  private Optional<BlockHeader> marked(long complete, long marked, long length) {
    if (sequence < complete) {
      return Optional.empty();
    }
    boolean further = generation == marked && durable < length;
    return Optional.of(further ? new BlockHeader(sequence, generation, length, merged) : this);
  }

  private static BlockHeader read(ByteBuffer in, String file) throws StorageException {
    int version = in.getInt();
    if (version != VERSION) {
      throw new StorageException(Release.current().cannotRead(file, version, VERSION));
    }
    byte[] proposer = new byte[in.getInt()];
    long sequence = in.getLong();
    long generation = in.getLong();
    long durable = in.getLong();
    InstanceId firstVote = InstanceId.of(in.getLong());
    InstanceId decidedBelow = InstanceId.of(in.getLong());
    Era adopted = new Era(in.getLong());
    Era active = new Era(in.getLong());
    long n = in.getLong();
    int k = in.getInt();
    in.get(proposer);
    Ballot promised =
        new Ballot(n, NodeId.of(new String(proposer, StandardCharsets.US_ASCII)), k);
    return new BlockHeader(sequence, generation, durable,
        new MergedBlocks(promised, adopted, active, firstVote, decidedBelow, Map.of(), List.of()));
  }

  private static ByteBuffer sealed(ByteBuffer out, int salt) {
    out.clear();
    return out.putInt(CHECKSUM_AT, checksum(out, salt));
  }

  private static boolean intact(ByteBuffer in, int salt) {
    return in.getInt(CHECKSUM_AT) == checksum(in, salt);
  }

  private static int checksum(ByteBuffer part, int salt) {
    CRC32C crc = new CRC32C();
    crc.update(part.slice(0, CHECKSUM_AT));
    return (int) crc.getValue() ^ salt;
  }
}
