package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.io.Output;
import java.util.ArrayList;
import java.util.List;

/**
 * Fills the gaps of a draft in format 4. It writes a shared value once, and restores each value as
 * a trial before its bytes leave.
 */
final class ValueEncoder extends SnapshotEncoder {
  private static final int VALUE_BYTES = 32;

  private final Output out;
  private final SharedValues shared;
  private final SharedValues.ByValue<Integer> counts;
  private final List<Object> kept = new ArrayList<>();
  private final Decoder trial;

  private ValueEncoder(Codec codec, Draft draft, Output out) {
    super(codec.forState(), draft.version(), AllowedValues.FULL);
    this.out = out;
    this.shared = SharedValues.in(draft, codec);
    this.counts = shared.newMap();
    this.trial = new TrialDecoder(kryo, new byte[0]).borrowing(kept);
  }

  /** Writes the body of the snapshot. Returns an estimate of the heap that the state needs. */
  static long write(Codec codec, Draft draft, Output out) {
    ValueEncoder values = new ValueEncoder(codec, draft, out);
    draft.writeTo(out, values::fill);
    SnapshotWriter.requireActive(values.version(), draft.version());
    return out.total() + values.shared.objects() * VALUE_BYTES + draft.heapBytes();
  }

  private void fill(Gaps.Cursor gap) {
    Object content = gap.content();
    if (content instanceof Draft.Content collection) {
      out.writeVarInt(collection.values().count(), true);
      collection.values().forEachValue(this::value);
    } else if (content instanceof StoredEntries entries) {
      entries.writeTo(out);
    } else if (content instanceof byte[] bytes && gap.codec() == null) {
      out.writeVarInt(bytes.length, true);
      out.writeBytes(bytes);
    } else {
      value(content, gap.codec() != null ? gap.codec() // a record's class is written already
          : ((RecordSerializer) kryo.getSerializer(content.getClass())).codec);
    }
    pass();
  }

  private void value(Object value, ValueCodec codec) {
    int start = position();
    try {
      codec.write(this, value);
    } catch (KryoException e) {
      throw tooDeep(e);
    }
    if (!(value instanceof String) && !ValueCodec.isBox(value.getClass())) {
      trial.setBuffer(getBuffer(), start, position() - start);
      codec.read(trial);
    }
    if (position() >= Postponed.PIECE_BYTES) {
      pass();
    }
  }

  private void pass() {
    out.writeBytes(getBuffer(), 0, position());
    reset();
  }

  @Override
  void shareable(Object value, ValueCodec codec) {
    record(value, () -> {
      if (value instanceof byte[] encoded) { // a value that could have changed meanwhile
        writeBytes(encoded);
      } else {
        codec.writer().accept(this, value);
      }
    });
  }

  /** Writes any immutable value: a tag, and then its content or the count of an earlier one. */
  @Override
  void record(Object value, Runnable content) {
    if (!shared.mayBeShared(value)) {
      writeByte(ExactEncoder.VALUE);
      content.run();
      return;
    }
    Integer earlier = counts.mapFor(value).get(value);
    if (earlier != null) {
      writeByte(ExactEncoder.EARLIER_VALUE);
      writeVarInt(earlier, true);
    } else {
      writeByte(ExactEncoder.KEPT_VALUE);
      content.run();
      counts.mapFor(value).put(value, kept.size());
      kept.add(value);
    }
  }
}
