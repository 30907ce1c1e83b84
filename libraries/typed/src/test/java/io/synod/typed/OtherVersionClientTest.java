package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.format.Feature;
import io.synod.api.log.AppliedCommand;
import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.model.InstanceId;
import io.synod.api.node.ClusterAccess;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.testkit.fuzz.Fuzz;
import io.synod.typed.RequestFailedException.Kind;
import io.synod.typed.cache.Leases;
import io.synod.typed.commit.BackupHold;
import io.synod.typed.commit.Part;
import io.synod.typed.commit.Transactions;
import java.io.IOException;
import java.io.InputStream;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Clients and servers of an application can be upgraded in either order. */
class OtherVersionClientTest {
  private static final One.Job OLD = new One.Job("a", One.Stage.NEW, List.of("tag"));
  private static final Two.Job PLAIN = job(Two.Stage.NEW, Map.of());
  private static final Two.Job RICH = job(Two.Stage.NEW, Map.of(List.of(1L), new Two.Box<>(List.of(
      job(Two.Stage.LOST, Map.of()), Two.Size.BIG, LocalDate.EPOCH, Pattern.compile("x"),
      new TreeSet<>(Set.of(Two.Stage.LOST)), new Two.Job("", Two.Stage.NEW, List.of(), Map.of())),
      Optional.of(new byte[2]))));

  interface One {
    Types<Jobs> TYPES = Types.of(1, Jobs.class).add(2, Job.class).add(3, Stage.class)
        .add(4, Add.class).add(5, All.class).add(6, Peek.class)
        .addAll(100, Transactions.TYPES).addAll(200, Leases.TYPES);

    enum Stage { NEW }

    record Job(String name, Stage stage, List<String> tags) {
      public Job {
        Objects.checkIndex(0, name.length());
      }
    }

    record Jobs(List<Job> all, Table<String, Job> named, Transactions transactions, Leases leases)
        implements Transactions.In, Leases.In {}

    record Add(Job job) implements Command<Jobs, List<Job>> {
      @Override
      public List<Job> apply(Jobs jobs, Context context) {
        jobs.all.add(job);
        jobs.named.put(job.name, job);
        return jobs.all;
      }

      @Override
      public List<?> events(Jobs jobs, List<Job> result) {
        return List.of(job);
      }
    }

    record All() implements Query<Jobs, List<Job>> {
      @Override
      public List<Job> answer(Jobs jobs, Context context) {
        return jobs.all;
      }
    }

    record Peek(List<String> keys) implements Part<Jobs, Job> {
      @Override
      public Job prepare(Jobs jobs, Context context) {
        return jobs.all.get(0);
      }

      @Override
      public void commit(Jobs jobs, Context context) {}
    }
  }

  interface Two {
    Types<Jobs> TYPES = Types.of(1, Jobs.class).add(2, Job.class).add(3, Stage.class)
        .add(4, Add.class).add(5, All.class).add(6, Peek.class)
        .addAll(100, Transactions.TYPES).addAll(200, Leases.TYPES)
        .version(2).add(7, Box.class).add(8, Size.class).add(9, Touch.class)
        .addValue(10, Pattern.class, 2, any -> new byte[3], bytes -> Pattern.compile("x"));

    enum Stage { NEW, @Since(2) LOST }

    @Since(2)
    enum Size { BIG }

    @Since(2)
    record Box<T>(T content, Optional<byte[]> seal) {}

    record Job(String name, Stage stage, List<String> tags,
        @Since(2) Map<List<Long>, Box<?>> boxes) {}

    record Jobs(List<Job> all, Table<String, Job> named, Transactions transactions, Leases leases,
        @Since(2) Table<Size, Long> counts) implements Transactions.In, Leases.In {}

    record Add(Job job) implements Command<Jobs, List<Job>> {
      @Override
      public List<Job> apply(Jobs jobs, Context context) {
        jobs.all.add(job);
        jobs.named.put(job.name, job);
        return jobs.all;
      }

