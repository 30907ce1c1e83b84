package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.log.AppliedCommand;
import io.synod.api.log.Position;
import io.synod.api.replication.Outcome;
import io.synod.testkit.diagram.ManualPictures;
import io.synod.testkit.diagram.SequenceChart;
import io.synod.testkit.diagram.SequenceChart.Colour;
import io.synod.testkit.simulator.host.HostAlteration;
import io.synod.testkit.simulator.host.HostOptions;
import io.synod.testkit.simulator.program.ClientProcess;
import io.synod.testkit.simulator.program.Network;
import io.synod.testkit.simulator.program.TransferLinks;
import io.synod.testkit.simulator.run.ProgramRun;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Query;
import io.synod.typed.Requests;
import io.synod.typed.TypedClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.blocks.Counters;
import io.synod.typed.cache.LeaseClient;
import io.synod.typed.cache.LeaseClients;
import io.synod.typed.cache.Leases;
import io.synod.typed.commit.Part;
import io.synod.typed.commit.Transactions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The pictures of transactions and caches show what the typed clients send and receive. */
@Tag("slow")
class TypedDiagramsTest {

  private static final Types<Shop> TYPES = Types.of(1, Shop.class).add(2, Book.class)
      .addAll(10, Counters.TYPES).addAll(100, Transactions.TYPES).addAll(200, Leases.TYPES);
  private static final Counters.Value TEA = new Counters.Value("tea");
  private static final long PAUSE = 100 * EventSimulator.MILLI;

  private SequenceChart chart;
  private CompletionStage<Long> write;
  private int attempts;

  record Shop(Counters counters, Transactions transactions, Leases leases)
      implements Counters.In, Transactions.In, Leases.In {}

  record Book(String account, long amount) implements Part<Shop, Void> {
    @Override
    public List<String> keys() {
      return new Counters.Value(account).keys();
    }

    @Override
    public Void prepare(Shop shop, Context context) {
      return null;
    }

    @Override
    public void commit(Shop shop, Context context) {
      shop.counters().values().merge(account, amount, Long::sum);
    }
  }

  @Test
  void thePictureOfATransactionIsUpToDate() throws IOException {
    chart = new SequenceChart("A transaction moves 30 from alice to bob",
        List.of("g1 (alice's group)", "client", "g2 (bob's group)"));
    run(HostSimulations.of(new HostOptions(3, 2, HostSimulations.variants(List.of("multi-paxos")),
        HostAlteration.SOUND, Optional.empty())), this::transfer);

    ManualPictures.assertUpToDate("transaction", chart.svg());
  }

  @Test
  void thePictureOfARevocationIsUpToDate() throws IOException {
    chart = new SequenceChart("A write revokes the lease of a cache",
        List.of("reader", ProgramRun.ONLY_LOG, "writer"));
    run(Simulation.of(new Variants().multiPaxos()).nodes(3), this::revoke);

    assertThat(write).isCompletedWithValue(1L);
    ManualPictures.assertUpToDate("lease-revocation", chart.svg());
  }

  private static void run(Simulation simulation, Consumer<Network> clients) {
    SimulationReport report = SimulatedProgram.in(simulation, () -> new ClientScene(
        () -> new TypedStateMachine<>(
            TYPES, new Shop(new Counters(), new Transactions(), new Leases())),
        TYPES.encode(new Counters.Add("other", 1)), clients))
        .seconds(ClientScene.BEGIN_SECONDS + 1).load(1, 500).faults(Set.of()).seed(1).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
  }

  private void transfer(Network network) {
    ClientProcess process = new ClientProcess(network, "client");
    TransferLinks links = new TransferLinks(network);
    links.logTime("g1", 0); // its wall clock; the client asks the groups for their times
    var client = links.transactions(group -> process.time()
        .client(TYPES, commands(process, "client", group), process.reader(group)),
        Duration.ofSeconds(30));
    chart.step("Each group runs prepare of its part, locks the keys, and records its vote in its"
        + " replicated log.");
    var parts = new TreeMap<>(Map.of("g1", new Book("alice", -30), "g2", new Book("bob", 30)));
    client.begin(parts).commitAsync()
        .thenAccept(result -> chart.note("client", "the caller gets " + result.status()));
  }

