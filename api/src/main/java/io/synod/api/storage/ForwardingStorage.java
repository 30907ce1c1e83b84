package io.synod.api.storage;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A storage with another journal, for a plugin that wraps the journal of another plugin. Everything
 * else is that of {@code inner}, which is also the one that gets closed.
 */
public record ForwardingStorage(Storage inner, Journal journal) implements Storage {
  @Override
  public StoreIdentity identity() {
    return inner.identity();
  }

  @Override
  public boolean fresh() {
    return inner.fresh();
  }

  @Override
  public boolean durable() {
    return inner.durable();
  }

  @Override
  public long growth() {
    return inner.growth();
  }

  @Override
  public Optional<Path> filesDirectory() {
    return inner.filesDirectory();
  }

  @Override
  public SnapshotStore snapshots() {
    return inner.snapshots();
  }

  @Override
  public void close() {
    inner.close();
  }
}
