package io.synod.tools.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.InstanceId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.List;
import org.junit.jupiter.api.Test;

class LedgerTest {
  @Test
  void anIncrementThatTookEffectInTwoGroupsIsADuplicate() {
    Ledger first = new Ledger(2, 1);
    Ledger second = new Ledger(2, 1);
    first.increment(1, 0, 7);
    second.increment(0, 0, 5_000);
    Ledger good = Ledger.joined(List.of(first, second));
    assertThat(List.of(good.value(1), good.value(2), good.effects(), good.duplicates()))
        .containsExactly(1L, 1L, 2L, 0L);

    second.increment(1, 0, 7);
    assertThat(Ledger.joined(List.of(first, second)).duplicates()).isOne();
  }

  private final Ledger ledger = new Ledger(2, 3);
  private final ClientStatistics statistics = new ClientStatistics(3);

  private void acknowledge(int client, int id) {
    statistics.acknowledged(client, id, InstanceId.FIRST, System.nanoTime());
  }

  @Test
  void noIncrementIsMissingIfAllAcknowledgedOnesAreThere() {
    for (int id = 0; id < 500; id++) {
      ledger.increment(id % 2, id % 3, id);
      acknowledge(id % 3, id);
    }
    assertThat(AcknowledgedWritesCheck.lost(ledger, statistics)).isZero();
    assertThat(ledger.sum()).isEqualTo(500);
    assertThat(ledger.duplicates()).isZero();
  }

  @Test
  void aMissingAcknowledgedIncrementIsFound() {
    ledger.increment(0, 1, 5);
    acknowledge(1, 5);
    acknowledge(1, 700);
    acknowledge(2, 5);
    assertThat(AcknowledgedWritesCheck.lost(ledger, statistics)).isEqualTo(2);
  }

  @Test
  void anIncrementAppliedTwiceIsCounted() {
    ledger.increment(0, 1, 5);
    ledger.increment(0, 1, 5);
    assertThat(ledger.duplicates()).isEqualTo(1);
    assertThat(AcknowledgedWritesCheck.lost(ledger, statistics)).as("but the counter adds up")
        .isZero();
  }

  @Test
  void stateSurvivesSnapshotAndRestore() throws IOException {
    LedgerMachine machine = new LedgerMachine(2, 3);
    Random random = new Random(4);
    for (int i = 0; i < 2_000; i++) {
      byte[] command = LedgerMachine.increment(i % 2, random.nextInt(3), random.nextInt(9_000));
      machine.apply(null, ByteBuffer.wrap(command));
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    machine.snapshot().writeTo(out);
    LedgerMachine other = new LedgerMachine(2, 3);
    other.restore(new ByteArrayInputStream(out.toByteArray()));
    ByteBuffer all = ByteBuffer.wrap(LedgerMachine.readAll());
    byte[] state = machine.query(all.duplicate());
    assertThat(other.query(all.duplicate())).isEqualTo(state);
    assertThat(Ledger.of(state).effects()).isEqualTo(2_000);
    assertThat(LedgerMachine.value(other.query(ByteBuffer.wrap(LedgerMachine.readCounter(1)))))
        .isEqualTo(1_000);
  }
}
