package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.io.Output;
import io.synod.api.format.Feature;
import io.synod.api.heap.HeapClaim;
import io.synod.typed.Table;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The bytes of one object, and the highest version of the application that it needs. This class
 * writes only the content, in version 1 of the encoding.
 */
class Encoder extends Output {
  /** In the place of a number of fields or elements: each of them may be null. */
  static final int WITH_NULLS = -1;
  /** In the place of a number of elements, and before {@link #WITH_NULLS}: a comparator follows. */
  static final int WITH_COMPARATOR = -2;

  /** In the place of {@link #WITH_COMPARATOR}, in a snapshot: the size of a hash table follows. */
  static final int WITH_BUCKETS = -3;
  /** In the place of a map's tag, in a snapshot: the stored entries of a table follow. */
  static final int WITH_STORED = -4;

  private static final int FIRST_BYTES = 256;
  private static final int KEPT_BYTES = 16 << 10;

  final AppKryo kryo;
  private int fieldsUpTo = Integer.MAX_VALUE;
  private int version = 1;
  private AllowedValues allowed;
  private AllowedValues used = AllowedValues.BASIC;
  /**
   * Whether to look for a null before a collection is written. Otherwise the encoder takes its
   * bytes back when it meets one, which a snapshot cannot do.
   */
  private boolean expectsNull;
  /** Null unless the encoder must leave heap to the node. */
  HeapClaim heap;
  /** The field that is being written, also after an exception. Null if no message names it. */
  String where;
  /** Whether a refusal may name a class. That of a result must not: replicas compare its text. */
  boolean namesClasses;
  /** Whether the results of {@code Set.of} and {@code Map.of} get the {@link FixedOrder}. */
  boolean sortsRandomOrders;
  /** Null, or gets each collection and map before it is written. */
  Consumer<Object> observer;

  Encoder(AppKryo kryo) {
    this(kryo, AllowedValues.FULL);
  }

  Encoder(AppKryo kryo, AllowedValues allowed) {
    super(FIRST_BYTES, -1);
    this.kryo = kryo;
    this.allowed = allowed;
    this.expectsNull = allowed == AllowedValues.FULL;
  }

  /** Begins again, and leaves out the fields that later versions than {@code active} have added. */
  final Encoder restart(int active, AllowedValues values) {
    reset();
    if (allowed != values || used != AllowedValues.BASIC) { // with G1, each store costs a fence
      allowed = values;
      used = AllowedValues.BASIC;
    }
    expectsNull = false;
    version = 1;
    return upTo(active);
  }

  /** Leaves out the fields that later versions than {@code active} have added. */
  final Encoder upTo(int active) {
    fieldsUpTo = active;
    return this;
  }

  /** The bytes. A large buffer is not kept for the next object. */
  final byte[] take() {
    byte[] bytes = toBytes();
    if (buffer.length > KEPT_BYTES) {
      setBuffer(new byte[FIRST_BYTES], -1);
    }
    return bytes;
  }

  /** Final, because each write calls it. */
  @Override
  protected final boolean require(int required) {
    if (capacity - position >= required) {
      return false;
    }
    claim(2L * Math.max(capacity, required));
    return super.require(required);
  }

  /** So many bytes are about to be allocated. A negative number gives them back. */
  final void claim(long bytes) {
    if (heap != null) {
      heap.add(bytes);
    }
  }

  /** Writes an object of a registered type with its number. */
  final void object(Object value) {
    kryo.writeClassAndObject(this, value);
  }

  /** Writes an object that may be {@link Undeclared}, with its number. */
  void anyObject(Object value) {
    Optional<Undeclared> undeclared =
        kryo.getClassResolver().getRegistration(value.getClass()) == null
            ? Undeclared.of(value) : Optional.empty();
    undeclared.ifPresent(one -> needs(Undeclared.neededFor(one.position()),
        () -> value.getClass().getName() + " has no number: declare the type of its field"));
    object(undeclared.isPresent() ? undeclared.get() : value);
  }

  /** Throws an {@link IllegalArgumentException} with that text unless such values are allowed. */
  final void needs(AllowedValues needed, Supplier<String> otherwise) {
    if (!allowed.includes(needed)) {
      throw new IllegalArgumentException(otherwise.get() + (allowed == AllowedValues.BASIC
          ? ". " + Feature.ORDINARY_VALUES.refusal("As it is, it") : ""));
    }
    used = used.includes(needed) ? used : needed;
  }

  final AllowedValues allowed() {
    return allowed;
  }

  final AllowedValues used() {
    return used;
  }

  final void block(byte[] bytes) {
    writeVarInt(bytes.length, true);
    writeBytes(bytes);
  }

