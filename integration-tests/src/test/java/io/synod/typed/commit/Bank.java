package io.synod.typed.commit;

import io.synod.api.replication.CommandRejectedException;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Housekeeping;
import io.synod.typed.Keyed;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import java.util.Collections;
import java.util.List;

/**
 * Accounts that begin with {@link #OPENING}, and a trace for the checks.
 *
 * @param booked the numbers of the transfers that have taken effect here
 * @param overdrafts those that have left a negative balance
 */
record Bank(List<Long> balances, List<Integer> booked, List<Integer> overdrafts,
    Transactions transactions) implements Transactions.In {
  static final int ACCOUNTS = 16;
  static final long OPENING = 100;
  static final Types<Bank> TYPES = Types.of(1, Bank.class).addAll(100, Transactions.TYPES)
      .addAll(2, List.of(Book.class, Total.class, Sweep.class, Inspect.class, Report.class,
          ForgetEarly.class));

  static TypedStateMachine<Bank> machine() {
    return new TypedStateMachine<>(TYPES, new Bank(
        Collections.nCopies(ACCOUNTS, OPENING), List.of(), List.of(), new Transactions()));
  }

  long total() {
    return balances.stream().mapToLong(Long::longValue).sum();
  }

  record Book(int transfer, int account, long amount) implements Part<Bank, Void> {
    @Override
    public List<String> keys() {
      return List.of("accounts/" + account);
    }

    @Override
    public Void prepare(Bank bank, Context context) {
      if (bank.balances.get(account) + amount < 0) {
        throw new CommandRejectedException("too little money");
      }
      return null;
    }

    @Override
    public void commit(Bank bank, Context context) {
      bank.balances.set(account, bank.balances.get(account) + amount);
      bank.booked.add(transfer);
      if (bank.balances.get(account) < 0) {
        bank.overdrafts.add(transfer);
      }
    }
  }

  record Total() implements Part<Bank, Long> {
    @Override
    public List<String> keys() {
      return List.of("accounts");
    }

    @Override
    public Long prepare(Bank bank, Context context) {
      return bank.total();
    }

    @Override
    public void commit(Bank bank, Context context) {}
  }

  /** An ordinary command that empties one account into another. */
  record Sweep(int from, int to, boolean guarded) implements Command<Bank, Void>, Keyed {
    @Override
    public List<String> keys() {
      return guarded ? List.of("accounts/" + from, "accounts/" + to) : List.of();
    }

    @Override
    public Void apply(Bank bank, Context context) {
      long money = bank.balances.set(from, 0L);
      bank.balances.set(to, bank.balances.get(to) + money);
      return null;
    }
  }

  record Report(long timeMillis, long total, List<Integer> booked, List<Integer> overdrafts,
      int locks, int records) {}

  /** Looks past the locks. A command, so that it sees a new log time. */
  record Inspect() implements Command<Bank, Report>, Housekeeping {
    @Override
    public Report apply(Bank bank, Context context) {
      return new Report(context.timeMillis(), bank.total(), bank.booked, bank.overdrafts,
          Ledger.of(bank).locks().size(), Ledger.of(bank).entries().size());
    }
  }

  /** For a mutant: {@link Forget} without its look at the time. */
  record ForgetEarly(TransactionId id) implements Command<Bank, Void>, Housekeeping {
    @Override
    public Void apply(Bank bank, Context context) {
      new Forget(List.of(id.key())).apply(bank, new Context(0, Long.MAX_VALUE, 1));
      return null;
    }
  }
}
