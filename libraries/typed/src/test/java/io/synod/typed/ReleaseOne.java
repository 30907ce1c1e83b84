package io.synod.typed;

import io.synod.api.replication.CommandRejectedException;
import java.util.SortedMap;

/** The first release of a bank. */
final class ReleaseOne {
  static final Types<Bank> TYPES = Types.of(1, Bank.class)
      .add(2, Deposit.class).add(3, Currency.class).add(4, Balance.class);

  private ReleaseOne() {}

  enum Currency { EUR, USD }

  record Bank(SortedMap<String, Long> balances) {}

  record Deposit(String account, long amount, Currency currency) implements Command<Bank, Long> {
    @Override
    public Long apply(Bank bank, Context context) {
      long balance = bank.balances.getOrDefault(account, 0L) + amount;
      if (balance < 0) {
        throw new CommandRejectedException("the balance would be " + balance);
      }
      bank.balances.put(account, balance);
      return balance;
    }
  }

  record Balance(String account) implements Query<Bank, Long> {
    @Override
    public Long answer(Bank bank, Context context) {
      return bank.balances.get(account);
    }
  }
}
