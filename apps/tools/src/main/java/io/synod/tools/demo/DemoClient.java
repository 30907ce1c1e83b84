package io.synod.tools.demo;

import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.client.SynodClient;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A client that sends one increment or read after the other. Every increment has a unique id. Runs
 * on the demo's only client thread.
 */
abstract class DemoClient {
  private static final long PAUSE_MILLIS = 5;

  final int number;
  final Random random;
  final ClientStatistics statistics;
  /** One for each group. The counters of all groups are numbered through. */
  private final List<SynodClient> groups;
  private final ScheduledExecutorService thread;
  private int nextId;
  private int outstanding;
  private boolean ending;
  private Runnable ended;

  DemoClient(int number, List<SynodClient> groups, ClientStatistics statistics,
      ScheduledExecutorService thread) {
    this.number = number;
    this.groups = groups;
    this.statistics = statistics;
    this.thread = thread;
    this.random = new Random(number);
  }

  /** Sends the next request. */
  abstract void next();

  /** Starts this number of concurrent request loops. */
  final void begin(int loops) {
    thread.execute(() -> {
      for (int i = 0; i < loops; i++) {
        again();
      }
    });
  }

  /** Sends nothing new; {@code then} runs when everything is answered. */
  final void end(Runnable then) {
    thread.execute(() -> {
      ending = true;
      ended = then;
      checkEnded();
    });
  }

  final void again() {
    if (!ending) {
      outstanding++;
      next();
    }
  }

  final void againAfter(long millis) {
    if (!ending) {
      thread.schedule(this::again, millis, TimeUnit.MILLISECONDS);
    }
  }

  /** The counter with this number in a random group. */
  final int inAnyGroup(int counter) {
    return random.nextInt(groups.size()) * CounterLoad.COUNTERS + counter;
  }

  private SynodClient groupOf(int counter) {
    return groups.get(counter / CounterLoad.COUNTERS);
  }

  final void increment(int counter) {
    int id = nextId++;
    long invoked = System.nanoTime();
    byte[] command = LedgerMachine.increment(counter % CounterLoad.COUNTERS, number, id);
    groupOf(counter).submit(command).thenAccept(outcome -> {
      outstanding--;
      if (outcome instanceof Outcome.Applied applied) {
        statistics.acknowledged(number, id, applied.instance(), invoked);
      } else if (outcome instanceof Outcome.Indeterminate) {
        statistics.indeterminate();
      } else {
        statistics.refused();
      }
      incremented(counter, invoked, outcome);
      go(!(outcome instanceof Outcome.Rejected));
    });
  }

  final void read(int counter) {
    long invoked = System.nanoTime();
    byte[] query = LedgerMachine.readCounter(counter % CounterLoad.COUNTERS);
    groupOf(counter).read(query).thenAccept(outcome -> {
      outstanding--;
      boolean answered = outcome instanceof ReadOutcome.Answer;
      if (outcome instanceof ReadOutcome.Answer answer) {
        statistics.read(invoked);
        readDone(counter, invoked, LedgerMachine.value(answer.result()));
      } else {
        statistics.refused();
      }
      go(answered);
    });
  }

  private void go(boolean answered) {
    checkEnded();
    if (answered) {
      pace();
    } else {
      againAfter(PAUSE_MILLIS);
    }
  }

  private void checkEnded() {
    if (ending && outstanding == 0 && ended != null) {
      Runnable then = ended;
      ended = null;
      then.run();
    }
  }

  /** Called after an answer; sends the next request, at once or later. */
  abstract void pace();

  /** Called when the outcome of an increment is known. */
  abstract void incremented(int counter, long invoked, Outcome outcome);

  /** Called when a read was answered. */
  abstract void readDone(int counter, long invoked, long value);
}
