package io.synod.typed.rocksdb;

import io.synod.api.model.Release;
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.LogicalState;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.typed.StoredTables;
import io.synod.typed.Table;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.bytes.EntryStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * A {@link TypedStateMachine} whose {@linkplain Table tables} are in RocksDB, in the directory of
 * the node. The other fields of the state stay in the heap. It imports a snapshot of a
 * {@code TypedStateMachine}, for which the heap must hold that state once more.
 *
 * <p>Outside the heap, all such states of a process share 256 MiB, or an eighth of the heap's size
 * if that is more. The system property {@code io.synod.rocksdb.memory} sets this budget in bytes.
 *
 * @param <S> the state
 */
public final class RocksStateMachine<S> extends ForwardingStateMachine implements DiskStateMachine {
  /** Of keys and values in the tables. No table has this key. */
  private static final byte[] FORMAT_KEY = {-1};
  private static final byte FORMAT = 1;

  private final S initial;
  private TypedStateMachine<S> typed;
  private volatile RocksStore store;

  /**
   * Begins with {@code initial}, as a {@link TypedStateMachine} does.
   *
   * @throws IllegalArgumentException if a type has no number, or a field has an unknown type
   */
  public RocksStateMachine(Types<S> types, S initial) {
    this.initial = initial;
    this.typed = new TypedStateMachine<>(types, initial);
  }

  @Override
  public void open(Path directory) throws IOException {
    store = new RocksStore(directory);
    try {
      byte[] format = store.get(FORMAT_KEY);
      if (format == null) {
        store.put(FORMAT_KEY, new byte[] {FORMAT});
      } else if (format[0] != FORMAT) {
        throw new IOException(Release.current().cannotRead(directory, format[0], FORMAT));
      }
      typed = StoredTables.machine(typed, initial, store, format == null);
    } catch (IOException | RuntimeException e) {
      store.close();
      throw e;
    }
  }

  @Override
  protected StateMachine inner() {
    return typed;
  }

  private RocksStore store() {
    if (store == null) {
      throw new IllegalStateException("this state machine has no directory: give it to a node"
          + " itself, and use a TypedStateMachine in the simulator");
    }
    return store;
  }

  @Override
  public byte[] apply(Context context, ByteBuffer command) {
    try {
      return typed.apply(context, command);
    } finally {
      store().requireSound(); // the command may have caught the error
    }
  }

  @Override
  public void endOfBatch(Context context) {
    store().endOfBatch();
  }

  @Override
  public Remainder snapshotFiles(Path target) {
    return store().snapshotFiles(target);
  }

  @Override
  public void checkSnapshotFiles(Path directory, Set<String> newFiles) throws IOException {
    CheckpointCheck.run(directory, newFiles);
  }

  @Override
  public boolean reclaimSpace(long roomBytes, boolean diskIsFull) throws IOException {
    return store().reclaimSpace(roomBytes, diskIsFull);
  }

  @Override
  public boolean isImmutable(String file) {
    return RocksStore.isImmutable(file);
  }

  @Override
  public void close() {
    Optional.ofNullable(store).ifPresent(RocksStore::close); // Spring closes its beans, too
  }

  @Override
  public Optional<LogicalState> logicalState(Context context) {
    LogicalState inHeap = typed.logicalState(context).orElseThrow();
    RocksStore.View view = store().view();
    SnapshotContent tables = StoredTables.canonical(typed, context, view.content());
    String version = inHeap.version() + StoredTables.form(typed, context);
    return Optional.of(new LogicalState(version, new SnapshotContent() {
      @Override
      public void writeTo(OutputStream out) throws IOException {
        inHeap.content().writeTo(out);
        tables.writeTo(out);
      }

      @Override
      public void release() {
        inHeap.content().release();
        view.release().run();
      }
    }));
  }

  @Override
  public Optional<InputStream> openState(Context context) {
    InputStream inHeap = typed.openState(context).orElseThrow();
    RocksStore.View view = store().view();
    return Optional.of(new SequenceInputStream(
        inHeap, new EntryStream(view.content(), FORMAT_KEY, view.release())));
  }

  @Override
  public byte[] query(Context context, ByteBuffer query) {
    try {
      return typed.query(context, query);
    } finally {
      store().requireSound();
    }
  }
}
