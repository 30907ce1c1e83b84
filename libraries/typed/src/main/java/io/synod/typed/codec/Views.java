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
import java.util.stream.Stream;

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

  /** The field of a view, given all objects of the state that can change, by their identity. */
  Optional<String> find(Set<Object> mutable, Wrappers serial) {
    if (candidates.isEmpty()) {
      return Optional.empty();
    }
    IdentityHashMap<Object, Object> keySets = new IdentityHashMap<>();
    return candidates.stream()
        .filter(one -> one.set instanceof ConcurrentHashMap.KeySetView<?, ?> keys
            && (mutable.contains(keys.getMap())
                || keySets.computeIfAbsent(keys.getMap(), first -> keys) != keys))
        .findFirst().or(() -> ofEnumSet(mutable, serial)).map(Candidate::where);
  }

  /** The fields of ranges. Only a write could tell whether the state has the set that one shows. */
  Stream<String> ranges() {
    return candidates.stream().filter(one -> isRange(one.set)).map(Candidate::where).distinct();
  }

  /** Only the spliterator tells the result of {@code headSet} and the like from a whole set. */
  private static boolean isRange(Set<?> set) {
    if (set instanceof TreeSet<?>) {
      return !set.spliterator().hasCharacteristics(Spliterator.SIZED | Spliterator.SORTED);
    }
    return set instanceof ConcurrentSkipListSet<?>
        && !set.spliterator().hasCharacteristics(Spliterator.CONCURRENT);
  }

  private Optional<Candidate> ofEnumSet(Set<Object> mutable, Wrappers serial) {
    List<Candidate> wrappers =
        candidates.stream().filter(one -> Wrappers.isWrapper(one.set)).toList();
    return serial.anyBehind(wrappers.stream().map(Candidate::set).toList(),
            mutable.stream().filter(EnumSet.class::isInstance).toList())
        .flatMap(shown -> wrappers.stream()
            .filter(one -> serial.anyBehind(List.of(one.set), List.of(shown)).isPresent())
            .findFirst());
  }
}
