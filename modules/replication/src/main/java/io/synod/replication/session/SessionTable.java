package io.synod.replication.session;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.api.storage.SnapshotContent;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * All sessions; a part of the replicated state and of snapshots. Their numbers are random, so that
 * a client cannot guess the number of another one. A closed session is never opened again, so a
 * late duplicate of one of its commands is never applied.
 */
public final class SessionTable {
  /** The largest number of open sessions; another one must wait until one expires. */
  public static final int MAX = 1 << 18;
  /**
   * The largest number of kept answers of all sessions. Each takes about 100 bytes of memory
   * besides its result.
   */
  public static final int MAX_ANSWERS = 1 << 20;

  /** How often the owner of an unused session renews it in each timeout. */
  public static final int RENEWALS = 4;
  /** How many closed sessions are remembered. */
  public static final int MAX_CLOSED = 1 << 14;
  private static final long SWEEP_MILLIS = 1_000;
  private static final Comparator<Session> BY_ANSWERS =
      Comparator.<Session>comparingInt(Session::kept)
          .thenComparing(Session::number, Comparator.reverseOrder());

  /** Its order differs after a restore, so nothing in the replicated state may depend on it. */
  private final Map<Long, Session> byNumber = new LinkedHashMap<>();
  /**
   * The last command of each session that this node has seen closed. Not a part of the replicated
   * state: snapshots do not contain it.
   */
  private final Map<Long, Long> lastOfClosed = new LinkedHashMap<>();
  /** The result of the last {@link #get}, or null: a batch has long runs of one session. */
  private Session recent;
  private ResultCache answers = new ResultCache();
  /** The last instance in which a session was closed. */
  private InstanceId closed = InstanceId.NONE;
  private long sweptAt;

  /**
   * Opens a session. Returns false without an effect if the number is used, the table is full, or a
   * session was closed after {@code applied}, which may have been this one.
   */
  public boolean open(long number, InstanceId applied, long now) {
    boolean opens = !applied.before(closed) && byNumber.size() < MAX
        && !byNumber.containsKey(number);
    if (opens) {
      byNumber.put(number, new Session(number, answers, 0, now));
    }
    return opens;
  }

  /** Whether a session was ever opened. */
  public boolean wasUsed() {
    return !byNumber.isEmpty() || !closed.equals(InstanceId.NONE);
  }

  /** The log time of the last search for unused sessions. */
  public long sweptAt() {
    return sweptAt;
  }

  /** Becomes a table in which no session was ever opened. */
  public void clear(long lastSweep) {
    byNumber.clear();
    recent = null;
    answers = new ResultCache();
    closed = InstanceId.NONE;
    sweptAt = lastSweep;
  }

  public Session get(long number) {
    if (recent == null || recent.number() != number) {
      recent = byNumber.get(number);
    }
    return recent;
  }

  public int size() {
    return byNumber.size();
  }

  /**
   * Deletes the oldest kept results until the others are not larger than {@code bytes} in total. If
   * too many answers are kept, closes the session with most of them: its client does not confirm
   * what it has received.
   */
  public void limitResults(InstanceId instance, long bytes) {
    answers.limit(bytes);
    while (answers.count() > MAX_ANSWERS) {
      Session largest = Collections.max(byNumber.values(), BY_ANSWERS);
      close(instance, largest);
      byNumber.remove(largest.number());
    }
  }

  private void close(InstanceId instance, Session session) {
    session.close();
    recent = null;
    closed = instance;
    lastOfClosed.put(session.number(), session.last());
    if (lastOfClosed.size() > MAX_CLOSED) {
      lastOfClosed.remove(lastOfClosed.keySet().iterator().next());
    }
  }

  /**
   * The first command of a closed session that was never applied; it never will be, nor a later
   * one. Empty if the session is open, or if this node has not seen its end.
   */
  public OptionalLong notAppliedFrom(long number) {
    Long last = lastOfClosed.get(number);
    return last == null ? OptionalLong.empty() : OptionalLong.of(last + 1);
  }

  /**
   * The log had no entry for this time. Owners renew their sessions only when the log advances, so
   * no more than the time between two renewals counts. In a full table all of it counts, because
   * nobody can open a session until one has expired.
   */
  public void rested(long millis, long timeoutMillis) {
    long spared = millis - timeoutMillis / RENEWALS;
    if (spared > 0 && byNumber.size() < MAX) {
      byNumber.values().forEach(session -> session.touch(session.lastActive() + spared));
    }
  }

  /** All sessions count as used now. */
  public void touchAll(long now) {
    byNumber.values().forEach(session -> session.touch(now));
  }

  /**
   * Closes sessions that are unused for the timeout, measured in log time; checks once per second
   * of log time.
   */
  public void expire(InstanceId instance, long now, long timeoutMillis) {
    if (now - sweptAt < SWEEP_MILLIS) {
      return;
    }
    sweptAt = now;
    Iterator<Session> all = byNumber.values().iterator();
    while (all.hasNext()) {
      Session session = all.next();
      if (now - session.lastActive() > timeoutMillis) {
        close(instance, session);
        all.remove();
      }
    }
  }

  /**
   * The current table, which another thread may write. Results are not copied, because they never
   * change.
   */
  public SnapshotContent snapshot() {
    long closedNow = closed.number();
    long sweptNow = sweptAt;
    List<Head> sessions = new ArrayList<>(byNumber.size());
    byNumber.forEach((number, session) ->
        sessions.add(new Head(number, session.last(), session.lastActive())));
    sessions.sort(Comparator.comparingLong(Head::number));
    List<Answer> kept = new ArrayList<>(answers.count());
    answers.forEach((session, outcome) -> kept.add(new Answer(session, outcome)));
    return stream -> {
      DataOutputStream out = new DataOutputStream(stream);
      out.writeLong(closedNow);
      out.writeLong(sweptNow);
      out.writeInt(sessions.size());
      for (Head session : sessions) {
        out.writeLong(session.number());
        out.writeLong(session.last());
        out.writeLong(session.lastActive());
      }
      out.writeInt(kept.size());
      for (Answer answer : kept) {
        out.writeLong(answer.session());
        ResultFormat.write(out, answer.outcome());
      }
      out.flush();
    };
  }

  private record Head(long number, long last, long lastActive) {}

  private record Answer(long session, Outcome outcome) {}

  /** Replaces the table by the content of a snapshot. */
  public void readFrom(DataInputStream in) throws IOException {
    clear(0);
    closed = InstanceId.of(in.readLong());
    sweptAt = in.readLong();
    int count = in.readInt();
    check(count >= 0 && count <= MAX, "it has " + count + " sessions");
    for (int i = 0; i < count; i++) {
      long number = in.readLong();
      byNumber.put(number, new Session(number, answers, in.readLong(), in.readLong()));
    }
    int kept = in.readInt();
    for (int i = 0; i < kept; i++) {
      Session session = byNumber.get(in.readLong());
      check(session != null, "it has an answer to an unknown session");
      session.keep(ResultFormat.read(in));
      check(session.kept() <= Math.min(session.last(), Session.MAX_UNANSWERED),
          "a session has " + session.kept() + " answers to " + session.last() + " commands");
    }
  }

  private static void check(boolean holds, String otherwise) throws IOException {
    if (!holds) {
      throw new IOException("the sessions in the snapshot are damaged: " + otherwise);
    }
  }
}
