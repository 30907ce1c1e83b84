package io.synod.testkit.oracle.machine;

import static io.synod.testkit.oracle.Recorded.L1;
import static io.synod.testkit.oracle.Recorded.L2;
import static io.synod.testkit.oracle.Recorded.at;

import io.synod.api.broadcast.Batch;
import io.synod.api.model.Value;
import io.synod.testkit.oracle.Recorded;
import io.synod.testkit.oracle.ReplicaState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Log time that is too fast, stops or is written without need is found. */
class DeadlinesKeptTest {
  private final Recorded findings = new Recorded();
  private long now;
  private DeadlinesKept oracle = new DeadlinesKept(findings, () -> now, 0, false);
  private long instance;

  private void entry(long realMillis, long logMillis, byte[]... messages) {
    now = realMillis * 1_000_000;
    Value value = Batch.encode(logMillis, List.of(messages));
    oracle.proposed(L1, value);
    instance++;
    oracle.delivered(L1, at(instance), value);
    oracle.delivered(L2, at(instance), value);
  }

  private void command(long realMillis, long logMillis) {
    entry(realMillis, logMillis, new byte[1]);
  }

  @Test
  void onePercentFasterIsAllowed() {
    command(0, 5_000);
    command(1_000, 6_010);
    command(1_000_000, 100_000);
    findings.green();
  }

  @Test
  void logTimeThatRunsTooFastIsFound() {
    command(0, 5_000);
    command(1_000, 5_900);
    command(2_000, 7_400);
    findings.green();
    command(3_000, 8_430);
    findings.red(DeadlinesKept.class, "ms too early");
  }

  @Test
  void anEarlyExpiryIsFoundAfterARestartOfANodeThatMayLeadAlone() {
    oracle = new DeadlinesKept(findings, () -> now, 0, true);
    command(0, 5_000);
    oracle.started(Recorded.restarted(L1));
    command(1_000, 8_000);
    findings.red(DeadlinesKept.class, "ms too early");
  }

  @Test
  void aDeadlineWithoutAnEntryIsFound() {
    command(0, 5_000);
    oracle.deadline(L1, 6_000);
    entry(1_000, 6_000);
    oracle.ended(List.of(new ReplicaState(L1, at(2), 1, 0)));
    findings.green();
    oracle.deadline(L1, 7_000);
    oracle.ended(List.of());
    findings.red("DeadlinesPrompt", "7000 was a deadline");
  }

  @Test
  void aReplicaThatMissesTheLastEntryIsFound() {
    command(0, 5_000);
    oracle.ended(List.of(new ReplicaState(L2, at(0), 1, 0)));
    findings.green();
    now = 2_000_000_000;
    oracle.ended(List.of(new ReplicaState(L2, at(0), 1, 0)));
    findings.red("DeadlinesPrompt", "has applied only instances up to 0");
  }

  @Test
  void anUnnecessaryEntryIsFound() {
    command(0, 5_000);
    oracle.deadline(L1, 6_000);
    oracle.idle();
    entry(1_000, 6_000);
    findings.green();
    entry(2_000, 7_000);
    findings.red("DeadlinesPrompt", "no deadline was due");
  }
}
