package io.synod.node;

import io.synod.api.broadcast.JournaledLog;
import io.synod.api.effect.Effects;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Value;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Finds decided values in the journal of a running node. Its index has one entry for each span of
 * records, so it stays small however long the journal is.
 *
 * <p>The value of a decided instance is that of its {@link DurableRecord.Learned} record, or else
 * the last vote. A learner omits that record only if its acceptor has voted for the value and has
 * promised the ballot that chose it, so each later vote has the same value. Loop thread only.
 */
public final class JournalValues implements JournaledLog {
  /** The memory of a value that was read, besides its bytes. */
  private static final long VALUE_OVERHEAD = 128;

  private final Effects effects;
  private final Worker worker;
  private final int spanBytes;
  private final ArrayDeque<Span> spans = new ArrayDeque<>();
  /** The span that the last look-up found. The next look-up usually needs it too. */
  private Span found = new Span(0);
  private long last;
  private long checkpoint;
  private InstanceId checkpointed = InstanceId.NONE;
  /** Values up to here may be missing. */
  private InstanceId dropped = InstanceId.NONE;

  /** Reads the journal away from the loop. A failure stops the node. */
  public interface Worker {
    /** No record that exists now may be deleted before the work is done. */
    void submit(Work work);
  }

  /** Work on the journal. Its result runs on the loop. */
  public interface Work {
    Runnable run(Records records) throws StorageException;
  }

  /** The durable records of the journal. */
  public interface Records {
    /** Visits the records from position {@code first} to {@code last}, both included. */
    void read(long first, long last, Consumer<DurableRecord> visitor) throws StorageException;
  }

  private record Range(long first, long last) {
    static final Range EMPTY = new Range(Long.MAX_VALUE, Long.MIN_VALUE);

    Range with(InstanceId from, int count) {
      return count == 0 ? this
          : new Range(Math.min(first, from.number()), Math.max(last, from.number() + count - 1));
    }

    boolean meets(long from, long to) {
      return first <= to && from <= last;
    }
  }

  /** Consecutive records. A node that catches up learns far below its votes, hence two ranges. */
  private static final class Span {
    private final long first;
    private long last;
    private long bytes;
    private Range voted = Range.EMPTY;
    private Range learned = Range.EMPTY;

    Span(long first) {
      this.first = first;
    }

    boolean meets(long from, long to) {
      return voted.meets(from, to) || learned.meets(from, to);
    }

    Span upTo(long position) {
      Span copy = new Span(first);
      copy.last = Math.min(last, position);
      copy.voted = voted;
      copy.learned = learned;
      return copy;
    }
  }

  private interface Values {
    void accept(InstanceId first, List<Value> values, boolean isLearned);
  }

  /** A span ends when it has {@code spanBytes}. A read takes whole spans from the disk. */
  public JournalValues(Effects effects, Worker worker, int spanBytes) {
    this.effects = effects;
    this.worker = worker;
    this.spanBytes = spanBytes;
  }

  /** Indexes a record that was replayed or appended. */
  public void add(DurableRecord record, long position, int bytes) {
    if (record instanceof DurableRecord.Checkpoint begun) {
      checkpoint = position;
      checkpointed = begun.decided();
    }
    if (spans.isEmpty() || spans.getLast().bytes >= spanBytes || record.startsSegment()) {
      spans.add(new Span(position));
    }
    Span span = spans.getLast();
    last = position;
    span.last = position;
    span.bytes += bytes;
    valuesOf(record, (first, values, isLearned) -> {
      if (isLearned) {
        span.learned = span.learned.with(first, values.size());
      } else {
        span.voted = span.voted.with(first, values.size());
      }
    });
  }

