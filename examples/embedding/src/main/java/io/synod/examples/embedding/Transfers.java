package io.synod.examples.embedding;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.replication.CommandRejectedException;
import io.synod.client.SynodClient;
import io.synod.runtime.Synod;
import io.synod.typed.Context;
import io.synod.typed.TypedClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.commit.Finisher;
import io.synod.typed.commit.Part;
import io.synod.typed.commit.TransactionClient;
import io.synod.typed.commit.TransactionResult;
import io.synod.typed.commit.Transactions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Moves money between accounts in two groups of one host. */
public final class Transfers {
  private static final Types<Bank> TYPES =
      Types.of(1, Bank.class).add(2, Book.class).addAll(100, Transactions.TYPES);

  private Transfers() {}

  record Bank(Map<String, Long> accounts, Transactions transactions) implements Transactions.In {}

  /** Adds to an account, and returns its new balance. */
  record Book(String account, long amount) implements Part<Bank, Long> {
    @Override
    public List<String> keys() {
      return List.of(account);
    }

    @Override
    public Long prepare(Bank bank, Context context) {
      long balance = bank.accounts.getOrDefault(account, 0L);
      if (balance + amount < 0) {
        throw new CommandRejectedException(account + " has " + balance);
      }
      return balance + amount;
    }

    @Override
    public void commit(Bank bank, Context context) {
      bank.accounts.merge(account, amount, Long::sum);
    }
  }

  /** Runs in a temporary directory. */
  public static void main(String[] args) throws Exception {
    Path directory = Files.createTempDirectory("transfers");
    try {
      run(directory, System.out::println);
    } finally {
      try (Stream<Path> files = Files.walk(directory)) {
        files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
      }
    }
  }

  static void run(Path directory, Consumer<String> out) throws Exception {
    String address = "127.0.0.1:" + freePort();
    try (SynodClient client = SynodClient.builder("banks").node(address).build()) {
      Function<String, TypedClient<Bank>> banks =
          name -> new TypedClient<>(TYPES, client.group(name)::submit, client.group(name)::read);
      TransactionClient transactions = new TransactionClient(banks);
      try (Host host = Synod.host().set("synod.cluster", "banks").set("synod.node", "h1")
          .set("synod.members", "h1@" + address).set("synod.data", directory.toString())
          .machines(group -> new TypedStateMachine<>(TYPES, new Bank(Map.of(), new Transactions())))
          .onReplica((group, node) -> node.addListener(
              new Finisher(new TypedClient<>(TYPES, node::submit, node::read), transactions)))
          .start()) {
        host.create(GroupSpec.named("east")).toCompletableFuture().join();
        host.create(GroupSpec.named("west")).toCompletableFuture().join();
        out.accept("alice has " + banks.apply("east").submit(new Book("alice", 100)));
        out.accept("30 from alice to bob: " + transfer(transactions, 30));
        out.accept("90 from alice to bob: " + transfer(transactions, 90));
        TransactionResult read = transfer(transactions, 0); // both balances, as of one moment
        out.accept("alice has " + read.value("east", Long.class).orElseThrow()
            + ", and bob has " + read.value("west", Long.class).orElseThrow());
      }
    }
  }

  private static TransactionResult transfer(TransactionClient transactions, long amount) {
    TransactionResult result = transactions.begin(
        Map.of("east", new Book("alice", -amount), "west", new Book("bob", amount))).commit();
    result.finished().toCompletableFuture().join(); // the next transfer needs the same keys
    return result;
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
