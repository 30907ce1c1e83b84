package io.synod.server.resp;

import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The commands between MULTI and EXEC. Those on data go to the node as one command. Those of the
 * connection run afterwards, in {@link TransactionReply}. Event loop only.
 */
final class Transaction {
  /** The bytes of a transaction besides its commands. */
  private static final int AROUND = 8;
  /** The bytes of a queued command besides its own. */
  private static final int PER_COMMAND = Integer.BYTES + 1;

  private final List<byte[]> commands = new ArrayList<>();
  private final List<LocalCall> calls = new ArrayList<>();
  private long bytes = AROUND;
  private boolean writes;
  private boolean adds;
  private boolean needsWriter;
  private boolean failed;
  private int slot = KeySlots.NONE;

  /** A command of the connection, and its position among all commands of the transaction. */
  record LocalCall(int position, Command.Local command, Words words) {}

  /** Queues an encoded command on data; {@code grows} if it may add data. */
  void add(byte[] command, boolean changes, boolean grows) {
    commands.add(command);
    bytes = bytesWith(command.length);
    writes |= changes;
    adds |= grows;
    needsWriter |= changes;
  }

  /** Queues a command of the connection; {@code shared} if it changes what other users see. */
  void add(Command.Local command, Words words, boolean shared) {
    calls.add(new LocalCall(commands.size() + calls.size(), command, words));
    bytes = bytesWith(words.memory());
    needsWriter |= shared;
  }

  /** A command has keys of this slot. */
  void uses(int keys) {
    slot = KeySlots.common(slot, keys);
  }

  int slot() {
    return slot;
  }

  /** A command was refused, so that EXEC must run none. */
  void fail() {
    failed = true;
  }

  boolean hasFailed() {
    return failed;
  }

  /** Whether it may change data. Otherwise it is a read, and needs no log entry. */
  boolean writes() {
    return writes;
  }

  boolean adds() {
    return adds;
  }

  /** Whether the role {@code read} is not enough for it. */
  boolean needsWriter() {
    return needsWriter;
  }

  long bytes() {
    return bytes;
  }

  /** Its size after a further command of this size. */
  long bytesWith(long size) {
    return bytes + size + PER_COMMAND;
  }

  /** The commands on data, as one. */
  byte[] encode() {
    return KvCodec.encode(Operation.MULTI, commands.toArray(new byte[0][]));
  }

  /** What completes the reply of the node; empty if that is the whole reply. */
  Optional<TransactionReply> reply(RespConnection connection) {
    return calls.isEmpty() ? Optional.empty()
        : Optional.of(new TransactionReply(calls, connection));
  }
}
