package io.synod.replication.session;

import io.synod.api.replication.Outcome;
import java.util.ArrayDeque;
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
  private final ArrayDeque<ResultCache.Kept> answers = new ArrayDeque<>(1);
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
    return sequence == last + 1 && answers.size() < MAX_UNANSWERED;
  }

  /** The next command was applied or rejected. */
  public void answer(Outcome outcome) {
    last++;
    keep(outcome);
  }

  /** Adds the next kept answer; the last one belongs to command {@link #last}. */
  void keep(Outcome outcome) {
    answers.add(all.add(number, outcome));
  }

  int kept() {
    return answers.size();
  }

  /** The answer to an earlier command, or null if it was deleted because the client has it. */
  public Outcome kept(long sequence) {
    long first = last - answers.size() + 1;
    if (sequence < first || sequence > last) {
      return null;
    }
    if (sequence == last) {
      return answers.peekLast().outcome();
    }
    long at = first;
    for (ResultCache.Kept kept : answers) {
      if (at++ == sequence) {
        return kept.outcome();
      }
    }
    return null;
  }

  /** The kept answers from that command on, in order; none if that one's is not kept. */
  List<Outcome> keptFrom(long sequence) {
    long first = last - answers.size() + 1;
    return sequence < first ? List.of()
        : answers.stream().skip(sequence - first).map(ResultCache.Kept::outcome).toList();
  }

  /** The client has received all answers below this one. */
  public void answered(long below) {
    while (!answers.isEmpty() && last - answers.size() + 1 < below) {
      all.remove(answers.poll());
    }
  }

  /** Deletes all answers, because the session is closed. */
  void close() {
    answers.forEach(all::remove);
    answers.clear();
  }
}
