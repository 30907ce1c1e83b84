package io.synod.runtime.store;

import io.synod.api.model.InstanceId;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.MessageCodec;
import io.synod.codec.KryoCodec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** Copies the records and the newest snapshot of a store into a new one. Used once. */
public final class StoreCopy {

  /** Limits the memory of a journal that buffers whatever is appended. */
  private static final long MAX_UNFORCED_BYTES = 16L << 20;

  private final Storage target;
  private final MessageCodec codec = new KryoCodec();
  private long unforced;

  public StoreCopy(Storage target) {
    this.target = target;
  }

  /** The copy is durable on return. Returns the content of the source. */
  public StoreContent from(Storage source) throws IOException {
    target.journal().replay((position, bytes) -> { });
    StoreContent content = StoreContent.read(source, this::record, this::snapshot);
    Journals.force(target.journal());
    return content;
  }

  private void record(long position, ByteBuffer bytes) throws StorageException {
    unforced += bytes.remaining();
    if (StoreContent.decode(codec, position, bytes).startsSegment()) {
      target.journal().appendCheckpoint(bytes);
    } else {
      target.journal().append(bytes);
    }
    if (unforced > MAX_UNFORCED_BYTES) {
      Journals.force(target.journal());
      unforced = 0;
    }
  }

  private void snapshot(InstanceId last, InputStream content) throws IOException {
    try (SnapshotStore.Sink sink = target.snapshots().create(last)) {
      content.transferTo(sink.stream());
      sink.commit();
    }
  }
}
