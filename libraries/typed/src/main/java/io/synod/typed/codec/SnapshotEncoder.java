package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.KryoException;
import io.synod.typed.Table;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedSet;

/**
 * Writes versions 2 and 3 of the encoding, which keep what commands notice besides the content: the
 * kind of each collection, and which parts of the state are one object.
 *
 * <p>A tag precedes each record, array, collection and map. These objects are numbered as they end.
 * An object that can change, or that contains one, is written once, and later as its number.
 */
class SnapshotEncoder extends Encoder {
  static final int REFERENCE = 0;
  /** A record or an array. */
  static final int PLAIN = 1;
  /** Plus the position of a {@link Container}. */
  static final int CONTAINER = 2;

  /** The active version of the application. */
  final int active;
  final Views views = new Views();
  /** Null until it is needed. */
  private HashTables hashTables;
  private final Set<Change> changes = new LinkedHashSet<>();
  final IdentityHashMap<Object, Written> written = new IdentityHashMap<>();
  /** Most records have no part that can change, and the identity hash of each would be slow. */
  private final Set<Class<?>> writtenClasses = new HashSet<>();
  /** How many objects have ended, and how many fields they had. */
  int objects;
  long fields;
  private long mutables;
  /** Format 4 writes every object only once, also if nothing in it can change. */
  boolean isExact;
  List<JdkAssumption> broken = List.of();
  private Orders orders = Orders.AS_ITERATED;
  /** The first thing that version 1 of the encoding would lose. */
  Optional<String> beyondContent = Optional.empty();

  /** What becomes of the order of a hash table, and of that of {@code Set.of}. */
  enum Orders {
    /** Every release reads this. */
    AS_ITERATED,
    /** For a copy that must behave like the state: see {@link HashTables}, {@link Unordered}. */
    KEPT,
    /** For an import: see {@link Container#isCopiedAtFirst}. */
    IMPORTED,
    /** For a copy that is compared: only {@link Unordered}. */
    MARKED
  }

  record Written(int number, boolean canChange, String where) {}

  private record Change(String where, String what) {}

  SnapshotEncoder(AppKryo kryo, int active, AllowedValues allowed) {
    super(kryo, allowed);
    this.active = active;
    where = "the state";
  }

  /** Has no effect unless all values are allowed. */
  final SnapshotEncoder with(Orders wanted) {
    orders = allowed() == AllowedValues.FULL ? wanted : Orders.AS_ITERATED;
    return this;
  }

  final boolean isImport() {
    return orders == Orders.IMPORTED;
  }

  /** Writes a whole state. */
  final void state(ReplicatedState state) {
    namesClasses = true;
    try {
      object(state);
    } catch (KryoException e) {
      throw tooDeep(e);
    }
    SnapshotWriter.requireActive(version(), active);
  }

  /** Writes the tag and the number of an earlier object. */
  void reference(int number, boolean canChange) {
    writeByte(REFERENCE);
    writeVarInt(number, true);
  }

  /** The depth is all that Kryo checks. */
  final IllegalArgumentException tooDeep(KryoException cause) {
    return new IllegalArgumentException(where + " is nested too deeply, or contains itself: refer"
        + " to other records by a key", cause);
  }

  /** What a restore makes differently, each as a warning. */
  final List<String> changes() {
    return changes.isEmpty() ? List.of()
        : changes.stream().map(one -> one.where + " " + one.what).toList();
  }

  final void changed(String what) {
    changes.add(new Change(where, what));
  }

  final void tagged(Object value, int tag, boolean mutable, Runnable content) {
    Written before = writtenClasses.contains(value.getClass()) ? written.get(value) : null;
    if (before != null) {
      if (beyondContent.isEmpty()) {
        beyondContent = Optional.of(
            where + " shares a " + value.getClass().getSimpleName() + " with " + before.where());
      }
      reference(before.number(), before.canChange());
      mutables += before.canChange() ? 1 : 0;
      return;
    }
    long mutablesBefore = mutables;
    claim(Draft.OBJECT_BYTES);
    writeByte(tag);
    content.run();
    mutables += mutable ? 1 : 0;
    if (isExact || mutables > mutablesBefore) {
      written.put(value, new Written(objects, mutables > mutablesBefore, where));
      writtenClasses.add(value.getClass());
    }
    objects++;
  }

  @Override
  void text(String text) {
    if (wholeText(text) && beyondContent.isEmpty()) {
      beyondContent = Optional.of(where + " has a string with half of a surrogate pair");
    }
  }

  @Override
  void array(byte[] bytes) {
    tagged(bytes, PLAIN, bytes.length > 0, () -> block(bytes));
  }

  @Override
  void record(Object record, Runnable fields) {
    tagged(record, PLAIN, false, fields);
  }

  @Override
  Object valueOf(RecordField field, Object record) {
    fields++;
    return allowed() == AllowedValues.FULL ? field.stored(record) : field.held(record);
  }

  /** Even an empty collection has a kind, and can be shared. */
  @Override
  boolean omits(RecordField field, Object value) {
    return field.since() > active && isEmpty(field, value);
  }

