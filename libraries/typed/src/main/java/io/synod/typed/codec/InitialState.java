package io.synod.typed.codec;

import io.synod.api.model.Release;
import io.synod.api.storage.ContentHash;
import io.synod.typed.Guard;
import io.synod.typed.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The state before the first command, in the form that replicas compare. It has only the fields of
 * version 1 of the application, because later ones begin empty. A map and a table with the same
 * entries are equal. So are sets and maps in different orders, but commands can see an order, so
 * each replica takes that of the cluster.
 *
 * <p>The bytes are the format, the layout, and for each field its hash and its entries. Logs
 * contain these hashes, so a change of {@link CanonicalEncoder} needs a new format here.
 */
public final class InitialState {
  private static final byte FORMAT = 1;
  /** Of all fields together, which keeps the entry of the log small. */
  private static final int MAX_ENTRY_BYTES = 64 << 10;
  private static final byte[] NONE = {};

  private final Codecs codecs;
  private final List<Field> fields = new ArrayList<>();

  /** {@code entries} is {@link #NONE} unless the field is small, and a map or has an order. */
  private record Field(RecordField declared, byte[] hash, byte[] entries, boolean isEmptyTable) {}

  /** The tables of {@code state} must not have their places yet. */
  public InitialState(Codecs codecs, Object state) {
    this.codecs = codecs;
    codecs.use(codec -> codec.fieldsOf(state.getClass())).stream().filter(one -> one.since() == 1)
        .forEach(field -> fields.add(describe(field, field.held(state))));
    // Maps and tables first: a table that begins empty cannot do without its entries.
    int room = MAX_ENTRY_BYTES;
    for (boolean maps : List.of(true, false)) {
      for (int i = 0; i < fields.size(); i++) {
        Field field = fields.get(i);
        if (isMap(field.declared.held(state)) != maps) {
          continue;
        } else if (field.entries.length <= room) {
          room -= field.entries.length;
        } else {
          fields.set(i, new Field(field.declared, field.hash, NONE, field.isEmptyTable));
        }
      }
    }
  }

  private static boolean isMap(Object value) {
    return value instanceof Table<?, ?> || value instanceof Map<?, ?>;
  }

  private Field describe(RecordField field, Object value) {
    if (value == null) {
      Class<?> type = field.accessor().getReturnType();
      if (type == Table.class || Guard.class.isAssignableFrom(type)) {
        throw new IllegalArgumentException(field.name() + " is null: begin with an empty one");
      }
      return new Field(field, ContentHash.newDigest().digest(), NONE, false); // values have bytes
    }
    return codecs.use(codec -> {
      CanonicalEncoder canonical = new CanonicalEncoder(codec.forState());
      field.codec().write(canonical, value);
      Encoder entries = new Encoder(codec.forState());
      if (isMap(value) || canonical.hidesOrder()) {
        field.codec().write(entries, value);
      }
      return new Field(field, ContentHash.newDigest().digest(canonical.toBytes()),
          entries.toBytes(), value instanceof Table<?, ?> && canonical.isEmpty(field, value));
    });
  }

  /** {@code layout} is the text of that of this release. */
  public byte[] describe(String layout) {
    Encoder out = new Encoder(null); // blocks need no Kryo
    out.writeByte(FORMAT);
    out.text(layout);
    for (Field field : fields) {
      out.block(field.hash);
      out.block(field.entries);
    }
    return out.toBytes();
  }

  /**
   * Throws unless this state equals that of the cluster. A table that begins empty here takes the
   * entries of the cluster, as it would from a snapshot, if no command has run yet.
   *
   * @param fits whether the layout of the cluster, as text, fits that of this release
   * @param fill gets such entries, and the position of their table; null if a command has run
   * @return gives a state the orders that its fields have in the cluster
   */
  public UnaryOperator<Object> accept(
      byte[] ofCluster, Predicate<String> fits, BiConsumer<Integer, Map<?, ?>> fill) {
    Decoder in = new Decoder(null, ofCluster);
    byte format = in.readByte();
    if (format != FORMAT) {
      throw new IllegalStateException(
          Release.current().cannotRead("the initial state in the log", format, FORMAT));
    } else if (!fits.test(in.text())) {
      return state -> state; // the agreement stops one of the releases, and names the real cause
    }
    Map<Integer, Object> reordered = new TreeMap<>();
    for (int number = 0; number < fields.size(); number++) {
      Field own = fields.get(number);
      byte[] hash = in.block();
      byte[] entries = in.block();
      if (Arrays.equals(hash, own.hash)) {
        if (entries.length > 0 && !Arrays.equals(entries, own.entries)
            && own.declared.accessor().getReturnType() != Table.class) {
          reordered.put(number, read(own, entries));
        }
        continue;
      } else if (!own.isEmptyTable || entries.length == 0 || fill == null) {
        throw new IllegalStateException(own.declared.name() + (own.isEmptyTable
            ? " begins empty here, but with entries in the cluster: pass them to Table.of"
            : " begins with another value here"));
      }
      fill.accept(number, codecs.schema.tables().inHeap().apply((Table<?, ?>) read(own, entries)));
    }
    return state -> reordered.isEmpty() ? state
        : codecs.use(codec -> codec.serializerOf(state.getClass()).with(state, reordered));
  }

  private Object read(Field field, byte[] entries) {
    return codecs.use(codec -> field.declared.codec().read(new Decoder(codec.forState(), entries)));
  }
}
