package io.synod.storage.disk;

import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.plugin.Plugins.PassiveClient;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.api.transport.MessageCodec;
import io.synod.files.Disk;
import io.synod.legacy.OldFiles;
import io.synod.passive.sharedstorage.LockRecord;
import io.synod.storage.file.Frames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The files of a shared storage under a lease: one area for all processes, in the format of a
 * disk's areas, and records that are overwritten. One thread; every method may block forever.
 */
final class SharedStorageFiles implements AutoCloseable {
  /** The name of the area. No process has this name, because all processes share the area. */
  private static final NodeId SHARED = NodeId.of("shared");
  private static final String FORMAT = "synod-leased";

  private final DirectoryBlocks blocks;
  private final BlockReader areas;
  private final PassiveClient use;
  private final MessageCodec codec;
  private final RegisterFile lease;
  private final RegisterFile lockRequest;
  private final RegisterFile run;
  private final NoteFile note;
  private final NodeId process;
  private DiskStore taken;

  private SharedStorageFiles(
      DirectoryBlocks blocks, PassiveClient use, MessageCodec codec, List<RegisterFile> registers,
      NoteFile note) {
    this.note = note;
    this.process = use.process();
    this.blocks = blocks;
    this.use = new PassiveClient(use.cluster(), SHARED, use.member(), use.newIncarnation());
    this.codec = codec;
    this.areas = new BlockReader(blocks, this.use, codec);
    this.lease = registers.get(0);
    this.lockRequest = registers.get(1);
    this.run = registers.get(2);
  }

  /**
   * Opens the files and prepares an empty directory. The first process that writes to the area
   * creates it.
   */
  static SharedStorageFiles open(
      Disk disk, WriteDeadline deadline, SharedStorageAddress where, PassiveClient use,
      MessageCodec codec)
      throws StorageException {
    Path root = DirectoryBlocks.real(Path.of(where.path()));
    StoreIdentity identity = SharedIdentity.of(FORMAT, disk, root, use);
    DeadlineDisk guarded = new DeadlineDisk(disk, deadline);
    int salt = Frames.salt(identity);
    List<RegisterFile> registers = List.of(
        new RegisterFile(guarded, root.resolve("lease"), salt, where),
        new RegisterFile(disk, root.resolve("lock-request"), salt, where),
        new RegisterFile(disk, runFile(disk, root, use.process()), salt, where));
    for (RegisterFile register : registers) {
      register.make();
    }
    DirectoryBlocks blocks =
        DirectoryBlocks.openShared(guarded, root, SHARED, identity.incarnation());
    try {
      disk.forceDirectory(root);
    } catch (IOException e) {
      throw DiskErrorMessages.unwritable(root, e);
    }
    return new SharedStorageFiles(blocks, use, codec, registers,
        new NoteFile(disk, root.resolve("note-" + use.process())));
  }

  /** Takes over the file of a82f4a2: it says whether a write of the last run may still arrive. */
  private static Path runFile(Disk disk, Path root, NodeId process) throws StorageException {
    Path file = root.resolve("run-" + process);
    Path old = root.resolve(OldFiles.SHARED_STORAGE_RUN + process);
    try {
      if (Files.exists(old) && !Files.exists(file)) {
        disk.move(old, file);
      }
      return file;
    } catch (IOException e) {
      throw DiskErrorMessages.unwritable(old, e);
    }
  }

  Incarnation incarnation() {
    return blocks.incarnation();
  }

  /** Needs no lease, because only one link can succeed. */
  ClusterId claim(ClusterId cluster) throws StorageException {
    return SharedIdentity.claim(note.disk(), note.path().getParent(), process, cluster);
  }

  /** Needs no lease, because only this process writes it. */
  NoteFile note() {
    return note;
  }

  RegisterFile lease() {
    return lease;
  }

  RegisterFile lockRequest() {
    return lockRequest;
  }

  RegisterFile run() {
    return run;
  }

  /** The merged content of the area, for a process that does not hold the lease. */
  MergedBlocks look(Optional<InstanceId> votesFrom) throws StorageException {
    ByteBuffer head = blocks.exchange(List.of()).get(SHARED);
    return head == null ? MergedBlocks.EMPTY : areas.view(SHARED, head, votesFrom);
  }

  /** The records of the area, for a process that does not hold the lease. */
  List<DurableRecord> records() throws StorageException {
    ByteBuffer head = blocks.exchange(List.of()).get(SHARED);
    return head == null ? List.of() : areas.records(SHARED, head);
  }

  /** The records of the area that are certainly on the disk. */
  List<DurableRecord> durable() throws StorageException {
    ByteBuffer head = blocks.exchange(List.of()).get(SHARED);
    return head == null ? List.of() : areas.durable(SHARED, head);
  }

  /**
   * Takes the area over: writes all of it again to a new log. So nothing depends on data that
   * another process has only read back, and a late write to the old log cannot change the new one.
   */
  List<DurableRecord> take(LockRecord mine) throws StorageException {
    letGo();
    LockRecord last = run.read();
    if (!last.equals(mine)) {
      throw new StorageException(blocks.place() + " has been opened again by "
          + mine.process() + ": this earlier run of the process does not write any more");
    }
    taken = DiskStore.open(blocks, use, codec);
    return taken.own();
  }

  /** Appends to the area. The caller must have taken it over. */
  void write(List<DurableRecord> records) throws StorageException {
    taken.append(records);
  }

  /** The length of the log of the area that was taken over. */
  long logBytes() {
    return taken.logBytes();
  }

  /** Discards what it knows of the area. */
  private void letGo() {
    blocks.close();
    taken = null;
  }

  @Override
  public void close() {
    letGo();
  }
}
