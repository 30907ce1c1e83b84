package io.synod.typed.commit;

import io.synod.api.replication.CommandRejectedException;
import io.synod.typed.Context;
import io.synod.typed.Keyed;
import io.synod.typed.Query;
import io.synod.typed.Table;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.cache.Leases;
import java.util.List;

/** A state with accounts in a table, and the numbers of its bookings in the heap. */
record Bank(Table<String, Long> accounts, List<Long> bookings, Transactions transactions,
    Leases leases) implements Transactions.In, Leases.In {
  static final long OPENING = 100;
  static final Types<Bank> TYPES = Types.of(1, Bank.class).version(2)
      .addAll(2, List.of(Book.class, Sum.class, Audit.class, Crash.class, Drain.class))
      .addAll(100, Transactions.TYPES).addAll(200, Leases.TYPES);

  static TypedStateMachine<Bank> machine() {
    return new TypedStateMachine<>(
        TYPES, new Bank(Table.empty(), List.of(), new Transactions(), new Leases()));
  }

  /** Returns the new balance. Version 2 takes a fee. */
  record Book(String account, long amount) implements Part<Bank, Long> {
    @Override
    public List<String> keys() {
      return List.of("accounts/" + account);
    }

    private long after(Bank bank, Context context) {
      return bank.accounts.getOrDefault(account, OPENING) + amount - (context.version() - 1);
    }

    @Override
    public Long prepare(Bank bank, Context context) {
      if (after(bank, context) < 0) {
        throw new CommandRejectedException("not enough money");
      }
      return after(bank, context);
    }

    @Override
    public void commit(Bank bank, Context context) {
      bank.accounts.put(account, after(bank, context));
      bank.bookings.add(context.number());
    }
  }

  /** What all accounts have gained. */
  record Sum(List<String> keys) implements Query<Bank, Long>, Keyed {
    Sum() {
      this(List.of("accounts"));
    }

    @Override
    public Long answer(Bank bank, Context context) {
      return bank.accounts.scan(1_000).values().stream().mapToLong(has -> has - OPENING).sum();
    }
  }

  record Audit(List<String> keys) implements Part<Bank, List<Long>> {
    Audit() {
      this(List.of("accounts"));
    }

    @Override
    public List<Long> prepare(Bank bank, Context context) {
      return bank.bookings;
    }

    @Override
    public void commit(Bank bank, Context context) {}
  }

  /** Moves its last number into the bookings, and throws if it has none. */
  record Drain(List<Long> numbers) implements Part<Bank, Void> {
    @Override
    public List<String> keys() {
      return List.of("accounts");
    }

    @Override
    public Void prepare(Bank bank, Context context) {
      return null;
    }

    @Override
    public void commit(Bank bank, Context context) {
      bank.bookings.add(numbers.remove(numbers.size() - 1));
    }
  }

  /** Its value cannot be sent, and its commit may throw. */
  record Crash(boolean inCommit) implements Part<Bank, Object> {
    @Override
    public List<String> keys() {
      return List.of();
    }

    @Override
    public Object prepare(Bank bank, Context context) {
      return List.of(new Object());
    }

    @Override
    public void commit(Bank bank, Context context) {
      if (inCommit) {
        throw new ArithmeticException("/ by zero");
      }
    }
  }
}