      @Override
      public List<?> events(Jobs jobs, List<Job> result) {
        return List.of(job);
      }
    }

    record All() implements Query<Jobs, List<Job>> {
      @Override
      public List<Job> answer(Jobs jobs, Context context) {
        return jobs.all;
      }
    }

    record Peek(List<String> keys) implements Part<Jobs, Job> {
      @Override
      public Job prepare(Jobs jobs, Context context) {
        return jobs.all.get(0);
      }

      @Override
      public void commit(Jobs jobs, Context context) {}
    }

    @Since(2)
    record Touch(List<String> keys) implements Part<Jobs, Void> {
      @Override
      public Void prepare(Jobs jobs, Context context) {
        return null;
      }

      @Override
      public void commit(Jobs jobs, Context context) {
        jobs.counts.put(Size.BIG, 1L);
      }
    }
  }

  record Bare(long fee) {}

  record Grown(long fee, @Since(2) Transactions transactions) implements Transactions.In {}

  record Nothing(List<String> keys) implements Part<Grown, Void> {
    @Override
    public Void prepare(Grown state, Context context) {
      return null;
    }

    @Override
    public void commit(Grown state, Context context) {}
  }

  /** One replica with its log. */
  private static final class Group implements ClusterAccess {
    private final Replica<?> replica;
    private final List<AppliedCommand> log = new ArrayList<>();
    private UnaryOperator<ReadOutcome> layouts = UnaryOperator.identity();
    private int questions;

    Group(Replica<?> replica) {
      SharedLog notes = new SharedLog("n1");
      this.replica = notes.start("n1", replica.inFormat(Feature.HIGHEST_LEVEL));
      notes.settle();
    }

    @Override
    public synchronized CompletionStage<Outcome> submit(byte[] command) {
      replica.events().clear();
      Outcome outcome = replica.apply(replica.machine().admit(command));
      if (outcome instanceof Outcome.Applied applied) {
        log.add(new AppliedCommand(
            new Position("", applied.instance(), 0, 0), 0, command, List.copyOf(replica.events())));
      }
      return CompletableFuture.completedStage(outcome);
    }

    @Override
    public synchronized CompletionStage<ReadOutcome> read(
        ReadMode mode, InstanceId least, byte[] query) {
      ReadOutcome.Answer answer = replica.answer(query);
      if (Arrays.equals(query, LayoutQuery.question(One.TYPES))) {
        questions++;
        return CompletableFuture.completedStage(layouts.apply(answer));
      }
      return answer.index().before(least)
          ? new CompletableFuture<>() : CompletableFuture.completedStage(answer);
    }

    @Override
    public synchronized CompletionStage<LogOutcome> readLog(Position after, int maxBytes) {
      return CompletableFuture.completedStage(new LogOutcome.Commands(log, after));
    }

    InputStream state() {
      return replica.machine().openState(null).orElseThrow();
    }
  }

  private final Replica<Two.Jobs> server = new Replica<>(Two.TYPES,
      new Two.Jobs(List.of(), Table.empty(), new Transactions(), new Leases(), Table.empty()));
  private final Group group = new Group(server);
  private final StateClient<One.Jobs> old = StateClient.of(One.TYPES, group);
  private final StateClient<Two.Jobs> updated = StateClient.of(Two.TYPES, group);

  private static Two.Job job(Two.Stage stage, Map<List<Long>, Two.Box<?>> boxes) {
    return new Two.Job("a", stage, List.of("tag"), boxes);
  }

  private static void assertFails(ThrowingCallable request, Kind kind, String text) {
    assertThatThrownBy(request).hasMessageContaining(text).hasMessageNotContaining("Kryo")
        .isInstanceOfSatisfying(
            RequestFailedException.class, failure -> assertThat(failure.kind()).isEqualTo(kind));
  }

