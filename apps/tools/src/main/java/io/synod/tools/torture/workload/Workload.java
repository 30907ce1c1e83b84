package io.synod.tools.torture.workload;

import io.synod.tools.workload.Answer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/** What clients do with the service, and how their answers are checked. */
public interface Workload {
  /** A client that sends requests until {@code end} is counted down. Runs on its own thread. */
  Runnable client(int number, CountDownLatch end);

  /** Sends a command for each shard to a node; returns what is wrong if one is not accepted. */
  Optional<String> refusal(int node);

  /** Sends one command of about this size, and waits for it; empty if the service has none. */
  Optional<Answer> writeLarge(int bytes, Duration timeLimit);

  /** Reads under leases may have had stale answers in this time. */
  void ignoreLeases(Period period);

  /** Compares the members, after the clients have stopped. Returns what must not be so. */
  List<String> compare(List<Integer> members) throws InterruptedException;

  /** Checks all answers, after all clients have stopped. */
  CheckResult check() throws IOException;
}
