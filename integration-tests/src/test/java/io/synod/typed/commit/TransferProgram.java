package io.synod.typed.commit;

import io.synod.testkit.simulator.host.HostProgram;
import io.synod.testkit.simulator.machine.Application;
import io.synod.testkit.simulator.machine.SnapshotBytes;
import io.synod.testkit.simulator.world.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Moves money with the production client and finisher. Clients die before any of their sends. */
final class TransferProgram implements HostProgram {
  private static final long INTERVAL_MILLIS = 400;

  private final Flaw flaw;
  /** For the groups that have answered once. */
  private final Map<String, Finisher> finishers = new TreeMap<>();
  /** Asked for after the last late message. */
  private final Map<String, Bank.Report> last = new TreeMap<>();
  private HostProgram.Groups groups;
  private SimulatedLinks links;
  private TransferOracle oracle;
  private SeededRandom random;
  private int laterQuestions;
  private boolean finishing;
  private boolean ended;

  TransferProgram(Flaw flaw) {
    this.flaw = flaw;
  }

  Application application() {
    return new Application(Bank::machine, Bank::machine,
        dice -> Bank.TYPES.encode(new Bank.Sweep(dice.nextInt(Bank.ACCOUNTS),
            dice.nextInt(Bank.ACCOUNTS), flaw != Flaw.LOCKS_IGNORED)),
        dice -> Bank.TYPES.encode(new Transactions.Count("")), SnapshotBytes::of, null);
  }

  TransferOracle oracle() {
    return oracle;
  }

  @Override
  public void start(HostProgram.Groups all) {
    groups = all;
    links = new SimulatedLinks(all);
    oracle = new TransferOracle(all);
    random = all.simulator().stream("transfers");
    inspect();
    act();
  }

  @Override
  public void finish() {
    finishing = true;
    links.heal();
  }

  @Override
  public Optional<String> waiting() {
    return ended ? Optional.empty() : Optional.of("locks or records remain: " + last);
  }

  private void inspect() {
    boolean calm = links.isCalm() && laterQuestions == 0;
    if (calm && last.size() == finishers.size()
        && last.values().stream().allMatch(report -> report.locks() + report.records() == 0)) {
      ended = true;
      finishers.values().forEach(Finisher::leadershipLost);
      oracle.ended(last);
      return;
    }
    for (String name : groups.names()) {
      flaw.meddle(links.client(name));
      links.ask(() -> links.client(name).submitAsync(new Bank.Inspect())).thenAccept(report -> {
        links.setClock(report.timeMillis());
        oracle.seen(name, report);
        if (!ended) {
          finishers.computeIfAbsent(name, this::finisher);
        }
        if (calm) {
          last.put(name, report);
        }
      });
    }
    links.after(INTERVAL_MILLIS, this::inspect);
  }

  private Finisher finisher(String group) {
    Finisher finisher = new Finisher(
        links.client(group), client(Integer.MAX_VALUE), Duration.ofMillis(INTERVAL_MILLIS));
    finisher.leadershipGained(0);
    return finisher;
  }

  /** Dies after so many commands. */
  private TransactionClient client(int sends) {
    AtomicInteger left = new AtomicInteger(sends);
    return new TransactionClient(name -> links.client(name, () -> left.getAndDecrement() > 0),
        Duration.ofMillis(1 + random.nextLong(random.chance(0.2) ? 300 : 4000)), links);
  }

  private void act() {
    if (finishing) {
      return;
    }
    List<String> names = random.shuffled(finishers.keySet());
    if (names.size() > 1 && random.chance(0.05)) {
      audit(names);
      finishers.get(names.get(0)).leadershipGained(0); // while the old leader's round goes on
    } else if (names.size() > 1) {
      transfer(names.subList(0, random.nextInt(2, names.size() + 1)));
    }
    links.after(random.nextLong(150), this::act);
  }

  private void transfer(List<String> names) {
    int number = oracle.begun(names);
    long amount = random.nextLong(1, 20);
    Map<String, Bank.Book> parts = new TreeMap<>();
    names.forEach(name -> parts.put(name, new Bank.Book(number, random.nextInt(Bank.ACCOUNTS),
        parts.isEmpty() ? -amount * (names.size() - 1) : amount)));
    Transaction transaction = client(
        random.chance(0.4) ? random.nextInt(1, 2 * names.size()) : Integer.MAX_VALUE).begin(parts);
    Consumer<TransactionResult> told = result -> {
      oracle.told(number, result);
      result.finished().thenAccept(all -> {
        if (all) {
          flaw.finished(transaction.id(), links);
        }
      });
    };
    transaction.commitAsync().thenAccept(told);
    laterQuestions++;
    links.after(random.nextLong(random.chance(0.1) ? 5 : 5000), () ->
        (random.nextBoolean() ? transaction.commitAsync()
            : client(Integer.MAX_VALUE).outcomeAsync(transaction.id()))
            .thenAccept(told).thenRun(() -> laterQuestions--));
  }

  private void audit(List<String> names) {
    Map<String, Bank.Total> parts = new TreeMap<>();
    names.forEach(name -> parts.put(name, new Bank.Total()));
    client(Integer.MAX_VALUE).begin(parts).commitAsync().thenAccept(result -> {
      List<Long> totals =
          names.stream().flatMap(name -> result.value(name, Long.class).stream()).toList();
      if (totals.size() == finishers.size()) {
        oracle.total(totals.size(), totals.stream().mapToLong(Long::longValue).sum());
      }
    });
  }
}
