package io.synod.typed.generated;

import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Query;
import io.synod.typed.Since;
import io.synod.typed.Table;
import io.synod.typed.Types;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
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
import java.util.Collection;
import java.util.Comparator;
import java.util.Currency;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;

/** The types of an application whose state can hold every kind of value. */
final class Application {
  static final Types<State> TYPES = Types.of(1, State.class)
      .addAll(2, List.of(Primitives.class, JdkValues.class, Point.class, Circle.class, Label.class,
          Colour.class, Box.class, Grown.class, Added.class, ByText.class, Backwards.class,
          AsList.class, AsSet.class, AsSortedSet.class, AsDeque.class, AsQueue.class,
          AsCollection.class, AsMap.class, AsSortedMap.class, AsOptional.class, Fill.class,
          Store.class, Show.class))
      .addValue(40, Token.class, Token::toBytes, Token::new).version(2);

  private Application() {}

  record State(List<Object> things, Map<String, Shape> shapes, Set<Long> numbers,
      SortedMap<String, List<String>> index, Deque<Object> queue, Table<String, Object> table,
      Table<Point, List<Token>> tokens, @Since(2) List<Object> later) {}

  record Primitives(boolean flag, byte tiny, short small, char letter, int number, long large,
      float rough, double exact) {}

  record JdkValues(String text, BigDecimal decimal, BigInteger integer, UUID id, URI uri,
      Locale locale, Currency currency, Duration duration, Instant instant, LocalDate date,
      LocalTime time, LocalDateTime dateTime, OffsetTime offsetTime, OffsetDateTime offsetDateTime,
      ZoneOffset offset, Year year, YearMonth yearMonth, MonthDay monthDay, Period period,
      ZoneId zone, ZonedDateTime zoned, OptionalInt someInt, OptionalLong someLong,
      OptionalDouble someDouble) {}

  sealed interface Shape {}

  record Point(int x, String name) implements Shape {}

  record Circle(Point centre, Optional<BigDecimal> radius) implements Shape {}

  record Label(Token token, Colour colour) implements Shape {}

  enum Colour { RED, GREEN, BLUE, @Since(2) GREY }

  record Box<T>(T content) {}

  record Grown(int number, @Since(2) Optional<String> note, @Since(2) List<Long> marks) {}

  @Since(2)
  record Added(long number) {}

  enum ByText implements Comparator<Object> {
    ASCENDING;

    @Override
    public int compare(Object one, Object other) {
      return one.toString().compareTo(other.toString());
    }
  }

  record Backwards(int sign) implements Comparator<Object> {
    @Override
    public int compare(Object one, Object other) {
      return sign * one.toString().compareTo(other.toString());
    }
  }

  record AsList(List<?> content) {}

  record AsSet(Set<?> content) {}

  record AsSortedSet(SortedSet<?> content) {}

  record AsDeque(Deque<?> content) {}

  record AsQueue(Queue<?> content) {}

  record AsCollection(Collection<?> content) {}

  record AsMap(Map<?, ?> content) {}

  record AsSortedMap(SortedMap<?, ?> content) {}

  record AsOptional(Optional<?> content) {}

  /** An immutable class with a serializer of its own. */
  static final class Token {
    private final String text;

    Token(byte[] bytes) {
      text = new String(bytes, StandardCharsets.UTF_8);
    }

    byte[] toBytes() {
      return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Token token && text.equals(token.text);
    }

    @Override
    public int hashCode() {
      return text.hashCode();
    }
  }

  /** Adds generated values to the state, and returns more as its result and its events. */
  record Fill(long seed, List<String> traits) implements Command<State, List<Object>> {
    @Override
    public List<Object> apply(State state, Context context) {
      Generator generator = new Generator(seed, traits.stream().map(Trait::valueOf).toList());
      generator.fill(state);
      return generator.values(4);
    }

    @Override
    public List<?> events(State state, List<Object> result) {
      return result.stream().map(Box::new).toList();
    }
  }

  /** Adds values that a client has sent. */
  record Store(List<Object> values) implements Command<State, Integer> {
    @Override
    public Integer apply(State state, Context context) {
      state.things.addAll(values);
      return state.things.size();
    }
  }

  record Show() implements Query<State, List<Object>> {
    @Override
    public List<Object> answer(State state, Context context) {
      return List.of(new AsList(state.things), new AsMap(state.table.scan(Integer.MAX_VALUE)));
    }
  }
}
