package io.synod.tools.demo;

import io.synod.api.replication.Outcome;
import io.synod.client.SynodClient;
import io.synod.testkit.linearizability.Operation;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;

/**
 * A client that sends requests at a moderate rate and records them. All recorded clients share the
 * recorded counters, and no other client uses them, so that the whole history of these counters can
 * be checked.
 */
final class RecordedClient extends DemoClient {
  private static final int MAX_PAUSE_MILLIS = 6;

  private final int counters;

  RecordedClient(int number, List<SynodClient> groups, ClientStatistics statistics,
      ScheduledExecutorService thread, int counters) {
    super(number, groups, statistics, thread);
    this.counters = counters;
  }

  static String key(int counter) {
    return "r" + counter;
  }

  @Override
  void next() {
    int counter = inAnyGroup(random.nextInt(counters));
    if (random.nextBoolean()) {
      read(counter);
    } else {
      increment(counter);
    }
  }

  @Override
  void pace() {
    againAfter(1 + random.nextInt(MAX_PAUSE_MILLIS));
  }

  @Override
  void incremented(int counter, long invoked, Outcome outcome) {
    if (outcome instanceof Outcome.Applied applied) {
      statistics.record(Operation.increment(number, key(counter),
          LedgerMachine.value(applied.result()), invoked, System.nanoTime()));
    } else if (outcome instanceof Outcome.Indeterminate) {
      statistics.record(
          Operation.increment(number, key(counter), null, invoked, Operation.NEVER));
    }
  }

  @Override
  void readDone(int counter, long invoked, long value) {
    statistics.record(Operation.read(number, key(counter), value, invoked, System.nanoTime()));
  }
}
