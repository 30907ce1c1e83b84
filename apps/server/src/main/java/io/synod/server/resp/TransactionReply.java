package io.synod.server.resp;

import io.synod.server.resp.Transaction.LocalCall;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The reply to a transaction with commands of the connection. These run only if the node has run
 * the commands on data. Each element of the reply is then written like the reply to a request of
 * its own, so the limits of the connection apply. Event loop only.
 */
final class TransactionReply {
  private final RespConnection connection;
  private final Deque<LocalCall> calls;
  /** Null until the node has answered. */
  private Deque<byte[]> fromNode;
  private int position;
  private long held;

  TransactionReply(List<LocalCall> calls, RespConnection connection) {
    this.connection = connection;
    this.calls = new ArrayDeque<>(calls);
    calls.forEach(call -> hold(call.words().memory()));
  }

  /** Takes the answer of the node, and returns the start of the reply. */
  ByteBuffer begin(ByteBuffer answer) {
    if (!RespArrays.isArray(answer)) { // an error, or a watched key has changed
      end();
      return answer;
    }
    fromNode = new ArrayDeque<>(RespArrays.elements(answer));
    hold(answer.remaining());
    return ByteBuffer.wrap(RespArrays.head(fromNode.size() + calls.size()));
  }

  /** Answers or runs the next command; false if the node has not answered yet. */
  boolean next(Consumer<byte[]> answer, BiConsumer<Command.Local, Words> run) {
    if (fromNode == null) {
      return false;
    }
    if (!calls.isEmpty() && calls.peek().position() == position) {
      LocalCall call = calls.remove();
      run.accept(call.command(), call.words());
    } else {
      answer.accept(fromNode.remove());
    }
    position++;
    if (isComplete()) {
      end();
    }
    return true;
  }

  boolean isComplete() {
    return fromNode != null && fromNode.isEmpty() && calls.isEmpty();
  }

  /** Drops what is left, and releases the memory. */
  void end() {
    calls.clear();
    fromNode = new ArrayDeque<>();
    hold(-held);
  }

  private void hold(long bytes) {
    held += bytes;
    connection.hold(bytes);
  }
}
