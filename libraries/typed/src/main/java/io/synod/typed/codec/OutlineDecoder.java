package io.synod.typed.codec;

import io.synod.api.heap.HeapClaim;
import java.util.Collection;
import java.util.LinkedList;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Restores the outline of a {@link Draft}, as a trial or for a comparison. It takes the postponed
 * values as they are, and builds no large collection if {@link StandIns} will do.
 */
final class OutlineDecoder extends TrialDecoder {
  private final Gaps.Cursor gaps;
  private final Optional<StandIns> standIns;
  /** Null in a trial. A comparison claims its heap, and takes whatever the constructors make. */
  private final HeapClaim heap;

  OutlineDecoder(
      AppKryo kryo, Draft draft, Optional<StandIns> standIns, boolean modifiable, HeapClaim heap) {
    super(kryo, draft.outline().read());
    this.gaps = draft.gaps().cursor();
    this.standIns = standIns;
    this.heap = heap;
    checks = heap == null;
    draft.shared().ifPresent(numbers -> beExact(numbers, modifiable));
  }

  /** Whether the draft can be restored with stand-ins. False if only {@link #run} can tell. */
  static boolean passesWithStandIns(Codec codec, Draft draft) {
    StandIns standIns = new StandIns();
    try {
      new OutlineDecoder(codec.forState(), draft, Optional.of(standIns), false, null).object();
      return !standIns.areTouched();
    } catch (RuntimeException | AssertionError e) {
      return false;
    }
  }

  /** Throws unless it gets the state that was saved. */
  static void run(Codec codec, Draft draft, boolean modifiable) {
    new OutlineDecoder(codec.forState(), draft, Optional.empty(), modifiable, null).object();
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
      // The compared bytes show a linked list, because Undeclared knows it by its class.
      if (standIns.isPresent() && (checks || !(read instanceof LinkedList<?>))) {
        return standIns.get().of(row == Container.SET_OF ? Set.of() : read, postponed.values());
      } else if (heap != null) {
        heap.add(postponed.values().count() * Draft.bytesOfEntry(read));
      }
      postponed.values().addTo(read);
      filled(postponed.values().count(),
          read instanceof Map<?, ?> map ? map.size() : ((Collection<?>) read).size());
    }
    return finish.apply(read);
  }
}
