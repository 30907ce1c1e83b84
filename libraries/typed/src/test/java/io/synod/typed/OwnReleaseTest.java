package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.replication.OlderReleaseException;
import io.synod.api.replication.Outcome;
import io.synod.typed.cache.Leases;
import io.synod.typed.commit.Part;
import io.synod.typed.commit.Transactions;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Replicas announce their releases, and behave alike until a version is active. */
class OwnReleaseTest {
  private static final Types<Shop> BASE =
      Types.of(1, Shop.class).addAll(100, Transactions.TYPES).addAll(200, Leases.TYPES);
  private static final Types<Shop> ONE = BASE.addAll(2, List.of(Sell.class, Sold.class));
  private static final Types<Shop> TWO = BASE.version(2).addAll(2, List.of(
      SellWithTax.class, SoldWithTax.class, Taxed.class));
  private static final Types<Plain> PLAIN = Types.of(1, Plain.class).add(2, Touch.class);

  private final SharedLog log = new SharedLog("n1", "n2");

  record Shop(Transactions transactions, Leases leases) implements Transactions.In, Leases.In {}

  record Sold(long net) {}

  record SoldWithTax(long net, @Since(2) long tax) {}

  @Since(2)
  record Taxed() {}

  interface Sale<R> extends Part<Shop, R> {
    @Override
    default List<String> keys() {
      return List.of("sales");
    }

    @Override
    default void commit(Shop shop, Context context) {}
  }

  record Sell() implements Sale<Sold> {
    @Override
    public Sold prepare(Shop shop, Context context) {
      return new Sold(10);
    }

    @Override
    public List<?> events(Shop shop) {
      return List.of(new Sold(10));
    }
  }

  record SellWithTax() implements Sale<SoldWithTax> {
    @Override
    public SoldWithTax prepare(Shop shop, Context context) {
      return new SoldWithTax(10, 2);
    }

    @Override
    public List<?> events(Shop shop) {
      return List.of(new SoldWithTax(10, 2), new Taxed());
    }
  }

  record Last() implements Query<Object, List<SoldWithTax>> {
    @Override
    public List<SoldWithTax> answer(Object shop, Context context) {
      return List.of(new SoldWithTax(10, 2));
    }
  }

  record Plain() {}

  enum Colour { RED, @Since(2) BLUE }

  record Painted(Colour colour) {}

  record Touch() implements Command<Plain, Void> {
    @Override
    public Void apply(Plain state, Context context) {
      return null;
    }
  }

  record Paint(boolean emits) implements Command<Plain, Colour> {
    @Override
    public Colour apply(Plain state, Context context) {
      return Colour.BLUE;
    }

    @Override
    public List<?> events(Plain state, Colour colour) {
      return emits ? List.of(new Painted(colour)) : List.of();
    }
  }

  private Replica<Shop> start(String name, Types<Shop> types) {
    return log.start(
        name, new Replica<>(types, new Shop(new Transactions(), new Leases())).inFormat(4));
  }

  private int settled(Replica<?> replica) {
    log.settle();
    return replica.machine().now().version();
  }

  @Test
  void aNewLogWaitsForTheLayout() {
    start("n1", ONE);
    start("n2", ONE);
    assertThat(log.waitsAt("n1") && log.waitsAt("n2")).isTrue();

    log.settle();

    assertThat(log.waitsAt("n1") || log.waitsAt("n2")).isFalse();
  }

  @Test
  void aNewLogWaitsForTheVersionThatAllRun() {
    Replica<Shop> first = start("n1", TWO);
    assertThat(settled(first)).isEqualTo(1);
    assertThat(log.waitsAt("n1")).isTrue();

    start("n2", TWO.version(3));

    assertThat(settled(first)).isEqualTo(2);
    assertThat(log.waitsAt("n1") || log.waitsAt("n2")).isFalse();
  }

