package io.synod.tools.bench;

import io.synod.api.host.GroupSpec;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.testkit.cluster.HostCluster;
import io.synod.tools.report.Numbers;
import io.synod.tools.report.Report;
import io.synod.tools.report.Row;
import io.synod.tools.report.Samples;
import io.synod.tools.scenario.NumberOption;
import io.synod.tools.scenario.Run;
import io.synod.tools.scenario.ScenarioRunner;
import io.synod.typed.Context;
import io.synod.typed.TypedClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.commit.Finisher;
import io.synod.typed.commit.Part;
import io.synod.typed.commit.TransactionClient;
import io.synod.typed.commit.TransactionResult;
import io.synod.typed.commit.Transactions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code synod bench commit}. Blocks the command line's thread until the measurements end. */
@Command(name = "commit", mixinStandardHelpOptions = true, sortOptions = false,
    description = {
      "Compares a transaction over two groups with one command.",
      "Measures their latency, and the transactions a second, on three hosts in this process.",
      ""},
    footer = {"", "Example: synod bench commit --seconds 20"})
final class CommitCommand implements Callable<Integer> {
  private static final int OUTSTANDING = 256;
  /** Transactions take the accounts in turn, so that they do not conflict. */
  private static final int ACCOUNTS = 10_000;
  /** Short, so that a measurement includes the work of forgetting. */
  private static final Duration LIFETIME = Duration.ofSeconds(3);
  private static final List<NodeId> HOSTS = Stream.of(0, 1, 2).map(HostCluster::name).toList();

  @Mixin
  private final NumberOption seconds = NumberOption.seconds(
      10, "seconds of the warm-up and of each measurement").range(1, NumberOption.UNLIMITED)
      .orTrial();

  @Mixin
  private final ScenarioRunner runner = new ScenarioRunner();

  record Bank(Map<String, Long> accounts, Transactions transactions) implements Transactions.In {}

  record Book(String account, long amount) implements Part<Bank, Long> {
    @Override
    public List<String> keys() {
      return List.of(account);
    }

    @Override
    public Long prepare(Bank bank, Context context) {
      return bank.accounts.getOrDefault(account, 0L);
    }

    @Override
    public void commit(Bank bank, Context context) {
      bank.accounts.merge(account, amount, Long::sum);
    }
  }

  @Override
  public Integer call() throws Exception {
    return runner.run(run -> measure(new Banks(run)));
  }

  private Report measure(Banks banks) throws InterruptedException {
    throughput(banks); // warms up
    long rate = Math.round(throughput(banks));
    Samples micros = latencies(banks);
    Row row = new Row()
        .put("commandMicros", "one command", micros.median("command"))
        .note(ratio(micros, "command"))
        .put("pairMicros", "one command in each group, not atomic", micros.median("pair"))
        .note(ratio(micros, "pair"))
        .put("outcomeMicros", "transaction, until its outcome", micros.median("outcome"))
        .note(ratio(micros, "outcome"))
        .put("followingMicros", "the same, right after another one", micros.median("following"))
        .note(ratio(micros, "following"))
        .put("unlockedMicros", "transaction, until its locks end", micros.median("unlocked"))
        .note(ratio(micros, "unlocked"))
        .put("transactionsPerSecond", rate)
        .put("notCommitted", banks.failed.sum());
    return new Report(row).list(row, "median latency", "microseconds", "times one command")
        .line(Numbers.whole(rate) + " transactions a second with " + OUTSTANDING
            + " outstanding; " + banks.failed.sum() + " not committed in the whole run");
  }

  private static String ratio(Samples micros, String kind) {
    return Numbers.text(micros.median(kind) / micros.median("command"), 2);
  }

  /** Takes the kinds in turn, so that all meet the same disk and processors. */
  private Samples latencies(Banks banks) {
    Samples micros = new Samples();
    long start = System.nanoTime();
    do {
      long began = System.nanoTime();
      banks.command();
      micros.add("command", microsSince(began));
      began = System.nanoTime();
      banks.commandInEach();
      micros.add("pair", microsSince(began));
      began = System.nanoTime();
      TransactionResult result = banks.transfer().join();
      micros.add("outcome", microsSince(began));
      result.finished().toCompletableFuture().join();
      micros.add("unlocked", microsSince(began));
      banks.transfer().join();
      began = System.nanoTime();
      result = banks.transfer().join();
      micros.add("following", microsSince(began));
      result.finished().toCompletableFuture().join();
    } while (Run.secondsSince(start) < seconds.withFraction());
    return micros;
  }

  /** Committed transactions a second. */
  private double throughput(Banks banks) throws InterruptedException {
    Semaphore room = new Semaphore(OUTSTANDING);
    long before = banks.committed();
    long began = System.nanoTime();
    while (Run.secondsSince(began) < seconds.withFraction()) {
      room.acquire();
      banks.transfer().thenCompose(TransactionResult::finished).thenRun(room::release);
    }
    room.acquire(OUTSTANDING);
    return (banks.committed() - before) / Run.secondsSince(began);
  }

  private static double microsSince(long began) {
    return (System.nanoTime() - began) / 1e3;
  }

  /** Two groups, whose leaders and client are at the first host. */
  private static final class Banks {
    private static final Types<Bank> TYPES =
        Types.of(1, Bank.class).add(2, Book.class).addAll(100, Transactions.TYPES);

    private final Map<String, TypedClient<Bank>> groups = new ConcurrentHashMap<>();
    private final TransactionClient client = new TransactionClient(groups::get).lifetime(LIFETIME);
    /** The transactions that were aborted, or had an unknown outcome. */
    private final LongAdder failed = new LongAdder();
    private long transfers;

    Banks(Run run) throws Exception {
      HostCluster hosts = run.hosts(HOSTS.size(), (host, keys) -> host
          .machines(group -> new TypedStateMachine<>(TYPES, new Bank(Map.of(), new Transactions())))
          .onReplica((group, node) -> node.addListener(new Finisher(typed(node), client))));
      for (String group : List.of("a", "b")) {
        hosts.create(List.of(GroupSpec.named(group).on(HOSTS)));
        groups.put(group, typed(hosts.replicas(List.of(group), any -> HOSTS.get(0)).get(0)));
      }
    }

    private static TypedClient<Bank> typed(Node node) {
      return new TypedClient<>(TYPES, node::submit, node::read);
    }

    void command() {
      groups.get("a").submit(new Book("single", 1));
    }

    /** What no transaction can beat. */
    void commandInEach() {
      Book book = new Book("single", 1);
      groups.get("a").submitAsync(book).thenCombine(groups.get("b").submitAsync(book), Long::sum)
          .toCompletableFuture().join();
    }

    CompletableFuture<TransactionResult> transfer() {
      String key = Long.toString(transfers++ % ACCOUNTS);
      return client.begin(Map.of("a", new Book(key, -1), "b", new Book(key, 1))).commitAsync()
          .toCompletableFuture().thenApply(result -> {
            failed.add(result.status() == TransactionResult.Status.COMMITTED ? 0 : 1);
            return result;
          });
    }

    long committed() {
      return transfers - failed.sum();
    }
  }
}
