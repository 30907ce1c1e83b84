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
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.machine.Call;
import io.synod.replication.machine.FunctionCall;
import io.synod.replication.machine.MachineCalls;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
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
  private final MachineCalls calls;
  private final Supplier<Optional<InputStream>> state;
  private final Supplier<LogPoint> applied;
  private final Consumer<Consumer<ReadOutcome>> catchUp;
  private final TreeMap<Long, Open> streams = new TreeMap<>();
  private int opening;
  private long restores;

  /** One stream, with its last answer, which may have been lost. */
  private static final class Open {
    final InputStream content;
    LogOutcome.Commands last;
    boolean isReading;
    Timers.Timer expiry = () -> {};

    Open(InputStream content) {
      this.content = content;
    }
  }

  /** {@code state} is code of the user, and {@code catchUp} is a linearizable read. */
  public StatePages(NodeContext context, MachineCalls calls, Supplier<Optional<InputStream>> state,
      Supplier<LogPoint> applied, Consumer<Consumer<ReadOutcome>> catchUp) {
    this.context = context;
    this.calls = calls;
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
      catchUp.accept(outcome -> {
        if (outcome instanceof ReadOutcome.Unavailable none) {
          then.accept(new LogOutcome.Unavailable(none.detail()));
        } else {
          open(cluster, then);
        }
      });
    } else {
      next(page, Math.max(1, Math.min(maxBytes, MAX_PAGE_BYTES)), then);
    }
  }

  /** The call takes its course also after the time-out, so that no page and no stream is lost. */
  private <T> void call(String name, FunctionCall.Code<T> code, Function<T, LogOutcome> answer,
      Runnable afterFailure, LogReader then) {
    List<LogReader> waiting = new ArrayList<>(List.of(then));
    Consumer<LogOutcome> once = outcome -> {
      if (waiting.remove(then)) {
        then.accept(outcome);
      }
    };
    Timers.Timer timeout = TimerKind.DEADLINE.after(context.timers(),
        context.settings().nanos(ReplicationSettings.REQUEST_TIMEOUT),
        () -> once.accept(new LogOutcome.Unavailable(calls.describeLag())));
    calls.ask(Call.of(name, code, result -> {
      timeout.cancel();
      once.accept(answer.apply(result));
    }).onFailure(thrown -> {
      timeout.cancel();
      afterFailure.run();
      once.accept(failed(name, thrown));
    }));
  }

  private void open(String cluster, LogReader then) {
    if (streams.size() + opening >= MAX_STREAMS) {
      then.accept(new LogOutcome.Unavailable(MAX_STREAMS + " consumers read the state of "
          + context.self() + ": try again in a minute, or at another replica"));
      return;
    }
    opening++;
    long before = restores;
    call("openState()", () -> state.get().map(Open::new), opened -> {
      opening--;
      if (restores == before) {
        return firstPage(cluster, opened);
      }
      opened.ifPresent(this::release);
      return new LogOutcome.Unavailable("a snapshot replaces the state of " + context.self());
    }, () -> opening--, then);
  }

  private LogOutcome firstPage(String cluster, Optional<Open> opened) {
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

  private void next(Position page, int bytes, LogReader then) {
    Open stream = streams.get(page.digest());
    if (stream != null && page.equals(stream.last.commands().get(0).position())) {
      then.accept(keep(stream, stream.last));
    } else if (stream == null || !page.equals(stream.last.next())) {
      then.accept(new LogOutcome.Truncated(StateStream.BEGIN)); // a client then asks the others
    } else if (stream.isReading) {
      then.accept(new LogOutcome.Unavailable("that page is still being read"));
    } else {
      stream.isReading = true;
      call("the stream of openState()", () -> stream.content.readNBytes(bytes), content -> {
        stream.isReading = false;
        return keep(stream, answer(page, content, content.length < bytes));
      }, () -> close(page.digest()), then);
    }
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
    restores++;
    List.copyOf(streams.keySet()).forEach(this::close);
  }

  private void close(long id) {
    Open stream = streams.remove(id);
    if (stream != null) {
      stream.expiry.cancel();
      release(stream);
    }
  }

  private void release(Open stream) {
    String name = "close() of the stream of openState()";
    calls.ask(Call.of(name, () -> {
      stream.content.close();
      return stream;
    }, any -> {}).onFailure(thrown ->
        context.log().warn("the node continues: " + UserCode.threw(name, thrown), thrown)));
  }
}
