package io.synod.runtime.node.io;

import io.synod.api.message.Message;
import io.synod.api.model.ClusterId;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.Role;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.storage.StorageException;
import io.synod.passive.MarkKeeper;
import io.synod.passive.OwnCluster;
import io.synod.passive.PassiveAcceptorProxy;
import io.synod.security.SafeLog;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The only thread that accesses a certain passive acceptor, so that one that hangs delays nothing
 * else. After a failure it opens the acceptor again after a pause. Each failure is logged once,
 * until the acceptor answers again; if a write has failed, until a write works.
 */
final class PassiveAcceptorThread implements Runnable {
  private static final SafeLog LOG = SafeLog.of(PassiveAcceptorThread.class);
  private static final long LOOK = TimeUnit.MILLISECONDS.toNanos(100);
  /** The time between two reads of an auxiliary that is idle; each read may cost money. */
  private static final long IDLE_LOOK = TimeUnit.MINUTES.toNanos(1);
  private static final long FIRST_PAUSE = 100;
  private static final long MAX_PAUSE = 2_000;
  private static final int MAX_WAITING = 1 << 14;

  private final Member member;
  private final PassiveAcceptorProxy passiveAcceptorProxy;
  private final Opener opener;
  private final Consumer<Boolean> used;
  private final LinkedBlockingQueue<Object> waiting = new LinkedBlockingQueue<>(MAX_WAITING);
  private final Thread thread;
  private volatile boolean closed;
  private volatile boolean invited;
  private final long capacity;
  private volatile long room;
  /** The size of all votes that were ever requested. */
  private final AtomicLong requested = new AtomicLong();
  /** The size of those requested votes that are in the store, or were dropped. */
  private volatile long handled;
  /** The size of the votes in the messages that this thread has taken from the queue. */
  private long taken;
  private volatile DurablePrefix prefix = DurablePrefix.NONE;
  private PassiveAcceptorStore store;
  private volatile OwnCluster cluster = OwnCluster.UNKNOWN;
  /** The id that the node knew when the store was last checked. */
  private ClusterId checkedWith = ClusterId.NONE;
  private volatile String problem = "";
  private long pause = FIRST_PAUSE;
  /** The time at which the acceptor is read or opened again. */
  private long due = System.nanoTime();
  private long lastAccess = due;

  /** Opens the store, on this thread. */
  interface Opener {
    PassiveAcceptorStore open() throws StorageException;
  }

  record DurablePrefix(InstanceId atAll, InstanceId atMost, InstanceId atPresent, InstanceId here) {
    static final DurablePrefix NONE =
        new DurablePrefix(InstanceId.NONE, InstanceId.NONE, InstanceId.NONE, InstanceId.NONE);
  }

  /**
   * Starts no thread yet.
   *
   * @param capacity how many bytes of votes an empty acceptor can hold
   * @param used is told after each access whether the acceptor has answered
   */
  PassiveAcceptorThread(String name, Member member, PassiveAcceptorProxy passiveAcceptorProxy,
      Opener opener, long capacity, Consumer<Boolean> used) {
    this.member = member;
    this.passiveAcceptorProxy = passiveAcceptorProxy;
    this.opener = opener;
    this.capacity = capacity;
    this.room = capacity;
    this.used = used;
    this.thread = new Thread(this, name);
    thread.setDaemon(true);
  }

  void start() {
    thread.start();
  }

  Member member() {
    return member;
  }

  /** Adds a message; drops it if too much waits. May be called on any thread. */
  void onMessage(Message message) {
    long votes = PassiveAcceptorProxy.voteBytes(message);
    requested.addAndGet(votes); // first, because the thread may handle the message at once
    if (!waiting.offer(message)) {
      requested.addAndGet(-votes);
    }
  }

  /** Any thread. */
  void cluster(OwnCluster known) {
    cluster = known;
  }

  /** Whether this node prepares a change to members that include this acceptor. Any thread. */
  void invited(boolean is) {
    invited = is;
  }

  /** Called by one thread only. */
  void durablePrefix(DurablePrefix known) {
    prefix = known;
    // A store that fails cannot say that it has space again, and commands would wait for that.
    if (failure().isPresent() && !known.atAll.before(known.here)) {
      room = capacity;
    }
  }

  /** How many bytes of votes the acceptor can hold besides the requested ones. Any thread. */
  long room() {
    return room - (requested.get() - handled);
  }

  /** Why the acceptor cannot be used; empty if it can. Any thread. */
  Optional<String> failure() {
    return Optional.of(problem).filter(text -> !text.isEmpty());
  }

  /** The thread ends after its current exchange; waiting messages are dropped. */
  void close() {
    closed = true;
    waiting.offer(member);
  }

  /** Ends a wait of the closed thread, such as one for a lease, after which it would write. */
  void interrupt() {
    thread.interrupt();
  }

