package io.synod.tools.demo;

import io.synod.api.replication.Outcome;
import io.synod.client.SynodClient;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;

/**
 * A client that sends requests as fast as it can. The ids of its increments are checked, but it
 * records no history.
 */
final class LoadClient extends DemoClient {
  private static final int READ_EVERY = 8;

  private final int firstCounter;
  private final int counters;

  LoadClient(int number, List<SynodClient> groups, ClientStatistics statistics,
      ScheduledExecutorService thread, int firstCounter, int counters) {
    super(number, groups, statistics, thread);
    this.firstCounter = firstCounter;
    this.counters = counters;
  }

  @Override
  void next() {
    int counter = inAnyGroup(firstCounter + random.nextInt(counters));
    if (random.nextInt(READ_EVERY) == 0) {
      read(counter);
    } else {
      increment(counter);
    }
  }

  @Override
  void pace() {
    again();
  }

  @Override
  void incremented(int counter, long invoked, Outcome outcome) {
    // Nothing to record: the statistics have its id.
  }

  @Override
  void readDone(int counter, long invoked, long value) {
    // Nothing to record.
  }
}
