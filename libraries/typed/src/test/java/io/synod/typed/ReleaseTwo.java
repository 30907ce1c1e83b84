package io.synod.typed;

import io.synod.api.replication.CommandRejectedException;
import java.util.List;
import java.util.SortedMap;

/** The second release of the bank: it has notes, transfers and another currency. */
final class ReleaseTwo {
  static final Types<Bank> TYPES = Types.of(1, Bank.class)
      .add(2, Deposit.class).add(3, Currency.class).add(4, Balance.class)
      .version(2).add(5, Transfer.class);

  private ReleaseTwo() {}

  enum Currency { EUR, USD, @Since(2) GBP }

  record Bank(SortedMap<String, Long> balances, @Since(2) List<String> notes) {
    long add(String account, long amount) {
      long balance = balances.getOrDefault(account, 0L) + amount;
      if (balance < 0) {
        throw new CommandRejectedException("the balance would be " + balance);
      }
      balances.put(account, balance);
      return balance;
    }
  }

  record Deposit(String account, long amount, Currency currency, @Since(2) String note)
      implements Command<Bank, Long> {
    @Override
    public Long apply(Bank bank, Context context) {
      long balance = bank.add(account, amount);
      if (!note.isEmpty()) {
        bank.notes.add(note);
      }
      return balance;
    }
  }

  @Since(2)
  record Transfer(String from, String to, long amount) implements Command<Bank, Void> {
    @Override
    public Void apply(Bank bank, Context context) {
      bank.add(from, -amount);
      bank.add(to, amount);
      return null;
    }
  }

  record Balance(String account) implements Query<Bank, Long> {
    @Override
    public Long answer(Bank bank, Context context) {
      return bank.balances.get(account);
    }
  }
}
