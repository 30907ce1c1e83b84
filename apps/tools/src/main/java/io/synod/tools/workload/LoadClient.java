package io.synod.tools.workload;

import io.synod.testkit.linearizability.Operation;
import io.synod.tools.workload.KeyRing.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * One client: sends one request after the other, and records what it was told. Some clients only
 * read.
 */
public final class LoadClient implements Runnable {
  static final int ACCOUNTS = 4;

  private final int number;
  private final boolean onlyReads;
  private final Session session;
  private final KeyRing keys;
  private final ClientHistory history;
  private final LoadMeter meter;
  private final int maxPauseMillis;
  private final CountDownLatch end;
  private final Random random;
  private int written;

  public LoadClient(int number, boolean onlyReads, Session session, ClientContext context,
      CountDownLatch end, long seed) {
    this.number = number;
    this.onlyReads = onlyReads;
    this.session = session;
    this.keys = context.keys();
    this.history = context.history();
    this.meter = context.meter();
    this.maxPauseMillis = context.maxPauseMillis();
    this.end = end;
    this.random = new Random(seed);
  }

  @Override
  public void run() {
    try (session) {
      while (!end.await(random.nextInt(maxPauseMillis), TimeUnit.MILLISECONDS)) {
        Kind kind = keys.anyKind(random);
        String key = keys.next(kind);
        if (onlyReads) {
          look(kind, key);
        } else {
          use(kind, key);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void look(Kind kind, String key) {
    if (kind == Kind.ACCOUNTS) {
      readAccounts(key);
    } else {
      read(kind, key);
    }
  }

  private void use(Kind kind, String key) {
    switch (kind) {
      case REGISTER -> register(key);
      case TEXT -> append(key);
      case COUNTER -> count(key);
      case ACCOUNTS -> transfer(key);
      case PLAIN -> readOrWrite(key);
    }
  }

  private void readOrWrite(String key) {
    if (random.nextInt(3) == 0) {
      write(Kind.PLAIN, key, value());
    } else {
      read(Kind.PLAIN, key);
    }
  }

  private void write(Kind kind, String key, String value) {
    change(kind, Operation.write(number, key, value, 0, 0), "SET", key, value);
  }

  private void register(String key) {
    Object seen = read(Kind.REGISTER, key);
    String value = value();
    if (seen == null || random.nextBoolean()) {
      write(Kind.REGISTER, key, value);
    } else {
      change(Kind.REGISTER, new Operation(number, key, Operation.Kind.CAS, value, seen, null, 0, 0),
          "CAS", key, seen.toString(), value);
    }
  }

  private void append(String key) {
    if (random.nextInt(3) == 0) {
      read(Kind.TEXT, key);
    } else {
      String value = value();
      change(Kind.TEXT, new Operation(
          number, key, Operation.Kind.APPEND, value, null, null, 0, 0), "APPEND", key, value);
    }
  }

  private void count(String key) {
    if (random.nextInt(3) == 0) {
      read(Kind.COUNTER, key);
    } else {
      change(Kind.COUNTER, add(key, 1), "INCR", key);
    }
  }

  /** Unique, so that it can be found again. */
  private String value() {
    return number + "." + written++ + ";";
  }

  private Operation add(String key, long amount) {
    return new Operation(number, key, Operation.Kind.ADD, amount, null, null, 0, 0);
  }

  /** Returns the value; null if there is none, or no answer. */
  private Object read(Kind kind, String key) {
    long invoked = System.nanoTime();
    Answer answer = session.call("GET", key);
    meter.count(answer, invoked);
    if (!(answer instanceof Answer.Done done)) {
      return null;
    }
    Object value = value(kind, done.value());
    history.add(Operation.read(number, key, value, invoked, System.nanoTime()));
    return value;
  }

  static Object value(Kind kind, Object reply) {
    boolean isNumber = kind == Kind.COUNTER || kind == Kind.ACCOUNTS;
    return isNumber && reply != null ? (Object) Long.valueOf(reply.toString()) : reply;
  }

  private void change(Kind kind, Operation operation, String... command) {
    long invoked = System.nanoTime();
    Answer answer = session.call(command);
    meter.countChange(answer, invoked);
    record(kind, operation, invoked, answer);
  }

  private void record(Kind kind, Operation operation, long invoked, Answer answer) {
    if (answer instanceof Answer.Done done) {
      history.add(at(operation, result(operation, done.value()), invoked, System.nanoTime()));
    } else if (answer instanceof Answer.Unknown) {
      history.add(at(operation, null, invoked, Operation.NEVER));
      keys.unknown(kind, operation.key());
    } else {
      history.rejected(at(operation, null, invoked, System.nanoTime()));
    }
  }

  private static Object result(Operation operation, Object reply) {
    return switch (operation.kind()) {
      case CAS -> Objects.equals(reply, 1L);
      case WRITE -> null;
      default -> reply;
    };
  }

  private static Operation at(Operation o, Object result, long invoked, long returned) {
    return new Operation(
        o.client(), o.key(), o.kind(), o.argument(), o.expected(), result, invoked, returned);
  }

  /** Moves one from an account to another, or reads all accounts: their sum is always zero. */
  private void transfer(String key) {
    int from = random.nextInt(ACCOUNTS);
    int to = (from + 1 + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS;
    if (random.nextInt(3) == 0) {
      readAccounts(key);
      return;
    }
    long invoked = System.nanoTime();
    Answer answer = session.transaction(List.of(
        new String[] {"DECR", account(key, from)}, new String[] {"INCR", account(key, to)}));
    meter.countChange(answer, invoked);
    List<?> replies = answer instanceof Answer.Done done ? (List<?>) done.value() : null;
    record(Kind.ACCOUNTS, add(account(key, from), -1), invoked,
        replies == null ? answer : new Answer.Done(replies.get(0)));
    record(Kind.ACCOUNTS, add(account(key, to), 1), invoked,
        replies == null ? answer : new Answer.Done(replies.get(1)));
    if (answer instanceof Answer.Unknown) {
      keys.unknown(Kind.ACCOUNTS, key);
    }
  }

  private void readAccounts(String key) {
    List<String> command = new ArrayList<>(List.of("MGET"));
    for (int i = 0; i < ACCOUNTS; i++) {
      command.add(account(key, i));
    }
    long invoked = System.nanoTime();
    Answer answer = session.call(command.toArray(String[]::new));
    meter.count(answer, invoked);
    if (answer instanceof Answer.Done done) {
      long returned = System.nanoTime();
      long total = 0;
      for (int i = 0; i < ACCOUNTS; i++) {
        Object value = value(Kind.ACCOUNTS, ((List<?>) done.value()).get(i));
        total += value == null ? 0 : (Long) value;
        history.add(Operation.read(number, account(key, i), value, invoked, returned));
      }
      if (total != 0) {
        history.wrongTotal("client " + number + " read the accounts " + command + " = "
            + done.value() + "; their sum must be 0");
      }
    }
  }

  static String account(String key, int number) {
    return key + "-" + number;
  }
}
