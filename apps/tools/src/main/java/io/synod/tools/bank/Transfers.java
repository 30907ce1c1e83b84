package io.synod.tools.bank;

import io.synod.api.format.Feature;
import io.synod.testkit.simulator.program.Network;
import io.synod.testkit.simulator.program.TransferLinks;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import io.synod.typed.TypedClient;
import io.synod.typed.commit.Finisher;
import io.synod.typed.commit.Part;
import io.synod.typed.commit.Transaction;
import io.synod.typed.commit.TransactionClient;
import io.synod.typed.commit.TransactionResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/** Moves money with the production client and finisher. Clients die before any of their sends. */
final class Transfers implements Activity {
  private static final Duration INTERVAL = Duration.ofMillis(400);

  private final Network network;
  private final Flaw flaw;
  private final ToIntFunction<String> logFormats;
  private final TransferLinks links;
  private final TransferOracle oracle;
  private final SeededRandom random;
  private final Map<String, Finisher> finishers = new TreeMap<>();
  private int questions;

  Transfers(Network network, Flaw flaw, ToIntFunction<String> logFormats) {
    this.network = network;
    this.flaw = flaw;
    this.logFormats = logFormats;
    this.links = new TransferLinks(network);
    this.oracle = new TransferOracle(network.findings());
    this.random = network.run().simulator().stream("transfers");
    act();
  }

  @Override
  public void opened(String group) {
    finishers.put(group, new Finisher(bank(group), client(Integer.MAX_VALUE), INTERVAL));
    finishers.get(group).leadershipGained(0);
  }

  @Override
  public void seen(String group, Bank.Report report) {
    links.logTime(group, report.timeMillis());
    oracle.seen(group, report);
    flaw.meddle(bank(group));
  }

  @Override
  public Optional<String> waiting(Map<String, Bank.Report> reports) {
    return questions > 0 ? Optional.of("a question about a transaction has no answer")
        : reports.entrySet().stream().filter(bank -> bank.getValue().records() > 0).findFirst()
            .map(bank -> "locks or records of transactions remain: " + bank);
  }

  @Override
  public void ended(Map<String, Bank.Report> reports) {
    oracle.ended(reports);
  }

  private TypedClient<Bank> bank(String group) {
    return links.client(Bank.TYPES, group);
  }

  /** Dies after so many commands. */
  private TransactionClient client(int sends) {
    AtomicInteger left = new AtomicInteger(sends);
    return links.transactions(
        name -> links.client(Bank.TYPES, name, () -> left.getAndDecrement() > 0),
        Duration.ofMillis(1 + random.nextLong(random.chance(0.2) ? 300 : 4000)));
  }

  private void act() {
    if (!network.isFaulty()) {
      return;
    }
    List<String> names = random.shuffled(finishers.keySet());
    if (!names.isEmpty() && random.chance(0.05)) {
      audit(names);
      finishers.get(names.get(0)).leadershipGained(0); // while the old leader's round goes on
    } else if (!names.isEmpty()) {
      transfer(names.subList(0, random.nextInt(Math.min(2, names.size()), names.size() + 1)));
    }
    links.after(random.nextLong(200), this::act);
  }

  private Map<String, Part<Bank, ?>> parts(int number, List<String> names) {
    long amount = random.nextLong(1, 20);
    Map<String, Part<Bank, ?>> parts = new TreeMap<>();
    names.forEach(name -> parts.put(name, new Bank.Book(number, anyAccount(),
        parts.isEmpty() ? -amount * (names.size() - 1) : amount)));
    String first = names.get(0);
    if (random.chance(0.1) && Feature.READ_ONLY_PREPARE.isIn(logFormats.applyAsInt(first))) {
      parts.put(first, new Bank.Careless(number));
    } else if (names.size() == 1) {
      parts.put(first, new Bank.Move(new Bank.Book(number, anyAccount(), -amount), anyAccount()));
    }
    return parts;
  }

  private int anyAccount() {
    return random.nextInt(Bank.ACCOUNTS);
  }

  private void transfer(List<String> names) {
    int number = oracle.begun(names);
    Transaction transaction = links.begin(
        client(random.chance(0.4) ? random.nextInt(1, 2 * names.size()) : Integer.MAX_VALUE),
        parts(number, names));
    Consumer<TransactionResult> told = result -> {
      oracle.told(number, result);
      network.then(result.finished(), all -> names.stream().filter(name -> all)
          .forEach(name -> flaw.finished(transaction.id(), bank(name))));
    };
    network.then(transaction.commitAsync(), told);
    questions++;
    network.late(random.nextLong(random.chance(0.1) ? 5 : 5000) * EventSimulator.MILLI,
        () -> network.then(random.nextBoolean()
            ? transaction.commitAsync() : client(Integer.MAX_VALUE).outcomeAsync(transaction.id()),
            told.andThen(result -> questions--)));
  }

  private void audit(List<String> names) {
    Map<String, Bank.Total> parts = new TreeMap<>();
    names.forEach(name -> parts.put(name, new Bank.Total()));
    network.then(links.begin(client(Integer.MAX_VALUE), parts).commitAsync(), result -> {
      List<Long> totals =
          names.stream().flatMap(name -> result.value(name, Long.class).stream()).toList();
      if (totals.size() == finishers.size()) {
        oracle.total(totals.size(), totals.stream().mapToLong(Long::longValue).sum());
      }
    });
  }
}
