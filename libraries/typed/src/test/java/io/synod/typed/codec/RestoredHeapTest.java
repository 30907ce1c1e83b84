package io.synod.typed.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.format.Feature;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Replica;
import io.synod.typed.Types;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.openjdk.jol.info.GraphStats;

/** A state that fits into the heap must fit again after a restart. */
@Tag("slow")
class RestoredHeapTest {
  private static final Types<Shelf> TYPES = Types.of(1, Shelf.class).add(2, Touch.class);
  private static final int EXACT = Feature.EXACT_SNAPSHOTS.level();
  private static final int COUNT = 400;
  /** For what a restore makes once, such as a zone. Less than an alignment for each value. */
  private static final int ONCE = 2 * COUNT;

  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final LocalDateTime START = LocalDateTime.of(2020, 10, 25, 2, 30, 1);
  private static final URI SITE = URI.create("https://shop.example/items/");

  /** Each makes values as a command would: by computing, parsing, or from a constant. */
  private static final List<Sample> SAMPLES = List.of(
      of("small", i -> i % 100), of("large", i -> i << 10), of("small", i -> i % 100L),
      of("large", i -> (long) i << 40), of("any", i -> (short) i), of("any", i -> (byte) i),
      of("any", i -> (char) i), of("any", i -> i % 2 == 0), of("any", i -> i / 3.0),
      of("any", i -> i / 3f),
      of("Latin", i -> "é" + i), of("other", i -> "€" + i), of("broken", i -> "\ud800" + i),
      of("any", i -> new byte[i % 20]),
      of("computed", i -> new BigDecimal("19.99").multiply(BigDecimal.valueOf(i))),
      of("longest compact", i -> BigDecimal.valueOf(Long.MAX_VALUE - i, 2).negate()),
      of("beyond a long", i -> BigDecimal.valueOf(Long.MAX_VALUE).add(BigDecimal.valueOf(i + 1))),
      of("constant", i -> BigDecimal.valueOf(i % 11)), of("zero", i -> BigDecimal.valueOf(0, 2)),
      of("constant", i -> BigInteger.valueOf(i % 33 - 16)),
      of("computed", i -> BigInteger.TEN.pow(i % 40).negate()),
      of("any", i -> new UUID(i, i)),
      of("parsed", i -> URI.create("https://host" + i + ".example:8/a?b=" + i + "#c")),
      of("opaque", i -> URI.create("mailto:" + i + "@shop.example")),
      of("resolved", i -> printed(SITE.resolve("item" + i))),
      of("constant", i -> Locale.GERMANY), of("built", i -> new Locale("it", "IT")),
      of("constant", i -> Currency.getInstance("EUR")),
      of("any", Duration::ofMillis), of("constant", i -> Duration.ZERO),
      of("any", Instant::ofEpochMilli), of("constant", i -> Instant.EPOCH),
      of("any", Period::ofDays), of("constant", i -> Period.ZERO),
      of("any", LocalDate::ofEpochDay), of("any", LocalTime::ofSecondOfDay),
      of("constant", i -> LocalTime.NOON), of("any", Year::of), of("any", i -> YearMonth.of(i, 1)),
      of("any", i -> MonthDay.of(1, 1 + i % 31)), of("any", i -> ZoneOffset.ofHours(i % 12)),
      of("constant", i -> BERLIN),
      of("of one day", START::plusSeconds), of("at one time", START::plusDays),
      of("at one time", i -> OffsetTime.of(START.toLocalTime(), ZoneOffset.ofHours(i % 12))),
      of("of one day", i -> OffsetDateTime.of(START.plusSeconds(i), ZoneOffset.UTC)),
      of("in one zone", i -> ZonedDateTime.ofInstant(Instant.ofEpochSecond(99_999L * i), BERLIN)),
      of("in the repeated hour",
          i -> START.plusSeconds(i).atZone(BERLIN).withLaterOffsetAtOverlap()),
      of("present", i -> Optional.of(i % 100)), of("empty", i -> Optional.empty()),
      of("present", OptionalInt::of), of("empty", i -> OptionalInt.empty()),
      of("present", OptionalLong::of), of("empty", i -> OptionalLong.empty()),
      of("present", OptionalDouble::of), of("empty", i -> OptionalDouble.empty()));

  record Shelf(List<Object> things) {}

  record Touch() implements Command<Shelf, Void> {
    @Override
    public Void apply(Shelf shelf, Context context) {
      return null;
    }
  }

