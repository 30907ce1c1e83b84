package io.synod.api.storage;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Forwards all calls to another journal, also those that later releases add.
 * A decorator extends it and overrides some of them. Records arrive through {@link #append},
 * {@link #appendParts} and {@link #appendCheckpoint}: override all three to see all of them.
 * One that changes their bytes must undo this in {@link #replay} and in {@link #reader}.
 */
public abstract class ForwardingJournal implements Journal {
  /** Receives the calls. */
  protected final Journal inner;

  /** Forwards to {@code inner}. */
  protected ForwardingJournal(Journal inner) {
    this.inner = Objects.requireNonNull(inner, "inner");
  }

  @Override
  public Optional<Reader> reader() {
    return inner.reader();
  }

  @Override
  public void replay(Visitor visitor) throws StorageException {
    inner.replay(visitor);
  }

  @Override
  public long append(ByteBuffer record) throws StorageException {
    return inner.append(record);
  }

  @Override
  public long appendParts(List<ByteBuffer> parts) throws StorageException {
    return inner.appendParts(parts);
  }

  @Override
  public long appendCheckpoint(ByteBuffer record) throws StorageException {
    return inner.appendCheckpoint(record);
  }

  @Override
  public void sync(SyncListener listener) {
    inner.sync(listener);
  }

  @Override
  public void dropBefore(long position) throws StorageException {
    inner.dropBefore(position);
  }

  @Override
  public void close() {
    inner.close();
  }
}
