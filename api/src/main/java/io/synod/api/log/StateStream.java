package io.synod.api.log;

import io.synod.api.model.InstanceId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;

/**
 * The state of one replica at one position of the log, of any size, as its state machine gives it
 * in {@code openState}. A consumer reads it, and then follows the log from {@link #position}:
 *
 * <pre>{@code
 * try (StateStream state = StateStream.open(client::readLog)) {
 *   load(state);
 *   position = state.position();
 * }
 * }</pre>
 *
 * <p>It holds one page in memory. The replica forgets the stream if it is not read for a minute,
 * and at a restart. After an {@link IOException}, discard what you have read, and open a new one.
 * For one thread; it blocks, so do not use it on the loop of a node.
 */
public final class StateStream extends PieceStream {
  /**
   * Asks {@code readLog} for a new stream. Pages travel as reads of the log, with the same
   * permission, at positions with this name of a cluster; docs/formats.md has the details.
   */
  public static final Position BEGIN = new Position("(state 1)", InstanceId.NONE, 0, 0);
  private static final int PAGE_BYTES = 256 << 10;
  private static final int ATTEMPTS = 3;

  private final Source source;
  private final Position position;
  /** Of the next page; its index is {@link Position#END} after the last one. */
  private Position next = BEGIN;
  private boolean closed;

  /** The method {@code readLog} of a node or client. */
  @FunctionalInterface
  public interface Source {
    /** Reads what follows that position. */
    CompletionStage<LogOutcome> readLog(Position after, int maxBytes);
  }

  /** Opening another stream does not help until the cause in the message is removed. */
  public static final class RefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    RefusedException(String message) {
      super(message);
    }
  }

  private StateStream(Source source) throws IOException {
    this.source = source;
    this.position = Position.parse(new String(fetch(), StandardCharsets.UTF_8));
  }

  /**
   * Fixes a state that has all commands that were acknowledged before.
   *
   * @throws RefusedException if the caller may not read the log, or the node offers no state
   * @throws IOException if no replica can do it now
   */
  public static StateStream open(Source source) throws IOException {
    return new StateStream(source);
  }

  /** From here the log has exactly the commands that this state lacks, at any replica. */
  public Position position() {
    return position;
  }

  @Override
  protected ByteBuffer nextPiece() throws IOException {
    ByteBuffer page = ByteBuffer.allocate(0);
    while (!page.hasRemaining() && next.index() != Position.END) {
      page = ByteBuffer.wrap(fetch());
    }
    return page;
  }

  private byte[] fetch() throws IOException {
    LogOutcome outcome = ask();
    for (int i = 1; i < ATTEMPTS && outcome instanceof LogOutcome.Unavailable; i++) {
      outcome = ask();
    }
    if (outcome instanceof LogOutcome.Commands answer && answer.commands().size() == 1) {
      next = answer.next();
      return answer.commands().get(0).command();
    } else if (outcome instanceof LogOutcome.Refused refused) {
      throw new RefusedException(refused.detail());
    } else if (outcome instanceof LogOutcome.Unavailable unavailable) {
      throw new IOException("the state cannot be read now: " + unavailable.detail());
    }
    throw new IOException("the replica has this state no more, because it has stopped, or the"
        + " stream was not read for a minute: begin again with a new stream");
  }

  private LogOutcome ask() throws IOException {
    try {
      return source.readLog(next, PAGE_BYTES).toCompletableFuture().get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while the state was read");
    } catch (ExecutionException e) {
      throw new IOException("the state cannot be read: " + e.getCause(), e.getCause());
    }
  }

  /** Lets the replica forget the stream, and waits for its answer. */
  @Override
  public void close() {
    if (!closed) {
      closed = true;
      fail(new IOException("the stream is closed"));
      next = new Position(next.cluster(), next.instance(), Position.END, next.digest());
      try {
        ask();
      } catch (IOException e) {
        // The replica forgets it by itself.
      }
    }
  }
}
