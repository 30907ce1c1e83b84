package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.Kryo;
import io.synod.api.model.Release;
import io.synod.api.storage.ContentHash;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The state before the first command, in the form that replicas compare. It has only the fields of
 * version 1 of the application, because later ones begin empty. A map and a table with the same
 * entries are equal.
 *
 * <p>The bytes are the format, the layout, and for each field its hash and its entries. Logs
 * contain these hashes, so a change of {@link CanonicalEncoder} needs a new format here.
 */
final class InitialState {
  private static final byte FORMAT = 1;
  /** Of all fields together, which keeps the entry of the log small. */
  private static final int MAX_ENTRY_BYTES = 64 << 10;
  private static final byte[] NONE = {};

  private final Types<?> types;
  private final Layout layout;
  private final List<Field> fields = new ArrayList<>();

  /** {@code entries} is {@link #NONE} unless the field is a small map or table. */
  private record Field(RecordField declared, byte[] hash, byte[] entries, boolean isEmptyTable) {}

  /** The tables of {@code state} must not have their places yet. */
  InitialState(Types<?> types, Layout layout, Object state) {
    this.types = types;
    this.layout = layout;
    int room = MAX_ENTRY_BYTES;
    for (RecordComponent component : types.state().getRecordComponents()) {
      RecordField field = RecordField.of(component, types.use(Codec::values));
      if (field.since() == 1) {
        Object value = field.held(state);
        byte[] canonical = encode(field, value, CanonicalEncoder::new);
        boolean isTable = value instanceof Table<?, ?>;
        byte[] entries = (isTable || value instanceof Map<?, ?>) && canonical.length <= room
            ? encode(field, value, Encoder::new) : NONE;
        room -= entries.length;
        fields.add(new Field(field, ContentHash.newDigest().digest(canonical), entries,
            isTable && field.codec().isEmpty(value)));
      }
    }
  }

  private byte[] encode(RecordField field, Object value, Function<Kryo, Encoder> form) {
    return types.use(codec -> {
      Encoder out = form.apply(codec.forState());
      field.codec().write(out, value);
      return out.toBytes();
    });
  }

  byte[] describe() {
    return types.use(codec -> {
      Encoder out = new Encoder(codec.forState());
      out.writeByte(FORMAT);
      out.text(layout.toString());
      for (Field field : fields) {
        out.block(field.hash);
        out.block(field.entries);
      }
      return out.toBytes();
    });
  }

  /**
   * Throws unless this state equals that of the cluster. A table that begins empty here takes the
   * entries of the cluster, as it would from a snapshot, if no command has run yet.
   */
  void accept(byte[] ofCluster, Tables tables) {
    Decoder in = types.use(codec -> new Decoder(codec.forState(), ofCluster)); // for blocks only
    byte format = in.readByte();
    if (format != FORMAT) {
      throw new IllegalStateException(
          Release.current().cannotRead("the initial state in the log", format, FORMAT));
    } else if (!layout.conflicts(Layout.parse(in.text()), 1).isEmpty()) {
      return; // the Agreement stops one of the two releases, and names the real cause
    }
    for (int number = 0; number < fields.size(); number++) {
      Field own = fields.get(number);
      byte[] hash = in.block();
      byte[] entries = in.block();
      if (Arrays.equals(hash, own.hash)) {
        continue;
      } else if (!own.isEmptyTable || entries.length == 0 || tables.wereUsed()) {
        throw new IllegalStateException(own.declared.name() + (own.isEmptyTable
            ? " begins empty here, but with entries in the cluster: pass them to Table.of"
            : " begins with another value here"));
      }
      Object table =
          types.use(codec -> own.declared.codec().read(new Decoder(codec.forState(), entries)));
      tables.fill(number, ((Table<?, ?>) table).inHeap());
    }
  }
}
