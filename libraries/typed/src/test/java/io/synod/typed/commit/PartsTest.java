package io.synod.typed.commit;

import static io.synod.typed.commit.Banks.assertFails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.format.Feature;
import io.synod.api.replication.UnskippableCommandException;
import io.synod.typed.RequestFailedException.Kind;
import io.synod.typed.cache.LeaseClients;
import io.synod.typed.commit.Bank.Audit;
import io.synod.typed.commit.Bank.Book;
import io.synod.typed.commit.Bank.Sum;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What parts may do, and what their callers learn. */
class PartsTest {
  private final Banks banks = new Banks();
  private final Banks.Group east = banks.east;

  private TransactionResult inEast(Part<?, ?>... parts) {
    return banks.commit(
        banks.transactions.begin(Stream.of(parts).map(part -> Map.entry("east", part)).toList()));
  }

  @Test
  void aConflictAndARefusalHaveTheirKindsInAllRequests() {
    banks.lock(new Book("ann", 1));

    assertFails(Kind.CONFLICT, () -> east.apply(new Book("ann", 1)));
    assertFails(Kind.CONFLICT, () -> east.query(new Sum()));
    assertFails(Kind.CONFLICT, inEast(new Book("ann", 1))::orThrow);
    assertFails(Kind.REFUSED, () -> east.apply(new Book("bob", -101)));
    assertFails(Kind.REFUSED, inEast(new Book("bob", -101))::orThrow);
  }

  @Test
  void withdrawalsThatFitOnlyAloneAbortAndLeaveNothing() {
    assertFails(Kind.REFUSED, inEast(new Book("ann", -60), new Book("ann", -60))::orThrow);

    assertThat(east.query(new Sum())).isZero();
    assertThat(east.apply(new Audit())).isEmpty();
  }

  @Test
  void eachPartSeesThoseBeforeItAndHasItsOwnValueAndNumber() {
    Book first = new Book("ann", -40);
    Audit between = new Audit();
    Book second = new Book("ann", -40);

    TransactionResult result = inEast(first, between, second);

    assertThat(List.of(result.value(first), result.value(second))).containsExactly(60L, 20L);
    assertThat(result.value(between)).hasSize(1);
    assertThat(east.query(new Sum())).isEqualTo(-80);
    assertThat(east.apply(new Audit())).hasSize(2).doesNotHaveDuplicates();
  }

  /** A log of level 4 must replay as it was applied, with the changed part. */
  @ParameterizedTest
  @CsvSource({"5, 2", "4, 1"})
  void theTrialOfACommitChangesNoPart(int level, long booked) {
    east.logFormat = level;
    inEast(new Bank.Drain(List.of(1L, 2L)), new Audit()).orThrow();
    assertThat(east.apply(new Audit())).containsExactly(booked);
  }

  @Test
  void aTrialThatThrowsOnlyAbortsItsTransaction() {
    assertFails(Kind.REFUSED,
        inEast(new Book("ann", 1), new Bank.Drain(List.of()), new Audit())::orThrow);
    assertThat(east.query(new Sum())).isZero();
    assertThat(east.apply(new Audit())).isEmpty();
  }

  @Test
  void severalPartsAreMalformedUntilAllReplicasKnowThem() {
    east.logFormat = 3;

    TransactionResult result = inEast(new Book("ann", -1), new Book("bob", 1));

    assertThat(result.failure()).contains(Kind.UNAVAILABLE);
    assertThat(result.reason()).contains("the bytes are no Object", "needs level 4");
  }

  @Test
  void aListIsAValue() {
    east.apply(new Book("ann", 1));
    assertThat(inEast(new Audit()).value(new Audit())).containsExactly(1L);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void aValueThatCannotBeSentIsNotDroppedSilently(int logFormat) {
    east.logFormat = logFormat;
    TransactionResult result = inEast(new Bank.Crash(false)).orThrow();

    assertFails(Kind.RESULT_LOST, () -> result.value(new Bank.Crash(false)));
    assertFails(Kind.RESULT_LOST, () -> result.value("east", List.class));
  }

  @ParameterizedTest
  @CsvSource({"3, Applied", "4, is locked"})
  void aLockWithASlashAtItsEndCoversTheKeysBelow(int logFormat, String outcome) {
    east.logFormat = logFormat;
    banks.lock(new Book("", 1));

    assertThat(east.apply(Bank.TYPES.encode(new Book("ann", 1)))).asString().contains(outcome);
  }

  @ParameterizedTest
  @CsvSource({"accounts/, ann", "accounts/ann, ''"})
  void aSlashAtTheEndDoesNotHideAWriteFromACache(String cached, String written) {
    var cache = LeaseClients.in(banks.time, Bank.TYPES, east::submit, east::read, 10_000);
    Sum sum = new Sum(List.of(cached));
    banks.await(cache.queryAsync(sum));

    banks.await(east.client().submitAsync(new Book(written, 5)));

    assertThat(banks.await(cache.queryAsync(sum))).isEqualTo(5);
  }

  @Test
  void aQueryThatWaitsForALockIsAnsweredAlthoughItsCacheIsClosed() {
    var cache = LeaseClients.in(banks.time, Bank.TYPES, east::submit, east::read, 10_000);
    TransactionId id = banks.lock(new Book("ann", 5));
    var waiting = cache.queryAsync(new Sum(List.of("accounts/ann")));
    cache.close();
    banks.after(100, () -> east.apply(new Finish(id, true)));

    assertThat(banks.await(waiting)).isEqualTo(5);
    assertThat(cache.queryAsync(new Sum())).isCompletedExceptionally();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void aPartCommitsByTheVersionOfItsCheck(int logFormat) throws IOException {
    east.logFormat = logFormat;
    TransactionId id = banks.lock(new Book("ann", -100));
    east.restore(east.snapshot());
    east.logFormat = Feature.HIGHEST_LEVEL;
    east.replicas = east.replicas.subList(0, 1);
    IntStream.range(0, 5).forEach(note -> east.query(new Transactions.Summarize()));

    east.apply(new Finish(id, true));

    assertThat(east.query(new Sum())).isEqualTo(-100);
    assertThat(east.apply(new Book("bob", 0))).as("the fee of version 2").isEqualTo(99);
  }

  @Test
  void aCommitThatThrowsCannotBeSkipped() {
    TransactionId id = banks.lock(new Bank.Crash(true));

    assertThatThrownBy(() -> east.apply(new Finish(id, true)))
        .isInstanceOf(UnskippableCommandException.class).hasRootCauseMessage("/ by zero");
  }

  @Test
  void openTransactionsAreListedWithTheOldestFirst() {
    TransactionId oldest = banks.lock(new Book("ann", 1));
    banks.pass(2_000);
    banks.lock(new Book("bob", 1));
    Duration age = Duration.ofSeconds(2);

    assertThat(east.query(new Transactions.ListOpen(1)))
        .containsExactly(new Transactions.Open(oldest, age, List.of("accounts/ann")));
    assertThat(east.query(new Transactions.Summarize()))
        .isEqualTo(new Transactions.Summary(2, age, 0, 0));
  }
}
