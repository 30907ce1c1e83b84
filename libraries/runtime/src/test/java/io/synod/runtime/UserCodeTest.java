package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.model.InstanceId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.api.replication.Limits;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotInfo;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Errors in user code do not stop a node, except those in apply and restore. */
class UserCodeTest {
  private static final SnapshotContent GOOD = null;

  @TempDir Path directory;

  private final List<Node> started = new ArrayList<>();
  private final CountDownLatch over = new CountDownLatch(1);
  private final CountDownLatch writing = new CountDownLatch(1);
  /** What the next snapshot is, or {@link #GOOD}. */
  private volatile SnapshotContent next = GOOD;

  private volatile boolean interrupts;
  private volatile boolean deadlinesFail;
  private final AtomicInteger queries = new AtomicInteger();
  private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();

  private final CountingMachine machine = new CountingMachine() {
    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      if (interrupts) {
        Thread.currentThread().interrupt();
      }
      return super.apply(context, command);
    }

    @Override
    public byte[] query(ByteBuffer query) {
      queries.incrementAndGet();
      return query.hasRemaining() ? new byte[query.getInt()] : super.query(query);
    }

    @Override
    public OptionalLong nextDeadlineMillis(long timeMillis) {
      if (deadlinesFail) {
        writing.countDown();
        throw new StackOverflowError();
      }
      return OptionalLong.empty();
    }

