package io.synod.passive.sharedstorage;

import io.synod.api.model.NodeId;

/**
 * One process's lease for writing to a shared block, obtained with plain reads and writes. The
 * package description explains why only one process holds it. The caller executes the operations
 * that {@link #next} returns, and reports each result with the time at which it was known. Not
 * thread-safe.
 */
final class FischerLock {
  private final NodeId self;
  private final long run;
  private final LockTimings times;
  private Phase phase = Phase.READ;
  private LockRecord seen;
  private long seenSince;
  /** The start of the read that found the lease free. */
  private long freeAsked;
  private LockRecord mine;
  private long issued;
  /** The end of the current pause, if there is one. */
  private long pauseUntil;
  private long until;
  private long number;
  /** The request record at the beginning of this term; null until it was read. */
  private LockRecord lockRequestBefore;
  private boolean checksLockRequest;
  private boolean releasing;

  private enum Phase { READ, REQUEST, PAUSE, CLAIM, SETTLE, HELD }

  FischerLock(NodeId self, long run, LockTimings times) {
    this.self = self;
    this.run = run;
    this.times = times;
  }

  /** Whether this process holds the lease now, so that no other process writes. */
  boolean holds(long now) {
    return phase == Phase.HELD && until - now > 0;
  }

  /** The time until which writes may be started; a time before {@code now} if none may be. */
  long writableUntil(long now) {
    return switch (phase) {
      case HELD -> until - times.margin();
      case CLAIM -> freeAsked + times.write();
      default -> now - 1;
    };
  }

  boolean mayWrite(long now) {
    return phase == Phase.HELD && writableUntil(now) - now > 0;
  }

  /** Whether this process neither holds nor claims the lease. */
  boolean isOut() {
    return phase == Phase.READ;
  }

  /** Gives the lease up without a write, as after a failure: the record expires. */
  void lose() {
    phase = Phase.READ;
    lockRequestBefore = null;
    checksLockRequest = false;
    releasing = false;
  }

  /** The next operation on the way to the lease; null if writing is allowed now. */
  StorageOperation next(long now) {
    if (phase == Phase.HELD && !mayWrite(now)) {
      lose();
    }
    if (phase == Phase.PAUSE && pauseUntil - now <= 0) {
      phase = Phase.READ;
    }
    if (phase == Phase.CLAIM && now - freeAsked > times.write()) {
      phase = Phase.READ; // another process may have claimed the lease meanwhile
    }
    return switch (phase) {
      case READ -> new StorageOperation.ReadLock();
      case REQUEST -> new StorageOperation.WriteLockRequest(record(true));
      case PAUSE -> new StorageOperation.Pause(pauseUntil - now);
      case CLAIM -> written(record(true), now);
      case SETTLE -> pauseUntil - now > 0
          ? new StorageOperation.Pause(pauseUntil - now) : new StorageOperation.ReadLock();
      case HELD -> keep(now);
    };
  }

  private StorageOperation keep(long now) {
    if (lockRequestBefore == null) {
      return new StorageOperation.ReadLockRequest();
    } else if (releasing) {
      return written(record(false), now);
    } else if (until - now > times.term() / 2) {
      return null;
    }
    return checksLockRequest ? written(record(true), now) : lockRequest();
  }

  private StorageOperation lockRequest() {
    checksLockRequest = true;
    return new StorageOperation.ReadLockRequest();
  }

  private LockRecord record(boolean held) {
    number++;
    return new LockRecord(self, run, number, held);
  }

  private StorageOperation written(LockRecord record, long now) {
    mine = record;
    issued = now;
    return new StorageOperation.WriteLock(record);
  }

  /**
   * What a holder without own writes does first: checks whether another process requests the lease.
   */
  StorageOperation idle(long now) {
    boolean gives = lockRequestBefore == null || releasing;
    if (checksLockRequest && !gives) {
      checksLockRequest = false;
      return null;
    }
    return gives && mayWrite(now) ? keep(now) : gives ? null : lockRequest();
  }

  /** The lock record was read. */
  void found(LockRecord record, long asked, long now) {
    if (phase == Phase.SETTLE && record.equals(mine)) {
      if (until - now <= times.margin()) {
        lose();
      } else {
        phase = Phase.HELD;
      }
      return;
    }
    if (!record.equals(seen)) {
      seen = record;
      seenSince = now;
    }
    boolean free = !record.held() || record.isOf(self, run)
        || asked - seenSince >= times.expiry();
    freeAsked = asked;
    phase = free ? Phase.CLAIM : Phase.REQUEST;
  }

  /** The lock record is written and durable. */
  void written(long now) {
    boolean late = now - issued > times.write();
    if (late) {
      lose();
    } else if (!mine.held()) {
      lose();
      pause(now + 2 * times.write()); // a waiting process reads the record once in each W
    } else if (phase == Phase.HELD) {
      until = issued + times.term();
      checksLockRequest = false;
    } else {
      until = issued + times.term();
      phase = Phase.SETTLE;
      pauseUntil = now + times.settling();
    }
  }

  private void pause(long then) {
    phase = Phase.PAUSE;
    pauseUntil = then;
  }

  /** The request is written. The record is read again after W, or when it may have expired. */
  void lockRequestWritten(long now) {
    long expires = seenSince + times.expiry() - now;
    pause(now + Math.min(times.write(), Math.max(0, expires)));
  }

  /** The request record was read. */
  void lockRequestRead(LockRecord lockRequest) {
    if (lockRequestBefore == null) {
      lockRequestBefore = lockRequest;
    } else if (!lockRequest.equals(lockRequestBefore) && !lockRequest.process().equals(self)) {
      releasing = true;
    }
  }

  /**
   * The operation that releases the lease now, so that other processes need not wait; null if this
   * process may not write any more.
   */
  StorageOperation release(long now) {
    return mayWrite(now) ? written(record(false), now) : null;
  }
}
