package io.synod.testkit.simulator.workload;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.testkit.oracle.Command;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.oracle.Violation;
import io.synod.testkit.simulator.machine.CheckedStateMachine;
import io.synod.testkit.simulator.node.Endpoint;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * A client. It opens a session through any node, keeps a few commands pending, and continues with
 * another node if it gets no answer. Retries send the same command. If a session expires, the
 * client opens a new one. There it repeats the commands that a node says were not applied; the
 * other unanswered ones stay open.
 */
final class SimulatedClient {
  private static final long TIMEOUT = 400 * EventSimulator.MILLI;
  private static final long NETWORK = 300_000;

  private final Workload workload;
  private final EventSimulator simulator;
  private final Observer observer;
  private final List<? extends Endpoint> nodes;
  private final SeededRandom random;
  private final SeededRandom requests;
  private final long id;
  private final Deque<Open> unanswered = new ArrayDeque<>();
  private final long[] lastArrival;
  private long nonce;
  private long session = -1;
  private long origin;
  private long sequence;
  /** The commands of this origin up to this one belong to earlier sessions. */
  private long earlier;
  private long expiredSessions;
  private int target;
  private long heard;
  private long openReads;
  private boolean stopping;

  SimulatedClient(Workload workload, EventSimulator simulator, List<? extends Endpoint> nodes,
      int number) {
    this.workload = workload;
    this.simulator = simulator;
    this.observer = workload.observer();
    this.nodes = nodes;
    this.random = simulator.stream(workload.name() + "client " + number);
    this.requests = simulator.stream(workload.name() + "requests of client " + number);
    this.id = number;
    this.nonce = (id + 1) << 20;
    this.lastArrival = new long[nodes.size()];
  }

  void start() {
    target = random.nextInt(nodes.size());
    openSession();
    simulator.after(random.exponential(TIMEOUT), this::watch);
    simulator.after(random.exponential(workload.thinkNanos()), this::act);
  }

  /** Sends one more command and one more read, then no more. */
  void finish() {
    stopping = true;
    command(1);
    read();
  }

  /** Whether all its requests are answered. */
  boolean satisfied() {
    return stopping && session >= 0 && unanswered.isEmpty() && openReads == 0;
  }

  long expiredSessions() {
    return expiredSessions;
  }

  String waitingFor() {
    return "client " + id + " with session " + session + " waits for " + unanswered.size()
        + " commands (first " + first() + ") and " + openReads + " reads";
  }

  private String first() {
    return unanswered.isEmpty() ? "none" : unanswered.peek().command.toString();
  }

  private void act() {
    if (stopping) {
      return;
    }
    if (!workload.isIdle() && session >= 0 && unanswered.size() < workload.window()) {
      if (random.chance(workload.reads())) {
        read();
      } else {
        command(1 + random.nextInt(4));
      }
    }
    simulator.after(random.exponential(workload.thinkNanos()), this::act);
  }

  /** Checks regularly for missing answers. */
  private void watch() {
    if (simulator.now() - heard >= TIMEOUT && !(session >= 0 && unanswered.isEmpty())) {
      heard = simulator.now();
      target = random.nextInt(nodes.size());
      if (session < 0) {
        ask();
      } else {
        submit(all(), target);
      }
    }
    simulator.after(TIMEOUT / 2 + random.nextLong(TIMEOUT), this::watch);
  }

  private void openSession() {
    sequence = 0;
    origin = nonce + 1;
    openSessionAfter(0);
  }

  /** The origin stays, so that the oracles see a command that takes effect in both sessions. */
  private void openSessionAfter(long last) {
    session = -1;
    nonce++;
    earlier = last;
    ask();
  }

  private void ask() {
    long own = nonce;
    toNode(target, machine -> machine.openSession(own, opened -> fromNode(() -> {
      if (own == nonce && session < 0 && opened >= 0) {
        session = opened;
        heard = simulator.now();
        submit(all(), target);
      }
    })));
  }

