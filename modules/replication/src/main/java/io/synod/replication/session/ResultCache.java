package io.synod.replication.session;

import io.synod.api.replication.Outcome;

/**
 * The answers of all sessions that are kept for retries, in the order in which the log decided
 * them. Their total size is limited. When it is reached, the oldest results are deleted, and only
 * the fact remains that the command was applied or rejected.
 */
final class ResultCache {
  private static final String DROPPED = "it was dropped, as too many results were kept for retries";

  /** The element before the oldest and after the newest answer. */
  private final Kept end = new Kept(0, null);
  /** The oldest answer that may still have a result; no older one has. */
  private Kept oldestFull = end;
  private long bytes;
  private int count;

  /** One answer, linked to the ones decided before and after it. */
  static final class Kept {
    private final long session;
    private Outcome outcome;
    private Kept older = this;
    private Kept newer = this;

    private Kept(long session, Outcome outcome) {
      this.session = session;
      this.outcome = outcome;
    }

    Outcome outcome() {
      return outcome;
    }
  }

  /** Receives the answers in the order in which they were decided. */
  interface Visitor {
    void answer(long session, Outcome outcome);
  }

  Kept add(long session, Outcome outcome) {
    Kept kept = new Kept(session, outcome);
    kept.older = end.older;
    kept.newer = end;
    end.older.newer = kept;
    end.older = kept;
    if (oldestFull == end) {
      oldestFull = kept;
    }
    bytes += size(outcome);
    count++;
    return kept;
  }

  void remove(Kept kept) {
    if (oldestFull == kept) {
      oldestFull = kept.newer;
    }
    kept.older.newer = kept.newer;
    kept.newer.older = kept.older;
    // A removed answer in the old generation would keep all later ones alive in young collections.
    kept.newer = kept;
    kept.older = kept;
    bytes -= size(kept.outcome);
    count--;
  }

  /**
   * Deletes the oldest results until the others are not larger than {@code max} bytes in total.
   */
  void limit(long max) {
    while (bytes > max) {
      Outcome full = oldestFull.outcome;
      Outcome empty = withoutContent(full);
      bytes -= size(full) - size(empty);
      oldestFull.outcome = empty;
      oldestFull = oldestFull.newer;
    }
  }

  int count() {
    return count;
  }

  void forEach(Visitor visitor) {
    for (Kept kept = end.newer; kept != end; kept = kept.newer) {
      visitor.answer(kept.session, kept.outcome);
    }
  }

  private static long size(Outcome outcome) {
    return outcome instanceof Outcome.Applied applied ? applied.result().length
        : outcome instanceof Outcome.Rejected rejected ? rejected.detail().length() : 0;
  }

  private static Outcome withoutContent(Outcome outcome) {
    return outcome instanceof Outcome.Applied applied
        ? new Outcome.ResultDropped(applied.instance(), DROPPED)
        : outcome instanceof Outcome.Rejected rejected
            ? new Outcome.Rejected(rejected.reason(), "") : outcome;
  }
}
