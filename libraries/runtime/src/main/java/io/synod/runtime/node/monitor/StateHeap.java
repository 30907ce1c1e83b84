package io.synod.runtime.node.monitor;

import io.synod.api.heap.HeapUse;
import io.synod.host.StateRoom;
import io.synod.peers.timing.Durations;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Shares the heap among the states of hosted replicas. All hosts of a JVM use the same object,
 * because they fill the same heap. Thread-safe.
 */
public final class StateHeap {
  private static final StateHeap OF_PROCESS =
      new StateHeap(HeapUse::now, HeapWatch::collect, System::nanoTime);
  /**
   * Loaded states may fill this part of the heap. The rest is for logs, restores and the
   * application.
   */
  private static final double BUDGET = 0.5;
  /** The host warns if all states together would fill this much, as a single node does. */
  private static final double WARNING = 0.6;
  /** A heap that is used up to this is short, whatever the states say about themselves. */
  private static final double SHORT = 0.7;
  /** No load may fill the heap beyond this, where the host rejects writes. */
  private static final double FULL = 0.9;
  /**
   * The part for states that are being restored: the use of the heap shows them only afterwards.
   */
  private static final double LOADING = 0.1;
  /** So many restores may exceed {@link #LOADING}, so that one that hangs holds up no other. */
  private static final int RESTORES_ANYWAY = 3;
  /**
   * The part that a short heap still admits in each period, because all loaded groups may be busy.
   */
  private static final double OVERDRAFT = 0.05;
  private static final long PERIOD_NANOS = Durations.ELECTION;
  /** So much may have been allocated since the last collection, and not count as used yet. */
  private static final double YOUNG = 0.25;
  /** What a state of unknown size counts as, until it is loaded. */
  private static final double UNKNOWN = 1.0 / 256;
  /** A restore needs up to so many times the state. */
  private static final double RESTORE = 1.3;
  private static final int PAUSE_PER_COLLECTION = 20;

  private final Supplier<HeapUse> use;
  private final Runnable collector;
  private final LongSupplier nanos;
  private final long capacity;
  private final long[] bytesIn = new long[Phase.values().length];
  /** How many states that are not small are being restored. */
  private int restores;
  private long overdrawn;
  private long periodBegan;
  /** The heap counts as short until this time, because a load has lately found it so. */
  private long shortUntil;
  private long nextCollection;

  private enum Phase { UNLOADED, LOADING, LOADED }

  /** {@code known} is empty for a record without a size, until its replica is loaded. */
  private record Account(Phase phase, OptionalLong known) {}

  StateHeap(Supplier<HeapUse> use, Runnable collector, LongSupplier nanos) {
    this.use = use;
    this.collector = collector;
    this.nanos = nanos;
    this.capacity = use.get().capacity();
    this.periodBegan = nanos.getAsLong();
    this.shortUntil = periodBegan;
    this.nextCollection = periodBegan;
  }

  /** Opens the accounts of a host in this JVM, which must close them. */
  public static OfHost open() {
    return OF_PROCESS.new OfHost();
  }

  private long part(double share) {
    return (long) (share * capacity);
  }

  private long in(Phase phase) {
    return bytesIn[phase.ordinal()];
  }

  private boolean admits(long bytes) {
    long loading = in(Phase.LOADING);
    if (restores >= RESTORES_ANYWAY && loading + bytes > part(LOADING)) {
      return false;
    }
    long needed = (long) (RESTORE * (loading + bytes));
    if (loaded() + loading + bytes <= part(BUDGET) && leaves(needed, SHORT)) {
      return true;
    }
    long now = nanos.getAsLong();
    shortUntil = now + Durations.WATCH;
    if (now - periodBegan >= PERIOD_NANOS) {
      periodBegan = now;
      overdrawn = 0;
    }
    // Without other states the load would wait in vain, and its size may be too high an estimate.
    boolean isAlone = loaded() + loading <= part(OVERDRAFT);
    boolean admitted = (overdrawn == 0 || overdrawn + bytes <= part(OVERDRAFT))
        && (isAlone || leaves(needed, FULL) || collect() && leaves(needed, FULL));
    overdrawn += admitted ? bytes : 0;
    return admitted;
  }

