package io.synod.tools.torture.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.tools.torture.machine.MachineTrace.Applied;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the check of a user's state machine finds, with a machine that adds numbers. */
class MachineCheckTest {
  private final MachineLog log = new MachineLog();
  private final List<MachineCall> calls = new ArrayList<>();

  private static final class Sum implements StateMachine {
    private byte sum;

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      sum += command.get();
      return new byte[] {sum};
    }

    @Override
    public byte[] query(ByteBuffer query) {
      return new byte[] {sum};
    }

    @Override
    public SnapshotContent snapshot() {
      return out -> out.write(sum);
    }

    @Override
    public void restore(InputStream snapshot) {
      throw new UnsupportedOperationException("not needed here");
    }
  }

  private static Applied applied(long instance, int number, int sum) {
    return new Applied(InstanceId.of(instance), 0, 0, 1, false, new byte[] {(byte) number},
        new byte[] {(byte) sum});
  }

  private void called(int number, long at, Outcome outcome) {
    calls.add(new MachineCall.Command(new byte[] {(byte) number}, at, at + 1, outcome));
  }

  private static Outcome done(long instance, int sum) {
    return new Outcome.Applied(InstanceId.of(instance), new byte[] {(byte) sum});
  }

  private void read(long at, long index, int sum) {
    calls.add(new MachineCall.Query(new byte[0], ReadMode.LINEARIZABLE, at, at + 1,
        InstanceId.of(index), new byte[] {(byte) sum}));
  }

  private CheckResult check() {
    return new MachineCheck(log, calls).run(new Sum());
  }

  private void assertOnlyFinding(String text) {
    assertThat(check().findings()).singleElement().asString().contains(text);
  }

  @Test
  void correctAnswersAreNoFinding() {
    log.add("n1", List.of(applied(1, 2, 2), applied(1, 3, 5), applied(4, 1, 6)));
    log.add("n2", List.of(applied(1, 2, 2)));
    called(2, 1, done(1, 2));
    called(3, 1, done(1, 5));
    called(1, 3, new Outcome.Indeterminate("time-out"));
    read(5, 2, 5);

    CheckResult result = check();

    assertThat(result.findings()).isEmpty();
    assertThat(result.acknowledged()).isEqualTo(2);
    assertThat(result.linearizable()).contains(true);
  }

  @Test
  void anAcknowledgedCommandThatNoReplicaHasAppliedIsLost() {
    log.add("n1", List.of(applied(1, 2, 2)));
    called(2, 1, done(1, 2));
    called(3, 3, done(2, 5));

    assertOnlyFinding("1 of 2 acknowledged commands are missing");
  }

  @Test
  void aDuplicateCommandIsFound() {
    log.add("n1", List.of(applied(1, 2, 2), applied(2, 2, 4)));
    called(2, 1, done(1, 2));

    assertOnlyFinding("1 commands took effect more than once");
  }

  @Test
  void replicasWithDifferentResultsAreFound() {
    log.add("n1", List.of(applied(1, 2, 2)));
    log.add("n2", List.of(applied(1, 2, 3)));
    called(2, 1, done(1, 2));

    assertOnlyFinding("the replicas differ: command 0 of instance 1 is 02 (result 02) in n1");
  }

  /** As if the state had been lost with a snapshot. */
  @Test
  void aResultThatDoesNotFollowFromTheLogIsFound() {
    log.add("n1", List.of(applied(1, 2, 2), applied(2, 3, 3)));
    called(2, 1, done(1, 2));
    called(3, 3, done(2, 3));

    assertOnlyFinding("a machine that applies the whole log gets 03 (result 05)");
  }

  @Test
  void aStaleReadIsFound() {
    log.add("n1", List.of(applied(1, 2, 2), applied(2, 3, 5)));
    called(2, 1, done(1, 2));
    called(3, 3, done(2, 5));
    read(5, 1, 2);

    assertOnlyFinding("not linearizable: an answer of instance 1");
  }

  @Test
  void aWrongAnswerToAQueryIsFound() {
    log.add("n1", List.of(applied(1, 2, 2)));
    called(2, 1, done(1, 2));
    read(3, 1, 7);

    assertOnlyFinding("the answer to a query at instance 1 is [7], but must be [2]");
  }
}
