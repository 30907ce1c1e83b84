package io.synod.quorum;

import io.synod.api.model.SitePath;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The round trips between sites. Immutable. */
public final class Distances {
  public static final Distances NONE = new Distances(new TreeMap<>());
  private static final String ANY = "";
  private static final Duration LONGEST = Duration.ofSeconds(10);

  /** By {@link #key}, or {@link #ANY} for all other pairs of different sites. */
  private final SortedMap<String, Duration> known;

  private Distances(SortedMap<String, Duration> known) {
    this.known = known;
  }

  /**
   * Reads entries such as {@code eu:us=80ms}, with commas between them. A time without sites is for
   * all other pairs. Refuses anything else with an IllegalArgumentException.
   */
  public static Distances parse(String text, Function<String, Duration> times) {
    SortedMap<String, Duration> known = new TreeMap<>();
    for (String entry : text.isBlank() ? List.<String>of() : List.of(text.split(",", -1))) {
      int equals = entry.indexOf('=');
      String[] pair = entry.substring(0, Math.max(0, equals)).strip().split(":", -1);
      if (equals >= 0 && (pair.length != 2 || !Stream.of(pair).allMatch(SitePath::isValid))) {
        throw new IllegalArgumentException("expected two sites and a time, as in eu:us=80ms, but"
            + " found '" + entry + "'");
      }
      Duration time = times.apply(entry.substring(equals + 1).strip());
      if (time.isNegative() || time.compareTo(LONGEST) > 0) {
        throw new IllegalArgumentException("'" + entry + "' is not between 0 and 10 s");
      } else if (known.put(equals < 0 ? ANY : key(pair[0], pair[1]), time) != null) {
        throw new IllegalArgumentException("'" + entry + "' is the second time for these sites");
      }
    }
    return new Distances(known);
  }

  private static String key(String one, String other) {
    return one.compareTo(other) <= 0 ? one + ":" + other : other + ":" + one;
  }

  /** These distances with {@code time} for one pair, unless a shorter time is known for it. */
  public Distances withShorter(String one, String other, Duration time) {
    SortedMap<String, Duration> more = new TreeMap<>(known);
    more.merge(key(one, other), time, (was, now) -> was.compareTo(now) <= 0 ? was : now);
    return new Distances(more);
  }

  /** These distances, completed from {@code others} for the remaining pairs of {@code sites}. */
  public Distances orElse(Distances others, Collection<String> sites) {
    Distances all = this;
    for (String one : sites) {
      for (String other : sites) {
        Optional<Duration> missing = given(one, other).isPresent() ? Optional.empty()
            : others.given(one, other);
        all = missing.isPresent() ? all.withShorter(one, other, missing.get()) : all;
      }
    }
    return all;
  }

  public boolean isEmpty() {
    return known.isEmpty();
  }

  /** Zones have the distance of their regions unless they have their own. A site alone has none. */
  public Optional<Duration> between(String one, String other) {
    return given(one, other).or(() -> Optional.of(Duration.ZERO).filter(any -> one.equals(other)));
  }

  private Optional<Duration> given(String one, String other) {
    String oneRegion = SitePath.parts(one).get(0);
    String otherRegion = SitePath.parts(other).get(0);
    Stream<String> keys = one.equals(other) ? Stream.of(key(one, one)) : Stream.of(key(one, other),
        key(one, otherRegion), key(oneRegion, other), key(oneRegion, otherRegion), ANY);
    return keys.filter(known::containsKey).findFirst().map(known::get);
  }

  /** The pairs of these sites whose round trip is unknown, each like {@code eu:us}. */
  public List<String> missing(Collection<String> sites) {
    return sites.stream().flatMap(one -> sites.stream()
        .filter(other -> between(one, other).isEmpty()).map(other -> key(one, other)))
        .distinct().sorted().toList();
  }

  /** The sites and regions that have a round trip here, but are not among {@code sites}. */
  public List<String> unknown(Collection<String> sites) {
    return known.keySet().stream().filter(pair -> !pair.equals(ANY))
        .flatMap(pair -> Stream.of(pair.split(":", -1))).distinct()
        .filter(name -> sites.stream().noneMatch(site -> SitePath.isIn(site, name))).toList();
  }

  /** What {@link #parse} reads with {@link Duration#parse}. */
  @Override
  public String toString() {
    return known.entrySet().stream().map(Distances::text).collect(Collectors.joining(","));
  }

  private static String text(Map.Entry<String, Duration> entry) {
    return (entry.getKey().equals(ANY) ? "" : entry.getKey() + "=") + entry.getValue();
  }
}
