package io.synod.typed.codec;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Restores the outline of a {@link Draft} as a trial. It takes the postponed values as they are,
 * and builds no large collection if {@link StandIns} will do.
 */
final class OutlineTrial extends TrialDecoder {
  private final Gaps.Cursor gaps;
  private final Optional<StandIns> standIns;

  private OutlineTrial(AppKryo kryo, Draft draft, Optional<StandIns> standIns, boolean modifiable) {
    super(kryo, draft.outline().read());
    this.gaps = draft.gaps().cursor();
    this.standIns = standIns;
    draft.exact().ifPresent(exact -> beExact(exact.shared(), modifiable));
  }

  /** False if only {@link #run} can tell. */
  static boolean passesWithStandIns(Codec codec, Draft draft) {
    StandIns standIns = new StandIns();
    try {
      new OutlineTrial(codec.forState(), draft, Optional.of(standIns), false).object();
      return !standIns.areTouched();
    } catch (RuntimeException | AssertionError e) {
      return false;
    }
  }

  /** Throws unless it gets the state that was saved. */
  static void run(Codec codec, Draft draft, boolean modifiable) {
    new OutlineTrial(codec.forState(), draft, Optional.empty(), modifiable).object();
  }

  @Override
  Object later() {
    Object content = gaps.endingAt(total());
    return content instanceof byte[] encoded && gaps.codec() != null
        ? gaps.codec().reader().apply(new Decoder(kryo, encoded)) : content;
  }

  @Override
  byte[] contentOfArray() {
    if (!isExact()) {
      return block();
    }
    skip(1);
    return (byte[]) later();
  }

  @Override
  Object container(Container row, Supplier<Object> content, UnaryOperator<Object> finish) {
    Object read = content.get();
    if (gaps.endingAt(total()) instanceof Draft.Content postponed) {
      if (standIns.isPresent()) {
        return standIns.get().of(row == Container.SET_OF ? Set.of() : read, postponed.values());
      }
      postponed.values().addTo(read);
      filled(postponed.values().count(),
          read instanceof Map<?, ?> map ? map.size() : ((Collection<?>) read).size());
    }
    return finish.apply(read);
  }
}
