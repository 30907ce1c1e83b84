package io.synod.typed.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.replication.Outcome;
import io.synod.typed.CommandFailedException;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.blocks.Counters;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class LeaseClientTest {
  private final VirtualCluster cluster = new VirtualCluster();
  private final LeaseClient<Tally> ann = cluster.client("ann");
  private final LeaseClient<Tally> bob = cluster.client("bob");

  private boolean isCached(LeaseClient<Tally> client, String name) {
    return cluster.millis(client.queryAsync(new Counters.Value(name))) == 0;
  }

  private void cache(LeaseClient<Tally> client, String name) {
    assertThat(isCached(client, name)).isFalse();
    assertThat(isCached(client, name)).isTrue();
  }

  private int millisToAdd(LeaseClient<Tally> client, String name) {
    return cluster.millis(client.submitAsync(new Counters.Add(name, 1)));
  }

  private Outcome addPlainly(String name) {
    return cluster.apply(Tally.TYPES.encode(new Counters.Add(name, 1)));
  }

  @Test
  void aWriteContinuesWhenTheHoldersOfItsKeyHaveAnswered() {
    cache(ann, "a");
    cache(ann, "ab");

    assertThat(millisToAdd(bob, "c")).as("a question and a round").isEqualTo(2);
    assertThat(millisToAdd(bob, "a")).as("a question, a round, the news, a round").isEqualTo(4);
    cache(ann, "a");
    assertThat(ann.query(new Counters.Value("a"))).isEqualTo(1);
    assertThat(isCached(ann, "ab")).isTrue();
  }

  @Test
  void aWriteWaitsOutASilentHolderWhateverTheLogTimeSays() {
    cache(ann, "a");
    cluster.cutOff("ann");

    assertThat(millisToAdd(bob, "a")).isBetween(1_222, 1_280);
    assertThat(ann.queryAsync(new Counters.Value("a"))).isNotDone();
  }

  @Test
  void theLeaseOfADeadHolderEndsByItselfAndTheLogThenRests() {
    cache(ann, "a");
    cluster.cutOff("ann");
    cluster.pass(1_300);
    long entries = cluster.entries();
    cluster.pass(3_000);

    assertThat(cluster.entries()).isEqualTo(entries);
    assertThat(millisToAdd(bob, "a")).isEqualTo(2);
  }

  @Test
  void afterARestartAWriteWaitsOutAWholeLease() throws IOException {
    cache(ann, "a");
    cluster.cutOff("ann");
    cluster.pass(900);

    cluster.restart(cluster.snapshot(), 0);

    assertThat(millisToAdd(bob, "a")).isBetween(1_222, 1_280);
  }

  @Test
  void aLeaseIsRenewedOnlyWhileItIsUsed() {
    cache(ann, "a");
    for (int i = 0; i < 20; i++) {
      cluster.pass(200);
      assertThat(isCached(ann, "a")).isTrue();
    }
    assertThat(addPlainly("a")).asString().contains("may have cached");

    cluster.pass(2_000);
    assertThat(addPlainly("a")).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void readersNeitherOvertakeAWriterNorWaitForIt() {
    cache(cluster.client("gone"), "a");
    cluster.cutOff("gone");
    CompletionStage<Long> write = bob.submitAsync(new Counters.Add("a", 1));
    for (int i = 0; i < 10; i++) {
      cluster.pass(100);
      assertThat(cluster.millis(ann.queryAsync(new Counters.Value("a")))).isEqualTo(2);
    }

    assertThat(cluster.millis(write)).isLessThan(300);
  }

  @Test
  void aWriteLeaseIsExclusiveAndOutlastsTheWritesOfItsHolder() {
    cache(bob, "a");
    cluster.millis(ann.lease("counters", LeaseClient.Mode.WRITE));
    cache(ann, "a");

    assertThat(millisToAdd(ann, "a")).isEqualTo(1);
    assertThat(List.of(isCached(bob, "a"), isCached(bob, "a"))).containsOnly(false);
    cache(ann, "a");
    assertThat(millisToAdd(bob, "b")).isBetween(3, 8);
    assertThat(isCached(ann, "a")).isFalse();
  }

  @Test
  void afterARestoreAWriteWaitsOutLeasesThatTheBackupLacks() throws IOException {
    cache(ann, "a");
    byte[] backup = cluster.snapshot();
    cache(ann, "b");
    cluster.restart(backup, 1_000);

    CompletionStage<Long> write = bob.submitAsync(new Counters.Add("b", 1));
    cluster.pass(400);
    assertThat(isCached(ann, "a")).as("an old lease is not renewed").isFalse();
    assertThat(cluster.millis(write)).isGreaterThan(800);
    assertThat(millisToAdd(bob, "b")).isEqualTo(2);
  }

  @Test
  void beyondTheLimitOfLeasesReadsAreNotCachedUntilThoseOfTheDeadHaveEnded() {
    List.of("a", "b", "c", "d").forEach(name -> cache(ann, name));
    cluster.cutOff("ann");

    assertThat(List.of(isCached(bob, "e"), isCached(bob, "e"))).containsOnly(false);
    assertThat(millisToAdd(bob, "e")).isEqualTo(2);
    cluster.pass(1_300);
    cache(bob, "e");
  }

  @Test
  void aQueryWithoutKeysIsNotCached() {
    var query = new LeaseCommands.IsCached(List.of(""));
    cluster.millis(ann.queryAsync(query));

    assertThat(ann.queryAsync(query)).isNotDone();
  }

  @Test
  void aStateWhoseLeasesAreNoFieldOfItselfIsRefused() {
    record Outer(List<Leases> inner) implements Leases.In {
      @Override
      public Leases leases() {
        return inner.get(0);
      }
    }

    assertThatThrownBy(() -> new TypedStateMachine<>(
        Types.of(1, Outer.class).addAll(100, Leases.TYPES), new Outer(List.of(new Leases()))))
        .hasMessage("the Leases must be a field of Outer itself");
  }

  @Test
  void aFullCacheDropsItsOldestAnswer() {
    LeaseClient<Tally> small = new LeaseClient<>("small", cluster.link("small", 1), 500);
    List.of("a", "b", "c").forEach(name -> cache(small, name));

    assertThat(isCached(small, "b")).isTrue();
    assertThat(isCached(small, "a")).isFalse();
  }

  @Test
  void aKeyThatIsTooLongForALeaseIsProtectedToo() {
    String name = "/".repeat(5_000);
    cache(ann, name);

    assertThat(millisToAdd(bob, name)).isBetween(3, 8);
    assertThat(isCached(ann, name)).isFalse();
  }

  @Test
  void aRejectedCommandAndAClosedClientLeaveNoLease() {
    millisToAdd(bob, "a");
    cache(ann, "a");
    CompletionStage<Long> overflow = bob.submitAsync(new Counters.Add("a", Long.MAX_VALUE));
    cluster.pass(10);
    assertThatThrownBy(() -> overflow.toCompletableFuture().getNow(0L))
        .hasCauseInstanceOf(CommandFailedException.class).hasMessageContaining("overflow");
    cache(ann, "a");

    ann.close();
    cluster.pass(5);
    assertThat(addPlainly("a")).isInstanceOf(Outcome.Applied.class);
    assertThatThrownBy(() -> ann.query(new Counters.Value("a"))).hasMessageContaining("closed");
  }

  @Test
  void anAnswerIsCachedOnlyIfItsQueryHasNotReadTheContext() {
    for (int part = 0; part <= 4; part++) {
      cluster.millis(ann.queryAsync(new Tally.FromContext(part)));
      assertThat(cluster.millis(ann.queryAsync(new Tally.FromContext(part))) == 0)
          .as("part %s is cached", part).isEqualTo(part == 4);
    }
  }

  @Test
  void aCallerThatChangesAnAnswerDoesNotChangeTheCache() {
    Tally.Values values = new Tally.Values(List.of("a"));
    cluster.millis(ann.queryAsync(values).thenAccept(List::clear));
    assertThat(cluster.millis(ann.queryAsync(values).thenAccept(List::clear))).isZero();
    assertThat(ann.query(values)).containsExactly(0L);
  }

  @Test
  void aQueryThatIsChangedLaterDoesNotGetItsEarlierAnswer() {
    millisToAdd(ann, "BB");
    Tally.Values values = new Tally.Values(new ArrayList<>(List.of("Aa")));
    cluster.millis(ann.queryAsync(values));
    values.names().set(0, "BB"); // has the same hash code
    CompletionStage<List<Long>> second = ann.queryAsync(values);
    cluster.millis(second);
    assertThat(second).isCompletedWithValue(List.of(1L));
  }
}