  private void command(int count) {
    List<Open> fresh = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Command command = new Command(origin, ++sequence, true);
      byte[] content = workload.application().commands().apply(requests);
      observer.invoked(command);
      Open open = new Open(command, CheckedStateMachine.encode(command, content),
          workload.history().command((int) id, command, content));
      unanswered.add(open);
      fresh.add(open);
      workload.counted();
    }
    submit(fresh, target);
    if (workload.repeats() && random.chance(0.1)) {
      submit(all(), random.nextInt(nodes.size()));
    }
  }

  private void submit(List<Open> commands, int node) {
    if (commands.isEmpty() || session < 0) {
      return;
    }
    long own = session;
    long nonceThen = nonce;
    long first = commands.get(0).command.sequence() - earlier;
    long answered = unanswered.peek().command.sequence() - earlier;
    List<byte[]> bytes = commands.stream().map(open -> open.bytes).toList();
    toNode(node, machine ->
        machine.submit(own, first, answered, bytes, new Answers(nonceThen)));
  }

  private final class Answers implements ReplicatedStateMachine.SessionListener {
    private final long own;

    Answers(long own) {
      this.own = own;
    }

    @Override
    public void answered(long number, Outcome outcome) {
      if (outcome instanceof Outcome.Applied applied) {
        fromNode(() -> SimulatedClient.this.answered(own, number, applied));
      } else if (!simulator.dataLost()) {
        // After a loss of data, the command may be at a position that the operator has had skipped.
        simulator.violated(new Violation("SameResult", "the checked state machine applies every"
            + " command", "client " + id + " got " + outcome, simulator.now()));
      }
    }

    @Override
    public void refused(long number, boolean overloaded) {
      // If there is no answer, the next check notices it and continues with another node.
    }

    @Override
    public void expired() {
      fromNode(() -> {
        if (own == nonce) {
          expiredSessions++;
          unanswered.clear();
          openSession();
        }
      });
    }

    @Override
    public void expiredBefore(long number) {
      if (simulator.dataLost()) {
        expired(); // the client may have answers that this log lacks
        return;
      }
      fromNode(() -> {
        if (own == nonce) {
          expiredSessions++;
          unanswered.removeIf(open -> open.command.sequence() < earlier + number);
          openSessionAfter(earlier + number - 1);
        }
      });
    }
  }

  private void answered(long own, long number, Outcome.Applied outcome) {
    if (own != nonce) {
      return;
    }
    for (Open open : unanswered) {
      if (open.command.sequence() == earlier + number && !open.answered) {
        open.answered = true;
        heard = simulator.now();
        open.recorded.answered(CheckedStateMachine.answer(outcome.result()));
        observer.acknowledged(
            open.command, outcome.instance(), CheckedStateMachine.count(outcome.result()));
      }
    }
    while (!unanswered.isEmpty() && unanswered.peek().answered) {
      unanswered.poll();
    }
  }

  /**
   * All commands from the first unanswered one on, without gaps, because a batch has consecutive
   * numbers.
   */
  private List<Open> all() {
    return List.copyOf(unanswered);
  }

  private void read() {
    ReadMode mode = random.nextBoolean() ? ReadMode.LEASE : ReadMode.LINEARIZABLE;
    Read read = invoked(mode);
    tryRead(read, random.nextInt(nodes.size()));
  }

  /** Sends one more read to that node, under the lease. */
  void leaseRead(int node) {
    tryRead(invoked(ReadMode.LEASE), node);
  }

  private Read invoked(ReadMode mode) {
    long request = workload.nextRead();
    observer.readInvoked(request, mode);
    openReads++;
    byte[] content = workload.application().queries() == null
        ? null : workload.application().queries().apply(requests);
    boolean recorded = content != null && workload.judges(mode);
    return new Read(request, mode, CheckedStateMachine.query(content),
        recorded ? workload.history().query((int) id, content) : null);
  }

  /** A pending read; not recorded if the application has no queries. */
  private record Read(
      long request, ReadMode mode, byte[] query, HistoryRecorder.Recorded recorded) {
    void answered(byte[] answer) {
      if (recorded != null) {
        recorded.answered(CheckedStateMachine.answer(answer));
      }
    }
  }

  private void tryRead(Read read, int node) {
    boolean[] done = new boolean[1];
    toNode(node, machine -> machine.read(
        read.mode(), InstanceId.NONE, read.query(), outcome -> fromNode(() -> {
          if (!done[0] && outcome instanceof ReadOutcome.Answer answer) {
            done[0] = true;
            openReads--;
            read.answered(answer.result());
            observer.readAnswered(
                read.request(), read.mode(), CheckedStateMachine.count(answer.result()));
          }
        })));
    simulator.after(2 * TIMEOUT, () -> {
      if (!done[0]) {
        done[0] = true;
        tryRead(read, random.nextInt(nodes.size()));
      }
    });
  }

  /** A connection keeps the order; requests over different connections may overtake each other. */
  private void toNode(int node, Consumer<ReplicatedStateMachine> call) {
    Endpoint there = nodes.get(node);
    long arrival = simulator.now() + random.exponential(NETWORK);
    lastArrival[node] = Math.max(arrival, lastArrival[node]);
    simulator.after(
        lastArrival[node] - simulator.now(), () -> there.event(() -> call.accept(there.machine())));
  }

  private void fromNode(Runnable answer) {
    simulator.after(random.exponential(NETWORK), answer);
  }

  /** A pending command. */
  private static final class Open {
    private final Command command;
    private final byte[] bytes;
    private final HistoryRecorder.Recorded recorded;
    private boolean answered;

    Open(Command command, byte[] bytes, HistoryRecorder.Recorded recorded) {
      this.command = command;
      this.bytes = bytes;
      this.recorded = recorded;
    }
  }
}