  void text(String text) {
    block(text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Writes a text, and keeps half of a surrogate pair, which UTF-8 lacks. Returns whether there is
   * one.
   */
  final boolean wholeText(String text) {
    boolean broken = hasHalfAPair(text);
    writeBoolean(broken);
    if (broken) {
      writeVarInt(text.length(), true);
      text.chars().forEach(one -> writeChar((char) one));
    } else {
      block(text.getBytes(StandardCharsets.UTF_8));
    }
    return broken;
  }

  private static boolean hasHalfAPair(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))) {
        return text.codePoints().anyMatch(one -> Character.getType(one) == Character.SURROGATE);
      }
    }
    return false;
  }

  void shareable(Object value, ValueCodec codec) {
    codec.writer().accept(this, value);
  }

  void array(byte[] bytes) {
    block(bytes);
  }

  /** {@code fields} writes the content of the record. */
  void record(Object record, Runnable fields) {
    fields.run();
  }

  /** The value of a field. */
  Object valueOf(RecordField field, Object record) {
    return field.answer(record);
  }

  void field(RecordField field, Object value) {
    uses(field.since());
    String outer = where;
    where = outer == null ? null : field.name();
    field.codec().write(this, value);
    where = outer;
  }

  /** Whether a field at the end of a record is left out if it has this value. */
  boolean omits(RecordField field, Object value) {
    return field.since() > fieldsUpTo || isEmpty(field, value);
  }

  /** Whether {@code value} is the one that the field gets from older bytes, which lack it. */
  final boolean isEmpty(RecordField field, Object value) {
    if (value instanceof Collection<?> collection) {
      return collection.isEmpty();
    } else if (value instanceof Map<?, ?> map) {
      return map.isEmpty();
    } else if (value instanceof Table<?, ?> table) {
      return kryo.tables.inHeap().apply(table).isEmpty();
    }
    return value instanceof byte[] bytes
        ? bytes.length == 0 : field.codec().empty().get().equals(value);
  }

  void collection(Collection<?> elements, Container declared, ValueCodec element) {
    begin(elements, declared);
    elements(sorts(elements) ? new FixedOrder(kryo, fieldsUpTo).of(elements, element) : elements,
        element);
  }

  private void begin(Object container, Container declared) {
    if (observer != null) {
      observer.accept(container);
    }
    order(comparatorOf(container, declared));
  }

  /** Whether that collection or map is written in the {@link FixedOrder}. */
  boolean sorts(Object container) {
    return sortsRandomOrders && kryo.wrappers.hasRandomOrder(container);
  }

  /** What to write for a collection or map in such a field. Null for the natural order. */
  Comparator<?> comparatorOf(Object container, Container declared) {
    return container instanceof SortedSet<?> set ? set.comparator()
        : container instanceof SortedMap<?, ?> map ? map.comparator() : null;
  }

  void elements(Collection<?> elements, ValueCodec element) {
    each(elements, Objects::isNull, nulls -> {
      ValueCodec codec = nulls ? element.orNull() : element;
      return one -> codec.write(this, one);
    });
  }

  void map(Map<?, ?> map, Container declared, ValueCodec key, ValueCodec value) {
    begin(map, declared);
    entries(sorts(map) ? new FixedOrder(kryo, fieldsUpTo).of(map, key) : map, key, value);
  }

  void entries(Map<?, ?> map, ValueCodec key, ValueCodec value) {
    each(map.entrySet(), entry -> entry.getKey() == null || entry.getValue() == null, nulls -> {
      ValueCodec keys = nulls ? key.orNull() : key;
      ValueCodec values = nulls ? value.orNull() : value;
      return entry -> {
        keys.write(this, entry.getKey());
        values.write(this, entry.getValue());
      };
    });
  }

  /** {@code writer} is told whether the mark for nulls precedes. */
  private <T> void each(
      Collection<T> all, Predicate<T> hasNull, Function<Boolean, Consumer<T>> writer) {
    if (expectsNull || !writesWithoutNull(all, hasNull, writer.apply(false))) {
      each(all, writer.apply(marksNulls(all, hasNull)));
    }
  }

  /** Writes the number of the elements or entries, and then each. */
  <T> void each(Collection<T> all, Consumer<T> writer) {
    writeVarInt(all.size(), true);
    all.forEach(writer);
  }

  private <T> boolean writesWithoutNull(
      Collection<T> all, Predicate<T> hasNull, Consumer<T> writer) {
    int start = position;
    writeVarInt(all.size(), true);
    for (T one : all) {
      if (hasNull.test(one)) {
        position = start;
        expectsNull = true;
        return false;
      }
      writer.accept(one);
    }
    return true;
  }

  /** Looks for a null without {@code contains}, which throws in a collection that takes no null. */
  private <T> boolean marksNulls(Collection<T> all, Predicate<T> hasNull) {
    for (T one : all) {
      if (hasNull.test(one)) {
        needs(AllowedValues.FULL, () -> refusal("contains null").getMessage());
        writeVarInt(WITH_NULLS, true);
        return true;
      }
    }
    return false;
  }

  void table(Table<?, ?> table, ValueCodec key, ValueCodec value) {
    if (kryo.tables.isOnDisk().test(table)) {
      throw new IllegalArgumentException(table + " is on disk: return a scan of it instead");
    }
    map(kryo.tables.inHeap().apply(table), Container.MAP, key, value);
  }

  /** Null stands for the natural order. */
  void order(Comparator<?> comparator) {
    if (comparator == null) {
      return;
    } else if (!Comparators.canWrite(comparator) && allowed != AllowedValues.REQUEST) {
      throw refusal(namesClasses ? Comparators.whyNot(comparator) : "has a comparator that cannot"
          + " be stored, such as a lambda: " + Comparators.REMEDY);
    }
    needs(AllowedValues.FULL,
        () -> refusal("has a comparator: use the natural order of its elements").getMessage());
    writeVarInt(WITH_COMPARATOR, true);
    Comparators.write(this, comparator);
  }

  /** Says what is wrong with the collection that is being written. */
  final IllegalArgumentException refusal(String what) {
    return new IllegalArgumentException(
        "a collection " + (where == null ? "" : "in " + where + " ") + what);
  }

  final void uses(int since) {
    version = Math.max(version, since);
  }

  final int version() {
    return version;
  }
}
