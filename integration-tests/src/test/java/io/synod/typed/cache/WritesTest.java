package io.synod.typed.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.typed.ClientTime;
import io.synod.typed.Requests;
import io.synod.typed.blocks.Counters;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class WritesTest {
  private static final Counters.Add ADD = new Counters.Add("a", 1);

  private final VirtualCluster cluster = new VirtualCluster();
  private final Writes writes = cluster.plainClient("writer");

  private LeaseClient<Tally> holder(String name, long millis) {
    LeaseClient<Tally> holder = new LeaseClient<>(name, cluster.link(name, millis), 1_000);
    cluster.millis(holder.queryAsync(new Counters.Value("a")));
    cluster.pass(20);
    return holder;
  }

  private CompletableFuture<Long> submit(Counters.Add command) {
    return writes.sender(command).get().toCompletableFuture()
        .thenApply(outcome -> Requests.result(Tally.TYPES, command, outcome));
  }

  private List<CompletableFuture<Long>> burst(int commands) {
    return Stream.generate(() -> submit(ADD)).limit(commands).toList();
  }

  private static void assertCountsUp(List<CompletableFuture<Long>> results) {
    assertThat(results.stream().map(result -> result.getNow(0L)))
        .containsExactlyElementsOf(LongStream.rangeClosed(1, results.size()).boxed().toList());
  }

  @Test
  void withoutHoldersACommandIsOneEntryOfTheLog() {
    cluster.pass(5);
    long before = cluster.entries();

    cluster.millis(submit(ADD));

    assertThat(cluster.entries()).isEqualTo(before + 1);
  }

  @Test
  void aClientWithoutACacheRevokesLeasesEvenOfDistantHolders() {
    LeaseClient<Tally> distant = holder("distant", 10);

    assertThat(cluster.millis(submit(ADD))).isBetween(20, 30);
    assertThat(distant.queryAsync(new Counters.Value("a"))).isNotDone();
  }

  @Test
  void commandsOnOneKeyGoTogether() {
    List<CompletableFuture<Long>> results = burst(500);

    assertThat(cluster.millis(results.get(499))).isEqualTo(2);
    assertCountsUp(results);
  }

  @Test
  void commandsKeepTheirOrderWhileLeasesComeAndGoBetweenThem() {
    Random random = new Random(1);
    Link link = new Link(Tally.TYPES, new Endpoint(command -> {
      cluster.apply(Tally.TYPES.encode(random.nextBoolean()
          ? new LeaseCommands.Acquire("other/1", Lease.Kind.READ, ADD.keys(), 0)
          : new LeaseCommands.Release(List.of("other/1"))));
      Outcome outcome = cluster.apply(command);
      CompletableFuture<Outcome> answer = new CompletableFuture<>();
      cluster.behindRequests(() -> answer.complete(outcome));
      return answer;
    }, (mode, least, query) -> CompletableFuture.completedStage(new ReadOutcome.Unavailable(""))),
        () -> 0, (nanos, task) -> {
          cluster.behindRequests(task);
          return () -> {};
        });
    LeaseClient<Tally> writer = new LeaseClient<>("w", link, 0);
    List<CompletableFuture<Long>> results = new ArrayList<>();

    for (int i = 0; i < 300; i++) {
      results.add(writer.submitAsync(ADD).toCompletableFuture());
      cluster.pass(i % 5 == 0 ? 1 : 0);
    }
    cluster.pass(100);

    assertCountsUp(results);
  }

  @Test
  void onlyCommandsWithOverlappingKeysWaitForEachOther() {
    cluster.millis(cluster.client("gone").queryAsync(new Counters.Value("a/x")));
    cluster.cutOff("gone");
    List<String> done = new ArrayList<>();

    List.of("a/x", "a", "a/y", "a", "a/x", "b")
        .forEach(name -> submit(new Counters.Add(name, 1)).thenRun(() -> done.add(name)));
    cluster.pass(2_000);

    assertThat(done).containsExactly("b", "a/x", "a", "a/y", "a", "a/x");
  }

  @Test
  void besideAnEarlierReleaseNothingIsCachedAndCommandsPass() {
    cluster.logFormat(2);
    LeaseClient<Tally> reader = holder("reader", 1);
    assertThat(reader.queryAsync(new Counters.Value("a"))).isNotDone();

    List<CompletableFuture<Long>> results = burst(5);
    cluster.pass(5);

    assertCountsUp(results);
  }

  @Test
  void theBytesThatWaitAreLimited() {
    cluster.cutOff("writer");
    Counters.Add large = new Counters.Add("x".repeat(1 << 20), 1);

    assertThat(Stream.generate(() -> submit(large)).limit(64)).noneMatch(CompletableFuture::isDone);
    assertThatThrownBy(() -> submit(ADD).getNow(0L)).hasMessageContaining("67108864 bytes wait");
  }

  @Test
  void anOutageFailsTheWaitingCommandsAfterOneTimeOut() {
    List<CompletableFuture<Outcome>> sent = new ArrayList<>();
    Writes cutOff = Writes.of(Tally.TYPES, new Endpoint(command -> {
      sent.add(0, new CompletableFuture<>());
      return sent.get(0);
    }, null), ClientTime.REAL);
    List<CompletionStage<Outcome>> results =
        Stream.of("a", "a/b", "a").map(name -> cutOff.sender(new Counters.Add(name, 1)).get())
            .toList();

    sent.get(0).complete(new Outcome.Indeterminate("no leader"));

    assertThat(sent).hasSize(1);
    assertThat(results.get(2).toCompletableFuture().getNow(null)).asString()
        .contains("UNAVAILABLE", "no leader");
  }

  @Test
  void allThatWaitHearOfAClosedNode() {
    CompletableFuture<Outcome> closed = new CompletableFuture<>();
    Writes late = Writes.of(Tally.TYPES, new Endpoint(command -> closed, null), ClientTime.REAL);
    List<CompletableFuture<Outcome>> results = IntStream.range(0, 10_000)
        .mapToObj(i -> late.sender(new Counters.Add(i % 2 == 0 ? "a" : "a/b", 1)).get())
        .map(CompletionStage::toCompletableFuture).toList();

    closed.complete(new Outcome.Rejected(Outcome.Rejected.Reason.CLOSED, "closed"));

    assertThat(results).allMatch(result -> result.getNow(null) instanceof Outcome.Rejected);
  }
}
