package io.synod.typed;

import io.synod.typed.codec.TypeLayout;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Which types of a layout may neither come nor go within a version. A layout does not say which
 * records are events, so each one may be, unless only queries use it.
 */
enum StoredTypes {
  /** All except queries and what only they use. */
  WITH_EVENTS,
  /**
   * The rule for all logs and snapshots. It accepts whatever an earlier Synod has accepted, and so
   * counts events only if a command can return any record.
   */
  IN_ANY_LOG,
  /** The rule of release a43e2825, which then counts the queries too. */
  FOR_EARLIER_SYNOD;

  /** The numbers of these types, in the versions up to that one. */
  Set<Integer> of(Layout layout, int upTo) {
    Function<TypeLayout, List<String>> fields = type -> type.fields(upTo);
    Function<TypeLayout, List<String>> all = type -> type.uses(upTo);
    Set<Integer> read = reached(layout, upTo, TypeLayout::changesOrIsState, fields);
    Set<Integer> written = reached(layout, upTo, TypeLayout::changesOrIsState, all);
    boolean writesAny = holdsAny(layout, written, all);
    // A client can put even a query into such a field, and all replicas must decode it alike.
    if (holdsAny(layout, read, fields) || writesAny && this == FOR_EARLIER_SYNOD) {
      return layout.types().keySet();
    } else if (!writesAny && this != WITH_EVENTS) {
      return written;
    }
    Set<Integer> ofQueries = reached(layout, upTo, TypeLayout::isQuery, all);
    return reached(
        layout, upTo, type -> type.changesOrIsState() || !ofQueries.contains(type.number()), all);
  }

  private static boolean holdsAny(
      Layout layout, Set<Integer> numbers, Function<TypeLayout, List<String>> uses) {
    return numbers.stream().map(layout.types()::get).flatMap(type -> uses.apply(type).stream())
        .anyMatch(used -> used.contains("Object"));
  }

  private static Set<Integer> reached(Layout layout, int upTo, Predicate<TypeLayout> roots,
      Function<TypeLayout, List<String>> uses) {
    Map<Integer, TypeLayout> types = layout.types();
    Set<Integer> found = new TreeSet<>();
    Deque<TypeLayout> open = new ArrayDeque<>(types.values().stream().filter(roots).toList());
    while (!open.isEmpty()) {
      TypeLayout type = open.pop();
      if (type.since() <= upTo && found.add(type.number())) {
        uses.apply(type).stream().flatMap(used -> TypeLayout.numbersIn(used).stream())
            .filter(types::containsKey).forEach(number -> open.push(types.get(number)));
      }
    }
    return found;
  }
}