  @Test
  void anOlderReplicaEndsTheWaitAndKeepsItsVersionActive() {
    Replica<Shop> first = start("n1", TWO);
    start("n2", ONE);
    assertThat(settled(first)).isEqualTo(1);
    assertThat(log.waitsAt("n1")).isFalse();

    start("n2", TWO);

    assertThat(log.waitsAt("n2")).isTrue();
    assertThat(settled(first)).isEqualTo(2);
  }

  @Test
  void aVersionThatIsAnnouncedManuallyStaysInactive() {
    log.members("n1");
    Replica<Shop> only = start("n1", TWO.announcedManually().add(9, Last.class));
    assertThat(settled(only)).isEqualTo(1);
    assertThat(log.waitsAt("n1")).isFalse();

    log.announce("n1", "n1");

    assertThat(settled(only)).isEqualTo(2);
  }

  @Test
  void eventsResultsAndAnswersAreThoseOfTheActiveVersion() {
    Replica<Shop> old = start("n1", ONE);
    Replica<Shop> updated = start("n2", TWO.add(9, Last.class));

    old.client().submit(new Sell());
    assertThat(updated.client().submit(new SellWithTax())).isEqualTo(new SoldWithTax(10, 0));
    assertThat(updated.events()).containsExactly(old.events().get(0));
    assertThat(updated.client().query(new Last())).containsExactly(new SoldWithTax(10, 0));

    start("n1", TWO).client().submit(new SellWithTax());
    log.settle();
    assertThat(updated.client().submit(new SellWithTax())).isEqualTo(new SoldWithTax(10, 2));
    assertThat(updated.events())
        .endsWith(TWO.encode(new SoldWithTax(10, 2)), TWO.encode(new Taxed()));
  }

  @Test
  void aNewConstantIsNeitherReturnedNorEmittedBeforeItsVersion() {
    Replica<Plain> replica = new Replica<>(
        PLAIN.version(2).addAll(3, List.of(Paint.class, Painted.class, Colour.class)), new Plain());
    replica.inFormat(4);

    assertThatThrownBy(() -> replica.client().submit(new Paint(false)))
        .hasMessageContaining("version 1 is active: check Context.version()");
    assertThatThrownBy(() -> replica.client().submit(new Paint(true)))
        .isInstanceOf(OlderReleaseException.class).hasMessageContaining("the event Painted");
  }

  @Test
  void anEventNeitherComesNorGoesWithinAVersion() {
    for (Types<?> types : List.of(PLAIN, ONE)) {
      Layout with = Layout.of(types.add(9, SoldWithTax.class));
      assertThat(Layout.of(types).conflicts(with)).singleElement().asString()
          .contains("Sold", "missing");
      assertThat(with.conflicts(Layout.of(types))).singleElement().asString().contains("@Since(2)");
    }
  }

  @Test
  void aLeaderWithoutAnEventStopsOnlyItselfAndOnlyInANewLog() {
    log.start("n1", new Replica<>(PLAIN.add(3, Sold.class), new Plain()));
    log.settle();
    Replica<Plain> without = log.start("n1", new Replica<>(PLAIN, new Plain()));
    byte[] command = PLAIN.encode(new Touch());

    assertThat(log.dueAt("n1")).isEmpty();
    assertThat(without.inFormat(3).apply(command)).isInstanceOf(Outcome.Applied.class);
    assertThatThrownBy(() -> without.inFormat(4).apply(command))
        .isInstanceOf(OlderReleaseException.class).hasMessageContaining("Sold (number 3)");
  }

  @Test
  void aNewQueryFitsBesideTransactionsAndIsHiddenFromAnEarlierSynod() {
    Types<Shop> more = ONE.add(8, SoldWithTax.class).add(9, Last.class);
    Layout.of(more).requireFits(Layout.of(ONE));
    Layout.of(ONE).requireFits(Layout.of(more));
    start("n1", ONE);
    log.settle();

    start("n1", more);

    assertThat(log.dueAt("n1")).isPresent();
    log.logFormat(3);
    assertThat(log.dueAt("n1")).isEmpty();
  }
}