  /** The heap must confirm a large sum: a state machine may keep its data elsewhere. */
  private long loaded() {
    long said = in(Phase.LOADED);
    return said <= part(YOUNG) ? said : Math.min(said, use.get().used() + part(YOUNG));
  }

  private boolean leaves(long needed, double share) {
    return Math.max(use.get().used(), loaded()) + needed <= part(share);
  }

  /** Unloaded states count as used until they are collected. Returns false if it is too soon. */
  private boolean collect() {
    long start = nanos.getAsLong();
    if (start - nextCollection < 0) {
      return false;
    }
    collector.run();
    long end = nanos.getAsLong();
    nextCollection = end + Math.max(Durations.WATCH, PAUSE_PER_COLLECTION * (end - start));
    return true;
  }

  /** The accounts of the replicas of one host. */
  public final class OfHost implements StateRoom, AutoCloseable {
    private final Map<Long, Account> accounts = new HashMap<>();
    private boolean isClosed;

    /** {@code change} gets and returns null for no account. */
    private void book(long number, UnaryOperator<Account> change) {
      synchronized (StateHeap.this) {
        accounts.compute(number, (same, before) -> {
          Account after = isClosed ? null : change.apply(before);
          count(before, -1);
          count(after, 1);
          return after;
        });
      }
    }

    private void count(Account account, int sign) {
      if (account != null) {
        boolean isLoading = account.phase() == Phase.LOADING;
        long bytes = account.known().orElse(isLoading ? part(UNKNOWN) : 0);
        bytesIn[account.phase().ordinal()] += sign * bytes;
        restores += isLoading && bytes > SMALL_BYTES ? sign : 0;
      }
    }

    @Override
    public void stored(long number, OptionalLong bytes) {
      book(number, none -> new Account(Phase.UNLOADED, bytes));
    }

    @Override
    public boolean reserve(long number) {
      synchronized (StateHeap.this) {
        long bytes = bytesOf(number);
        if (bytes > SMALL_BYTES && !admits(bytes)) {
          return false;
        }
        book(number, before -> before == null ? null : new Account(Phase.LOADING, before.known()));
        return true;
      }
    }

    /** That replica runs, and its state has this size. */
    public void weighed(long number, long bytes) {
      book(number, before -> new Account(Phase.LOADED, OptionalLong.of(bytes)));
    }

    /**
     * Like {@link #weighed}, but with the size in an old snapshot, which replaces no larger one.
     */
    public void atLeast(long number, long bytes) {
      book(number, before -> new Account(Phase.LOADED,
          OptionalLong.of(Math.max(bytes, before == null ? 0 : before.known().orElse(0)))));
    }

    public void stopped(long number) {
      book(number, before -> before == null ? null : new Account(Phase.UNLOADED, before.known()));
    }

    public void erased(long number) {
      book(number, before -> null);
    }

    @Override
    public long bytesOf(long number) {
      synchronized (StateHeap.this) {
        Account account = accounts.get(number);
        return account == null ? 0 : account.known().orElse(part(UNKNOWN));
      }
    }

    @Override
    public long excess() {
      synchronized (StateHeap.this) {
        long beyond = loaded() + in(Phase.LOADING) - part(BUDGET);
        return shortUntil - nanos.getAsLong() > 0 ? Math.max(beyond, part(OVERDRAFT)) : beyond;
      }
    }

    /** Warns in whole percent, because each change of the text is sent to all hosts. */
    @Override
    public Optional<String> warning() {
      long all;
      synchronized (StateHeap.this) {
        all = in(Phase.UNLOADED) + in(Phase.LOADING) + in(Phase.LOADED);
      }
      return all < part(WARNING) ? Optional.empty() : Optional.of("the states of this process,"
          + " loaded or not, need about " + 100 * all / capacity + " % of its heap of "
          + (capacity >> 20) + " MB, so its groups may have to wait for each other. Give the host"
          + " more memory (-Xmx), add hosts, delete data, or keep it on disk");
    }

    @Override
    public void close() {
      synchronized (StateHeap.this) {
        isClosed = true;
        List.copyOf(accounts.keySet()).forEach(this::erased);
      }
    }
  }
}
