package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.io.Output;
import io.synod.api.format.QuickHash;
import io.synod.api.storage.ContentHash;
import io.synod.typed.bytes.SortedBytes;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.IntConsumer;

/**
 * The bytes of the entries of one table. A key is the position of the table's field in one byte,
 * and then its {@link KeyCodec} form. Any thread may call.
 */
public final class TableCodec {
  /** The first byte of a value. */
  private static final byte AS_IN_COMMAND = 1;
  private static final byte AS_IN_SNAPSHOT = 2;

  private final Codecs codecs;
  private final int number;
  private final RecordField field;
  private final String name;
  private final KeyCodec keys;
  private final ValueCodec keysAsValues;
  private final ValueCodec values;
  private final IntConsumer needs;

  /** For the field of the state at that position. {@code needs} gets the version of each value. */
  public TableCodec(Codecs codecs, int number, IntConsumer needs) {
    RecordComponent declared = codecs.schema.state().getRecordComponents()[number];
    ValueCodecs all = codecs.use(codec -> codec.values);
    this.codecs = codecs;
    this.number = number;
    this.field = RecordField.of(declared, all);
    this.name = TypeLayout.name(declared, declared.getName());
    this.keys = KeyCodec.of(ValueCodecs.argument(declared.getGenericType(), 0), all);
    this.keysAsValues = all.of(ValueCodecs.argument(declared.getGenericType(), 0));
    this.values = all.of(ValueCodecs.argument(declared.getGenericType(), 1));
    this.needs = needs;
  }

  public String name() {
    return name;
  }

  public Object tableIn(Object state) {
    return field.held(state);
  }

  public byte[] encodeKey(Object key) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(number);
    keys.writer().accept(out, Objects.requireNonNull(key, "a table has no null keys"));
    return out.toByteArray();
  }

  public Object decodeKey(byte[] key) {
    return keys.reader().apply(ByteBuffer.wrap(key).position(1));
  }

  /** The version of the application that an entry with that key needs at least. */
  public int versionOf(Object key) {
    return codecs.use(codec -> {
      Encoder out = new Encoder(codec.forState());
      keysAsValues.write(out, key);
      return Math.max(field.since(), out.version());
    });
  }

  /** Collections keep their kinds as in the heap, unless no snapshot could restore them. */
  public byte[] encode(Object value, AllowedValues allowed) {
    Encoder written = codecs.use(codec -> {
      try {
        SnapshotEncoder out = new SnapshotEncoder(codec.forState(), 1, allowed);
        out.where = name;
        out.sortsRandomOrders = allowed == AllowedValues.FULL; // each replica reads its own copy
        write(out, AS_IN_SNAPSHOT, value);
        out.changes().forEach(codecs::warnOnce);
        return out;
      } catch (IllegalArgumentException e) {
        Encoder out = write(new Encoder(codec.forState(), allowed), AS_IN_COMMAND, value);
        codecs.warnOnce("the table " + name + " gives the collections of a value the kinds of"
            + " their fields, because " + e.getMessage());
        return out;
      }
    });
    needs.accept(written.version());
    return written.toBytes();
  }

  private Encoder write(Encoder out, byte form, Object value) {
    out.writeByte(form);
    values.write(out, value);
    return out;
  }

  public Object decode(byte[] value) {
    return codecs.use(codec -> decode(codec.forState(), values, value));
  }

  static Object decode(AppKryo kryo, ValueCodec values, byte[] stored) {
    Decoder in = stored[0] == AS_IN_SNAPSHOT
        ? new SnapshotDecoder(kryo, stored) : new Decoder(kryo, stored);
    in.setPosition(1);
    return values.read(in);
  }

  /** Writes the same bytes for equal tables in a view of the store. */
  public void writeCanonical(SortedBytes view, OutputStream stream, FormatHistory history) {
    Output out = new Output(stream);
    long[] contentAndOrders = {0, 0};
    view.scan(new byte[] {(byte) number}, new byte[] {(byte) (number + 1)},
        (key, stored) -> codecs.use(codec -> {
          CanonicalEncoder value = new CanonicalEncoder(codec.forState(), history, false);
          byte[] bytes = write(value, AS_IN_COMMAND, decode(stored)).toBytes();
          out.writeBytes(key);
          out.writeBytes(bytes);
          contentAndOrders[0] += QuickHash.append(QuickHash.of(key), QuickHash.of(bytes));
          contentAndOrders[1] += value.orders();
          return true;
        }));
    out.flush();
    if (history != FormatHistory.EARLIER && stream instanceof ContentHash.Parts parts) {
      parts.add(new ContentHash.Part(codecs.schema.state().getSimpleName() + "." + name,
          contentAndOrders[0], contentAndOrders[1]));
    }
  }
}
