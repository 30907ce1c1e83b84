package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.StateMachine;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Query;
import io.synod.typed.Since;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.commit.Part;
import io.synod.typed.commit.Transactions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The simulator finds the faults of typed applications: in versions, upgrades and transactions. */
@Tag("simulation")
class SimulatedApplicationTest {
  private static final Types<Bank> BASE =
      Types.of(1, Bank.class).add(2, Total.class).addAll(100, Transactions.TYPES);
  private static final Types<Bank> ONE = BASE.add(3, Book.class);
  private static final Types<Bank> TWO = ONE.version(2).add(4, Faulty.class).add(5, Newer.class);

  record Bank(Map<Integer, Long> accounts, Transactions transactions) implements Transactions.In {}

  interface Booking extends Part<Bank, Void> {
    int account();

    @Override
    default List<String> keys() {
      return List.of("accounts/" + account());
    }

    @Override
    default Void prepare(Bank bank, Context context) {
      if (account() < 0) {
        throw new CommandRejectedException("no such account");
      }
      return null;
    }
  }

  record Book(int account, long amount) implements Booking {
    @Override
    public void commit(Bank bank, Context context) {
      bank.accounts.merge(account, amount, Long::sum);
    }
  }

  /** Does not check the version. */
  record BookWithFee(int account, long amount) implements Booking {
    @Override
    public void commit(Bank bank, Context context) {
      bank.accounts.merge(account, amount - 1, Long::sum);
    }
  }

  record Total() implements Query<Bank, Long> {
    @Override
    public Long answer(Bank bank, Context context) {
      return bank.accounts.values().stream().mapToLong(Long::longValue).sum();
    }
  }

  @Since(2)
  record Newer() implements Query<Bank, Integer> {
    @Override
    public Integer answer(Bank bank, Context context) {
      return context.version();
    }
  }

  @Since(2)
  record Faulty() implements Command<Bank, Void> {
    @Override
    public Void apply(Bank bank, Context context) {
      throw new IllegalStateException("a bug");
    }
  }

  record NeedsTwo() implements Command<Bank, Void> {
    @Override
    public Void apply(Bank bank, Context context) {
      assertThat(context.version()).isEqualTo(2);
      return null;
    }
  }

  private static Supplier<StateMachine> release(Types<Bank> types) {
    return () -> new TypedStateMachine<>(types, new Bank(Map.of(), new Transactions()));
  }

  private static SimulatedCluster<StateMachine> calm(Types<Bank> types, Object command) {
    return SimulatedCluster.of(release(types)).commands(random -> types.encode(command))
        .faults(Set.of()).nodes(3).load(2, 100).seconds(3).seeds(1, 1).checkOtherJvms(false);
  }

  private static SimulatedCluster<StateMachine> transfers(int account, long credit) {
    return SimulatedCluster.of(release(ONE)).hosts(3, 2).seconds(6).seeds(1, 1)
        .transactions(random ->
            Map.of("g1", new Book(random.nextInt(9), -5), "g2", new Book(account, credit)))
        .invariant(new Total(), totals -> totals.get("g1") + totals.get("g2") == 0);
  }

  @Test
  void aNewClusterOrGroupRunsNoCommandUnderAnOldVersion() {
    Types<Bank> types = TWO.add(6, NeedsTwo.class);
    for (String variant : List.of("multi-paxos", "cheap-paxos", "vertical-paxos")) {
      calm(types, new NeedsTwo()).variant(variant).load(3, 20).seconds(2).check();
    }
    calm(types, new NeedsTwo()).hosts(3, 3).check();
  }

  @Test
  void aFaultInANewCommandIsFound() {
    assertThatThrownBy(calm(TWO, new Faulty())::check).hasMessageContaining("a bug");
  }

  @Test
  void aVersionThatIsNeverActiveDoesNotPass() {
    for (Types<Bank> types : List.of(TWO.announcedManually(), TWO.version(1))) {
      assertThatThrownBy(calm(types, new Faulty())::check)
          .hasMessageContaining("requests of version 2 are not tested");
    }
  }

  @Test
  void aRuleThatChangesWithoutItsVersionIsFound() {
    assertThatThrownBy(calm(ONE, new Book(1, 5))
        .upgradeTo(release(BASE.add(3, BookWithFee.class).version(2)))::check)
        .hasMessageContaining("StateByInstance");
  }

  @Test
  void aSoundApplicationSurvivesAnUpgradeUnderTransactions() {
    transfers(1, 5).upgradeTo(release(TWO)).queries(random -> TWO.encode(new Newer())).seeds(1, 2)
        .checkOtherJvms(true).check();
  }

  @Test
  void moneyThatAppearsIsFound() {
    assertThatThrownBy(transfers(1, 6).faults(Set.of())::check)
        .hasMessageContainingAll("ApplicationInvariant", "the groups answer {g1=-");
  }

  @Test
  void transactionsThatNeverCommitDoNotPass() {
    assertThatThrownBy(transfers(-1, 5).faults(Set.of())::check)
        .hasMessageContaining("no transaction has committed");
    assertThatThrownBy(transfers(1, 5).hosts(3, 1)::check)
        .hasMessageContaining("name some of the groups [g1]");
  }
}