  @BeforeEach
  void addAJobWithNewFields() {
    updated.submit(new Two.Add(RICH));
  }

  @AfterEach
  void close() {
    old.close();
  }

  @Test
  void resultsAndAnswersLackTheNewFieldsAfterOneQuestion() {
    assertThat(old.submit(new One.Add(OLD))).containsExactly(OLD, OLD);
    assertThat(old.query(new One.All())).containsExactly(OLD, OLD);
    assertThat(group.questions).isOne();
    assertThat(StateClient.of(One.TYPES, group).queryAsync(new One.All()))
        .isCompletedWithValue(List.of(OLD, OLD));
    assertThat(StateClient.of(One.TYPES, group).submitAsync(new One.Add(OLD)))
        .isCompletedWithValue(List.of(OLD, OLD, OLD));
  }

  @Test
  void soDoCachedAnswers() {
    assertThat(old.cached(new One.All())).containsExactly(OLD).isEqualTo(old.cached(new One.All()));
  }

  @Test
  void soDoTheValuesOfParts() {
    One.Peek first = new One.Peek(List.of("x"));
    assertThat(old.transact(first, new One.Peek(List.of("y"))).value(first)).isEqualTo(OLD);
    assertThat(StateClient.of(One.TYPES, group).transact(first).value(first)).isEqualTo(OLD);
  }

  @Test
  void aWatchSeesOnlyChangesOfWhatItKnowsAndShowsWhatItCannotRead() {
    Deque<Runnable> timers = new ArrayDeque<>();
    ClientTime time = new ClientTime(() -> 0, (nanos, task) -> {
      timers.add(task);
      return () -> {};
    }, () -> "watcher");
    List<Object> seen = new ArrayList<>();
    Watch watch = time.client(One.TYPES, group::submit,
        (mode, least, query) -> group.read(mode, InstanceId.NONE, query))
        .watch(new One.All(), seen::add);
    assertThat(seen).hasSize(1);
    for (Two.Job next : List.of(PLAIN, job(Two.Stage.LOST, Map.of()))) {
      server.machine().state().all.set(0, next);
      timers.remove().run();
    }
    assertThat(seen).containsExactly(List.of(OLD));
    assertThat(watch.problem().orElseThrow()).contains("of Stage");
  }

  @Test
  void aFeedLeavesOutNewFieldsAndPartsButNoNewCommand() {
    updated.transact(new Two.Touch(List.of("x")));
    assertThat(old.feed(Position.START).next()).singleElement().satisfies(change -> {
      assertThat(change.command()).contains(new One.Add(OLD));
      assertThat(change.events()).containsExactly(OLD);
    });
    updated.submit(new Two.Touch(List.of("x")));
    assertFails(old.feed(Position.START)::next, Kind.REFUSED, "a Touch of version 2");
  }

  @Test
  void aCopyHasWhatAnOldFieldSharesWithANewOne() throws IOException {
    updated.submit(new Two.Touch(List.of("x")));
    List<String> tags = new ArrayList<>(OLD.tags);
    List<Two.Job> all = server.machine().state().all;
    all.add(job(Two.Stage.NEW, Map.of(List.of(), new Two.Box<>(tags, null))));
    all.add(new Two.Job("a", Two.Stage.NEW, tags, null));
    List<One.Job> seen = new ArrayList<>();
    StateCopy<One.Jobs> copy = StateCopy.of(One.TYPES).fields(jobs -> seen.addAll(jobs.all))
        .table(One.Jobs::named, (name, job) -> seen.add(job));
    copy.readFrom(group.state());
    assertThat(seen).containsExactly(OLD, OLD, OLD, OLD);

    Two.Job lost = new Two.Job("a", Two.Stage.LOST, tags, Map.of());
    all.addAll(List.of(job(Two.Stage.NEW, Map.of(List.of(), new Two.Box<>(lost, null))), lost));
    assertThatThrownBy(() -> copy.readFrom(group.state())).hasMessageContaining("of Stage");
  }

