package io.synod.passive.sharedstorage;

import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The holder has the slowest allowed clock, the waiting process the fastest one. */
class FischerLockTest {
  private static final int DRIFT = 20;
  private static final double SLOW = 0.8;
  private static final double FAST = 1.2;
  private static final long WRITE = 1_000;
  private static final long TERM = 20_000;
  private static final LockTimings TIMES = LockTimings.within(WRITE, TERM, DRIFT);
  private static final LockRecord STRANGE = LockRecord.unreadable(7);

  private final FischerLock waiter = new FischerLock(N2, 1, TIMES);
  private LockRecord record = LockRecord.NONE;

  /** Those times, but a write is issued as long as anything is left. */
  private static LockTimings toTheEnd(LockTimings right) {
    return new LockTimings(right.write(), right.term(), 0, right.settling(), right.expiry());
  }

  private static double trueTime(long clock, double rate) {
    return clock / rate;
  }

  /** Claims a free record and reads it again. */
  private long claim(FischerLock lease, long asked) {
    assertThat(lease.next(asked)).isEqualTo(new StorageOperation.ReadLock());
    lease.found(record, asked, asked);
    record = ((StorageOperation.WriteLock) lease.next(asked)).record();
    lease.written(asked + WRITE);
    return settle(lease, asked + WRITE);
  }

  private long settle(FischerLock lease, long written) {
    StorageOperation.Pause pause = (StorageOperation.Pause) lease.next(written);
    long then = written + pause.nanos();
    assertThat(lease.next(then)).isEqualTo(new StorageOperation.ReadLock());
    lease.found(record, then, then);
    assertThat(lease.next(then)).isEqualTo(new StorageOperation.ReadLockRequest());
    lease.lockRequestRead(LockRecord.NONE);
    return then;
  }

  private void waiterSees(LockRecord found, long asked) {
    sees(waiter, found, asked);
  }

  private static void sees(FischerLock waiter, LockRecord found, long asked) {
    assertThat(waiter.next(asked)).isEqualTo(new StorageOperation.ReadLock());
    waiter.found(found, asked, asked);
    assertThat(waiter.next(asked)).isInstanceOf(StorageOperation.WriteLockRequest.class);
    waiter.lockRequestWritten(asked);
  }

  /** The next step of a holder without a request of another process. */
  private static StorageOperation next(FischerLock holder, long now) {
    StorageOperation operation = holder.next(now);
    if (operation instanceof StorageOperation.ReadLockRequest) {
      holder.lockRequestRead(LockRecord.NONE);
      return holder.next(now);
    }
    return operation;
  }

  /**
   * One renews its lease at {@code renewal} on its slow clock; the other has found the record
   * expired after {@code expiry} on its fast one, just before that is there, and claims it.
   * Whether both believe to hold it.
   */
  private boolean bothHold(FischerLock holder, FischerLock other, long renewal, long expiry) {
    claim(holder, 0);
    sees(other, record, 0);
    StorageOperation.WriteLock renewed = (StorageOperation.WriteLock) next(holder, renewal);
    assertThat(other.next(expiry)).isEqualTo(new StorageOperation.ReadLock());
    other.found(record, expiry, expiry);
    StorageOperation.WriteLock claimed = (StorageOperation.WriteLock) other.next(expiry);
    record = renewed.record();
    holder.written(renewal + WRITE);
    record = claimed.record();
    other.written(expiry + WRITE);
    long settled = settle(other, expiry + WRITE);
    return other.mayWrite(settled) && holder.mayWrite((long) (trueTime(settled, FAST) * SLOW));
  }

  @Test
  void theHolderDoesNotWriteNearTheEndOfTheTerm() {
    FischerLock holder = new FischerLock(N1, 1, TIMES);
    claim(holder, 0);
    assertThat(next(holder, TERM - TIMES.margin())).isEqualTo(new StorageOperation.ReadLock());
  }

  @Test
  void aWriteNearTheEndOfTheTermCausesTwoHolders() {
    FischerLock holder = new FischerLock(N1, 1, toTheEnd(TIMES));
    long last = TERM - 1;
    long expired = TIMES.expiry();
    assertThat(trueTime(expired, FAST)).as("the late write is not there yet")
        .isLessThan(trueTime(last, SLOW) + WRITE);
    assertThat(bothHold(holder, waiter, last, expired)).isTrue();
  }

