package io.synod.testkit.simulator.machine;

import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.StorageException;
import io.synod.files.Disk;
import io.synod.testkit.simulator.disk.DiskFaultException;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Adds files to the simulated state machine. It appends the digest after each command to one file.
 * From time to time that becomes an immutable run, and runs are merged, so names repeat. A restore
 * fails unless the files show the same commands as the stream.
 */
public final class MachineWithFiles extends ForwardingStateMachine implements DiskStateMachine {
  private static final String TAIL = "tail";
  private static final String RUN = "run-";
  private static final int RUN_BYTES = 16 * Long.BYTES;

  private final CheckedStateMachine ledger;
  private final BooleanSupplier fails;
  private Path directory;
  private long sum;

  /** {@code fails} says whether the disk fails at the next command. */
  public MachineWithFiles(CheckedStateMachine ledger, BooleanSupplier fails) {
    this.ledger = ledger;
    this.fails = fails;
  }

  @Override
  public void open(Path place) throws IOException {
    directory = place;
    append(TAIL, new byte[0]);
  }

  private void append(String file, byte[] bytes) throws IOException {
    Files.write(
        directory.resolve(file), bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  @Override
  public byte[] apply(Context context, ByteBuffer command) {
    try {
      if (fails.getAsBoolean()) {
        throw new StorageException("the disk of the state has failed");
      }
      byte[] result = ledger.apply(context, command);
      long entry = ledger.digest() ^ (Long.bitCount(ledger.digest()) & 1);
      sum += entry;
      append(TAIL, ByteBuffer.allocate(Long.BYTES).putLong(entry).array());
      return result;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  protected StateMachine inner() {
    return ledger;
  }

  /** Merges like the carry of a binary counter. */
  @Override
  public void endOfBatch(Context context) {
    try {
      if (Files.size(directory.resolve(TAIL)) >= RUN_BYTES) {
        ByteArrayOutputStream merged = new ByteArrayOutputStream();
        String next = TAIL;
        for (int level = 0; Files.exists(directory.resolve(next)); next = RUN + level++) {
          Files.copy(directory.resolve(next), merged);
          Files.delete(directory.resolve(next));
        }
        append(next, merged.toByteArray());
        append(TAIL, new byte[0]);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public boolean isImmutable(String file) {
    return file.startsWith(RUN);
  }

  @Override
  public Remainder snapshotFiles(Path target) throws IOException {
    for (Path file : Disk.list(directory)) {
      if (isImmutable(file.getFileName().toString())) {
        Files.createLink(target.resolve(file.getFileName()), file);
      }
    }
    byte[] tail = Files.readAllBytes(directory.resolve(TAIL));
    return () -> Files.write(target.resolve(TAIL), tail);
  }

  /** Each entry has an even number of ones. */
  @Override
  public void checkSnapshotFiles(Path place, Set<String> newFiles) throws IOException {
    for (String name : new TreeSet<>(newFiles)) {
      ByteBuffer entries = ByteBuffer.wrap(Files.readAllBytes(place.resolve(name)));
      while (entries.remaining() >= Long.BYTES) {
        if (Long.bitCount(entries.getLong()) % 2 != 0) {
          throw new DiskFaultException(name + " has a flipped bit");
        }
      }
    }
  }

  @Override
  public SnapshotContent snapshot() {
    return SnapshotContent.prefixed(
        ByteBuffer.allocate(Long.BYTES).putLong(sum).array(), ledger.snapshot());
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    sum = new DataInputStream(snapshot).readLong();
    ledger.restore(snapshot);
    long found = 0;
    long bytes = 0;
    for (Path file : Disk.list(directory)) {
      ByteBuffer digests = ByteBuffer.wrap(Files.readAllBytes(file));
      bytes += digests.remaining();
      while (digests.remaining() >= Long.BYTES) {
        found += digests.getLong();
      }
    }
    if (found != sum || bytes != ledger.count() * Long.BYTES) {
      throw new IOException("the " + bytes / Long.BYTES + " commands in the files are not the "
          + ledger.count() + " of the stream");
    }
  }

  @Override
  public void close() {
    directory = null;
  }
}
