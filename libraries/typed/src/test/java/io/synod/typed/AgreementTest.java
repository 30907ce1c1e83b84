package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.replication.OlderReleaseException;
import io.synod.api.replication.Outcome;
import io.synod.testkit.fuzz.Fuzz;
import io.synod.typed.ReleaseOne.Balance;
import io.synod.typed.ReleaseOne.Bank;
import io.synod.typed.ReleaseOne.Currency;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A release that would read the log in another way stops; the others are not disturbed. */
class AgreementTest {
  private static final byte[] WITHDRAWAL = deposit(-30);

  private final SharedLog log = new SharedLog("n1", "n2");

  /** Releases with a mistake. */
  interface Mistakes {
    record Noted(String account, long amount, Currency currency, String note) implements Adds {}

    record Strict(String account, long amount, Currency currency) implements Adds {
      public Strict {
        if (amount < 0) {
          throw new IllegalArgumentException("a negative amount");
        }
      }
    }

    interface Adds extends Command<Bank, Long> {
      long amount();

      @Override
      default Long apply(Bank bank, Context context) {
        return bank.balances().merge("Ann", amount(), Long::sum);
      }
    }
  }

  private static Replica<Bank> release(Class<?> deposit) {
    return new Replica<>(Types.of(1, Bank.class).add(2, deposit).add(3, Currency.class)
        .add(4, Balance.class), new Bank(new TreeMap<>()));
  }

  private static Replica<Bank> first() {
    return release(ReleaseOne.Deposit.class);
  }

  private static byte[] deposit(long amount) {
    return ReleaseOne.TYPES.encode(new ReleaseOne.Deposit("Ann", amount, Currency.USD));
  }

  @Test
  void aReleaseThatDoesNotFitReadsNeitherLogNorSnapshot() throws IOException {
    Replica<Bank> leader = log.start("n1", first());
    log.settle();
    log.submit("n1", deposit(100));
    byte[] snapshot = leader.snapshot();

    assertThatThrownBy(() -> log.start("n2", release(Mistakes.Noted.class)))
        .isInstanceOf(OlderReleaseException.class).hasMessageContaining("Noted.note");
    assertThatThrownBy(() -> release(Mistakes.Noted.class).restore(snapshot))
        .isInstanceOf(IOException.class).hasMessageContaining("Noted.note");
  }

  @Test
  void aLeaderThatHasNotSeenTheLayoutYetCannotReplaceIt() {
    log.start("n1", first());
    log.settle();
    SharedLog empty = new SharedLog("n1", "n2");
    empty.start("n1", release(Mistakes.Noted.class));

    log.note(empty.dueAt("n1").orElseThrow());

    assertThat(log.submit("n1", deposit(1))).singleElement().isInstanceOf(Outcome.Applied.class);
    assertThat(log.dueAt("n1")).isEmpty();
  }

  @Test
  void aConstructorThatRefusesAnAppliedCommandStopsTheReplica() {
    log.start("n1", first());
    log.settle();
    log.submit("n1", deposit(100));
    log.submit("n1", WITHDRAWAL);

    assertThatThrownBy(() -> log.start("n2", release(Mistakes.Strict.class)))
        .isInstanceOf(OlderReleaseException.class)
        .hasMessageContainingAll("the constructor of Strict", "a negative amount");
  }

  @Test
  void aCommandThatTheSubmittingReleaseRefusesStaysRejectedInALaterOne() {
    log.start("n1", release(Mistakes.Strict.class));
    log.start("n2", first());
    log.settle();
    log.submit("n1", deposit(100));

    assertThat(log.submit("n1", WITHDRAWAL)).hasSize(2).hasOnlyElementsOfType(
        Outcome.Rejected.class);
    assertThat(log.start("n1", first()).client().query(new Balance("Ann"))).isEqualTo(100);
  }

  @Test
  void malformedCommandsAreRejectedAlikeAndStopNobody() throws Exception {
    log.start("n1", first());
    log.start("n2", new Replica<>(
        ReleaseTwo.TYPES, new ReleaseTwo.Bank(new TreeMap<>(), List.of())));
    log.settle();

    new Fuzz(1, List.of(deposit(5), ReleaseOne.TYPES.encode(new Balance("Ann")),
        ReleaseTwo.TYPES.encode(new ReleaseTwo.Transfer("Ann", "Bob", 1)))).check(2_000, bytes -> {
          for (String at : List.of("n1", "n2")) {
            assertThat(log.submit(at, bytes).stream().map(outcome ->
                outcome instanceof Outcome.Rejected ? outcome : "applied").distinct()).hasSize(1);
          }
        });
  }

  @Test
  void existingDataAdoptsTheLayoutAlsoWithMalformedCommands() {
    log.append(deposit(100));
    log.append(new byte[] {0, 1, 104, 9});
    log.start("n1", first());
    log.settle();

    assertThat(log.start("n2", first()).client().query(new Balance("Ann"))).isEqualTo(100);
    assertThatThrownBy(() -> log.start("n2", release(Mistakes.Noted.class)))
        .hasMessageContaining("Noted.note");
  }

  @Test
  void aReplicaThatRefusesACommandFromBeforeTheLayoutStops() {
    log.append(deposit(100));
    log.start("n1", first());
    byte[] layout = log.dueAt("n1").orElseThrow();
    log.append(WITHDRAWAL); // overtakes the note
    log.note(layout);
    log.submit("n1", deposit(1));
    log.settle();

    assertThatThrownBy(() -> log.start("n2", release(Mistakes.Strict.class)))
        .isInstanceOf(OlderReleaseException.class)
        .hasMessageContainingAll("counts 1 instead of 2", "the constructor of Strict");
  }

  @Test
  void aLeaderThatRefusesACommandFromBeforeTheLayoutStops() {
    log.append(deposit(100));
    log.append(WITHDRAWAL);
    log.start("n1", release(Mistakes.Strict.class));
    log.start("n2", first());

    assertThatThrownBy(log::settle).hasMessageContaining("counts 1 instead of 2");
  }
}
