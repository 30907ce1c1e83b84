package io.synod.typed.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.format.Feature;
import io.synod.typed.RequestFailedException.Kind;
import io.synod.typed.Requests;
import io.synod.typed.Table;
import io.synod.typed.TypedClient;
import io.synod.typed.cache.Leases;
import io.synod.typed.commit.Bank.Book;
import io.synod.typed.commit.Bank.Sum;
import io.synod.typed.commit.Transactions.Counts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The automatic finisher never takes a group of its hosts for a remote one of the same name. */
class OwnFinisherTest {
  private static final long LONG_AFTER_EXPIRY = 100_000;

  private final Banks banks = new Banks();
  private final Banks.Group remote = banks.new Group();
  private final Finisher finisher;
  private boolean losesOwnForget;

  OwnFinisherTest() {
    banks.east.runIn(1, "east");
    banks.west.runIn(1, "west");
    remote.runIn(2, "west");
    RecordsSignal records = new RecordsSignal();
    Bank withRecord = new Bank(Table.empty(), List.of(), new Transactions(), new Leases());
    Ledger.of(withRecord).vote(banks.transfer("any", 0).id(), "east", Phase.ABORTED, false);
    records.lookAt(withRecord);
    TypedClient<Bank> own = banks.time.client(Bank.TYPES, command -> losesOwnForget
        && Requests.command(Bank.TYPES, command) instanceof Forget forget
        && !forget.records().isEmpty() ? new CompletableFuture<>() : banks.east.submit(command),
        banks.east::read);
    finisher = OwnFinisher.of(own, Optional.of("east"), banks.transactions, records);
    finisher.leadershipGained(1);
  }

  /** Its client gets only so many commands through to each group. */
  private void transfer(int toEast, Banks.Group west, int toWest) {
    banks.transactions(Map.of("east", dying(banks.east, toEast), "west", dying(west, toWest))::get,
            Duration.ofSeconds(30))
        .begin(Map.of("east", new Book("ann", -5), "west", new Book("ann", 5))).commitAsync();
    banks.pass(LONG_AFTER_EXPIRY);
  }

  private TypedClient<Bank> dying(Banks.Group group, int commands) {
    AtomicInteger left = new AtomicInteger(commands);
    return banks.time.client(Bank.TYPES, command -> left.getAndDecrement() > 0
        ? group.submit(command) : new CompletableFuture<>(), group::read);
  }

  private Counts inTheEast() {
    return banks.east.query(new Transactions.Count(""));
  }

  @ParameterizedTest
  @CsvSource({"1, 2", "2, 1"})
  void itNeitherAbortsNorForgetsWhatARemoteNamesakeShares(int toEast, int toWest) {
    transfer(toEast, remote, toWest);
    TransactionClient right = banks.transactions(
        name -> (name.equals("east") ? banks.east : remote).client(), Duration.ofSeconds(30));
    new Finisher(banks.east.client(), right).leadershipGained(1);
    new Finisher(remote.client(), right).leadershipGained(1);
    banks.pass(5_000);
    assertThat(banks.east.query(new Sum())).isEqualTo(-5);
    assertThat(remote.query(new Sum())).isEqualTo(5);
  }

  @Test
  void itDoesNotAskTheNamesakeOfAnAlias() {
    remote.runIn(1, "north");
    transfer(1, remote, 2);
    assertThat(inTheEast().prepared()).isOne();
  }

  @Test
  void itAbortsIfALocalGroupHasNotGotItsPart() {
    transfer(1, banks.west, 0);
    assertThat(inTheEast()).isEqualTo(new Counts(0, 0));
    assertThat(banks.east.query(new Sum())).isZero();
  }

  @Test
  void theClientWaitsForTheLogFormatOfANewGroup() {
    banks.west.logFormat = 1;
    banks.after(100, () -> banks.west.logFormat = Feature.HIGHEST_LEVEL);
    transfer(1, banks.west, 0);
    assertThat(inTheEast()).isEqualTo(new Counts(0, 0));
  }

  @Test
  void itNamesTheLevelThatItLacks() {
    banks.east.logFormat = 3;
    banks.west.logFormat = 3;
    transfer(2, banks.west, 2);
    assertThat(finisher.problems()).singleElement().asString().contains("needs level 4")
        .doesNotContain("application");
  }

  @Test
  void itBelievesARecordAlsoIfTheClientHasNotCheckedTheGroups() {
    banks.west.apply(new Prepare(banks.lock(new Book("ann", -5)), "west", new Book("ann", 5)));
    banks.pass(5_000);
    assertThat(banks.east.query(new Sum())).isEqualTo(-5);
  }

  @Test
  void itForgetsSuchACommitAlsoIfOnlyThePartnerHasForgottenAtFirst() {
    TransactionId id = banks.lock(new Book("ann", -5));
    banks.west.apply(new Prepare(id, "west", new Book("ann", 5)));
    banks.west.apply(new Finish(id, true));
    losesOwnForget = true;
    banks.pass(LONG_AFTER_EXPIRY);
    assertThat(banks.west.query(new Transactions.Count(""))).isEqualTo(new Counts(0, 0));
    assertThat(inTheEast()).isEqualTo(new Counts(0, 1));

    losesOwnForget = false;
    banks.pass(LONG_AFTER_EXPIRY);

    assertThat(inTheEast()).isEqualTo(new Counts(0, 0));
  }

  @Test
  void nothingIsLockedWhileAGroupHasNeverAnswered() {
    TypedClient<Bank> silent = banks.time.client(Bank.TYPES,
        command -> new CompletableFuture<>(), (mode, least, query) -> new CompletableFuture<>());
    TransactionResult result = banks.commit(banks
        .transactions(Map.of("east", banks.east.client(), "west", silent)::get, Duration.ofHours(1))
        .begin(Map.of("east", new Book("ann", -5), "west", new Book("ann", 5))));
    assertThat(result.failure()).contains(Kind.UNAVAILABLE);
    assertThat(inTheEast()).isEqualTo(new Counts(0, 0));
  }
}
