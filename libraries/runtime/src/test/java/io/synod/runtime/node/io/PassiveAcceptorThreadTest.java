package io.synod.runtime.node.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Effects;
import io.synod.api.effect.EventLog;
import io.synod.api.effect.Timers;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.StoreCheckMessage.AnnounceStore;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.model.Value;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import io.synod.passive.PassiveAcceptorProxy;
import io.synod.reconfig.log.LogReconfigPlugin;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One thread for each passive acceptor, which is closed with the node. */
@Tag("slow")
class PassiveAcceptorThreadTest {
  private static final Incarnation STORE = new Incarnation(7);
  private static final Member D1 = Member.initial("d1", "h:1");

  private final CountDownLatch entered = new CountDownLatch(1);
  private final CountDownLatch answers = new CountDownLatch(1);

  private static long in(Duration some) {
    return System.nanoTime() + some.toNanos();
  }

  @Test
  void theThreadEndsAfterItsCurrentOperation() throws InterruptedException {
    PassiveAcceptorProxy passiveAcceptorProxy =
        new PassiveAcceptorProxy(context(), D1.id(), context -> null, message -> { });
    PassiveAcceptorThread thread = new PassiveAcceptorThread("d1", D1, passiveAcceptorProxy, () -> {
      entered.countDown();
      try {
        answers.await();
      } catch (InterruptedException e) {
        throw new StorageException("interrupted");
      }
      throw new StorageException("gone");
    }, 0, answered -> { });
    thread.start();
    entered.await();
    thread.close();
    assertThat(thread.ended(in(Duration.ofMillis(20)))).as("it hangs").isFalse();
    answers.countDown();
    assertThat(thread.ended(in(Duration.ofSeconds(20)))).isTrue();
  }

  /** Other nodes would think that the acceptor does not answer. */
  @Test
  void aBusyThreadStillReportsItsProgress() throws InterruptedException {
    AtomicReference<PassiveAcceptorThread> itself = new AtomicReference<>();
    reportThreeTimes(D1, itself, () -> itself.get().onMessage(new AnnounceStore(STORE)));
  }

  /** Also if others decide the value meanwhile: the request is already on its way. */
  @Test
  void requestedVotesNeedSpaceUntilTheyAreDeleted() throws InterruptedException {
    PassiveAcceptorProxy passiveAcceptorProxy =
        new PassiveAcceptorProxy(context(), D1.id(), context -> null, message -> { });
    PassiveAcceptorThread thread = new PassiveAcceptorThread("d1", D1, passiveAcceptorProxy, () -> {
      throw new StorageException("gone");
    }, 10_000, answered -> { });
    Value value = Value.of(new byte[1_000]);
    thread.onMessage(new Accept(
        new Ballot(1, NodeId.of("n1"), 0), InstanceId.FIRST, List.of(value), InstanceId.NONE));
    assertThat(thread.room()).isLessThan(9_000);
    thread.start();
    await().until(() -> thread.room() == 10_000);
    thread.close();
  }

  /** The next access is after a minute, because each one may cost money. */
  @Test
  void anIdleAuxiliaryReportsWithoutBeingRead() throws InterruptedException {
    AtomicInteger accesses = new AtomicInteger();
    Member auxiliary = new Member(D1.id(), D1.incarnation(), D1.acceptor(), Role.AUXILIARY);
    reportThreeTimes(auxiliary, new AtomicReference<>(), accesses::incrementAndGet);
    assertThat(accesses).hasValue(1);
  }

