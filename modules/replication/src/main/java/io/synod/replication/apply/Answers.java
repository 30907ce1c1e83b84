package io.synod.replication.apply;

import io.synod.api.replication.Outcome;

/**
 * Keeps what one instance tells the callers, until the loop takes it. A command needs no object of
 * its own here.
 */
final class Answers implements Applier.Callers {
  private enum Other { OPENED, EXPIRED }

  /** Two for each answer. */
  private final long[] numbers;
  /** Each is an {@link Outcome} or an {@link Other}. */
  private final Object[] kinds;
  private int count;

  Answers(int expected) {
    numbers = new long[2 * expected];
    kinds = new Object[expected];
  }

  @Override
  public void opened(long nonce, long session) {
    add(session, nonce, Other.OPENED);
  }

  @Override
  public void answered(long session, long sequence, Outcome outcome) {
    add(session, sequence, outcome);
  }

  @Override
  public void expired(long session) {
    add(session, 0, Other.EXPIRED);
  }

  /** Each entry causes one answer at most. */
  private void add(long session, long number, Object kind) {
    numbers[2 * count] = session;
    numbers[2 * count + 1] = number;
    kinds[count++] = kind;
  }

  void passTo(Applier.Callers callers) {
    for (int i = 0; i < count; i++) {
      if (kinds[i] instanceof Outcome outcome) {
        callers.answered(numbers[2 * i], numbers[2 * i + 1], outcome);
      } else if (kinds[i] == Other.OPENED) {
        callers.opened(numbers[2 * i + 1], numbers[2 * i]);
      } else {
        callers.expired(numbers[2 * i]);
      }
    }
  }
}
