package io.synod.runtime.store;

import io.synod.api.storage.Journal;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.MessageCodec;
import io.synod.codec.KryoCodec;
import io.synod.files.Disk;
import io.synod.files.OsDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads a store as its node would at a start. A storage may repair its files then, so it gets a
 * temporary copy of them.
 */
public final class StoreCheck {

  /**
   * What a check has found.
   *
   * @param records the records that could be read
   * @param snapshots 1 if the newest snapshot could be read, else 0
   * @param damage why the storage has refused the store
   * @param tornTail whether the storage has cut a file, as it would at a start
   */
  public record Result(long records, int snapshots, Optional<String> damage, boolean tornTail) {}

  private final MessageCodec codec = new KryoCodec();
  private final Journal.Visitor visitor;
  private long records;

  private StoreCheck(Journal.Visitor visitor) {
    this.visitor = visitor;
  }

  /** Blocks, and does not change the directory. Fails if it cannot be copied. */
  public static Result run(Stores stores, Path directory, Journal.Visitor visitor)
      throws IOException {
    if (!Files.isDirectory(directory) || FileTrees.list(directory).isEmpty()) {
      throw new StorageException(
          "directory " + directory + " holds no store: name the data directory of a node");
    }
    Disk disk = new OsDisk();
    Path temporary = Files.createTempDirectory("synod-check");
    try {
      Path copy = Files.createDirectory(temporary.resolve(Staging.NAME)).resolve("copy");
      FileTrees.copy(directory, copy);
      return new StoreCheck(visitor).read(disk, stores, copy, directory);
    } finally {
      disk.deleteTree(temporary);
    }
  }

  /** Refuses a directory whose files may be those of two stores. */
  public static void refuseUnfinished(Path directory) throws StorageException {
    Staging.refuseUnfinished(directory);
  }

  private Result read(Disk disk, Stores stores, Path copy, Path original) throws IOException {
    StoreContent content;
    try (Storage storage = stores.openExisting(disk, copy)) {
      content = StoreContent.read(storage, this::record);
    } catch (IOException | RuntimeException e) {
      String why = e instanceof StorageException ? e.getMessage() : e.toString();
      return new Result(
          records, 0, Optional.of(why.replace(copy.toString(), original.toString())), false);
    }
    return new Result(records, content.snapshot().isPresent() ? 1 : 0, Optional.empty(),
        FileTrees.hasShrunk(copy, original));
  }

  private void record(long position, ByteBuffer bytes) throws StorageException {
    StoreContent.decode(codec, position, bytes);
    records++;
    visitor.record(position, bytes);
  }
}
