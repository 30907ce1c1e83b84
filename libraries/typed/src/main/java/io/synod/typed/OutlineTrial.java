package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.Kryo;
import java.util.Map;
import java.util.function.Supplier;

/** Tries a {@link Draft} with {@link StandIns}, so without building its large collections again. */
final class OutlineTrial extends TrialDecoder {
  private final Map<Integer, Postponed> postponed;
  private final StandIns standIns = new StandIns();

  private OutlineTrial(Kryo kryo, Draft draft) {
    super(kryo, draft.outline());
    postponed = draft.contentsByEnd();
  }

  /** False if only a trial of the whole snapshot can tell. */
  static boolean passes(Codec codec, Draft draft) {
    try {
      OutlineTrial in = new OutlineTrial(codec.forState(), draft);
      SnapshotFormat.read(in);
      if (in.standIns.areTouched()) {
        return false;
      }
      draft.contents().forEach(content -> content.values().tryOut(codec, draft.version()));
      return true;
    } catch (RuntimeException | AssertionError e) {
      return false;
    }
  }

  @Override
  Object container(Supplier<Object> content) {
    Object read = content.get();
    Postponed values = postponed.remove(position());
    return values == null ? read : standIns.of(read, values);
  }
}
