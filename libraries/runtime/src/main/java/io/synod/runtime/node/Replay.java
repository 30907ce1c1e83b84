package io.synod.runtime.node;

import io.synod.api.model.InstanceId;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.MessageCodec;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.node.io.ProcessOutput;
import io.synod.security.SafeLog;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Replays the journal into the layers of a node that starts. Loop thread only; used once. */
final class Replay {
  private static final SafeLog LOG = SafeLog.of(Replay.class);

  private final NodeConfig config;
  private final ProcessOutput output;
  private final Consumer<DurableRecord> core;
  private final MessageCodec codec;
  private long records;
  private long micros;
  private InstanceId needed = InstanceId.NONE;

  Replay(NodeConfig config, ProcessOutput output, Consumer<DurableRecord> core) {
    this.config = config;
    this.output = output;
    this.core = core;
    this.codec = output.codec();
  }

  /** The snapshot that the journal needs; NONE if it needs none. */
  InstanceId needsSnapshot() {
    return needed;
  }

  /** Blocks until all records are replayed. */
  void run(Journal journal) throws StorageException {
    long start = System.nanoTime();
    journal.replay(this::recover);
    micros = Math.max(1, TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - start));
  }

  void logSpeed() {
    if (records > 0) {
      LOG.info("[{}] replayed {} records in {} ms ({} records/s)", config.node(), records,
          micros / 1_000, records * 1_000_000 / micros);
    }
  }

  private void recover(long position, ByteBuffer bytes) throws StorageException {
    int length = bytes.remaining();
    DurableRecord record;
    try {
      record = codec.decodeRecord(bytes);
    } catch (MessageCodec.MalformedException e) {
      throw new StorageException("the record at position " + position + " of the journal in "
          + config.data() + " has a correct checksum, but cannot be read: " + e.getMessage(), e);
    }
    if (records == 0) {
      needed = record.needsSnapshot();
    }
    output.stored(record, position, length);
    core.accept(record);
    records++;
  }
}
