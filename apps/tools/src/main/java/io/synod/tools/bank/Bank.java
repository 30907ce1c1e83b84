package io.synod.tools.bank;

import io.synod.api.replication.CommandRejectedException;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Housekeeping;
import io.synod.typed.Keyed;
import io.synod.typed.Query;
import io.synod.typed.Since;
import io.synod.typed.Table;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.blocks.Counters;
import io.synod.typed.cache.Leases;
import io.synod.typed.commit.Part;
import io.synod.typed.commit.Transactions;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Accounts that begin with {@link #OPENING}, and a trace for the checks.
 *
 * @param bookings how many transactions have changed each account
 * @param scratch only parts that abort write here
 * @param booked the numbers of the transfers that have taken effect here
 * @param overdrafts those that have left a negative balance
 */
public record Bank(Table<Integer, Long> balances, List<Long> bookings, Table<Integer, Long> scratch,
    List<Integer> booked, List<Integer> overdrafts, Counters counters, Transactions transactions,
    Leases leases) implements Counters.In, Transactions.In, Leases.In {
  public static final int ACCOUNTS = 16;
  public static final long OPENING = 100;
  /** The drift is the largest that the simulator draws for the clocks of nodes. */
  static final Leases.Terms TERMS = new Leases.Terms(Duration.ofMillis(300), 20, 100);

  /** Of the first release. */
  public static final Types<Bank> TYPES = Types.of(1, Bank.class).addAll(100, Transactions.TYPES)
      .addAll(200, Leases.TYPES).addAll(300, Counters.TYPES)
      .addAll(2, List.of(Book.class, Move.class, Careless.class, Total.class, Sweep.class,
          Inspect.class, Report.class, Bookings.class, Now.class));
  static final Types<Bank> NEW_TYPES = TYPES.version(2).add(50, Stamp.class);

  /** A bank of the first release. */
  public static TypedStateMachine<Bank> machine() {
    return machine(TYPES);
  }

  static TypedStateMachine<Bank> machine(Types<Bank> release) {
    return new TypedStateMachine<>(release, new Bank(Table.empty(),
        Collections.nCopies(ACCOUNTS, 0L), Table.empty(), List.of(), List.of(), new Counters(),
        new Transactions(), new Leases(TERMS)));
  }

  private static String key(int account) {
    return "accounts/" + account;
  }

  private long balance(int account) {
    return balances.getOrDefault(account, OPENING);
  }

  private void add(int account, long amount) {
    balances.put(account, balance(account) + amount);
  }

  private long total() {
    return IntStream.range(0, ACCOUNTS).mapToLong(this::balance).sum();
  }

  /** The part of a transfer in one of several banks. */
  public record Book(int transfer, int account, long amount) implements Part<Bank, Void> {
    @Override
    public List<String> keys() {
      return List.of(key(account));
    }

    @Override
    public Void prepare(Bank bank, Context context) {
      if (bank.balance(account) + amount < 0) {
        throw new CommandRejectedException("too little money");
      }
      return null;
    }

    @Override
    public void commit(Bank bank, Context context) {
      bank.add(account, amount);
      bank.bookings.set(account, bank.bookings.get(account) + 1);
      bank.booked.add(transfer);
      if (bank.balance(account) < 0) {
        bank.overdrafts.add(transfer);
      }
    }
  }

  /** A transfer within one bank. */
  record Move(Book from, int to) implements Part<Bank, Void> {
    @Override
    public List<String> keys() {
      return List.of(key(from.account), key(to));
    }

    @Override
    public Void prepare(Bank bank, Context context) {
      return from.prepare(bank, context);
    }

    @Override
    public void commit(Bank bank, Context context) {
      from.commit(bank, context);
      bank.add(to, -from.amount);
    }
  }

  /** Writes to a table before it rejects, as an ordinary command may. */
  record Careless(int transfer) implements Part<Bank, Void> {
    @Override
    public List<String> keys() {
      return List.of("scratch");
    }

    @Override
    public Void prepare(Bank bank, Context context) {
      bank.scratch.put(transfer, 1L);
      throw new CommandRejectedException("it has changed its mind");
    }

    @Override
    public void commit(Bank bank, Context context) {
      throw new IllegalStateException("a part that has rejected is committed");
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

  /** An ordinary command that empties one account into another. Version 2 leaves a tenth. */
  record Sweep(int from, int to, boolean guarded) implements Command<Bank, Long>, Keyed {
    @Override
    public List<String> keys() {
      return guarded ? List.of(key(from), key(to)) : List.of();
    }

    @Override
    public Long apply(Bank bank, Context context) {
      long money = bank.balance(from) - (context.version() < 2 ? 0 : bank.balance(from) / 10);
      bank.add(from, -money);
      bank.add(to, money);
      return money;
    }
  }

  /** A command that only the new release has. It returns the active version. */
  @Since(2)
  record Stamp() implements Command<Bank, Integer>, Keyed {
    @Override
    public List<String> keys() {
      return List.of("stamp");
    }

    @Override
    public Integer apply(Bank bank, Context context) {
      return context.version();
    }
  }

  record Bookings(int account) implements Query<Bank, Long>, Keyed {
    @Override
    public List<String> keys() {
      return List.of(key(account));
    }

    @Override
    public Long answer(Bank bank, Context context) {
      return bank.bookings.get(account);
    }
  }

  /** The log time, which changes without a command on its key. */
  record Now() implements Query<Bank, Long>, Keyed {
    @Override
    public List<String> keys() {
      return List.of("now");
    }

    @Override
    public Long answer(Bank bank, Context context) {
      return context.timeMillis();
    }
  }

  /** What the oracles see of a bank. {@code locks} counts the prepared transactions. */
  public record Report(long timeMillis, long total, List<Long> bookings, List<Integer> scratch,
      List<Integer> booked, List<Integer> overdrafts, Map<String, Long> counters, long locks,
      long records) {}

  /** Looks past the locks. A command, so that it sees a new log time. */
  public record Inspect() implements Command<Bank, Report>, Housekeeping {
    @Override
    public Report apply(Bank bank, Context context) {
      Transactions.Counts counts = new Transactions.Count("").answer(bank, context);
      return new Report(context.timeMillis(), bank.total(), bank.bookings,
          List.copyOf(bank.scratch.scan(1).keySet()), bank.booked, bank.overdrafts,
          bank.counters.values(), counts.prepared(), counts.prepared() + counts.finished());
    }
  }
}
