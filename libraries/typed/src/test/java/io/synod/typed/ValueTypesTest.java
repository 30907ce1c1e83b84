package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Timestamp;
import io.synod.api.format.Feature;
import io.synod.api.replication.Outcome;
import io.synod.typed.codec.AllowedValues;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.MonthDay;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The JDK's value types, and classes with a serializer of the application. */
class ValueTypesTest {
  private static final LocalDate DAY = LocalDate.of(2024, 10, 27);
  private static final LocalDateTime TWICE = DAY.atTime(2, 30, 1, 5);
  private static final ZoneId PARIS = ZoneId.of("Europe/Paris");
  private static final Timestamp STAMP = Timestamp.newBuilder().setSeconds(7).build();
  private static final Types<Diary> TYPES = Types.of(1, Diary.class).add(2, Entry.class)
      .add(3, Write.class).add(4, Echo.class)
      .addValue(5, Timestamp.class, Timestamp::toByteArray, Timestamp::parseFrom);

  record Entry(ZoneId zone, URI link, BigInteger count, Timestamp stamp) {}

  record Diary(Table<LocalDate, Entry> days) {}

  record Write(LocalDate day, Entry entry) implements Command<Diary, Map<LocalDate, Entry>> {
    @Override
    public Map<LocalDate, Entry> apply(Diary diary, Context context) {
      diary.days.put(day, entry);
      return diary.days.scan(9);
    }
  }

  record Echo(Object value) implements Command<Diary, Object> {
    @Override
    public Object apply(Diary diary, Context context) {
      return value;
    }
  }

  private final Replica<Diary> replica = replica();

  private static Replica<Diary> replica() {
    return new Replica<>(TYPES, new Diary(Table.empty())).inFormat(Feature.HIGHEST_LEVEL);
  }

  static List<Object> values() {
    ZoneOffset offset = ZoneOffset.ofHours(-3);
    return List.of(DAY, TWICE.toLocalTime(), TWICE, TWICE.toLocalTime().atOffset(offset),
        TWICE.atOffset(offset), offset, Year.of(2024), YearMonth.from(DAY), MonthDay.from(DAY),
        Period.of(1, -2, 3), PARIS, TWICE.atZone(PARIS).withLaterOffsetAtOverlap(),
        URI.create("urn:a"), Locale.CANADA_FRENCH, Currency.getInstance("EUR"),
        BigInteger.TEN.pow(20).negate(), OptionalInt.of(1), OptionalLong.empty(),
        OptionalDouble.of(0.5), STAMP, Optional.of(new TreeMap<>(Map.of("a", List.of(1)))));
  }

  @ParameterizedTest
  @MethodSource("values")
  void aValueComesBackEqual(Object value) {
    assertThat(replica.client().submit(new Echo(value))).isEqualTo(value);
  }

  /** Logs contain them, so another version of Kryo or of the JDK must not change them. */
  @Test
  void theBytesStayTheSame() {
    CRC32C sum = new CRC32C();
    sum.update(TYPES.encode(new Echo(values())));
    assertThat(sum.getValue()).isEqualTo(1_888_730_849L);
  }

  @Test
  void declaredValuesAreStoredAndDatesSortATable() throws IOException {
    Entry entry = new Entry(PARIS, URI.create("urn:b"), BigInteger.TWO, STAMP);
    replica.client().submit(new Write(DAY, entry));
    Replica<Diary> restored = replica();
    restored.restore(replica.snapshot());
    assertThat(restored.client().submit(new Write(DAY.minusYears(99), entry)))
        .containsExactly(Map.entry(DAY.minusYears(99), entry), Map.entry(DAY, entry));
    assertThat(Layout.parse(Layout.of(TYPES).toString())).asString().contains("5 value Timestamp");
  }

  @Test
  void aDamagedRequestStopsNoReplica() {
    byte[] sound = TYPES.encode(new Echo(values()));
    Random random = new Random(1);
    List<Class<?>> outcomes = new ArrayList<>();
    for (int i = 0; i < 2_000; i++) {
      byte[] damaged = sound.clone();
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
      outcomes.add(replica.apply(replica.machine().admit(damaged)).getClass());
    }
    assertThat(outcomes).containsOnly(Outcome.Applied.class, Outcome.Rejected.class);
  }

  @Test
  void noClientCanSendAHashTableInAGenericField() {
    byte[] forged = TYPES.use(codec -> codec.encode(new Echo(Set.of(1)), 1, AllowedValues.FULL));
    assertThat(replica.apply(forged)).isInstanceOf(Outcome.Rejected.class);
  }

  @Test
  void noClientCanSendALocaleThatCannotBeStored() {
    String sound = new String(TYPES.encode(new Echo(Locale.forLanguageTag("no-NO-x-abcdefgh-ny"))),
        StandardCharsets.ISO_8859_1);
    assertThat(replica.apply(
        sound.replace("abcdefgh-ny", "lvariant-NY").getBytes(StandardCharsets.ISO_8859_1)))
        .isInstanceOf(Outcome.Rejected.class);
  }

  @Test
  void belowItsLevelAGenericFieldTakesNoList() {
    assertThatThrownBy(() -> replica.inFormat(4).client().submit(new Echo(List.of())))
        .hasMessageContainingAll("was not applied", "needs level 5");
  }

  @Test
  void eachRefusalNamesAStepThatWorks() {
    assertThatThrownBy(() -> Layout.of(Types.of(1, Entry.class)))
        .hasMessageContainingAll("Entry.stamp", "Types.addValue");
    assertThatThrownBy(() -> TYPES.add(9, Pattern.class)).hasMessageContaining("use addValue");
    assertThatThrownBy(() -> TYPES.add(9, URI.class)).hasMessageContaining("needs no number");
  }
}
