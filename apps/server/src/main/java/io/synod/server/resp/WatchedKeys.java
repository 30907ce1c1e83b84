package io.synod.server.resp;

import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import io.synod.server.kv.Reply;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The keys of WATCH commands since the last transaction, and their versions. Event loop only. */
final class WatchedKeys {
  /** The most bytes that a key takes in a command besides its own. */
  private static final int PER_KEY = 32;

  private final List<byte[]> keys = new ArrayList<>();
  private final List<byte[]> versions = new ArrayList<>();
  private int expected;
  private long bytes;
  private int slot = KeySlots.NONE;

  /** The versions of these keys were requested. */
  void expect(List<byte[]> asked, int theirSlot) {
    slot = KeySlots.common(slot, theirSlot);
    expected += asked.size();
    asked.forEach(key -> bytes += key.length + PER_KEY);
  }

  int slot() {
    return slot;
  }

  boolean isEmpty() {
    return expected == 0;
  }

  /** The memory of the keys. */
  long bytes() {
    return bytes;
  }

  /** Reads the node's answer to VERSIONS of these keys; returns the client's answer to WATCH. */
  ByteBuffer read(List<byte[]> asked, ByteBuffer answer) {
    if (answer.get(answer.position()) != '*') {
      return answer;
    }
    byte[] text = new byte[answer.remaining()];
    answer.duplicate().get(text);
    String[] lines = new String(text, StandardCharsets.US_ASCII).split("\r\n");
    for (int i = 0; i < asked.size(); i++) {
      keys.add(asked.get(i));
      versions.add(lines[i + 1].substring(1).getBytes(StandardCharsets.US_ASCII));
    }
    return ByteBuffer.wrap(Reply.ok());
  }

  /** Whether the node has answered each WATCH. */
  boolean isComplete() {
    return keys.size() == expected;
  }

  /** A command that runs this transaction if no key has changed. */
  byte[] guard(byte[] transaction) {
    byte[][] arguments = new byte[2 * keys.size() + 1][];
    for (int i = 0; i < keys.size(); i++) {
      arguments[2 * i] = keys.get(i);
      arguments[2 * i + 1] = versions.get(i);
    }
    arguments[2 * keys.size()] = transaction;
    return KvCodec.encode(Operation.UNCHANGED, arguments);
  }
}
