package io.synod.figures;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Lynch, "Multi-copy simulation" and "Majority-voting algorithms": each process has a copy with a
 * tag, and each read or write is a transaction under two-phase locking. The quorums may be
 * majorities, or "read-one, write-all". The slides leave deadlocks open; here locks are taken in
 * the order of the processes. It needs reliable FIFO channels and tolerates no failure. A process
 * has one operation at a time. The register starts at 0.
 */
public final class LockedCopiesRegister implements Receiver {
  private final Channels channels;
  private final Set<Integer> readQuorum;
  private final Set<Integer> writeQuorum;
  /** The first of these processes holds the lock of this copy. */
  private final Deque<Integer> queue = new ArrayDeque<>();
  private Copy copy = new Copy(0, 0);

  private NavigableSet<Integer> locks;
  private Copy newest;
  private Runnable atLockPoint;

  private record Copy(long tag, long value) {}

  private record Lock() {}

  private record Locked(Copy copy) {}

  private record Store(Copy copy) {}

  private record Unlock() {}

  /** The read quorum of each process must intersect the write quorum of each process. */
  public LockedCopiesRegister(
      Channels channels, Set<Integer> readQuorum, Set<Integer> writeQuorum) {
    this.channels = channels;
    this.readQuorum = new TreeSet<>(readQuorum);
    this.writeQuorum = new TreeSet<>(writeQuorum);
  }

  /** Returns the value with the largest tag in a read quorum. */
  public void read(Consumer<Long> then) {
    lock(readQuorum, () -> {
      unlock();
      then.accept(newest.value());
    });
  }

  /** Finds the largest tag t by an embedded read, and writes (value, t + 1) to a write quorum. */
  public void write(long value, Runnable then) {
    Set<Integer> both = new TreeSet<>(readQuorum);
    both.addAll(writeQuorum);
    lock(both, () -> {
      writeQuorum.forEach(p -> channels.send(p, new Store(new Copy(newest.tag() + 1, value))));
      unlock();
      then.run();
    });
  }

  private void lock(Set<Integer> copies, Runnable then) {
    locks = new TreeSet<>(copies);
    newest = new Copy(0, 0);
    atLockPoint = then;
    channels.send(locks.first(), new Lock());
  }

  private void unlock() {
    locks.forEach(p -> channels.send(p, new Unlock()));
  }

  @Override
  public void receive(int from, Object message) {
    if (message instanceof Lock) {
      queue.add(from);
      if (queue.size() == 1) {
        channels.send(from, new Locked(copy));
      }
    } else if (message instanceof Store store) {
      copy = store.copy();
    } else if (message instanceof Unlock) {
      queue.remove();
      if (!queue.isEmpty()) {
        channels.send(queue.element(), new Locked(copy));
      }
    } else if (message instanceof Locked locked) {
      newest = locked.copy().tag() > newest.tag() ? locked.copy() : newest;
      if (from == locks.last()) {
        atLockPoint.run();
      } else {
        channels.send(locks.higher(from), new Lock());
      }
    }
  }
}
