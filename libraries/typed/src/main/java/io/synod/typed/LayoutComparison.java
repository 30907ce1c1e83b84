package io.synod.typed;

import io.synod.typed.codec.TypeLayout;
import io.synod.typed.codec.TypeLayout.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/**
 * Compares what two layouts say about the versions up to one. They must say the same, because both
 * releases must read the same bytes alike, and refuse the same bytes. Only a record or an enum may
 * have another name, and one that is never stored may be new or missing.
 */
final class LayoutComparison {
  private static final String TABLE = "Table<";

  private final Layout earlier;
  private final Layout later;
  private final int version;
  private final List<String> conflicts = new ArrayList<>();

  LayoutComparison(Layout earlier, Layout later, int version) {
    this.earlier = earlier;
    this.later = later;
    this.version = version;
  }

  List<String> conflicts(StoredTypes scope) {
    TreeSet<Integer> numbers = new TreeSet<>(earlier.types().keySet());
    numbers.addAll(later.types().keySet());
    Set<Integer> storedEarlier = scope.of(earlier, version);
    Set<Integer> storedLater = scope.of(later, version);
    for (int number : numbers) {
      Optional<TypeLayout> was = type(earlier, number);
      Optional<TypeLayout> is = type(later, number);
      if (was.isPresent() && is.isPresent()) {
        compare(was.get(), is.get());
      } else {
        was.filter(type -> storedEarlier.contains(number))
            .ifPresent(type -> missing(described(type), type.since()));
        is.filter(type -> storedLater.contains(number)).ifPresent(type -> added(described(type)));
      }
    }
    return conflicts;
  }

  private Optional<TypeLayout> type(Layout layout, int number) {
    return Optional.ofNullable(layout.types().get(number)).filter(type -> type.since() <= version);
  }

  private static String described(TypeLayout type) {
    return type.name() + " (number " + type.number() + ")";
  }

  private void compare(TypeLayout was, TypeLayout is) {
    if (!was.kind().equals(is.kind()) || hasMoved(was, is)) {
      conflicts.add("number " + is.number() + " was the " + was.kind() + " " + was.name()
          + " and is now the " + is.kind() + " " + is.name() + ": a number never changes");
      return;
    }
    compareSince(described(is), was.since(), is.since());
    compareTypes("the result of " + is.name(), was.result(), is.result());
    for (int i = 0; i < Math.max(was.parts().size(), is.parts().size()); i++) {
      compare(was, is, i);
    }
  }

  /** Tells a record that has another number now from one that has another name. */
  private boolean hasMoved(TypeLayout was, TypeLayout is) {
    return !was.name().equals(is.name()) && later.types().values().stream()
        .filter(other -> other.name().equals(was.name()) && other.since() <= version)
        .anyMatch(other -> type(earlier, other.number())
            .filter(before -> before.name().equals(was.name())).isEmpty());
  }

  private void compare(TypeLayout was, TypeLayout is, int position) {
    Part before = was.part(position, version).orElse(null);
    Part now = is.part(position, version).orElse(null);
    Function<Part, String> name = part -> is.name() + "." + part.name();
    if (before != null && now != null && before.name().equals(now.name())) {
      compareSince(name.apply(now), before.since(), now.since());
      compareTypes(name.apply(now), before.type(), now.type());
      return;
    }
    boolean isNew = now != null && was.part(was.position(now.name()), version).isEmpty();
    int moved = before == null ? -1 : is.position(before.name());
    if (before != null && moved < 0 && isNew) {
      conflicts.add(name.apply(now) + " stands where " + name.apply(before) + " stood: if it means"
          + " the same, mark it with @Renamed(from = \"" + before.name() + "\")");
      return;
    }
    if (isNew) {
      added(name.apply(now));
    }
    if (before != null && (moved < 0 || moved == position)) {
      missing(name.apply(before), before.since());
    } else if (before != null) {
      conflicts.add(name.apply(before) + " has moved from position " + (position + 1) + " to "
          + (moved + 1) + ": keep the order, and put what is new last");
    }
  }

  private void missing(String what, int since) {
    conflicts.add(what + " belongs to version " + since + " and is missing there: keep it");
  }

  private void added(String what) {
    conflicts.add(what + " is not in version " + version + ": mark it with @Since(" + (version + 1)
        + "), and raise the version");
  }

  private void compareSince(String what, int was, int is) {
    if (was != is) {
      conflicts.add(what + " was added in version " + was + ", not in " + is + ": keep its @Since");
    }
  }

  private void compareTypes(String what, String was, String is) {
    Function<TypeLayout, String> number = type -> Integer.toString(type.number());
    // A map may become a table. While the replicas change, each meets the other's layout.
    UnaryOperator<String> asTable = type -> was.startsWith(TABLE) || is.startsWith(TABLE)
        ? type.replaceFirst("^(Sorted)?Map<", TABLE) : type;
    if (!named(earlier, asTable.apply(was), number)
        .equals(named(later, asTable.apply(is), number))) {
      conflicts.add(what + " had the type " + named(earlier, was, LayoutComparison::described)
          + " and now has " + named(later, is, LayoutComparison::described) + ": keep the type");
    }
  }

  /** Names the records and enums in a type, without those of later versions. */
  private String named(Layout layout, String type, Function<TypeLayout, String> name) {
    return TypeLayout.NUMBERS.matcher(type).replaceAll(numbers -> Matcher.quoteReplacement(
        TypeLayout.numbersIn(numbers.group()).stream()
            .flatMap(number -> type(layout, number).stream())
            .map(name).collect(Collectors.joining(" or "))));
  }
}
