package io.synod.runtime.node.io;

import io.synod.api.model.NodeId;
import io.synod.api.storage.ForwardingJournal;
import io.synod.api.storage.ForwardingStorage;
import io.synod.api.storage.Journal;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.replication.verify.ComparisonBudget;
import io.synod.runtime.config.HeapShare;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.node.monitor.HeapWatch;
import io.synod.runtime.node.monitor.LogMemory;
import io.synod.runtime.node.monitor.MachineSpace;
import io.synod.runtime.node.monitor.SpareHeap;
import io.synod.runtime.node.snapshot.ArchiveBudget;
import io.synod.runtime.node.snapshot.ReclaimThreads;
import io.synod.serving.space.DiskSpace;
import io.synod.serving.space.LogBudget;
import io.synod.serving.space.QueueBudget;
import io.synod.serving.space.QueueSpace;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The heap and the disk of a host, and the part that each replica has of them. Thread-safe. */
public final class HostBudget {
  /** A replay reads ahead, and its values are in the heap about twice until they are applied. */
  private static final long LARGEST_REPLAY = 8L << 20;
  private static final long LONGEST_REPLAY_SECONDS = 30;
  /** The master's state is large, and all groups wait for it. */
  private static final double SHARE_OF_MASTER = 1.0 / 16;

  private final LogBudget logs;
  private final QueueBudget messages = queues();
  private final QueueBudget requests = queues();
  /** One executor runs the callbacks of all groups, so their results wait in one queue. */
  private final AtomicLong results = new AtomicLong();
  private final Semaphore replays = new Semaphore(
      (int) Math.min(Integer.MAX_VALUE, Math.max(2 * LARGEST_REPLAY, HeapShare.ofQueues())));
  private final ArchiveBudget logFiles;
  private final ReclaimThreads reclaimThreads = new ReclaimThreads();
  private final ComparisonBudget comparisons = new SharedComparisons();
  private final DiskSpace forStatesInHeap;
  private final DiskSpace forStatesOnDisk;
  /** The one with the largest reserve that a replica has asked for. */
  private volatile DiskSpace strictest;

  /** For the host with that main store, whose journal and log files may have so many bytes. */
  public HostBudget(NodeConfig host, Storage store, long journalBytes, long logFileBytes) {
    // With a margin, the records of busy groups are dead before the collector reaches them.
    this.logs = new LogBudget(
        new LogMemory(HeapWatch.oldPools())::bytes, HeapShare.ofLog(false), journalBytes / 4 * 3);
    this.logFiles = new ArchiveBudget(logFileBytes);
    this.forStatesInHeap = MachineSpace.disk(host.node(), store, host.data(), false);
    this.forStatesOnDisk = MachineSpace.disk(host.node(), store, host.data(), true);
    this.strictest = forStatesInHeap;
  }

  private static QueueBudget queues() {
    long share = HeapShare.ofQueues();
    SpareHeap spare = SpareHeap.forQueue();
    return new QueueBudget(() -> Math.min(share, spare.bytes()));
  }

  /** Looks at the heap and the disk, so it may block. Returns the room on the disk. */
  public long review() {
    logs.review(strictest.forLog(0));
    return strictest.room();
  }

  /** The disk as the host sees it: full if it is full for any replica. */
  public DiskSpace disk() {
    return strictest;
  }

  private DiskSpace disk(NodeId self, Storage storage, boolean stateOnDisk) {
    if (!storage.durable()) {
      return DiskSpace.unlimited(self);
    } else if (stateOnDisk) {
      strictest = forStatesOnDisk;
    }
    return new DiskSpace(self, stateOnDisk ? forStatesOnDisk : forStatesInHeap);
  }

  /** The time in which all replicas compare their states. */
  public ComparisonBudget comparisons() {
    return comparisons;
  }

  /** Adds a replica. {@code turn} gives its loop a turn, which does not wake it. */
  public Part join(boolean isMaster, Runnable turn) {
    return new Part(isMaster, turn);
  }

  /** What one replica has. The master has queues of its own, so that no group can keep it out. */
  public final class Part {
    private final boolean isMaster;
    private final LogBudget.Share log;
    private final QueueBudget.Account ownMessages;
    private final QueueBudget.Account ownRequests;

    private Part(boolean isMaster, Runnable turn) {
      this.isMaster = isMaster;
      this.log = logs.join(isMaster ? SHARE_OF_MASTER : 0, turn);
      this.ownMessages = (isMaster ? new QueueBudget(HeapShare.ofQueues()) : messages).open();
      this.ownRequests = (isMaster ? new QueueBudget(HeapShare.ofQueues()) : requests).open();
    }

    public NodeBudget ofNode() {
      return new NodeBudget(log, ownRequests, logFiles, reclaimThreads,
          (self, storage, directory, stateOnDisk) -> disk(self, storage, stateOnDisk));
    }

    public QueueSpace messages() {
      return ownMessages;
    }

    public AtomicLong results() {
      return results;
    }

    /**
     * Blocks until the heap has room to replay so many bytes. The result gives it back. So does a
     * time-out, because a state machine that hangs must not keep other groups from starting.
     */
    public Runnable replay(long journalBytes) {
      int held = isMaster ? 0 : (int) Math.min(2 * journalBytes, LARGEST_REPLAY);
      replays.acquireUninterruptibly(held);
      CompletableFuture<Void> done = new CompletableFuture<>();
      done.completeOnTimeout(null, LONGEST_REPLAY_SECONDS, TimeUnit.SECONDS)
          .thenRun(() -> replays.release(held));
      return () -> done.complete(null);
    }

    /** That store, with its records counted as writes of this replica. */
    public Storage counted(Storage storage) {
      return new ForwardingStorage(storage, new Counted(storage.journal(), log));
    }

    /** Called once, when the replica has stopped. */
    public void leave() {
      log.leave();
      ownMessages.close();
      ownRequests.close();
    }
  }

  private static final class SharedComparisons extends ComparisonBudget {
    SharedComparisons() {
      super(System::nanoTime);
    }

    @Override
    public synchronized boolean tryToPay(long price) {
      return super.tryToPay(price);
    }

    @Override
    public synchronized void pay(long price) {
      super.pay(price);
    }
  }

  private static final class Counted extends ForwardingJournal {
    private final LogBudget.Share share;

    Counted(Journal inner, LogBudget.Share share) {
      super(inner);
      this.share = share;
    }

    @Override
    public void replay(Visitor visitor) throws StorageException {
      inner.replay((position, bytes) -> {
        share.wrote(bytes.remaining());
        visitor.record(position, bytes);
      });
    }

    @Override
    public long appendParts(List<ByteBuffer> parts) throws StorageException {
      share.wrote(Journal.length(parts));
      return inner.appendParts(parts);
    }
  }
}
