package io.synod.storage.disk;

import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.passive.ProcessBlock;
import io.synod.api.plugin.Plugins.PassiveClient;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.MessageCodec.MalformedException;
import io.synod.storage.disk.LogFormat.Contents;
import io.synod.storage.file.Frames;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.CRC32C;

/**
 * Reads areas while their owners write to them. If a header and its log do not match, both are read
 * again. If they still do not match after several attempts, the area is damaged and reading fails,
 * because the promise of its process is unknown.
 */
final class BlockReader {
  private static final int ATTEMPTS = 20;

  private final DiskBlocks blocks;
  private final MessageCodec codec;
  private final int diskSalt;

  BlockReader(DiskBlocks blocks, PassiveClient use, MessageCodec codec) {
    this.blocks = blocks;
    this.codec = codec;
    this.diskSalt = Frames.salt(
        new StoreIdentity(use.cluster(), use.member(), blocks.incarnation()));
  }

  /**
   * A number that is mixed into the checksums of a file, so that bytes of another file are never
   * accepted.
   */
  int salt(NodeId area, long generation) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, diskSalt));
    crc.update(area.name().getBytes(StandardCharsets.US_ASCII));
    crc.update(ByteBuffer.allocate(Long.BYTES).putLong(0, generation));
    return (int) crc.getValue();
  }

  /** The merged content of an area, whose header {@code head} was just read. */
  MergedBlocks view(NodeId area, ByteBuffer head, Optional<InstanceId> votesFrom)
      throws StorageException {
    Found found = found(area, head, votesFrom.isPresent());
    MergedBlocks said = found.header().merged();
    return votesFrom.isEmpty() ? said : said.and(area(found.contents()).view(votesFrom));
  }

  /** All records of an area, whose header {@code head} was just read. */
  List<DurableRecord> records(NodeId area, ByteBuffer head) throws StorageException {
    return found(area, head, true).contents().records();
  }

  /**
   * Only records that the owner had already forced; none if the owner is changing the area at this
   * moment.
   */
  List<DurableRecord> durable(NodeId area, ByteBuffer head) throws StorageException {
    Optional<BlockHeader> header = newest(area, head);
    return header.isEmpty() || header.get().generation() == DiskBlocks.HEADER ? List.of()
        : scanned(area, header.get(), header.get().durable())
            .map(Contents::records).orElse(List.of());
  }

  /** A header, and its log if the caller asked for it. */
  private record Found(BlockHeader header, Contents contents) {}

  private Found found(NodeId area, ByteBuffer head, boolean withLog) throws StorageException {
    ByteBuffer newest = head;
    for (int i = 0; i < ATTEMPTS; i++) {
      // The owner may have been interrupted in the middle of a write.
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(i));
      Optional<BlockHeader> header = newest(area, newest);
      if (header.isPresent() && !withLog) {
        return new Found(header.get(), new Contents(List.of(), 0, 0));
      }
      Optional<Contents> contents = header.isPresent()
          ? contents(area, header.get()) : Optional.empty();
      newest = head(area);
      if (contents.isPresent() && sameGeneration(area, newest, header.get())) {
        return new Found(header.get(), contents.get());
      }
    }
    throw damaged(area, newest);
  }

  private static ProcessBlock area(Contents contents) {
    ProcessBlock block = new ProcessBlock();
    contents.records().forEach(block::apply);
    return block;
  }

  private ByteBuffer head(NodeId area) throws StorageException {
    ByteBuffer head = blocks.exchange(List.of()).get(area);
    if (head == null) {
      throw DiskErrorMessages.at(name(area, DiskBlocks.HEADER), 0,
          "the area existed before and is missing now");
    }
    return head;
  }

  /** The header, if it is intact. */
  Optional<BlockHeader> newest(NodeId area, ByteBuffer head) throws StorageException {
    return BlockHeader.newest(head, name(area, DiskBlocks.HEADER), salt(area, DiskBlocks.HEADER));
  }

  private boolean sameGeneration(NodeId area, ByteBuffer head, BlockHeader header)
      throws StorageException {
    return newest(area, head).filter(now -> now.generation() == header.generation()).isPresent();
  }

  /** The log that belongs to this header; empty if it is shorter than the header says. */
  Optional<Contents> contents(NodeId area, BlockHeader header) throws StorageException {
    if (header.generation() == DiskBlocks.HEADER) {
      return Optional.of(new Contents(List.of(), 0, 0));
    }
    return scanned(area, header).filter(found -> found.end() >= header.durable());
  }

  private Optional<Contents> scanned(NodeId area, BlockHeader header) throws StorageException {
    return scanned(area, header, Integer.MAX_VALUE);
  }

  private Optional<Contents> scanned(NodeId area, BlockHeader header, long max)
      throws StorageException {
    Optional<byte[]> log = bytes(area, header.generation())
        .map(all -> all.length <= max ? all : Arrays.copyOf(all, (int) max));
    try {
      return log.isEmpty() ? Optional.empty()
          : Optional.of(LogFormat.read(log.get(), codec, salt(area, header.generation())));
    } catch (MalformedException e) {
      throw new StorageException(name(area, header.generation())
          + " holds a record that this release does not know (" + e.getMessage()
          + "): run the release that wrote it", e);
    }
  }

  private Optional<byte[]> bytes(NodeId area, long generation) throws StorageException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    while (true) {
      Optional<ByteBuffer> next = blocks.log(area, generation, all.size());
      if (next.isEmpty()) {
        return Optional.empty();
      }
      byte[] chunk = new byte[next.get().remaining()];
      if (chunk.length == 0) {
        return Optional.of(all.toByteArray());
      }
      next.get().get(chunk);
      all.write(chunk, 0, chunk.length);
    }
  }

  /** An error that says what is wrong with an area that cannot be read. */
  StorageException damaged(NodeId area, ByteBuffer head) throws StorageException {
    Optional<BlockHeader> header = newest(area, head);
    if (header.isEmpty()) {
      return DiskErrorMessages.at(name(area, DiskBlocks.HEADER), 0,
          "neither of its two slots (at 0 and "
          + DiskBlocks.PART_DISTANCE
          + ") is the one that was complete last and has a right checksum");
    }
    String log = name(area, header.get().generation());
    Optional<Contents> found = scanned(area, header.get());
    return found.isEmpty() ? DiskErrorMessages.at(log, 0, "it is missing")
        : DiskErrorMessages.at(log, found.get().end(), "there is no intact record, though "
            + header.get().durable() + " bytes were durable");
  }

  private String name(NodeId area, long generation) {
    return blocks.place() + "/" + DiskBlocks.file(area, generation);
  }
}
