package io.synod.typed.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.typed.commit.Bank.Book;
import io.synod.typed.commit.Bank.Sum;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots that are taken under holds agree on each transaction. */
class BackupHoldTest {
  private static final long YEAR = Duration.ofDays(365).toMillis();
  private static final BackupHold HOLD = new BackupHold(7, 100_000);
  private static final BackupHold RELEASE = new BackupHold(7, 0);

  private final Banks banks = new Banks();

  private static void finish(Banks banks) {
    for (int round = 0; round < 3; round++) {
      finish(banks, banks.east);
      finish(banks, banks.west);
    }
  }

  private static void finish(Banks banks, Banks.Group group) {
    banks.await(new FinisherRound(group.client(), banks.transactions, 1, Duty.ALL).run());
  }

  private static long gainAfterRestore(byte[] east, byte[] west, long later) throws IOException {
    Banks restored = new Banks();
    restored.pass(later);
    restored.east.restore(east);
    restored.west.restore(west);
    finish(restored);
    return restored.east.query(new Sum()) + restored.west.query(new Sum());
  }

  @Test
  @Tag("slow")
  void theTotalIsExactAlsoAfterAYear() throws IOException {
    banks.transferSteadily();
    banks.east.apply(HOLD);
    banks.pass(20);
    banks.west.apply(HOLD);
    byte[] east = banks.east.snapshot();
    banks.pass(300);
    byte[] west = banks.west.snapshot();

    assertThat(gainAfterRestore(east, west, 1_000)).isZero();
    assertThat(gainAfterRestore(east, west, YEAR)).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theTotalIsExactInEveryOrderOfTheSteps(boolean westFirst) throws IOException {
    for (int order = 0; order < 1 << 9; order++) {
      if (Integer.bitCount(order) == 4) {
        assertThat(gainIn(order, westFirst)).as(Integer.toBinaryString(order)).isZero();
      }
    }
  }

  /** Each bit that is set is a step of the backup; the others are those of one transaction. */
  private static long gainIn(int order, boolean westFirst) throws IOException {
    Banks run = new Banks();
    List<Banks.Group> groups = List.of(run.east, run.west);
    TransactionId id = run.transfer("ann", 5).id();
    var steps = List.<Runnable>of(
        () -> run.east.apply(Bank.TYPES.encode(new Prepare(id, "east", new Book("ann", -5)))),
        () -> run.west.apply(Bank.TYPES.encode(new Prepare(id, "west", new Book("ann", 5)))),
        () -> finish(run, run.east),
        () -> finish(run, run.west),
        () -> {
          run.pass(40_000); // until they may forget
          finish(run);
        }).iterator();
    byte[][] snapshots = new byte[2][];
    for (int bit = 0; bit < 9; bit++) {
      int ofBackup = Integer.bitCount(order % (1 << bit));
      int group = (ofBackup + (westFirst ? 1 : 0)) % 2;
      if ((order >> bit) % 2 == 0) {
        steps.next().run();
      } else if (ofBackup < 2) {
        groups.get(group).apply(HOLD);
      } else {
        snapshots[group] = groups.get(group).snapshot();
      }
    }
    return gainAfterRestore(snapshots[0], snapshots[1], YEAR);
  }

  @Test
  void aTransactionWaitsForTheRelease() {
    long since = banks.east.apply(HOLD);
    var result = banks.transfer("ann", 1).commitAsync();
    banks.pass(500);

    assertThat(result).isNotDone();
    assertThat(banks.east.apply(RELEASE)).isEqualTo(since);
    assertThat(banks.await(result)).hasToString("COMMITTED");
  }

  @Test
  void aHoldEndsByItselfAndNoLateRenewalHidesTheBreak() {
    long since = banks.east.apply(HOLD);
    banks.pass(HOLD.millis());

    assertThat(banks.commit(banks.transfer("ann", 1))).hasToString("COMMITTED");
    banks.east.apply(HOLD);
    assertThat(banks.east.apply(RELEASE)).isNotEqualTo(since);
  }

  @Test
  void aRestoredGroupIsNotHeld() {
    banks.east.tokenFloor = banks.east.apply(HOLD);
    assertThat(banks.commit(banks.transfer("ann", 1))).hasToString("COMMITTED");
  }

  @Test
  void onlyAMemberMayHoldAGroup() {
    assertThat(banks.east.machine.isForMembers(Bank.TYPES.encode(HOLD))).isTrue();
  }
}
