package io.synod.replication.session;

import io.synod.api.replication.Outcome;
import java.util.Arrays;
import java.util.List;

/**
 * The answers of all sessions that are kept for retries, in the order in which the log decided
 * them. Their total size is limited. When it is reached, the oldest results are deleted, and only
 * the fact remains that the command was applied or rejected.
 */
final class ResultCache {
  private static final String DROPPED = "it was dropped, as too many results were kept for retries";
  private static final int LONGEST_RUN = 128;

  /** The element before the oldest and after the newest run. */
  private final Run end = new Run(0, 0);
  /** The oldest run that may still have a result; no older one has. */
  private Run oldestFull = end;
  private long bytes;
  private int count;

  /**
   * Answers of one session that were decided one after the other, as most of a batch are. It is
   * linked to the runs before and after it, and has at least one answer.
   */
  static final class Run {
    private final long session;
    private final Outcome[] outcomes;
    /** The answers are at these indexes, without the second. */
    private int from;
    private int to;
    /** The answers before this index have no result any more. */
    private int firstFull;
    private Run older = this;
    private Run newer = this;

    private Run(long session, int capacity) {
      this.session = session;
      this.outcomes = new Outcome[capacity];
    }

    int size() {
      return to - from;
    }

    List<Outcome> outcomes() {
      return Arrays.asList(outcomes).subList(from, to);
    }
  }

  /** Receives the answers in the order in which they were decided. */
  interface Visitor {
    void answer(long session, Outcome outcome);
  }

  /** Returns the run that has the answer. */
  Run add(long session, Outcome outcome) {
    Run run = end.older;
    if (run.session != session || run.to == run.outcomes.length) {
      int before = run.session == session ? run.size() : 0;
      run = new Run(session, Math.min(LONGEST_RUN, 2 * before + 1));
      run.older = end.older;
      run.newer = end;
      end.older.newer = run;
      end.older = run;
    }
    if (oldestFull == end) {
      oldestFull = run;
    }
    run.outcomes[run.to++] = outcome;
    bytes += size(outcome);
    count++;
    return run;
  }

  /** Removes so many of the first answers of that run. */
  void remove(Run run, int answers) {
    for (int i = 0; i < answers; i++) {
      bytes -= size(run.outcomes[run.from]);
      run.outcomes[run.from++] = null;
    }
    count -= answers;
    run.firstFull = Math.max(run.firstFull, run.from);
    if (run.size() == 0) {
      unlink(run);
    }
  }

  private void unlink(Run run) {
    if (oldestFull == run) {
      oldestFull = run.newer;
    }
    run.older.newer = run.newer;
    run.newer.older = run.older;
    // A removed run in the old generation would keep all later ones alive in young collections.
    run.newer = run;
    run.older = run;
  }

  /**
   * Deletes the oldest results until the others are not larger than {@code max} bytes in total.
   */
  void limit(long max) {
    while (bytes > max) {
      if (oldestFull.firstFull == oldestFull.to) {
        oldestFull = oldestFull.newer;
      } else {
        Outcome full = oldestFull.outcomes[oldestFull.firstFull];
        Outcome empty = withoutContent(full);
        bytes -= size(full) - size(empty);
        oldestFull.outcomes[oldestFull.firstFull++] = empty;
      }
    }
  }

  int count() {
    return count;
  }

  void forEach(Visitor visitor) {
    for (Run run = end.newer; run != end; run = run.newer) {
      for (int i = run.from; i < run.to; i++) {
        visitor.answer(run.session, run.outcomes[i]);
      }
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
