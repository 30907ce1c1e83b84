package io.synod.server.kv;

import io.synod.api.format.Feature;
import io.synod.api.replication.StateMachine;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * When expired keys are removed. They count towards the limit of the data until then, so only the
 * log may decide. Each command removes as many as it could add, and notes of the leader remove the
 * rest. Neither removes so many that the node would pause.
 */
record Expiry(KeyValueStore store, IdempotencyTable once) {
  private static final int BY_COMMAND = 256;
  /** Giving a key a deadline takes at least so many bytes of a command. */
  private static final int BYTES_PER_KEY = 8;
  private static final int MOST_FOR_SIZE = 16_384;
  private static final int FOR_ROOM = 100_000;
  private static final int BY_NOTE = 1_024;
  /** The first byte of the note. The log time follows. */
  private static final byte NOTE = 1;

  /** {@code full} says that there is hardly any space left. */
  void beforeCommand(long time, int logFormat, int commandBytes, boolean full) {
    int forSize = Feature.PROMPT_EXPIRY.isIn(logFormat)
        ? Math.min(MOST_FOR_SIZE, commandBytes / BYTES_PER_KEY) : 0;
    store.advance(time);
    remove(store.now(), full ? FOR_ROOM : Math.max(BY_COMMAND, forSize));
  }

  Optional<byte[]> note(StateMachine.Cluster cluster) {
    long time = cluster.timeMillis();
    // At a lower level, replicas ignore the note and remove a fixed number.
    boolean due = cluster.leads() && Feature.PROMPT_EXPIRY.isIn(cluster.logFormat())
        && !store.entries().expired(time, 1).isEmpty();
    return due ? Optional.of(ByteBuffer.allocate(1 + Long.BYTES).put(NOTE).putLong(time).array())
        : Optional.empty();
  }

  /** Uses the time of the note, because queries advance that of the store at one replica only. */
  void applyNote(ByteBuffer note) {
    if (note.remaining() == 1 + Long.BYTES && note.get() == NOTE) {
      remove(note.getLong(), BY_NOTE);
    }
  }

  private void remove(long time, int max) {
    store.removeExpired(time, max);
    once.forget(time, max);
  }
}