  private static void valuesOf(DurableRecord record, Values to) {
    if (record instanceof DurableRecord.Voted votes) {
      to.accept(votes.first(), votes.values(), false);
    } else if (record instanceof DurableRecord.Learned learned) {
      to.accept(learned.first(), learned.values(), true);
    } else if (record instanceof DurableRecord.StoredPhase1c stored) {
      to.accept(stored.phase1c().firstUndecided(), stored.phase1c().safeValues(), false);
    } else if (record instanceof DurableRecord.Checkpoint begun) {
      begun.votes().forEach(vote -> to.accept(vote.instance(), List.of(vote.value()), false));
    }
  }

  /** The records before the last checkpoint are about to be deleted. */
  public void dropBeforeCheckpoint() {
    dropped = InstanceId.max(dropped, checkpointed);
    while (!spans.isEmpty() && spans.getFirst().first < checkpoint) {
      spans.removeFirst();
    }
  }

  @Override
  public boolean has(InstanceId instance) {
    long number = instance.number();
    if (!found.meets(number, number)) {
      found = spans.stream().filter(span -> span.meets(number, number)).findFirst().orElse(found);
    }
    return dropped.before(instance) && found.meets(number, number);
  }

  @Override
  public long bytesFrom(InstanceId instance) {
    return spans.stream().filter(span -> span.meets(instance.number(), Long.MAX_VALUE - 1))
        .mapToLong(span -> span.bytes).sum();
  }

  /**
   * Waits for two fsyncs: after the first, the index has all records so far, and after the second
   * they are durable.
   */
  @Override
  public void read(InstanceId from, InstanceId upTo, int maxBytes, Consumer<List<Value>> then) {
    effects.afterSync(() -> {
      long position = last;
      effects.afterSync(() -> {
        if (has(from)) {
          submit(new Piece(from, upTo, maxBytes), position, then);
        } else {
          then.accept(List.of());
        }
      });
    });
  }

  private void submit(Piece piece, long position, Consumer<List<Value>> then) {
    List<Span> wanted = spans.stream().filter(span -> span.first <= position && piece.needs(span))
        .map(span -> span.upTo(position)).toList();
    worker.submit(records -> {
      for (Span span : wanted) {
        if (piece.needs(span)) {
          records.read(span.first, span.last, record -> valuesOf(record, piece));
        }
      }
      List<Value> values = piece.values();
      return () -> {
        if (values.isEmpty()) { // the acceptor of a plugin may keep its votes in another way
          dropped = InstanceId.of(Long.MAX_VALUE);
        }
        then.accept(values);
      };
    });
  }

  /** The values of one read. Its last instance falls while they are too large. */
  private static final class Piece implements Values {
    private final long from;
    private final int maxBytes;
    private final TreeMap<Long, Candidate> candidates = new TreeMap<>();
    private long upTo;
    private long bytes;

    private record Candidate(Value value, boolean isLearned) {
      long bytes() {
        return VALUE_OVERHEAD + value.size();
      }
    }

    Piece(InstanceId from, InstanceId upTo, int maxBytes) {
      this.from = from.number();
      this.upTo = upTo.number();
      this.maxBytes = maxBytes;
    }

    boolean needs(Span span) {
      return span.meets(from, upTo);
    }

    @Override
    public void accept(InstanceId first, List<Value> values, boolean isLearned) {
      long instance = first.number();
      for (Value value : values) {
        if (from <= instance && instance <= upTo) {
          put(instance, new Candidate(value, isLearned));
        }
        instance++;
      }
    }

    private void put(long instance, Candidate next) {
      Candidate before = candidates.get(instance);
      if (before == null || !before.isLearned) {
        candidates.put(instance, next);
        bytes += next.bytes() - (before == null ? 0 : before.bytes());
      }
      while (bytes > maxBytes && candidates.size() > 1) {
        Map.Entry<Long, Candidate> highest = candidates.pollLastEntry();
        upTo = highest.getKey() - 1;
        bytes -= highest.getValue().bytes();
      }
    }

    List<Value> values() {
      List<Value> values = new ArrayList<>();
      for (long instance = from; candidates.containsKey(instance); instance++) {
        values.add(candidates.get(instance).value);
      }
      return values;
    }
  }
}
