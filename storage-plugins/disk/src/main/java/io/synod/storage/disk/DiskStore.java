package io.synod.storage.disk;

import io.synod.api.model.Ballot;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.passive.ProcessBlock;
import io.synod.api.passive.ProcessNote;
import io.synod.api.plugin.Plugins.PassiveClient;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.MessageCodec;
import io.synod.storage.disk.LogFormat.Contents;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One process' view of a disk (figure 18 of Deconstructing Paxos; Disk Paxos, Gafni and Lamport):
 * the process writes to its own area, then reads the areas of all others.
 *
 * <p>A step has these parts, in this order:
 * <ol>
 *   <li>Append the records to the log and force it: one write, for any number of instances.
 *   <li>If the step changes the header, apart from the length of the log: write the header into the
 *   slot that does not hold the newest one, and force it.
 *   <li>Write the mark, without forcing it.
 *   <li>Read all headers, and all logs if the caller asked for votes.
 * </ol>
 * A checkpoint is written as in (1), but to a log of the next generation. Then (2) names this log
 * in the header, and the old log is deleted.
 *
 * <p>Why this is correct:
 * <ul>
 *   <li>Of two steps, at least one sees the other: both write their headers before they read
 *   headers, and the headers hold everything that a step without votes asks for. A process that
 *   asks for votes reads each log after the header that names it, so it reads at least what that
 *   header covers.
 *   <li>A vote counts when its step returns. At that moment its ballot is durable in the header as
 *   a promise: either (2) has written it, or it was there before (1). In the common case, further
 *   votes in the same ballot, a step needs one force.
 *   <li>Crash during (1): the log may have a torn tail behind its durable length. The step was not
 *   answered. A reader accepts the complete frames: its owner may have done what they say, and
 *   additional promises do no harm.
 *   <li>Crash between (1) and (2): the log says more than the header. A process that reads only
 *   headers does not see the step, which was not answered; a process that reads logs sees it. After
 *   its restart, the owner first writes a header that covers its log, before it reads anything.
 *   <li>Crash during (2): the slot is torn and ignored; the other slot holds the previous header.
 *   If the generation changes: the new log is complete before the header names it, and the old log
 *   stays until the new header is durable.
 *   <li>A loss of power can lose the mark. Only the detection of damage depends on it.
 *   <li>After a failed force, the data may not be on the disk although reading still returns it. So
 *   the store cannot be used after any failure. An opening writes the whole log again, as the next
 *   generation, because it cannot trust that what it reads is on the disk.
 * </ul>
 */
final class DiskStore implements PassiveAcceptorStore {
  private final DiskBlocks blocks;
  private final NodeId self;
  private final MessageCodec codec;
  private final BlockReader areas;
  private BlockHeader header;
  private long step;
  private StorageException failure;

  private DiskStore(DiskBlocks blocks, PassiveClient use, MessageCodec codec) {
    this.blocks = blocks;
    this.self = use.process();
    this.codec = codec;
    this.areas = new BlockReader(blocks, use, codec);
  }

  /** Recovers its own area, or creates it; closes {@code blocks} if that fails. */
  static DiskStore open(DiskBlocks blocks, PassiveClient use, MessageCodec codec)
      throws StorageException {
    DiskStore store = new DiskStore(blocks, use, codec);
    try {
      store.recover();
      return store;
    } catch (StorageException | RuntimeException e) {
      blocks.close();
      throw e;
    }
  }

  private void recover() throws StorageException {
    Map<NodeId, ByteBuffer> heads = blocks.exchange(List.of());
    ByteBuffer head = heads.get(self);
    // Fails early if another area is damaged. Otherwise each attempt would write its own log again
    // in vain.
    others(heads, Optional.empty());
    if (head == null) {
      header = new BlockHeader(1, DiskBlocks.HEADER, 0, MergedBlocks.EMPTY);
      head = blocks.exchange(List.of(wholeHeader())).get(self);
    }
    Optional<BlockHeader> newest = areas.newest(self, head);
    Optional<Contents> found =
        newest.isPresent() ? areas.contents(self, newest.get()) : Optional.empty();
    if (found.isEmpty()) {
      throw areas.damaged(self, head);
    }
    header = newest.get();
    step = found.get().last();
    blocks.exchange(written(found.get().records(), true));
    blocks.keepOnly(header.generation());
  }

