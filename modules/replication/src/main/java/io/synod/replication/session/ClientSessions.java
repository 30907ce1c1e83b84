package io.synod.replication.session;

import io.synod.api.model.Invariant;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReplicatedStateMachine.SessionListener;
import io.synod.replication.KeepAlive;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.machine.Deadline;
import io.synod.replication.machine.Throttle;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * The sessions of the clients that are connected to this node, with their unfinished commands. If a
 * client repeats commands that were applied before, the session table has their results.
 */
public final class ClientSessions {
  private static final Outcome TOO_LATE = new Outcome.Rejected(Outcome.Rejected.Reason.OVERLOADED,
      "the state machine could not have applied it in time: submit less");
  private final AppliedSessions sessions;
  private final Intake intake;
  private final Map<Long, Attached> attached = new LinkedHashMap<>();
  private final int maxWaiting;
  private final long maxWaitingBytes;
  private long waiting;
  private long waitingBytes;
  /** Whether commands have found no room in the log. New ones must not overtake them. */
  private boolean isQueueing;

  /** Consecutive commands from one message of a client. */
  public record Run(long session, long sequence, long answered, List<byte[]> commands) {}

  private final class Attached implements PendingCommands.Waiter {
    private final long session;
    private final PendingCommands pendingCommands;
    private SessionListener listener;
    private long countedBytes;
    private boolean withdraws;
    /** A node that is behind may not know the session yet. */
    private boolean wasOpen;

    Attached(long session, long first, SessionListener listener) {
      this.session = session;
      this.listener = listener;
      this.wasOpen = applied(session).isPresent();
      this.pendingCommands = new PendingCommands(() -> session, first, intake);
    }

    @Override
    public void answered(long sequence, Outcome outcome) {
      waiting--;
      count();
      tell(sequence, outcome);
    }

    void tell(long sequence, Outcome outcome) {
      listener.answered(sequence, withdraws ? outcome : TooLarge.explained(outcome, TOO_LATE));
    }

    @Override
    public void expired(long sequence) {
      waiting--;
    }

    void add(Pending command) {
      waiting++;
      pendingCommands.add(command);
      count();
    }

    /** Updates the total with the size of this client's waiting commands. */
    void count() {
      waitingBytes += pendingCommands.bytes() - countedBytes;
      countedBytes = pendingCommands.bytes();
      Invariant.atLeast(waiting, pendingCommands.size(), "waiting commands of all clients");
      Invariant.atLeast(waitingBytes, countedBytes, "waiting bytes of all clients");
    }

    @Override
    public void timedOut(long sequence, boolean sent) {
      if (attached.get(session) == this) {
        forget(this); // all later commands wait for this one; the client must try another node
        Throttle throttle = intake.throttle();
        listener.refused(sequence, !sent && !throttle.isClosing() && throttle.cause().isPresent());
      }
    }

    @Override
    public long nanosUntilClose() {
      return listener instanceof TimedCaller caller ? caller.nanosUntilClose() : Long.MAX_VALUE;
    }
  }

  public ClientSessions(NodeContext context, AppliedSessions sessions, Intake intake) {
    this.sessions = sessions;
    this.intake = intake;
    this.maxWaiting = context.settings().get(ReplicationSettings.MAX_WAITING);
    this.maxWaitingBytes = context.settings().get(ReplicationSettings.MAX_WAITING_BYTES);
  }

  public void submit(Run run, Deadline deadline, SessionListener listener) {
    Attached client = attach(run, listener);
    client.withdraws &= !client.pendingCommands.isEmpty();
    for (int i = 0; i < run.commands().size(); i++) {
      long sequence = run.sequence() + i;
      if (sequence < client.pendingCommands.nextSequence()) {
        continue; // a duplicate of a waiting command
      }
      boolean full = waiting >= maxWaiting || waitingBytes >= maxWaitingBytes;
      if (sequence > client.pendingCommands.nextSequence() || full) {
        listener.refused(sequence, full);
        return;
      }
      if (!answeredFromTable(client, sequence)) {
        byte[] command = run.commands().get(i);
        client.add(intake.admission().of(
            new Pending(sequence, run.answered(), command, deadline, client), command));
      }
    }
    if (intake.forwarder().open() && !isQueueing) {
      client.pendingCommands.sendPending();
    }
  }