  @Test
  void aCopyLeavesOutANewBlockWithItsExtensions() throws IOException {
    Types<Grown> types = Types.of(1, Grown.class).add(2, Nothing.class)
        .addBlock(100, Transactions.TYPES, Transactions::new).version(2);
    Group grown = new Group(new Replica<>(types, new Grown(7, new Transactions())));
    assertThat(grown.replica.apply(types.encode(new BackupHold(1, 60_000))))
        .isInstanceOf(Outcome.Applied.class);
    List<Bare> seen = new ArrayList<>();
    StateCopy.of(Types.of(1, Bare.class)).fields(seen::add).readFrom(grown.state());
    assertThat(seen).containsExactly(new Bare(7));
  }

  @Test
  void aNewConstantInAnOldFieldFailsWithTheTruthAboutTheEffect() {
    server.machine().state().all.set(0, job(Two.Stage.LOST, Map.of()));
    String text = "constant number 2 of Stage, which this release";
    assertFails(() -> old.submit(new One.Add(OLD)), Kind.RESULT_LOST, text);
    assertFails(() -> old.query(new One.All()), Kind.REFUSED, text);
    One.Peek peek = new One.Peek(List.of("x"));
    assertFails(() -> old.transact(peek).value(peek), Kind.RESULT_LOST, text);
    assertFails(
        () -> old.transact(peek, new One.Peek(List.of("y"))).value(peek), Kind.RESULT_LOST, text);
  }

  @Test
  void anAnswerThatNoSchemaMakesReadableCausesOneQuestion() {
    server.machine().state().all.set(0, job(Two.Stage.LOST, Map.of()));
    for (int i = 0; i < 3; i++) {
      assertFails(() -> old.submit(new One.Add(OLD)), Kind.RESULT_LOST, "of Stage");
      assertFails(() -> old.query(new One.All()), Kind.REFUSED, "of Stage");
    }
    assertThat(group.questions).isOne();
  }

  @Test
  void soDoesAMissingSchema() {
    group.layouts = any -> new ReadOutcome.Unavailable("no node");
    assertFails(() -> old.submit(new One.Add(OLD)), Kind.RESULT_LOST, "no node");
    assertFails(() -> old.query(new One.All()), Kind.UNAVAILABLE, "no node");
    group.layouts = any -> new ReadOutcome.Answer(InstanceId.NONE, Partner.describe(Two.TYPES, 2));
    assertFails(() -> old.query(new One.All()), Kind.REFUSED, "upgrade Synod at the nodes");
  }

  @Test
  void aDamagedAnswerIsReadOrRefused() throws Exception {
    Types<?> reading = One.TYPES.reading(Layout.forClients(Two.TYPES, 2));
    byte[] sound = server.answer(One.TYPES.encode(new One.All())).result();
    new Fuzz(1, List.of(sound)).check(1_000, bytes -> {
      try {
        Requests.answer(reading, new One.All(), new ReadOutcome.Answer(InstanceId.NONE, bytes));
      } catch (QueryFailedException e) {
        assertThat(e).hasMessageStartingWith("no answer");
      }
    });
  }

  @Test
  void aNewClientWorksWithOldServersWhileItsNewFieldsAreEmpty() {
    StateClient<Two.Jobs> early = StateClient.of(Two.TYPES, new Group(new Replica<>(
        One.TYPES, new One.Jobs(List.of(), Table.empty(), new Transactions(), new Leases()))));
    assertThat(early.submit(new Two.Add(PLAIN))).containsExactly(PLAIN);
    assertThat(early.feed(Position.START).next().get(0).events()).containsExactly(PLAIN);
    assertFails(() -> early.submit(new Two.Add(RICH)), Kind.REFUSED, "needs version 2");
    assertFails(() -> early.transact(new Two.Touch(List.of("x"))), Kind.REFUSED, "needs version 2");
  }
}
