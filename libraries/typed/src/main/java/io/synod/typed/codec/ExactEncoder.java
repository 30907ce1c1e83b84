package io.synod.typed.codec;

import io.synod.typed.Table;
import java.util.BitSet;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Makes a {@link Draft} of format 4, in which each collection has its own row of {@link Container}.
 * It only notes the immutable values, for a {@link ValueEncoder}. All other objects are numbered,
 * and written once.
 */
final class ExactEncoder extends DraftEncoder {
  /** As {@link #REFERENCE}, for an object in which nothing can change. */
  static final int SAME = 127;
  /** An immutable value, which has no number. */
  static final int VALUE = 126;
  /** One that may appear again. These are counted as they end. */
  static final int KEPT_VALUE = 125;
  /** The count of such a value follows. */
  static final int EARLIER_VALUE = 124;
  /** Only in an outline: a gap. */
  static final int LATER = 123;

  static final int OBJECT_BYTES = 24;
  private static final int NODE_BYTES = 40;
  private static final int PLACE_BYTES = 6;
  private static final int BOX_BYTES = 16;

  private final BitSet shared = new BitSet();
  private final IdentityHashMap<Object, byte[]> encoded = new IdentityHashMap<>();
  private long heapBytes;

  ExactEncoder(AppKryo kryo, int active) {
    super(kryo, active, AllowedValues.FULL);
    isExact = true;
  }

  @Override
  Draft draft() {
    return draft(heapBytes + (long) objects * OBJECT_BYTES, Optional.of(shared.stream().toArray()));
  }

  private void later(Object value, ValueCodec codec) {
    gap(value, codec);
    writeByte(LATER);
  }

  @Override
  void shareable(Object value, ValueCodec codec) {
    later(kryo.immutables.isImmutable(value) ? value : encoded.computeIfAbsent(value, any -> {
      Encoder now = new Encoder(kryo);
      codec.writer().accept(now, value);
      uses(now.version());
      return now.toBytes();
    }), codec);
  }

  @Override
  void record(Object record, Runnable fields) {
    if (kryo.immutables.isImmutable(record)) {
      later(record, null);
    } else {
      super.record(record, fields);
    }
  }

  @Override
  void array(byte[] bytes) {
    tagged(bytes, PLAIN, bytes.length > 0, () -> later(bytes.clone(), null));
  }

  @Override
  void table(Table<?, ?> table, ValueCodec key, ValueCodec value) {
    Optional<StoredEntries> stored =
        isImport() ? Optional.empty() : kryo.tables.stored().apply(table, active);
    stored.ifPresentOrElse(entries -> {
      heapBytes += (long) entries.size() * StoredEntries.ENTRY_BYTES;
      writeVarInt(WITH_STORED, true);
      gap(entries, null);
      writeVarInt(0, true);
    }, () -> super.table(table, key, value));
  }

  @Override
  void reference(int number, boolean canChange) {
    shared.set(number);
    writeByte(canChange ? REFERENCE : SAME);
    writeVarInt(number, true);
  }

  @Override
  void collection(Collection<?> elements, Container declared, ValueCodec element) {
    if (!wrapped(elements, inner -> collection((Collection<?>) inner, declared, element))) {
      super.collection(elements, declared, element);
    }
  }

  @Override
  void map(Map<?, ?> map, Container declared, ValueCodec key, ValueCodec value) {
    if (!wrapped(map, inner -> map((Map<?, ?>) inner, declared, key, value))) {
      super.map(map, declared, key, value);
    }
  }

  /** Writes the value if it is a wrapper. */
  private boolean wrapped(Object value, Consumer<Object> content) {
    if (!Wrappers.isWrapper(supported(value))) {
      return false;
    }
    Wrappers.Opened opened = kryo.wrappers.open(value);
    if (opened.isCopy() && value instanceof Set<?> set) {
      views.note(set, where);
    }
    opened.loss().ifPresent(this::changed);
    if (opened.isChecked()) {
      changed("has a checked collection, which comes back without its check: leave that out");
    }
    if (opened.row() == Container.CHECKED || opened.row() == Container.UNMODIFIABLE && isImport()) {
      content.accept(opened.inner());
    } else {
      tagged(value, CONTAINER + opened.row().ordinal(), false, () -> {
        writeByte(Wrappers.Shape.of(value).ordinal());
        content.accept(opened.inner());
      });
    }
    return true;
  }

  @Override
  Container stored(Container own, Object value, Container declared) {
    if (isImport() && own.isCopiedAtFirst()) {
      return Container.ofReadOnly(value, Container.LIST);
    } else if (own == Container.LIST_OF && takesNull((List<?>) value)) {
      return Container.TO_LIST;
    } else if (own == Container.OF_LIBRARY) {
      Container like = Container.ofReadOnly(value, own);
      return like == Container.SET ? Container.SET_OF_LIBRARY
          : like == Container.MAP ? Container.MAP_OF_LIBRARY : like;
    } else if (isOfEnum(own) && kryo.getClassResolver()
        .getRegistration(kryo.serial.enumOf(value)) == null) {
      changed("has an EnumSet or EnumMap that comes back as a TreeSet or TreeMap, because its enum"
          + " has no number: add it to Types");
      return own.nearest();
    }
    return own;
  }

  /** {@code copyOf} returns a list that refuses null as it is, which spares the exception. */
  @SuppressWarnings("ReferenceEquality") // the identity is the answer
  static boolean takesNull(List<?> list) {
    for (int i = 0; i < list.size(); i++) {
      if (Objects.isNull(list.get(i))) {
        return true;
      }
    }
    return List.copyOf(list) != list && Wrappers.takesNull(list);
  }

  private static boolean isOfEnum(Container row) {
    return row == Container.ENUM_SET || row == Container.ENUM_MAP;
  }

  @Override
  void parameters(Container row, Object value) {
    if (isOfEnum(row)) {
      kryo.writeClass(this, kryo.serial.enumOf(value));
    }
    super.parameters(row, value);
  }

  @Override
  void elements(Collection<?> elements, ValueCodec element) {
    count(elements.size(), (elements instanceof RandomAccess ? PLACE_BYTES : NODE_BYTES)
        + bytesOfBox(element));
    super.elements(elements, element);
  }

  @Override
  void entries(Map<?, ?> map, ValueCodec key, ValueCodec value) {
    count(map.size(), NODE_BYTES + bytesOfBox(key) + bytesOfBox(value));
    super.entries(map, key, value);
  }

  private static int bytesOfBox(ValueCodec codec) {
    return codec.nature() == ValueCodec.Nature.PLAIN ? BOX_BYTES : 0;
  }

  private void count(long entries, int bytesOfEach) {
    heapBytes += entries == 0 ? 0 : OBJECT_BYTES + entries * bytesOfEach;
  }
}