  private record Sample(String name, IntFunction<Object> factory) {
    Class<?> type() {
      return factory.apply(1).getClass();
    }

    @Override
    public String toString() {
      return type().getSimpleName() + ", " + name;
    }
  }

  private static Sample of(String name, IntFunction<Object> factory) {
    return new Sample(name, factory);
  }

  /** A URI keeps its text once anybody has asked for it, and a snapshot must ask. */
  private static URI printed(URI uri) {
    assertThat(uri.toString()).isNotEmpty();
    return uri;
  }

  /** JOL gets the same sizes without attaching to the JVM, which takes seconds. */
  @BeforeAll
  static void measureWithoutAnAgent() {
    System.setProperty("jol.skipDynamicAttach", "true");
    System.setProperty("jol.skipHotspotSAAttach", "true");
  }

  static Stream<Sample> samples() {
    return SAMPLES.stream();
  }

  private static Replica<Shelf> holding(int level, List<?> values) {
    Replica<Shelf> replica = new Replica<>(TYPES, new Shelf(List.of())).inFormat(level);
    replica.client().submit(new Touch());
    replica.state().things.addAll(values);
    return replica;
  }

  private static List<Object> restored(int level, List<?> values) throws IOException {
    Replica<Shelf> replica = holding(level, List.of());
    replica.restore(holding(level, values).snapshot());
    return replica.state().things;
  }

  private static List<Object> draw(Sample sample) {
    return IntStream.range(0, COUNT).mapToObj(sample.factory).toList();
  }

  private static long bytesOf(List<Object> values) {
    return GraphStats.parseInstance(values.toArray()).totalSize();
  }

  @Test
  void eachTypeOfTheManualAndOfTheCodecsHasASample() throws IOException {
    String row = Files.readAllLines(Path.of("../../docs/values.md")).stream()
        .filter(line -> line.startsWith("| values |")).findFirst().orElseThrow();
    List<Class<?>> coded = Stream.concat(
        JdkValues.NUMBERED.keySet().stream(), JdkValues.UNNUMBERED.keySet().stream())
        .toList();

    assertThat(Pattern.compile("`([^`.]+)`").matcher(row).results().map(name -> name.group(1)))
        .isNotEmpty().isSubsetOf(coded.stream().map(Class::getSimpleName).toList());
    assertThat(coded)
        .allMatch(type -> samples().map(Sample::type).anyMatch(type::isAssignableFrom));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void restoredValuesTakeNoMoreHeap(Sample sample) throws IOException {
    for (int level : List.of(EXACT - 1, EXACT)) {
      List<Object> values = draw(sample);
      long before = bytesOf(values);

      List<Object> restored = restored(level, values);

      assertThat(bytesOf(restored)).as("level %s", level).isLessThanOrEqualTo(before + ONCE);
      assertThat(restored.toArray()).isEqualTo(values.toArray());
    }
  }

  @ParameterizedTest
  @MethodSource("samples")
  void aSnapshotDoesNotEnlargeTheValuesOfTheState(Sample sample) throws IOException {
    List<Object> values = draw(sample);
    long before = bytesOf(values);

    holding(EXACT, values).snapshot();

    assertThat(bytesOf(values)).isLessThanOrEqualTo(before + ONCE);
  }

  @Test
  void aUriThatSharesItsHostKeepsItsTextAndParts() throws IOException {
    List<URI> all = Stream.of("http://a/x", "HTTP://A/x", "http://a:/x", "http://a/y", "http://a",
        "http://a/", "http://a//x", "http://a/../x/./y", "http://a/x:y", "http://a?q",
        "http://a/?q", "http://a/#f", "http://u@a:1/%7e?%7E#%41", "http://a_b/x", "http://[::1]/x",
        "http://a//", "http://a?x/[y]", "http://a:080/x", "http://a/x?y/[z]",
        "file:///x", "file:/x", "//a/x", "/x", "x", "", "#f", "urn:a:b").map(URI::create).toList();

    assertThat(restored(EXACT, all)).map(uri -> partsOf((URI) uri))
        .isEqualTo(all.stream().map(RestoredHeapTest::partsOf).toList());
  }

  private static List<String> partsOf(URI uri) {
    return Stream.of(uri, uri.getScheme(), uri.getRawSchemeSpecificPart(), uri.getRawAuthority(),
        uri.getRawUserInfo(), uri.getHost(), uri.getPort(), uri.getRawPath(), uri.getRawQuery(),
        uri.getRawFragment(), uri.hashCode()).map(String::valueOf).toList();
  }
}
