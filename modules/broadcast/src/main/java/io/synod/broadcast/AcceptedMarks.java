package io.synod.broadcast;

import io.synod.api.event.BroadcastEvent;
import io.synod.api.event.BroadcastEvent.ReadIndexAnswered;
import io.synod.api.model.InstanceId;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Follows marks through the leader's queue and through the instances in progress. */
final class AcceptedMarks {
  private record Mark(long position, LongConsumer receiver) {}

  private final ProposalQueue queue;
  private final Consumer<BroadcastEvent> events;
  /** By the number of messages that must leave the queue. */
  private final ArrayDeque<Mark> queued = new ArrayDeque<>();
  /** By the instance that must be decided. */
  private final ArrayDeque<Mark> proposed = new ArrayDeque<>();

  AcceptedMarks(ProposalQueue queue, Consumer<BroadcastEvent> events) {
    this.queue = queue;
    this.events = events;
  }

  /** Puts a mark behind all messages that are accepted. */
  void add(LongConsumer receiver) {
    queued.add(new Mark(queue.taken() + queue.count(), receiver));
  }

  /** Called after the proposals of a turn. */
  void advance(InstanceId decided, int inFlight) {
    while (!queued.isEmpty() && queued.peek().position() <= queue.taken()) {
      proposed.add(new Mark(decided.number() + inFlight, queued.remove().receiver()));
    }
    while (!proposed.isEmpty() && proposed.peek().position() <= decided.number()) {
      events.accept(new ReadIndexAnswered(proposed.remove().receiver(), decided.number()));
    }
  }

  /** This node no longer leads. */
  void lost() {
    proposed.addAll(queued);
    queued.clear();
    while (!proposed.isEmpty()) {
      events.accept(new ReadIndexAnswered(proposed.remove().receiver(), -1));
    }
  }
}