  @Test
  void tooMuchDriftCausesTwoHolders() {
    LockTimings right = LockTimings.within(WRITE, TERM, 0);
    long expired = right.expiry();
    long then = (long) (trueTime(expired, FAST) * SLOW);
    assertThat(then).as("on the holder's clock nothing is wrong")
        .isLessThan(TERM - TIMES.margin());
    assertThat(bothHold(
        new FischerLock(N1, 1, right), new FischerLock(N2, 1, right), then, expired)).isTrue();
  }

  @Test
  void aWaitingProcessWithAFastClockWaitsLongEnough() {
    assertThat(trueTime(TIMES.expiry(), FAST)).isGreaterThanOrEqualTo(trueTime(TERM, SLOW));
    assertThat(TIMES.margin() * SLOW / FAST).isGreaterThanOrEqualTo(WRITE);
    assertThat(LockTimings.leastTerm(WRITE, DRIFT)).isEqualTo((4 * WRITE / 80 + 1) * 120);
  }

  @Test
  void aChangedRecordRestartsTheWait() {
    waiterSees(new LockRecord(N1, 1, 1, true), 0);
    long expired = TIMES.expiry();
    waiterSees(new LockRecord(N1, 1, 2, true), expired);
    waiterSees(new LockRecord(N1, 1, 2, true), 2 * expired - 1);
    assertThat(waiter.next(2 * expired)).isEqualTo(new StorageOperation.ReadLock());
    waiter.found(new LockRecord(N1, 1, 2, true), 2 * expired, 2 * expired);
    assertThat(waiter.next(2 * expired)).isInstanceOf(StorageOperation.WriteLock.class);
  }

  @Test
  void aTornRecordBlocksUntilItExpires() {
    waiterSees(STRANGE, 0);
    waiterSees(STRANGE, TIMES.expiry() - 1);
    assertThat(waiter.next(TIMES.expiry())).isEqualTo(new StorageOperation.ReadLock());
  }

  @Test
  void aLateClaimIsNotWritten() {
    assertThat(waiter.next(0)).isEqualTo(new StorageOperation.ReadLock());
    waiter.found(LockRecord.NONE, 0, WRITE + 1);
    assertThat(waiter.next(WRITE + 1)).isEqualTo(new StorageOperation.ReadLock());
  }

  @Test
  void anOverwrittenClaimIsLost() {
    waiter.next(0);
    waiter.found(LockRecord.NONE, 0, 0);
    waiter.next(0);
    waiter.written(0);
    long settled = TIMES.settling();
    waiterSees(new LockRecord(N1, 1, 1, true), settled);
    assertThat(waiter.mayWrite(settled)).isFalse();
  }

  @Test
  void aLateRenewalEndsTheLock() {
    FischerLock holder = new FischerLock(N1, 1, TIMES);
    claim(holder, 0);
    long half = TERM / 2 + 1;
    holder.next(half);
    holder.lockRequestRead(LockRecord.NONE);
    assertThat(holder.next(half)).isInstanceOf(StorageOperation.WriteLock.class);
    holder.written(half + WRITE + 1);
    assertThat(holder.mayWrite(half + WRITE + 1)).isFalse();
    assertThat(holder.next(half + WRITE + 1)).isEqualTo(new StorageOperation.ReadLock());
  }

  @Test
  void aHolderReleasesTheLockOnRequestAndPauses() {
    FischerLock holder = new FischerLock(N1, 1, TIMES);
    claim(holder, 0);
    long half = TERM / 2 + 1;
    assertThat(holder.next(half)).isEqualTo(new StorageOperation.ReadLockRequest());
    holder.lockRequestRead(new LockRecord(N2, 1, 1, true));
    StorageOperation.WriteLock free = (StorageOperation.WriteLock) holder.next(half);
    assertThat(free.record().held()).isFalse();
    holder.written(half);
    assertThat(holder.next(half)).isEqualTo(new StorageOperation.Pause(2 * WRITE));
  }

  @Test
  void anIdleHolderReleasesTheLockOnRequest() {
    FischerLock holder = new FischerLock(N1, 1, TIMES);
    long now = claim(holder, 0);
    assertThat(holder.idle(now)).isEqualTo(new StorageOperation.ReadLockRequest());
    holder.lockRequestRead(LockRecord.NONE);
    assertThat(holder.idle(now)).as("nobody wants it").isNull();
    assertThat(holder.idle(now)).isEqualTo(new StorageOperation.ReadLockRequest());
    holder.lockRequestRead(new LockRecord(N2, 1, 1, true));
    assertThat(holder.idle(now)).isInstanceOf(StorageOperation.WriteLock.class);
  }
}