  private void revoke(Network network) {
    LeaseClient<Shop> reader = cache(network, "reader");
    LeaseClient<Shop> writer = cache(network, "writer");
    chart.step("The first read takes a lease on its key. Later reads need no message.");
    reader.queryAsync(TEA);
    network.after(PAUSE, () -> chart.note("reader",
        "reads " + reader.queryAsync(TEA).toCompletableFuture().getNow(null) + " from its cache"));
    network.after(2 * PAUSE, () -> {
      chart.step("A writer finds the key leased, and queues for it. That revokes the lease.");
      write = writer.submitAsync(new Counters.Add("tea", 1));
    });
  }

  private LeaseClient<Shop> cache(Network network, String name) {
    ClientProcess process = new ClientProcess(network, name);
    String log = ProgramRun.ONLY_LOG;
    return LeaseClients.in(process.time(), TYPES, commands(process, name, log),
        (mode, least, bytes) -> {
          Query<?, ?> query = decodeQuery(bytes);
          asked(name, log, query);
          return process.reader(log).read(mode, least, bytes).whenComplete((outcome, failure) ->
              answered(name, log, query, String.valueOf(Requests.answer(TYPES, query, outcome))));
        }, 1 << 20);
  }

  private TypedClient.Submitter commands(ClientProcess process, String name, String log) {
    return bytes -> {
      Command<?, ?> command = Requests.command(TYPES, bytes);
      asked(name, log, command);
      return process.submitter(log).submit(bytes).whenComplete((outcome, failure) ->
          answered(name, log, command, result(command, outcome)));
    };
  }

  /** Only events can be decoded as any record from outside the library. */
  private static Query<?, ?> decodeQuery(byte[] bytes) {
    var carrier = new AppliedCommand(Position.START, 0, new byte[0], List.of(bytes));
    return (Query<?, ?>) TYPES.events(carrier).get(0);
  }

  /** A Write is rejected while its key is leased, and then has no result. */
  private static String result(Command<?, ?> command, Outcome outcome) {
    if (command.getClass().getSimpleName().equals("Write")) {
      return outcome instanceof Outcome.Applied ? "applied" : "rejected: still leased";
    }
    return String.valueOf(Requests.result(TYPES, command, outcome));
  }

  /** The records of the clients are not public, so they are known by their names and texts. */
  private void asked(String client, String log, Object request) {
    Consumer<String> arrow = text -> chart.arrow(client, log, text, Colour.BLUE);
    String text = request.toString();
    switch (request.getClass().getSimpleName()) {
      case "Prepare" ->
          arrow.accept(text.replaceAll(".*account=(\\w+), amount=(-?\\d+).*", "prepare: book $2"));
      case "Finish" -> {
        chart.step("All votes are yes, so the outcome is fixed. Each group runs commit of its"
            + " part, and unlocks the keys.");
        arrow.accept(text.contains("commits=true") ? "commit" : "abort");
      }
      case "Acquire" -> arrow.accept(text.contains("READ") ? "lease tea" : "queue for tea");
      case "Value" -> arrow.accept("read tea");
      case "IsCached" -> arrow.accept("is tea leased?");
      case "Release" -> {
        chart.step("The reader drops its cached answer, and releases the lease. If it were silent,"
            + " the lease would have to expire.");
        arrow.accept("release the lease");
      }
      case "Write" -> {
        chart.step("The cluster applies the write only after the release. If the write arrives"
            + " first, the client repeats it.");
        arrow.accept(attempts++ == 0 ? "add 1 to tea" : "again: add 1 to tea");
      }
      case "NewsFor" -> { } // a watch, of which only the news is shown
      default -> arrow.accept(text);
    }
  }

  private void answered(String client, String log, Object request, String answer) {
    Consumer<String> arrow = text -> chart.arrow(log, client, text, Colour.ORANGE);
    switch (request.getClass().getSimpleName()) {
      case "Prepare" -> arrow.accept(answer.contains("PREPARED") ? "vote: yes" : "vote: no");
      case "Acquire" -> {
        if (attempts == 0) { // later ones only accompany the write
          arrow.accept(answer.contains("granted=true") ? "granted" : "queued");
        }
      }
      case "IsCached" -> arrow.accept(answer.equals("true") ? "yes" : "no");
      case "Value", "Write" -> arrow.accept(answer);
      case "NewsFor" -> {
        if (!answer.contains("revoked=[]")) {
          arrow.accept("your lease is revoked");
        } else if (!answer.contains("granted=[]")) {
          arrow.accept("your turn");
        }
      }
      case "Release" -> { } // nobody waits for its answer
      default -> arrow.accept("done");
    }
  }
}
