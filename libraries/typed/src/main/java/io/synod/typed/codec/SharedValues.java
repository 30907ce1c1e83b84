package io.synod.typed.codec;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the immutable values that a {@link Draft} has more than once. Short strings count by their
 * content, since that hash is quicker.
 *
 * <p>For a small state the answer is exact, so that a simulation gets the same bytes in each run.
 * A large one has only two bits for each hash, so other values with such a hash count too. No
 * shared record is missed. A few other values may be, which costs a restore a little memory.
 */
final class SharedValues {
  private static final int SHORT = 64;
  private static final int MOST_EXACT = 1 << 17;

  private final Codec codec;
  private final Sightings sightings;
  private final Set<Object> revisited = Collections.newSetFromMap(new IdentityHashMap<>());
  private long distinct;

  private interface Sightings {
    /** Returns whether this is the first one of that value. */
    boolean add(Object value);

    boolean areSeveral(Object value);

    /** About how many values have come again; 0 if they are few. */
    default int several() {
      return 0;
    }

    /** How many values it can tell apart. */
    long capacity();
  }

  private SharedValues(Codec codec, Sightings sightings) {
    this.codec = codec;
    this.sightings = sightings;
  }

  static SharedValues in(Draft draft, Codec codec) {
    long values = 0;
    for (Gaps.Cursor gap = draft.gaps().cursor(); gap.next(); ) {
      values += gap.content() instanceof Draft.Content content ? 2L * content.values().count() : 1;
    }
    SharedValues found =
        new SharedValues(codec, values <= MOST_EXACT ? new Exact() : new Hashed(values));
    while (!found.searches(draft)) { // the values have many parts
      found = new SharedValues(codec, new Hashed(4 * found.distinct));
    }
    return found;
  }

  private boolean searches(Draft draft) {
    for (Gaps.Cursor gap = draft.gaps().cursor(); gap.next() && !isCrowded(); ) {
      if (gap.content() instanceof Draft.Content content) {
        content.values().forEachValue((value, any) -> visit(value, 0));
      } else if (gap.codec() != null || gap.content() instanceof Record) {
        visit(gap.content(), 0);
      }
    }
    return !isCrowded();
  }

  private boolean isCrowded() {
    return distinct > sightings.capacity();
  }

  private void visit(Object value, int depth) {
    if (value instanceof Optional<?> optional) {
      visit(optional.orElse(null), depth);
    } else if (value != null && !ValueCodec.isBox(value.getClass()) && !(value instanceof Enum<?>)
        && !isCrowded()) {
      boolean isFirst = sightings.add(value);
      distinct += isFirst ? 1 : 0;
      if (value instanceof Record && depth < Codec.MAX_DEPTH) {
        visitParts(value, isFirst, depth);
      }
    }
  }

  /** A record that seems to be known may only have the hash of another, and contain shared ones. */
  private void visitParts(Object record, boolean isFirst, int depth) {
    RecordSerializer type = codec.serializerOf(record.getClass());
    if (isFirst || sightings instanceof Hashed && type.hasComposedField && revisited.add(record)) {
      for (RecordField field : type.fields()) {
        if (field.codec().isComposed()
            || isFirst && !field.accessor().getReturnType().isPrimitive()) {
          visit(field.stored(record), depth + 1);
        }
      }
    }
  }

  boolean mayBeShared(Object value) {
    return sightings.areSeveral(value);
  }

  /** For the values that may be shared. */
  <V> ByValue<V> newMap() {
    return new ByValue<>(sightings.several());
  }

  /** About how many objects the values have. */
  long objects() {
    return distinct;
  }

  private static boolean isComparedByContent(Object value) {
    return value instanceof String text && text.length() <= SHORT;
  }

  /** Two maps, in which keys are equal if they count as one value. */
  static final class ByValue<V> {
    private final Map<Object, V> byContent;
    private final IdentityHashMap<Object, V> byIdentity;

    ByValue(int expected) {
      byContent = new HashMap<>(expected);
      byIdentity = new IdentityHashMap<>(expected / 2);
    }

    Map<Object, V> mapFor(Object value) {
      return isComparedByContent(value) ? byContent : byIdentity;
    }
  }

  private static final class Exact implements Sightings {
    private final ByValue<Boolean> several = new ByValue<>(0);

    @Override
    public boolean add(Object value) {
      return !several.mapFor(value).merge(value, false, (earlier, again) -> true);
    }

    @Override
    public boolean areSeveral(Object value) {
      return several.mapFor(value).getOrDefault(value, false);
    }

    @Override
    public long capacity() {
      return MOST_EXACT;
    }
  }

  private static final class Hashed implements Sightings {
    private static final int PLACES_PER_VALUE = 8;
    private static final int MOST_PLACES = 1 << 30;
    private static final int PLACES_PER_WORD = Long.SIZE / 2;
    private static final long SECOND_BITS = 0xAAAA_AAAA_AAAA_AAAAL;

    private final int places;
    private final long[] words;

    Hashed(long values) {
      places = Integer.highestOneBit((int) Math.min(MOST_PLACES, 4 * PLACES_PER_VALUE * values));
      words = new long[places / PLACES_PER_WORD];
    }

    @Override
    public boolean add(Object value) {
      int place = placeOf(value);
      long once = 1L << 2 * (place % PLACES_PER_WORD);
      boolean isFirst = (words[place / PLACES_PER_WORD] & once) == 0;
      words[place / PLACES_PER_WORD] |= isFirst ? once : once << 1;
      return isFirst;
    }

    @Override
    public boolean areSeveral(Object value) {
      int place = placeOf(value);
      return ((words[place / PLACES_PER_WORD] >>> 2 * (place % PLACES_PER_WORD)) & 2) != 0;
    }

    @Override
    public int several() {
      return Arrays.stream(words).mapToInt(word -> Long.bitCount(word & SECOND_BITS)).sum();
    }

    private int placeOf(Object value) {
      int hash = isComparedByContent(value) ? value.hashCode() : System.identityHashCode(value);
      return (hash ^ (hash >>> Short.SIZE)) & (places - 1);
    }

    @Override
    public long capacity() {
      return places == MOST_PLACES ? Long.MAX_VALUE : places / PLACES_PER_VALUE;
    }
  }
}