  private BlockWrite wholeHeader() {
    ByteBuffer whole = ByteBuffer.allocate(DiskBlocks.HEADER_BYTES);
    whole.put((int) header.slotAt(), header.slot(headerSalt()), 0, DiskBlocks.PART_BYTES);
    return new BlockWrite(DiskBlocks.HEADER, 0, whole, true);
  }

  @Override
  public Incarnation incarnation() {
    return blocks.incarnation();
  }

  @Override
  public List<DurableRecord> own() throws StorageException {
    Optional<Contents> found = areas.contents(self, header);
    return found.orElseThrow(
        () -> DiskErrorMessages.at(blocks.place(), 0, "its own records are gone")).records();
  }

  @Override
  public MergedBlocks writeThenRead(BlockUpdate next) throws StorageException {
    if (failure != null) {
      throw new StorageException("the disk at " + blocks.place()
          + " has failed and must be opened again: " + failure.getMessage(), failure);
    }
    return others(write(next.records()), next.votesFrom());
  }

  /** Writes the records without reading the areas of other processes. */
  void append(List<DurableRecord> records) throws StorageException {
    writeThenRead(new BlockUpdate(Ballot.BOTTOM, records, Optional.empty()));
  }

  /** The length of its own log in bytes. */
  long logBytes() {
    return header.durable();
  }

  private MergedBlocks others(Map<NodeId, ByteBuffer> heads, Optional<InstanceId> votesFrom)
      throws StorageException {
    MergedBlocks merged = MergedBlocks.EMPTY;
    for (Map.Entry<NodeId, ByteBuffer> other : heads.entrySet()) {
      if (!other.getKey().equals(self)) {
        merged = merged.and(areas.view(other.getKey(), other.getValue(), votesFrom));
      }
    }
    return merged;
  }

  private Map<NodeId, ByteBuffer> write(List<DurableRecord> records) throws StorageException {
    try {
      int from = lastCheckpoint(records);
      boolean anew = from >= 0;
      List<BlockWrite> written = records.isEmpty() ? List.of()
          : written(anew ? records.subList(from, records.size()) : records, anew);
      Map<NodeId, ByteBuffer> heads = blocks.exchange(written);
      if (anew) {
        blocks.keepOnly(header.generation());
      }
      return heads;
    } catch (StorageException e) {
      failure = e;
      throw e;
    }
  }

  private static int lastCheckpoint(List<DurableRecord> records) {
    int at = records.size() - 1;
    while (at >= 0 && !(records.get(at) instanceof DurableRecord.Checkpoint)) {
      at--;
    }
    return at;
  }

  /** The blocks to write for these records; {@code anew}: they begin a new generation. */
  private List<BlockWrite> written(List<DurableRecord> records, boolean anew)
      throws StorageException {
    step++;
    ProcessBlock said = new ProcessBlock();
    records.forEach(said::apply);
    MergedBlocks merged = header.merged().and(said.view(Optional.<InstanceId>empty()));
    long generation = anew ? header.generation() + 1 : header.generation();
    long at = anew ? 0 : header.durable();
    ByteBuffer frames = LogFormat.frames(records, step, codec, areas.salt(self, generation));
    boolean newSlot = anew || !merged.equals(header.merged());
    header = new BlockHeader(header.sequence() + (newSlot ? 1 : 0), generation,
        at + frames.remaining(), merged);
    List<BlockWrite> blocksOfStep = new ArrayList<>();
    blocksOfStep.add(new BlockWrite(generation, at, frames, true));
    if (newSlot) {
      blocksOfStep.add(
          new BlockWrite(DiskBlocks.HEADER, header.slotAt(), header.slot(headerSalt()), true));
    }
    blocksOfStep.add(
        new BlockWrite(DiskBlocks.HEADER, BlockHeader.markAt(), header.mark(headerSalt()), false));
    return blocksOfStep;
  }

  private int headerSalt() {
    return areas.salt(self, DiskBlocks.HEADER);
  }

  @Override
  public Optional<ClusterId> claim(ClusterId cluster) throws StorageException {
    return blocks.claim(cluster);
  }

  @Override
  public Optional<ProcessNote> note() {
    return blocks.note();
  }

  @Override
  public void close() {
    blocks.close();
  }
}
