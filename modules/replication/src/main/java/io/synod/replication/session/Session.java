package io.synod.replication.session;

import io.synod.api.replication.Outcome;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;

/**
 * One session in the replicated state. Its commands take effect in the order of their sequence
 * numbers, each once. Answers are kept until the client says that it has received them.
 */
public final class Session {
  /** The largest number of kept answers; a client must confirm the answers that it has received. */
  public static final int MAX_UNANSWERED = 1 << 17;

  private final long number;
  private final ResultCache all;
  private final ArrayDeque<ResultCache.Run> runs = new ArrayDeque<>(1);
  /** The number of answers in them. */
  private int kept;
  private long last;
  private long lastActive;

  /**
   * {@code all} keeps the answers of all sessions.
   *
   * @param last the last command that was decided
   * @param lastActive the log time of the last use
   */
  Session(long number, ResultCache all, long last, long lastActive) {
    this.number = number;
    this.all = all;
    this.last = last;
    this.lastActive = lastActive;
  }

  long number() {
    return number;
  }

  public long last() {
    return last;
  }

  public long lastActive() {
    return lastActive;
  }

  public void touch(long now) {
    lastActive = now;
  }

  public boolean isNext(long sequence) {
    return sequence == last + 1 && kept < MAX_UNANSWERED;
  }

  /** The next command was applied or rejected. */
  public void answer(Outcome outcome) {
    last++;
    keep(outcome);
  }

  /** Adds the next kept answer; the last one belongs to command {@link #last}. */
  void keep(Outcome outcome) {
    ResultCache.Run run = all.add(number, outcome);
    if (run != runs.peekLast()) {
      runs.add(run);
    }
    kept++;
  }

  int kept() {
    return kept;
  }

  /** The answers from this command on are kept, if it is decided. */
  public long firstKept() {
    return last - kept + 1;
  }

  /** The answer to an earlier command, or null if it was deleted because the client has it. */
  public Outcome kept(long sequence) {
    long first = firstKept();
    if (sequence < first || sequence > last) {
      return null;
    }
    long before = last;
    for (Iterator<ResultCache.Run> older = runs.descendingIterator(); ; ) {
      ResultCache.Run run = older.next();
      before -= run.size();
      if (sequence > before) {
        return run.outcomes().get((int) (sequence - before - 1));
      }
    }
  }

  /** The kept answers from that command on, in order; none if that one's is not kept. */
  List<Outcome> keptFrom(long sequence) {
    long first = firstKept();
    return sequence < first ? List.of()
        : runs.stream().flatMap(run -> run.outcomes().stream()).skip(sequence - first).toList();
  }

  /** The client has received all answers below this one. */
  public void answered(long below) {
    while (kept > 0 && firstKept() < below) {
      ResultCache.Run oldest = runs.getFirst();
      int answers = (int) Math.min(oldest.size(), below - firstKept());
      all.remove(oldest, answers);
      kept -= answers;
      if (oldest.size() == 0) {
        runs.remove();
      }
    }
  }

  /** Deletes all answers, because the session is closed. */
  void close() {
    answered(last + 1);
  }
}
