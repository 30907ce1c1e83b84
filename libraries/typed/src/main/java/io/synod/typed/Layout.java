package io.synod.typed;

import io.synod.typed.codec.TypeLayout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How a release of an application stores its data: the numbers of its records and enums, their
 * fields and constants, and the version that added each. The cluster keeps its layout in the
 * replicated state, and a node whose layout does not fit refuses to run. A test can find this
 * earlier, with the text that {@link #toString} returned in the last release:
 *
 * <pre>{@code
 * Layout.of(Bank.TYPES).requireFits(Layout.parse(Files.readString(Path.of("bank-1.layout"))));
 * }</pre>
 *
 * <p>A layout does not describe code, such as {@code apply} or the checks in a constructor.
 * Immutable; any thread may call.
 */
public final class Layout {
  private final int version;
  private final SortedMap<Integer, TypeLayout> types;

  Layout(int version, SortedMap<Integer, TypeLayout> types) {
    this.version = version;
    this.types = Collections.unmodifiableSortedMap(types);
  }

  /**
   * The layout of these types.
   *
   * @throws IllegalArgumentException if a type has no number, or a field has an unknown type
   */
  public static Layout of(Types<?> types) {
    return types.layout();
  }

  /** All that the bytes of the active version can have, also {@link Extension}s. */
  static Layout forClients(Types<?> types, int active) {
    SortedMap<Integer, TypeLayout> all = new TreeMap<>();
    of(types).types.values().stream().filter(type -> type.since() <= active).forEach(type ->
        all.put(type.number(), types.use(codec -> type.asSent(codec, active))));
    return new Layout(active, all);
  }

  /**
   * Reads the text that {@link #toString} returned, in this or an earlier release of Synod.
   *
   * @throws IllegalArgumentException if it is another text; names the line
   */
  public static Layout parse(String text) {
    return LayoutText.read(text);
  }

  /**
   * The reasons why a release with this layout cannot follow one with the {@code earlier} layout;
   * empty if it can. Each is a sentence that names the record and the field.
   */
  public List<String> conflicts(Layout earlier) {
    List<String> all = new ArrayList<>();
    if (version < earlier.version) {
      all.add("version " + version + " cannot follow version " + earlier.version);
    }
    all.addAll(conflicts(earlier, Math.min(version, earlier.version), StoredTypes.WITH_EVENTS));
    return List.copyOf(all);
  }

  /** The differences in what the versions up to {@code upTo} contain. */
  List<String> conflicts(Layout earlier, int upTo) {
    return conflicts(earlier, upTo, StoredTypes.IN_ANY_LOG);
  }

  List<String> conflicts(Layout earlier, int upTo, StoredTypes scope) {
    return equals(earlier) ? List.of() : new LayoutComparison(earlier, this, upTo).conflicts(scope);
  }

  /**
   * For tests: returns only if there are no {@link #conflicts}.
   *
   * @throws AssertionError with all conflicts, one in each line
   */
  public void requireFits(Layout earlier) {
    List<String> conflicts = conflicts(earlier);
    if (!conflicts.isEmpty()) {
      throw new AssertionError("the schema does not fit that of version " + earlier.version + ":\n"
          + String.join("\n", conflicts));
    }
  }

  int version() {
    return version;
  }

  SortedMap<Integer, TypeLayout> types() {
    return types;
  }

  @Override
  public boolean equals(Object other) {
    return this == other
        || other instanceof Layout that && version == that.version && types.equals(that.types);
  }

  @Override
  public int hashCode() {
    return 31 * version + types.hashCode();
  }

  /** The layout as text, with a line for each record, enum, field and constant. */
  @Override
  public String toString() {
    return LayoutText.write(this);
  }
}