  /**
   * Blocks until the thread has ended or until {@code deadline}, a {@link System#nanoTime}; returns
   * whether it has ended.
   */
  boolean ended(long deadline) {
    try {
      long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
      thread.join(Math.max(1, left)); // zero would wait forever
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return !thread.isAlive();
  }

  @Override
  public void run() {
    try {
      while (!closed) {
        take();
        if (!closed && opened()) {
          work();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      closeStore();
    }
  }

  /** Takes the waiting messages; if there are none, waits until the acceptor is due. */
  private void take() throws InterruptedException {
    Object next = waiting.poll(due - System.nanoTime(), TimeUnit.NANOSECONDS);
    while (next != null) {
      if (next instanceof Message message) {
        taken += PassiveAcceptorProxy.voteBytes(message);
        passiveAcceptorProxy.onMessage(message);
      }
      next = waiting.poll();
    }
    countHandled(); // the proxy drops requests while the acceptor is not open
  }

  private void countHandled() {
    handled = taken - passiveAcceptorProxy.requestedBytes();
  }

  private boolean opened() {
    if (passiveAcceptorProxy.isOpen() || store == null && !isDue() && !hasLearnedId()) {
      return passiveAcceptorProxy.isOpen();
    }
    try {
      OwnCluster now = clusterToCheck();
      if (store == null) {
        store = opener.open();
      }
      now.claim(store, false);
      passiveAcceptorProxy.opened(store.incarnation(), store.own());
      return true;
    } catch (StorageException | RuntimeException e) {
      failed(e);
      return false;
    }
  }

  private boolean hasLearnedId() {
    return !checkedWith.equals(cluster.id());
  }

  private OwnCluster clusterToCheck() {
    OwnCluster now = cluster;
    checkedWith = now.id();
    return now;
  }

  private void work() {
    try {
      if (hasLearnedId()) {
        clusterToCheck().claim(store, true);
      }
      if (invited) {
        store.prepareWrites();
      }
      DurablePrefix now = prefix;
      passiveAcceptorProxy.retention().durablePrefix(now.atAll, now.atMost);
      passiveAcceptorProxy.retention().ownPrefix(now.here);
      passiveAcceptorProxy.retention().presentPrefix(now.atPresent);
      passiveAcceptorProxy.retention().room(store.room(now.atAll));
      lookIfDue();
      Optional<BlockUpdate> update = passiveAcceptorProxy.next();
      while (update.isPresent() && !closed) {
        MergedBlocks merged = exchange(update.get());
        room = store.room(now.atAll); // before the answers, which allow further proposals
        passiveAcceptorProxy.retention().room(room);
        passiveAcceptorProxy.done(merged);
        countHandled();
        lastAccess = System.nanoTime();
        used.accept(true);
        update = passiveAcceptorProxy.next();
      }
      room = store.room(now.atAll);
      pause = FIRST_PAUSE;
      MarkKeeper marks = passiveAcceptorProxy.marks();
      if (!closed && marks.isDue(System.nanoTime())) {
        marks.serve(store.note(), System.nanoTime());
      }
      if (!marks.isFailing()) {
        clearProblem();
      }
    } catch (StorageException | RuntimeException e) {
      failed(e);
    }
  }

  private MergedBlocks exchange(BlockUpdate update) throws StorageException {
    try {
      return store.writeThenRead(update);
    } catch (StorageException | RuntimeException e) {
      if (!update.records().isEmpty()) {
        passiveAcceptorProxy.probe(); // a read would not show that the failure is over
      }
      throw e;
    }
  }

  private boolean isDue() {
    return due - System.nanoTime() <= 0;
  }

  /**
   * Runs regularly however many messages wait, because other nodes judge this acceptor by its
   * answers. An auxiliary counts as available until an access fails.
   */
  private void lookIfDue() {
    if (isDue()) {
      boolean idle = member.role() == Role.AUXILIARY && System.nanoTime() - lastAccess < IDLE_LOOK;
      if (idle) {
        passiveAcceptorProxy.report();
      } else {
        passiveAcceptorProxy.look();
      }
      due = System.nanoTime() + LOOK;
    }
  }

  private void clearProblem() {
    if (!problem.isEmpty()) {
      LOG.info("passive acceptor {} at {} answers again", member.id(), member.displayAddress());
    }
    problem = "";
  }

  private void failed(Exception why) {
    used.accept(false);
    passiveAcceptorProxy.lost();
    countHandled();
    closeStore();
    pause = Math.min(2 * pause, MAX_PAUSE);
    due = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pause);
    String now = String.valueOf(why.getMessage());
    if (!closed && !now.equals(problem)) {
      problem = now;
      LOG.warn("passive acceptor {} at {} is not available: {}. The node tries again, and the"
          + " service continues while a quorum is left", member.id(), member.displayAddress(), now);
    }
  }

  private void closeStore() {
    if (store != null) {
      store.close();
      store = null;
    }
  }
}
