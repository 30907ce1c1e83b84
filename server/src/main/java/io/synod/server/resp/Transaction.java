package io.synod.server.resp;

import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import io.synod.server.kv.Reply;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The commands between MULTI and EXEC. Those on data go to the node as one command. The others have
 * their replies already, which are put between those of the node. Event loop only.
 */
final class Transaction {
  /** The bytes of a transaction besides its commands. */
  private static final int AROUND = 8;
  /** The bytes of a queued command besides its own. */
  private static final int PER_COMMAND = Integer.BYTES + 1;

  private final List<byte[]> commands = new ArrayList<>();
  /** By their position among all replies. */
  private final Map<Integer, byte[]> replies = new TreeMap<>();
  private long bytes = AROUND;
  private boolean writes;
  private boolean adds;
  private boolean failed;

  /** Queues an encoded command on data; {@code grows} if it may add data. */
  void add(byte[] command, boolean changes, boolean grows) {
    commands.add(command);
    bytes = bytesWith(command.length);
    writes |= changes;
    adds |= grows;
  }

  /** Queues a command whose reply does not depend on the data. */
  void addReply(byte[] reply) {
    replies.put(commands.size() + replies.size(), reply);
    bytes = bytesWith(reply.length);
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

  long bytes() {
    return bytes;
  }

  /** Its size after a further command or reply of this size. */
  long bytesWith(long size) {
    return bytes + size + PER_COMMAND;
  }

  /** Hands the commands over as one, and keeps only the replies. */
  byte[] takeCommand() {
    byte[] command = KvCodec.encode(Operation.MULTI, commands.toArray(new byte[0][]));
    commands.clear();
    return command;
  }

  /** The memory that is used until {@link #reply} was called. */
  long replyBytes() {
    return replies.values().stream().mapToLong(reply -> reply.length).sum();
  }

  /** The reply to EXEC, from that of the node. An error, or no array after WATCH, stays. */
  ByteBuffer reply(ByteBuffer answer) {
    if (replies.isEmpty() || !RespArrays.isArray(answer)) {
      return answer;
    }
    List<byte[]> fromNode = RespArrays.elements(answer);
    List<byte[]> all = new ArrayList<>();
    int next = 0;
    while (all.size() < fromNode.size() + replies.size()) {
      byte[] own = replies.get(all.size());
      all.add(own != null ? own : fromNode.get(next++));
    }
    return ByteBuffer.wrap(Reply.array(all));
  }
}