  @Override
  void collection(Collection<?> elements, Container declared, ValueCodec element) {
    Collection<?> real = (Collection<?>) kryo.wrappers.unwrap(supported(elements));
    long mutablesBefore = mutables;
    container(real, declared, () -> super.collection(real, declared, element));
    if (real instanceof Set<?> set) {
      requireFound(set, element, mutablesBefore);
      views.note(set, where);
    }
  }

  @Override
  Comparator<?> comparatorOf(Object container, Container declared) {
    return container instanceof PriorityQueue<?> queue
        ? queue.comparator() : super.comparatorOf(container, declared);
  }

  @Override
  void map(Map<?, ?> map, Container declared, ValueCodec key, ValueCodec value) {
    Map<?, ?> real = (Map<?, ?>) kryo.wrappers.unwrap(supported(map));
    long mutablesBefore = mutables;
    container(real, declared, () -> super.map(real, declared, key, value));
    requireFound(real.keySet(), key, mutablesBefore);
  }

  /** The snapshot of a state on disk has the entries of its tables in files. */
  @Override
  void table(Table<?, ?> table, ValueCodec key, ValueCodec value) {
    map(kryo.tables.inHeap().apply(table), Container.MAP, key, value);
  }

  /** A set no longer finds an element that has changed, but the restored set would. */
  private void requireFound(Set<?> keys, ValueCodec key, long mutablesBefore) {
    boolean hasMutableContent = mutables > mutablesBefore + 1;
    boolean isOrderedByState = (orders == Orders.KEPT || isImport())
        && keys instanceof SortedSet<?> set && set.comparator() != null;
    if (hasMutableContent && (key.isComposed() || isOrderedByState)
        && !keys.stream().allMatch(keys::contains)) {
      throw refusal("has an element or key that was changed after it was added: remove it before"
          + " the change, and add it again");
    }
  }

  /** Returns that collection or map, unless this JDK would give it wrong bytes. */
  final Object supported(Object value) {
    for (int i = 0; i < broken.size(); i++) {
      if (broken.get(i).concerns(value)) {
        throw refusal("is a " + value.getClass().getName() + ". " + broken.get(i).failure());
      }
    }
    return value;
  }

  private void container(Object value, Container declared, Runnable content) {
    Container own = Container.of(supported(value), kryo.codecs.accessOrders).orElseThrow(
        () -> refusal("has the class " + value.getClass().getName() + ", which a snapshot cannot"
            + " restore: copy it into an ArrayList, ArrayDeque, LinkedHashSet, TreeSet,"
            + " LinkedHashMap or TreeMap"));
    Container row = stored(own, value, declared);
    if (own == Container.OF_LIBRARY) {
      ReadOnly.loss(value, value.getClass()).ifPresent(this::changed);
    }
    boolean mutable = own.access() == Container.Access.MODIFIABLE;
    // All empty results of List.of are one object, but each must become a list of its own.
    boolean unshared = !mutable && isImport();
    tagged(unshared ? new Object() : value, CONTAINER + row.ordinal(), mutable, () -> {
      parameters(row, value);
      content.run();
    });
  }

  /**
   * The row to write for a value of the row {@code own}. A read-only value becomes a modifiable
   * one.
   */
  Container stored(Container own, Object value, Container declared) {
    if (own.access() == Container.Access.MODIFIABLE) {
      if (own == Container.ENUM_SET || own == Container.ENUM_MAP) {
        changed("has an EnumSet or EnumMap. It comes back as a TreeSet or TreeMap from a table, and"
            + " from a snapshot until the upgrade is finalized: use one of these");
      }
      if (!own.behavesLike(declared) && beyondContent.isEmpty()) {
        beyondContent = Optional.of(
            where + " has a " + own.behaviour() + " in the place of a " + declared.behaviour());
      }
      return own.nearest();
    } else if (own == Container.OF_LIBRARY && value.getClass().getName().endsWith("Builder")) {
      // At a lower level, tables must store these of Kotlin as other releases do.
      needs(AllowedValues.FULL, () -> where + " has a " + value.getClass().getName());
    }
    if (orders != Orders.KEPT && orders != Orders.MARKED || !kryo.wrappers.hasRandomOrder(value)) {
      return Container.ofReadOnly(value, declared);
    } else if (value instanceof Map<?, ?> map) {
      return map.size() > 1 ? Container.UNORDERED_MAP : Container.MAP;
    }
    return ((Collection<?>) value).size() > 1 ? Container.UNORDERED_SET : Container.SET;
  }

  /** Writes what that row needs to know before the content. */
  void parameters(Container row, Object value) {
    if (orders == Orders.KEPT && row.isHashTable()) {
      hashTables = hashTables == null ? new HashTables(kryo.serial) : hashTables;
      hashTables.unusualBits(value, where, this::changed).ifPresent(bits -> {
        writeVarInt(WITH_BUCKETS, true);
        writeByte(isExact ? bits : HashTables.allocated(bits));
      });
    }
  }
}