    @Override
    public SnapshotContent snapshot() {
      return next == GOOD ? super.snapshot() : next;
    }
  };

  @AfterEach
  void closeAll() {
    over.countDown();
    machine.release.countDown();
    started.forEach(Node::close);
  }

  private Node start() throws Exception {
    return start(machine);
  }

  private Node start(CountingMachine replicated) throws Exception {
    Node node = Synod.node()
        .set("synod.node", "n1").set("synod.members", "n1@local:1")
        .set("synod.transport", "local").set("synod.data", directory.resolve("data").toString())
        .stateMachine(replicated).start();
    started.add(node);
    assertApplies(node);
    return node;
  }

  private static void assertApplies(Node node) {
    assertThat(get(node.submit(new byte[3]))).isInstanceOf(Outcome.Applied.class);
  }

  private static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(30, TimeUnit.SECONDS).join();
  }

  private void assertNothingIsHalfWritten() throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .noneMatch(name -> name.startsWith("snapshot") && name.endsWith(".tmp"));
    }
  }

  private void awaitOver() {
    writing.countDown();
    boolean interrupted = false;
    while (over.getCount() > 0) {
      try {
        over.await();
      } catch (InterruptedException e) {
        interrupted = true; // this code does not listen
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void afterAFailedSnapshotTheNextOneMaySucceed() throws Exception {
    Node node = start();
    next = out -> {
      out.write(new byte[1 << 20]);
      throw new NotSerializableException("com.example.Order");
    };
    assertThatThrownBy(() -> get(node.snapshot()))
        .hasMessageContaining("writeTo() threw java.io.NotSerializableException")
        .hasMessageContaining("com.example.Order");
    assertThat(get(node.status()).snapshotProblem()).hasValueSatisfying(
        problem -> assertThat(problem).contains("com.example.Order"));
    assertNothingIsHalfWritten();
    assertApplies(node);
    next = GOOD;
    SnapshotInfo info = get(node.snapshot());
    assertThat(get(node.status()).snapshot()).isEqualTo(info.last());
    assertThat(get(node.status()).snapshotProblem()).isEmpty();
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aSnapshotThatDoesNotReturnDoesNotBlockTheNode() throws Exception {
    Node node = start();
    next = out -> {
      out.write(new byte[1 << 20]);
      awaitOver();
    };
    CompletionStage<SnapshotInfo> hanging = node.snapshot();
    writing.await();
    assertApplies(node);
    assertThatThrownBy(() -> get(node.snapshot())).hasMessageContaining("another snapshot");
    node.close();
    assertThatThrownBy(() -> get(hanging)).hasMessageContaining("stopped");
    assertNothingIsHalfWritten();
    start(new CountingMachine());
  }

  @Test
  void aSnapshotFailsEvenIfItsCodeIgnoresTheError() throws Exception {
    Node node = start();
    next = new SnapshotContent() {
      @Override
      public void writeTo(OutputStream out) {
        Thread.currentThread().interrupt();
        try {
          out.write(new byte[1 << 20]);
        } catch (IOException e) {
          writing.countDown();
        }
      }

      @Override
      public void release() {
        throw new AssertionError("and this one throws, too");
      }
    };
    assertThatThrownBy(() -> get(node.snapshot())).hasMessageContaining("interrupted");
    writing.await();
    assertApplies(node);
  }

  @Test
  void anErrorInNextDeadlineMillisDoesNotStopTheNode() throws Exception {
    Node node = start();
    deadlinesFail = true;
    assertApplies(node);
    writing.await();
    assertApplies(node);
  }

  @Test
  void anErrorInAnObserverDoesNotStopTheNode() throws Exception {
    CountDownLatch observed = new CountDownLatch(1);
    Node node = Synod.node()
        .set("synod.node", "n1").set("synod.members", "n1@local:1")
        .set("synod.transport", "local").set("synod.storage", "memory")
        .observer(new NodeObserver() {
          @Override
          public void command(CommandTimes times) {
            observed.countDown();
            throw new NoSuchMethodError("of another release of Micrometer");
          }
        }).stateMachine(machine).start();
    started.add(node);
    node.submit(new byte[3]);
    observed.await();
    assertApplies(node);
  }

  @Test
  void aFunctionThatReturnsNoLimitsDoesNotStopTheNode() throws Exception {
    Node node = start();
    assertThatThrownBy(() -> get(node.changeLimits(limits -> null)))
        .hasMessageContaining("the function returned no limits");
    assertThatThrownBy(() -> get(node.changeLimits(limits -> {
      throw new AssertionError("of the user");
    }))).hasMessageContaining("of the user");
    Limits before = get(node.limits());
    assertThat(get(node.changeLimits(limits -> limits))).isEqualTo(before);
  }

  @Test
  void aListenerThatThrowsDelaysNoAnswer() throws Exception {
    Node node = start();
    CompletionStage<ChangeOutcome> change = node.membership().change(
        new Change.Quorum("all"), line -> {
          throw new IllegalStateException("the window is closed");
        });
    List<CompletionStage<Outcome>> others = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      others.add(node.submit(new byte[3]));
    }
    others.forEach(UserCodeTest::get);
    assertThat(get(change)).isInstanceOf(ChangeOutcome.Active.class);
  }

  @Test
  void aCallbackMayCloseTheNodeAndWaitForItsEnd() throws Exception {
    Node node = start();
    CompletableFuture<Void> closed = node.submit(new byte[3]).thenRun(node::close)
        .toCompletableFuture();
    get(closed);
    get(node.stopped().thenRun(node::close).thenRun(node::kill));
  }

  @Test
  void aCallbackOnTheLoopMayCloseTheNode() throws Exception {
    Node node = Synod.node()
        .set("synod.node", "n1").set("synod.members", "n1@local:1")
        .set("synod.transport", "local").set("synod.storage", "memory")
        .executor(Runnable::run).stateMachine(machine).start();
    started.add(node);
    get(node.submit(new byte[3]).thenRun(node::close));
    get(node.stopped());
    node.close();
  }

  @Test
  void aResultAboveTheLimitFailsItsReadOnly() throws Exception {
    Node node = start();
    byte[] hugeResult = ByteBuffer.allocate(4).putInt(70 << 20).array();
    assertThat(get(node.read(hugeResult))).isInstanceOf(ReadOutcome.Failed.class);
    byte[] negativeSize = ByteBuffer.allocate(4).putInt(-1).array();
    assertThat(get(node.read(negativeSize))).isInstanceOf(ReadOutcome.Failed.class);
    assertThat(get(node.read(new byte[0]))).isInstanceOf(ReadOutcome.Answer.class);
  }

  @Test
  void codeThatInterruptsItsThreadCausesNoDamage() throws Exception {
    Node node = start();
    interrupts = true;
    for (int i = 0; i < 20; i++) {
      assertApplies(node);
    }
    interrupts = false;
    assertApplies(node);
    Thread loop = machine.appliedBy;
    await().untilAsserted(() -> assertThat(loop.getState()).isIn(
        Thread.State.WAITING, Thread.State.TIMED_WAITING));
    assertThat(loop.isInterrupted()).isFalse();
  }

  @Test
  void delayedCallbacksDoNotFillTheHeap() throws Exception {
    Node node = Synod.node()
        .set("synod.node", "n1").set("synod.members", "n1@local:1")
        .set("synod.transport", "local").set("synod.storage", "memory")
        .set("synod.loop.queue-bytes", "4M")
        .executor(waiting::add).stateMachine(machine).start();
    started.add(node);
    byte[] mega = ByteBuffer.allocate(4).putInt(1 << 20).array();
    List<CompletableFuture<ReadOutcome>> reads = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      reads.add(node.read(ReadMode.STALE, InstanceId.NONE, mega).toCompletableFuture());
    }
    await().until(() -> queries.get() == 2);
    assertThat(get(node.submit(new byte[3]))).isInstanceOfSatisfying(Outcome.Rejected.class,
        rejected -> assertThat(rejected.reason()).isEqualTo(Outcome.Rejected.Reason.OVERLOADED));
    assertThat(queries.get()).isEqualTo(2);
    await().until(() -> {
      for (Runnable task = waiting.poll(); task != null; task = waiting.poll()) {
        task.run();
      }
      return reads.stream().allMatch(CompletableFuture::isDone);
    });
    assertThat(reads).allSatisfy(
        read -> assertThat(read.join()).isInstanceOf(ReadOutcome.Answer.class));
  }

  @Test
  void aMissingArgumentIsRefusedBeforeItReachesTheNode() throws Exception {
    Node node = start();
    assertThatThrownBy(() -> node.submit(null)).isInstanceOf(NullPointerException.class);
    assertThatThrownBy(() -> node.read(null, null, new byte[0]))
        .isInstanceOf(NullPointerException.class);
    assertThatThrownBy(() -> node.membership().change(null, line -> { }))
        .isInstanceOf(NullPointerException.class);
    assertThatThrownBy(() -> node.membership().plan(null))
        .isInstanceOf(NullPointerException.class);
    assertThatThrownBy(() -> node.membership().transferLeadership(null))
        .isInstanceOf(NullPointerException.class);
    assertApplies(node);
  }

  @Test
  @Tag("slow")
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void closingReturnsAlthoughApplyHangs() throws Exception {
    Node node = start();
    node.submit("hold".getBytes(java.nio.charset.StandardCharsets.US_ASCII));
    machine.holding.await();
    Thread killer = new Thread(node::kill);
    killer.start();
    node.close();
    killer.join();
    assertThat(get(node.submit(new byte[3]))).isInstanceOf(Outcome.Rejected.class);
  }
}