  /** The store of a plugin that keeps no notes, and whose opening writes nothing. */
  @Test
  void aFailedWriteIsReportedUntilAWriteWorks() throws Exception {
    AtomicInteger refusals = new AtomicInteger();
    AtomicBoolean full = new AtomicBoolean(true);
    PassiveAcceptorStore store = mock(PassiveAcceptorStore.class);
    when(store.incarnation()).thenReturn(STORE);
    when(store.writeThenRead(any())).thenAnswer(call -> {
      if (full.get() && !call.<BlockUpdate>getArgument(0).records().isEmpty()) {
        refusals.incrementAndGet();
        throw new StorageException("quota exceeded");
      }
      return MergedBlocks.EMPTY;
    });
    PassiveAcceptorProxy proxy = new PassiveAcceptorProxy(
        context(), D1.id(), new LogReconfigPlugin()::create, message -> { });
    PassiveAcceptorThread thread =
        new PassiveAcceptorThread("d1", D1, proxy, () -> store, 0, answered -> { });
    thread.start();
    await().until(() -> {
      thread.onMessage(new AnnounceStore(STORE));
      return thread.failure().isPresent();
    });
    await().until(() -> refusals.get() > 2);
    assertThat(thread.failure()).contains("quota exceeded");
    full.set(false);
    await().until(() -> thread.failure().isEmpty());
    thread.close();
  }

  /** Otherwise no command is proposed until it is back, although the others are a quorum. */
  @Test
  void aFullStoreThatFailsHasSpaceWhenAllLeadersHaveItsValues() throws Exception {
    AtomicBoolean fails = new AtomicBoolean();
    PassiveAcceptorStore store = mock(PassiveAcceptorStore.class);
    when(store.incarnation()).thenReturn(STORE);
    when(store.room(any())).thenReturn(0L);
    when(store.writeThenRead(any())).thenAnswer(call -> {
      if (fails.get()) {
        throw new StorageException("gone");
      }
      return MergedBlocks.EMPTY;
    });
    PassiveAcceptorProxy proxy = new PassiveAcceptorProxy(
        context(), D1.id(), new LogReconfigPlugin()::create, message -> { });
    PassiveAcceptorThread thread =
        new PassiveAcceptorThread("d1", D1, proxy, () -> store, 10_000, answered -> { });
    thread.start();
    await().until(() -> thread.room() == 0);
    InstanceId here = InstanceId.of(9);
    var atAll = new PassiveAcceptorThread.DurablePrefix(here, here, here, here);
    fails.set(true);
    await().until(() -> thread.failure().isPresent());
    thread.durablePrefix(
        new PassiveAcceptorThread.DurablePrefix(InstanceId.FIRST, here, here, here));
    assertThat(thread.room()).as("while a leader lacks values").isZero();
    thread.durablePrefix(atAll);
    assertThat(thread.room()).isEqualTo(10_000);
    thread.close();
  }

  /** Runs {@code access} for each access to the store. */
  private static void reportThreeTimes(
      Member member, AtomicReference<PassiveAcceptorThread> itself, Runnable access)
      throws InterruptedException {
    AtomicInteger looks = new AtomicInteger();
    PassiveAcceptorProxy passiveAcceptorProxy = new PassiveAcceptorProxy(
        context(), D1.id(), new LogReconfigPlugin()::create, message -> {
          if (message instanceof NodeProgress) {
            looks.incrementAndGet();
          }
        });
    PassiveAcceptorThread thread = new PassiveAcceptorThread("d1", member, passiveAcceptorProxy,
        () -> new PassiveAcceptorStore() {
      @Override
      public Incarnation incarnation() {
        return STORE;
      }

      @Override
      public List<DurableRecord> own() {
        return List.of();
      }

      @Override
      public MergedBlocks writeThenRead(BlockUpdate update) {
        access.run();
        return MergedBlocks.EMPTY;
      }

      @Override
      public void close() {}
    }, 0, answered -> { });
    itself.set(thread);
    thread.start();
    await().until(() -> looks.get() > 2);
    thread.close();
    assertThat(thread.ended(in(Duration.ofSeconds(20)))).isTrue();
  }

  private static NodeContext context() {
    return new NodeContext(
        NodeId.of("n1"), STORE, new Configuration(List.of(D1), "majority"), mock(Effects.class),
        mock(Clock.class), mock(Timers.class), new Random(1), EventLog.NONE, Settings.DEFAULTS);
  }
}
