package io.synod.testkit.simulator.network;

import io.synod.api.message.HostMessage;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.Ballot;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/**
 * Keeps copies of messages and delivers them very late: answers of acceptors after a later ballot
 * has begun, and any message after its receiver has restarted.
 */
final class DelayedDuplicates {
  private static final int MAX = 64;
  private static final long AFTER_BALLOT = EventSimulator.SECOND;
  private static final long AFTER_RESTART = 50 * EventSimulator.MILLI;

  private final SeededRandom random;
  private final NetworkFaults faults;
  private final Deliverer deliverer;
  private final Deque<Copy> answers = new ArrayDeque<>();
  private final List<Deque<Copy>> byReceiver = new ArrayList<>();
  private Ballot highest = Ballot.BOTTOM;

  /** Delivers a copy. */
  interface Deliverer {
    /** Delivers a message after that delay, unless the link is cut then. */
    void deliver(int from, int to, byte[] bytes, long delay);
  }

  DelayedDuplicates(SeededRandom random, NetworkFaults faults, Deliverer deliverer) {
    this.random = random;
    this.faults = faults;
    this.deliverer = deliverer;
    for (int i = 0; i < faults.nodes(); i++) {
      byReceiver.add(new ArrayDeque<>());
    }
  }

  /** Called when a message is sent: may keep a copy, and may deliver older copies. */
  void sent(int from, int to, Message sent, byte[] bytes) {
    Message message = sent instanceof HostMessage.Envelope envelope ? envelope.message() : sent;
    if (message instanceof RegisterMessage.Request request) {
      begun(request.ballot());
    } else if (message instanceof RegisterMessage.Reply reply && random.chance(faults.stale())) {
      keep(answers, new Copy(from, to, bytes, reply.ballot()));
    }
    if (random.chance(faults.held())) {
      keep(byReceiver.get(to), new Copy(from, to, bytes, Ballot.BOTTOM));
    }
  }

  private static void keep(Deque<Copy> copies, Copy copy) {
    if (copies.size() == MAX) {
      copies.poll();
    }
    copies.add(copy);
  }

  private void begun(Ballot ballot) {
    if (!highest.before(ballot)) {
      return;
    }
    highest = ballot;
    for (Iterator<Copy> each = answers.iterator(); each.hasNext();) {
      Copy copy = each.next();
      if (copy.ballot.before(ballot)) {
        each.remove();
        release(copy, FaultKind.STALE_ANSWERS, AFTER_BALLOT);
      }
    }
  }

  /** Called when that node has restarted. */
  void restarted(int receiver) {
    Deque<Copy> copies = byReceiver.get(receiver);
    copies.forEach(copy -> release(copy, FaultKind.HELD_COPIES, AFTER_RESTART));
    copies.clear();
  }

  private void release(Copy copy, FaultKind kind, long mean) {
    faults.counts().add(kind);
    deliverer.deliver(copy.from, copy.to, copy.bytes, random.exponential(mean));
  }

  private record Copy(int from, int to, byte[] bytes, Ballot ballot) {}
}
