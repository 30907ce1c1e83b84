package io.synod.client.core;

import io.synod.api.log.LogOutcome;
import io.synod.api.message.ClientMessage;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadOutcome;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reads without an answer, in the order in which they were requested. A read may be sent several
 * times.
 */
final class ReadTable {
  private final Completions completions;
  private final Map<Long, Question<?>> reads = new LinkedHashMap<>();
  private final ArrayDeque<Long> toSend = new ArrayDeque<>();
  private long lastRequest;
  private long lastTimedOutWatch;
  /** The last instance that an answer has shown; empty before the first answer to a read. */
  private Optional<InstanceId> seen = Optional.empty();

  ReadTable(Completions completions) {
    this.completions = completions;
  }

  void add(Question<?> read) {
    lastRequest++;
    reads.put(lastRequest, read);
    toSend.add(lastRequest);
  }

  boolean isEmpty() {
    return reads.isEmpty();
  }

  void rewind() {
    toSend.clear();
    for (Map.Entry<Long, Question<?>> read : reads.entrySet()) {
      read.getValue().sendAgain();
      toSend.add(read.getKey());
    }
  }

  /** A node of an earlier release would close the connection at a read of the log. */
  void send(MessageSender link, boolean knowsLog, long now) {
    for (int left = toSend.size(); left > 0; left--) {
      Long request = toSend.remove();
      Question<?> read = reads.get(request);
      if (read instanceof PendingLogRead && !knowsLog) {
        toSend.add(request);
      } else if (read != null && !read.onItsWay()) {
        link.send(read.send(request, now), read.deadline(), now);
      }
    }
  }

  /** Whether there are reads, and all are of the log. */
  boolean wantsOnlyLog() {
    return !isEmpty() && reads.values().stream().allMatch(PendingLogRead.class::isInstance);
  }

  void answered(ClientMessage.QueryResult result, long now) {
    if (reads.get(result.request()) instanceof PendingRead read) {
      reads.remove(result.request());
      seen = Optional.of(InstanceId.max(result.index(), seen.orElse(InstanceId.NONE)));
      end(read, new ReadOutcome.Answer(result.index(), result.result()));
    }
    progressed(now);
  }

  /** A command of this client is in that instance, so a read that waits for it is owed now. */
  void applied(InstanceId instance, long now) {
    if (seen.isPresent() && seen.get().before(instance)) {
      boolean owed = awaitsAnswer();
      seen = Optional.of(instance);
      if (!owed) {
        progressed(now);
      }
    }
  }

  /** Whether anything but a watch is outstanding. */
  boolean hasWork() {
    return oldestOwed().isPresent();
  }

  /** Ends a watch that the node has given up. Returns whether the request was one. */
  boolean endsWatch(long request, String reason) {
    boolean ends = reads.containsKey(request) && !reads.get(request).isOwed(seen);
    if (ends) {
      giveUp(reads.remove(request), reason);
    }
    return ends || request > 0 && request <= lastTimedOutWatch && !reads.containsKey(request);
  }

  /** Returns false if another node is to be asked. */
  boolean answered(NodeChoice nodes, ClientMessage.LogResult result, long now) {
    if (reads.get(result.request()) instanceof PendingLogRead read) {
      Optional<LogOutcome> outcome = read.answered(nodes, result);
      if (outcome.isEmpty()) {
        return false;
      }
      reads.remove(result.request());
      end(read, outcome.get());
    }
    progressed(now);
    return true;
  }

  /** A node that sends large answers one after the other still answers. */
  private void progressed(long now) {
    if (awaitsAnswer()) {
      oldestOwed().orElseThrow().waitFrom(now);
    }
  }

  /** Whether this read is outstanding. It is sent again with the next {@link #send}. */
  boolean refused(long request) {
    Question<?> read = reads.get(request);
    if (read != null && read.onItsWay()) {
      read.sendAgain();
      toSend.add(request);
    }
    return read != null;
  }

  void invalid(long request, String reason) {
    Question<?> read = reads.remove(request);
    if (read != null) {
      fail(read, reason);
    }
  }

  /** Whether the current connection owes an answer to the oldest read. */
  boolean awaitsAnswer() {
    return oldestOwed().filter(Question::onItsWay).isPresent();
  }

  long waitingSince() {
    return oldestOwed().orElseThrow().waitingSince();
  }

  void timeOut(long now, Failures failures) {
    Iterator<Map.Entry<Long, Question<?>>> each = reads.entrySet().iterator();
    while (each.hasNext()) {
      Map.Entry<Long, Question<?>> next = each.next();
      Question<?> read = next.getValue();
      if (read.deadline() - now > 0) {
        return;
      }
      lastTimedOutWatch = read.isOwed(seen) ? lastTimedOutWatch : next.getKey();
      each.remove();
      giveUp(read, failures.explain("no answer within the request timeout", now));
    }
  }

  /** Fails the reads with a deadline up to that one. */
  void refuse(String reason, long deadline) {
    while (!reads.isEmpty() && oldest().deadline() - deadline <= 0) {
      invalid(reads.keySet().iterator().next(), reason);
    }
  }

  long nextTimeout(long otherwise) {
    return reads.isEmpty() ? otherwise : NanoTime.earlier(otherwise, oldest().deadline());
  }

  void close() {
    reads.values().forEach(this::endAsClosed);
    reads.clear();
    toSend.clear();
  }

  private Optional<Question<?>> oldestOwed() {
    for (Question<?> read : reads.values()) {
      if (read.isOwed(seen)) {
        return Optional.of(read);
      }
    }
    return Optional.empty();
  }

  private Question<?> oldest() {
    return reads.values().iterator().next();
  }

  private <T> void fail(Question<T> read, String reason) {
    end(read, read.failed(reason));
  }

  private <T> void endAsClosed(Question<T> read) {
    end(read, read.closed());
  }

  private <T> void giveUp(Question<T> read, String reason) {
    end(read, read.unavailable(reason));
  }

  private <T> void end(Question<T> read, T outcome) {
    if (read.settle(outcome)) {
      completions.add(read);
    }
    completions.free(read.size());
  }
}
