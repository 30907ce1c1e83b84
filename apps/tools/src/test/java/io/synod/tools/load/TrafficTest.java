package io.synod.tools.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class TrafficTest {
  private static final Outcome DONE = new Outcome.Applied(InstanceId.FIRST, new byte[0]);
  private static final int CALLERS = 16;
  /** Arrivals of this size are limited to as many outstanding commands. */
  private static final int LARGE = 1 << 20;

  private final BlockingQueue<Sent> sent = new LinkedBlockingQueue<>();
  private final CompletableFuture<Outcome> end = new CompletableFuture<>();

  private record Sent(ByteBuffer command, Thread thread, CompletableFuture<Outcome> answer) {}

  private CompletionStage<Outcome> submit(byte[] command) {
    CompletableFuture<Outcome> answer = new CompletableFuture<>();
    if (!end.isDone()) {
      sent.add(new Sent(ByteBuffer.wrap(command), Thread.currentThread(), answer));
    }
    end.thenAccept(answer::complete);
    return answer;
  }

  private Traffic load(String kind, int payload) {
    return switch (kind) {
      case "callbacks" -> new ClosedLoop(this::submit, CALLERS, payload);
      case "window" -> new Window(this::submit, CALLERS, payload, Duration.ZERO);
      case "threads" -> new BlockingThreads(this::submit, CALLERS, payload, Duration.ZERO);
      default -> new Arrivals(this::submit, 10_000, payload);
    };
  }

  private List<Sent> takeOneOfEachCaller() throws InterruptedException {
    List<Sent> taken = new ArrayList<>();
    while (taken.size() < CALLERS) {
      taken.add(sent.take());
    }
    return taken;
  }

  private void finish(Traffic load) {
    end.complete(new Outcome.Indeterminate("the test has ended"));
    load.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"callbacks", "window", "threads", "arrivals"})
  void commandsDifferInEachByte(String kind) throws InterruptedException {
    Traffic load = load(kind, 21).begin();
    List<Sent> commands = takeOneOfEachCaller();
    finish(load);

    assertThat(commands).extracting(Sent::command).doesNotHaveDuplicates();
    assertThat(IntStream.range(0, 21))
        .allMatch(at -> commands.stream().map(each -> each.command.get(at)).distinct().count() > 1);
  }

  @ParameterizedTest
  @CsvSource({"window, 1", "threads, 16", "arrivals, 1"})
  void answersMakeRoomForCommandsFromTheThreadsOfTheLoad(String kind, int threads)
      throws InterruptedException {
    Traffic load = load(kind, LARGE).begin();
    List<Sent> first = takeOneOfEachCaller();
    await().until(
        () -> first.stream().allMatch(each -> each.thread.getState() == Thread.State.WAITING));
    assertThat(sent).isEmpty();

    first.forEach(each -> each.answer.complete(DONE));
    assertThat(takeOneOfEachCaller().stream().map(Sent::thread).distinct()).hasSize(threads)
        .doesNotContain(Thread.currentThread());
    finish(load);
  }

  @ParameterizedTest
  @ValueSource(strings = {"window", "threads"})
  void anExceptionAsAnswerIsAFailureAndCostsNoCaller(String kind) throws InterruptedException {
    Traffic load = load(kind, 8).begin();
    takeOneOfEachCaller().forEach(each -> each.answer.completeExceptionally(new IOException()));
    takeOneOfEachCaller();

    assertThat(load.failed()).isEqualTo(CALLERS);
    finish(load);
  }

  @Test
  void aLoadWhoseThreadHasDiedMeasuresNothing() {
    try (Traffic load = new Window(command -> {
      throw new IllegalArgumentException("too large");
    }, 1, 8, Duration.ZERO).begin()) {
      assertThatThrownBy(() -> load.sample(1)).hasRootCauseMessage("too large");
    }
  }
}
