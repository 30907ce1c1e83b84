package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.testkit.fuzz.Fuzz;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

/** Which releases can follow each other. */
class LayoutTest {
  /** What a user has saved in the first release. Every later Synod must read this text. */
  private static final String FIRST = """
      version 1
      1 state Bank
        balances: SortedMap<String,Long>
      2 command Deposit returns Long
        account: String
        amount: Long
        currency: {3}
      3 enum Currency
        EUR
        USD
      4 query Balance returns Long
        account: String
      """;

  record Shop(List<Price> prices) {}

  record Price(long net, long tax) {}

  interface Changes extends Command<Shop, Long> {
    @Override
    default Long apply(Shop shop, Context context) {
      return 0L;
    }
  }

  record Buy(String item) implements Changes {}

  record Sell(String item) implements Changes {}

  enum Size { S, L }

  record Order(Size size) implements Changes {}

  private static Layout layout(Class<?> two, Class<?> three) {
    return Layout.of(Types.of(1, Shop.class).add(9, Price.class).add(2, two)
        .add(3, three).version(2));
  }

  /** The conflicts if number 5 is a command with the first type, and then with the second. */
  private static List<String> conflicts(Class<?> was, Class<?> is) {
    Types<Shop> types = Types.of(1, Shop.class).add(2, Price.class).add(3, Holder.class);
    return Layout.of(types.add(5, is).version(2)).conflicts(Layout.of(types.add(5, was)));
  }

  record Holder(Object value) implements Changes {}

  record Pair(long net, long tax) {}

  record More(long net, long tax, String note) {}

  record Marked(long net, long tax, @Since(2) String note) {}

  record Less(long net) {}

  record Swapped(long tax, long net) {}

  record Narrow(long net, int tax) {}

  record Other(long net, long fee) {}

  record Named(long net, @Renamed(from = "tax") long vat) {}

  record Postponed(long net, @Since(2) long tax) {}

  enum Inserted { S, M, L }

  enum InsertedAndMarked { S, @Since(2) M, L }

  enum Appended { S, L, XL }

  enum AppendedAndMarked { S, L, @Since(2) XL }

  enum Removed { L }

  @Test
  void theSecondReleaseFitsTheSavedLayoutOfTheFirst() {
    Layout.of(ReleaseTwo.TYPES).requireFits(Layout.parse(FIRST));

    assertThat(Layout.of(ReleaseOne.TYPES)).hasToString(FIRST);
    assertThat(Layout.parse(FIRST.replace("\n", "\r\n"))).isEqualTo(Layout.of(ReleaseOne.TYPES));
    assertThatThrownBy(() -> Layout.parse(FIRST).requireFits(Layout.of(ReleaseTwo.TYPES)))
        .isInstanceOf(AssertionError.class).hasMessageContaining("1 cannot follow version 2");
  }

  @Test
  void aChangedFieldIsNamedWithItsRecord() {
    assertThat(conflicts(Pair.class, More.class)).singleElement().asString()
        .contains("More.note is not in version 1: mark it with @Since(2)");
    assertThat(conflicts(Pair.class, Less.class)).singleElement().asString()
        .contains("Less.tax", "missing");
    assertThat(conflicts(Pair.class, Postponed.class)).singleElement().asString()
        .contains("Postponed.tax", "missing");
    assertThat(conflicts(Pair.class, Swapped.class)).first().asString()
        .contains("Swapped.net has moved");
    assertThat(conflicts(Pair.class, Narrow.class)).singleElement().asString()
        .contains("Narrow.tax had the type Long and now has Integer");
    assertThat(conflicts(Pair.class, Other.class)).singleElement().asString()
        .contains("Other.fee", "@Renamed(from = \"tax\")");
  }

  @Test
  void aChangedConstantIsNamedWithItsEnum() {
    assertThat(conflicts(Size.class, Inserted.class)).first().asString().contains("Inserted.M");
    assertThat(conflicts(Size.class, InsertedAndMarked.class)).first().asString()
        .contains("InsertedAndMarked.L has moved");
    assertThat(conflicts(Size.class, Appended.class)).singleElement().asString()
        .contains("Appended.XL", "@Since(2)");
    assertThat(conflicts(Size.class, Removed.class)).first().asString().contains("Removed.S");
  }

  @Test
  void whatIsMarkedFits() {
    assertThat(conflicts(Pair.class, Marked.class)).isEmpty();
    assertThat(conflicts(Pair.class, Named.class)).isEmpty();
    assertThat(conflicts(Size.class, AppendedAndMarked.class)).isEmpty();
  }

  @Test
  void commandsWithEqualFieldsCannotExchangeTheirNumbers() {
    assertThat(layout(Sell.class, Buy.class)
        .conflicts(layout(Buy.class, Sell.class)))
        .first().asString().contains("number 2 was the command Buy and is now the command Sell");
  }

  record Cheapest() implements Query<Shop, Optional<Pair>> {
    @Override
    public Optional<Pair> answer(Shop shop, Context context) {
      return Optional.empty();
    }
  }

  @Test
  void onlyWhatIsNeverStoredMayComeAndGo() {
    Types<Shop> small = Types.of(1, Shop.class).add(2, Price.class);
    Layout withQuery = Layout.of(small.add(3, Cheapest.class).add(4, Pair.class));
    Layout withCommand = Layout.of(small.add(3, Order.class).add(4, Size.class));
    Types<Shop> open = small.add(5, Holder.class);

    assertThat(withQuery.conflicts(Layout.of(small))).isEmpty();
    assertThat(Layout.of(small).conflicts(withQuery)).isEmpty();
    assertThat(withCommand.conflicts(Layout.of(small))).hasSize(2)
        .allMatch(conflict -> conflict.contains("@Since(2)"));
    assertThat(Layout.of(small).conflicts(withCommand)).hasSize(2)
        .allMatch(conflict -> conflict.contains("missing"));
    assertThat(Layout.of(open.add(4, Pair.class)).conflicts(Layout.of(open)))
        .as("a field of the type Object can hold it").hasSize(1);
  }

  record Generic<V extends Comparable<V>>(SortedMap<V, List<byte[]>> values) {}

  @Test
  void anyTextIsReadOrRefused() throws Exception {
    Layout generic = Layout.of(Types.of(1, Generic.class).add(2, Size.class));
    assertThat(Layout.parse(generic.toString())).isEqualTo(generic);

    new Fuzz(1, List.of(FIRST.getBytes(StandardCharsets.UTF_8),
        generic.toString().getBytes(StandardCharsets.UTF_8))).check(3_000, bytes -> {
          try {
            Layout layout = Layout.parse(new String(bytes, StandardCharsets.UTF_8));
            assertThat(Layout.parse(layout.toString()).conflicts(layout)).isEmpty();
          } catch (IllegalArgumentException e) {
            assertThat(e).hasMessageContaining("of the schema is not valid");
          }
        });
  }
}
