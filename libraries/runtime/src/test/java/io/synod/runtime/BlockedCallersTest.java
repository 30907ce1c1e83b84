package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeListener;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A thread that blocks for an answer sees the same order as a function that is chained to it. */
class BlockedCallersTest extends OwnNodes {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final byte[] HOLD = "hold".getBytes(StandardCharsets.US_ASCII);

  private final CountingMachine machine = new CountingMachine();
  private final CompletableFuture<Void> callbackMayEnd = new CompletableFuture<>();
  private final CountDownLatch inCallback = new CountDownLatch(1);
  private final AtomicBoolean callbackHasEnded = new AtomicBoolean();
  private Node node;

  @BeforeEach
  void start() throws Exception {
    node = builder().stateMachine(machine).start();
    takesACommand(node);
  }

  @AfterEach
  void close() {
    machine.release.countDown();
    callbackMayEnd.complete(null);
    node.kill();
  }

  private CompletableFuture<Outcome> submit(byte[] command) {
    return node.submit(command).toCompletableFuture();
  }

  /** Returns when a new thread blocks in that code. */
  private static <T> FutureTask<T> blockIn(Callable<T> code) {
    FutureTask<T> task = new FutureTask<>(code);
    Thread thread = new Thread(task, "caller");
    thread.start();
    await().atMost(PATIENCE).pollInterval(Duration.ofMillis(1))
        .until(() -> thread.getState() == Thread.State.WAITING);
    return task;
  }

  private void slowCallback() {
    inCallback.countDown();
    callbackMayEnd.join();
    callbackHasEnded.set(true);
  }

  /** Blocks a thread for that command, which the state machine holds, while a callback runs. */
  private void assertWaitsForTheCallback(CompletableFuture<Outcome> command) throws Exception {
    FutureTask<Boolean> caller = blockIn(() -> command.join() != null && callbackHasEnded.get());
    machine.release.countDown();
    inCallback.await();

    await().during(Duration.ofMillis(200)).until(() -> !caller.isDone());
    callbackMayEnd.complete(null);

    assertThat(caller).succeedsWithin(PATIENCE).isEqualTo(true);
  }

  @Test
  void anAnswerDoesNotOvertakeTheCallbackOfAnEarlierOne() throws Exception {
    submit(HOLD).thenRun(this::slowCallback);
    machine.holding.await();

    assertWaitsForTheCallback(submit(new byte[1]));
  }

  @Test
  void anAnswerDoesNotOvertakeAListener() throws Exception {
    node.addListener(new NodeListener() {
      @Override
      public void leaderChanged(Optional<NodeId> leader) {
        slowCallback();
      }
    });
    inCallback.await();

    assertWaitsForTheCallback(submit(HOLD));
  }

  @Test
  void aChainedFunctionRunsOnTheThreadForCallbacksAlthoughAnotherOneBlocks() {
    CompletableFuture<Outcome> command = submit(HOLD);
    FutureTask<Outcome> caller = blockIn(command::join);
    CompletableFuture<String> ranOn = new CompletableFuture<>();
    command.thenRun(() -> ranOn.complete(Thread.currentThread().getName()));

    machine.release.countDown();

    assertThat(ranOn).succeedsWithin(PATIENCE).isEqualTo("synod-n1-callbacks");
    assertThat(caller).succeedsWithin(PATIENCE).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void afterAnAnswerTheEarlierOnesAreDoneAndReadsSeeTheCommand() {
    AtomicInteger left = new AtomicInteger(4_000);
    List<CompletableFuture<Void>> threads = Stream.generate(() -> CompletableFuture.runAsync(() -> {
      while (left.decrementAndGet() > 0) {
        CompletableFuture<Outcome> earlier = left.get() % 4 == 0 ? submit(new byte[1]) : null;
        Outcome.Applied applied = (Outcome.Applied) submit(new byte[1]).join();
        assertThat(earlier == null || earlier.isDone()).as("the earlier one is done").isTrue();
        assertSeenByReads(applied);
      }
    }, task -> new Thread(task).start())).limit(4).toList();

    threads.forEach(thread -> assertThat(thread).succeedsWithin(PATIENCE));
  }

  private void assertSeenByReads(Outcome.Applied applied) {
    var read = (ReadOutcome.Answer) node.read(ReadMode.STALE, InstanceId.NONE, new byte[1])
        .toCompletableFuture().join();
    assertThat(read.index()).isGreaterThanOrEqualTo(applied.instance());
    assertThat(ByteBuffer.wrap(read.result()).getLong())
        .isGreaterThanOrEqualTo(ByteBuffer.wrap(applied.result()).getLong());
  }
}
