package io.synod.replication.feed;

import io.synod.api.effect.Timers;
import io.synod.api.log.AppliedCommand;
import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.log.StateStream;
import io.synod.api.model.LogPoint;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.ReplicatedStateMachine.LogReader;
import io.synod.api.storage.StorageException;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.TimerKind;
import io.synod.replication.apply.UserCode;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Answers the reads of {@link StateStream}s. In their positions, the digest names the stream, and
 * the index is the number of the page. Page 0 is the position in the log. Loop thread only.
 */
public final class StatePages {
  /** Each one keeps old data from being freed. */
  static final int MAX_STREAMS = 4;
  private static final int MAX_PAGE_BYTES = 256 << 10;

  private final NodeContext context;
  private final Supplier<Optional<InputStream>> state;
  private final Supplier<LogPoint> applied;
  private final Consumer<Consumer<ReadOutcome>> catchUp;
  private final TreeMap<Long, Open> streams = new TreeMap<>();

  /** One stream, with its last answer, which may have been lost. */
  private static final class Open {
    final InputStream content;
    LogOutcome.Commands last;
    Timers.Timer expiry = () -> {};

    Open(InputStream content) {
      this.content = content;
    }
  }

  /** {@code state} is code of the user, and {@code catchUp} is a linearizable read. */
  public StatePages(NodeContext context, Supplier<Optional<InputStream>> state,
      Supplier<LogPoint> applied, Consumer<Consumer<ReadOutcome>> catchUp) {
    this.context = context;
    this.state = state;
    this.applied = applied;
    this.catchUp = catchUp;
  }

  public static boolean isPage(Position position) {
    return position.cluster().equals(StateStream.BEGIN.cluster());
  }

  public void read(String cluster, Position page, int maxBytes, LogReader then) {
    if (page.index() == Position.END) {
      close(page.digest());
      then.accept(answer(page, new byte[0], true));
    } else if (!then.hasRoom()) {
      then.accept(new LogOutcome.Unavailable(
          "earlier answers of " + context.self() + " have not been received yet"));
    } else if (page.equals(StateStream.BEGIN)) {
      catchUp.accept(outcome -> then.accept(outcome instanceof ReadOutcome.Unavailable none
          ? new LogOutcome.Unavailable(none.detail()) : open(cluster)));
    } else {
      then.accept(next(page, Math.max(1, Math.min(maxBytes, MAX_PAGE_BYTES))));
    }
  }

  private LogOutcome open(String cluster) {
    if (streams.size() >= MAX_STREAMS) {
      return new LogOutcome.Unavailable(MAX_STREAMS + " consumers read the state of "
          + context.self() + ": try again in a minute, or at another replica");
    }
    Optional<Open> opened;
    try {
      opened = state.get().map(Open::new);
    } catch (Throwable e) { // user code may throw anything
      return failed("openState()", e);
    }
    if (opened.isEmpty()) {
      return new LogOutcome.Refused("the state machine offers no state to consumers: implement"
          + " openState(), or begin with a query or a backup");
    }
    LogPoint at = applied.get();
    Position inLog = new Position(cluster, at.instance(), Position.END, at.digest());
    Position first =
        new Position(StateStream.BEGIN.cluster(), at.instance(), 0, context.random().nextLong());
    streams.put(first.digest(), opened.get());
    return keep(
        opened.get(), answer(first, inLog.toString().getBytes(StandardCharsets.UTF_8), false));
  }

  private LogOutcome next(Position page, int bytes) {
    Open stream = streams.get(page.digest());
    if (stream != null && page.equals(stream.last.commands().get(0).position())) {
      return keep(stream, stream.last);
    } else if (stream == null || !page.equals(stream.last.next())) {
      return new LogOutcome.Truncated(StateStream.BEGIN); // a client then asks the other replicas
    }
    byte[] content;
    try {
      content = stream.content.readNBytes(bytes);
    } catch (Throwable e) { // as above
      close(page.digest());
      return failed("the stream of openState()", e);
    }
    return keep(stream, answer(page, content, content.length < bytes));
  }

  private static LogOutcome.Commands answer(Position page, byte[] content, boolean isLast) {
    int next = isLast ? Position.END : page.index() + 1;
    return new LogOutcome.Commands(List.of(new AppliedCommand(page, 0, content, List.of())),
        new Position(page.cluster(), page.instance(), next, page.digest()));
  }

  private LogOutcome keep(Open stream, LogOutcome.Commands answer) {
    long id = answer.next().digest();
    stream.last = answer;
    stream.expiry.cancel();
    stream.expiry = TimerKind.DEADLINE.after(context.timers(), Durations.SELDOM, () -> close(id));
    return answer;
  }

  /** As in a query, only a failure of the store stops the node. */
  private static LogOutcome failed(String call, Throwable thrown) {
    if (thrown instanceof UncheckedIOException io && io.getCause() instanceof StorageException) {
      throw io;
    }
    return new LogOutcome.Refused(UserCode.threw(call, thrown) + ". Correct the state machine");
  }

  /** A snapshot replaces the state. */
  public void closeAll() {
    List.copyOf(streams.keySet()).forEach(this::close);
  }

  private void close(long id) {
    Open stream = streams.remove(id);
    if (stream != null) {
      stream.expiry.cancel();
      try {
        stream.content.close();
      } catch (Throwable e) { // as above
        context.log().warn("the node continues: "
            + UserCode.threw("close() of the stream of openState()", e), e);
      }
    }
  }
}
