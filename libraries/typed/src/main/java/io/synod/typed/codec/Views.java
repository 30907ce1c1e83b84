package io.synod.typed.codec;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Finds sets that show another part of the state, although their class does not say so. Restored,
 * they would be copies that no longer follow it. For one snapshot, while the state stands still.
 */
final class Views {
  private final List<Candidate> candidates = new ArrayList<>();

  private record Candidate(Set<?> set, String where) {}

  /** The state has that result of {@link Wrappers#unwrap} in that field. */
  void note(Set<?> set, String where) {
    if (isRange(set) || Wrappers.isWrapper(set) || set instanceof ConcurrentHashMap.KeySetView) {
      candidates.add(new Candidate(set, where));
    }
  }

  /** Throws if there is a view, given all objects of the state that can change, by identity. */
  void requireNone(Set<Object> mutable, AppKryo kryo) {
    IdentityHashMap<Object, Object> keySets = new IdentityHashMap<>();
    candidates.stream()
        .filter(one -> one.set instanceof ConcurrentHashMap.KeySetView<?, ?> keys
            && (mutable.contains(keys.getMap())
                || keySets.computeIfAbsent(keys.getMap(), first -> keys) != keys))
        .findFirst().or(() -> ofEnumSet(mutable, kryo.serial)).ifPresent(view -> {
          throw new IllegalArgumentException("a collection in " + view.where + " is a view of"
              + " another one, which a snapshot cannot restore: copy it, or take the view where"
              + " you need it");
        });
    // Only a write could tell whether the state has the set that a range shows.
    candidates.stream().filter(one -> isRange(one.set)).map(Candidate::where).distinct()
        .forEach(field -> kryo.codecs.warnOnce(field + " has a range of a sorted set. It comes back"
            + " without its bounds, as a copy that no longer follows that set, and then replicas"
            + " can differ: copy it into a TreeSet, or take the range where you need it"));
  }

  /** Only the spliterator tells the result of {@code headSet} and the like from a whole set. */
  static boolean isRange(Set<?> set) {
    if (set instanceof TreeSet<?>) {
      return !set.spliterator().hasCharacteristics(Spliterator.SIZED | Spliterator.SORTED);
    }
    return set instanceof ConcurrentSkipListSet<?>
        && !set.spliterator().hasCharacteristics(Spliterator.CONCURRENT);
  }

  private Optional<Candidate> ofEnumSet(Set<Object> mutable, SerialForm serial) {
    List<Candidate> wrappers =
        candidates.stream().filter(one -> Wrappers.isWrapper(one.set)).toList();
    return wrappers.isEmpty() ? Optional.empty() : serial
        .anyBehind(wrappers.stream().map(Candidate::set).toList(),
            mutable.stream().filter(EnumSet.class::isInstance).toList())
        .flatMap(shown -> wrappers.stream()
            .filter(one -> serial.anyBehind(List.of(one.set), List.of(shown)).isPresent())
            .findFirst());
  }
}