  /** Replaces the waiting commands of the session. A leader with a full disk never takes them. */
  public void withdraw(
      long session, long sequence, long answered, Deadline deadline, SessionListener listener) {
    Optional.ofNullable(attached.get(session)).ifPresent(this::forget);
    if (waiting >= maxWaiting) {
      listener.refused(sequence, true);
      return;
    }
    Attached client = attach(new Run(session, sequence, answered, List.of()), listener);
    client.withdraws = true;
    if (!answeredFromTable(client, sequence)) {
      client.add(
          new Pending(sequence, answered, new byte[0], deadline, client).withdraw(session));
      client.pendingCommands.sendPending();
    }
  }

  /**
   * Starts a new list at the client's first command, unless its commands follow the waiting ones.
   */
  private Attached attach(Run run, SessionListener listener) {
    Attached client = attached.get(run.session());
    boolean follows = client != null && run.sequence() >= client.pendingCommands.firstSequence()
        && run.sequence() <= client.pendingCommands.nextSequence();
    if (follows) {
      client.listener = listener;
      return client;
    }
    if (client != null) {
      forget(client);
    }
    Attached anew = new Attached(run.session(), run.sequence(), listener);
    attached.put(run.session(), anew);
    return anew;
  }

  /**
   * If the command was applied before, answers with the result in the replicated state, without a
   * log entry.
   */
  private boolean answeredFromTable(Attached client, long sequence) {
    Outcome kept = !client.pendingCommands.isEmpty() ? null
        : applied(client.session).map(session -> session.kept(sequence)).orElse(null);
    if (kept == null) {
      return false;
    }
    client.pendingCommands.skip(sequence);
    client.tell(sequence, kept);
    return true;
  }

  private Optional<Session> applied(long session) {
    return sessions.now().map(table -> table.get(session));
  }

  /** Returns whether one of the commands was waiting here. */
  public boolean answered(long session, long sequence, List<Outcome> outcomes) {
    if (attached.isEmpty()) {
      return false; // the usual case at a follower
    }
    Attached client = attached.get(session);
    return client != null && client.pendingCommands.answered(sequence, outcomes);
  }

  /** The table comes from a snapshot now. */
  public void restored() {
    for (Attached client : List.copyOf(attached.values())) {
      applied(client.session).ifPresent(client.pendingCommands::restored);
    }
  }

  public void expired(long session) {
    Attached client = attached.get(session);
    if (client != null) {
      forget(client);
      sessions.notAppliedFrom(session).ifPresentOrElse(
          client.listener::expiredBefore, client.listener::expired);
    }
  }

  public void detach(long session, SessionListener listener) {
    Attached client = attached.get(session);
    if (client != null && client.listener == listener) {
      forget(client);
    }
  }

  private void forget(Attached client) {
    waiting -= client.pendingCommands.drop();
    client.count();
    attached.remove(client.session, client);
  }

  /**
   * Keeps the sessions of connected clients open. If one has ended nevertheless, its client is told
   * before it sends another command. Only between slices.
   */
  public void keepAlive(KeepAlive entries) {
    for (Attached client : List.copyOf(attached.values())) {
      if (applied(client.session).isPresent()) {
        client.wasOpen = true;
        entries.keep(client.session);
      } else if (client.wasOpen) {
        expired(client.session);
      }
    }
  }

  /** The commands that have waited longest get the room in the log, also those of {@code own}. */
  public void sendPending(Optional<PendingCommands> own) {
    if (waiting == 0) {
      own.ifPresent(PendingCommands::sendPending);
      isQueueing = own.isPresent() && own.get().hasUnsent();
      return;
    }
    Queue<PendingCommands> queue =
        new PriorityQueue<>((a, b) -> Long.signum(a.firstUnsentSince() - b.firstUnsentSince()));
    own.ifPresent(queue::add);
    for (Attached client : attached.values()) {
      if (client.pendingCommands.hasUnsent()) {
        queue.add(client.pendingCommands);
      }
    }
    isQueueing = false;
    while (!queue.isEmpty()) {
      PendingCommands oldest = queue.remove();
      if (oldest.sendUpTo(queue.isEmpty()
          ? OptionalLong.empty() : OptionalLong.of(queue.element().firstUnsentSince()))) {
        queue.add(oldest);
      } else {
        isQueueing |= oldest.hasUnsent();
      }
    }
  }

  public void sendAgain() {
    for (Attached client : List.copyOf(attached.values())) {
      client.pendingCommands.rewind();
      client.pendingCommands.sendPending();
    }
  }

  public void expireDeadlines(long now) {
    for (Attached client : List.copyOf(attached.values())) {
      client.pendingCommands.expireDeadlines(now);
    }
  }

  public long waitingBytes() {
    return waitingBytes;
  }

  public long waiting() {
    return waiting;
  }
}
