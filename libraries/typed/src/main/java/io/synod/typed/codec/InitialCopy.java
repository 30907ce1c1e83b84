package io.synod.typed.codec;

import io.synod.api.format.Feature;
import io.synod.api.format.QuickHash;
import io.synod.typed.Warnings;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The copy of an initial state with which a state machine begins. It has the results of
 * {@code Set.of} and {@code Map.of} sorted, and each collection has the kind of its field, and can
 * be changed: existing logs were applied to such a copy.
 */
public final class InitialCopy {
  private final Codecs codecs;
  private final ReplicatedState original;
  private final long hashOfOriginal;
  private final ReplicatedState copy;
  private final AllowedValues needs;
  private final Set<Found> lost = new LinkedHashSet<>();

  /** A collection in a field. {@code row} is empty if the table lacks its class. */
  private record Found(String where, Class<?> type, Optional<Container> row) {
    String warning() {
      String name = row.equals(Optional.of(Container.ACCESS_MAP))
          ? "LinkedHashMap in the order of access" : type.getName();
      return "the initial state has a " + name + " in " + where + ", but the state machine begins"
          + " with a plain list, queue, set or map there. In a new application, " + (row.isPresent()
              ? "declare a SortedSet or SortedMap, or let a command create the collection"
              : "move the rules of that class into the commands");
    }
  }

  public InitialCopy(Codec codec, ReplicatedState original) {
    Encoder out = encoder(codec);
    this.codecs = out.kryo.codecs;
    this.original = original;
    out.observer = container -> lost.add(found(out, container));
    byte[] bytes = Codec.encode(original, out);
    hashOfOriginal = QuickHash.of(bytes);
    copy = codec.decode(ReplicatedState.class, bytes, 1, AllowedValues.FULL);
    needs = out.used() == AllowedValues.BASIC ? AllowedValues.BASIC : AllowedValues.FULL;
    Encoder again = encoder(codec);
    again.observer = container -> { // a constructor may have made the classes again
      Found kept = found(again, container);
      lost.remove(kept);
      if (kept.row.equals(Optional.of(Container.MAP))) { // before it grows
        codecs.accessOrders.remember(again.kryo.wrappers.unwrap(container), false);
      }
    };
    again.object(copy);
  }

  public ReplicatedState state() {
    return copy;
  }

  /** What a snapshot of the copy needs. */
  public AllowedValues needs() {
    return needs;
  }

  /** Warns of each collection that behaves differently in the copy. */
  public void warnOfLosses() {
    lost.stream().filter(one -> one.row.filter(Container::isCopiedAtFirst).isEmpty())
        .map(Found::warning).forEach(codecs::warnOnce);
  }

  /** A snapshot of the original. Warns and returns nothing if only the copy can be imported. */
  public Optional<InputStream> forImport(SnapshotWriter snapshots, int level) {
    try {
      if (!Feature.EXACT_SNAPSHOTS.isIn(level)) {
        throw new IllegalStateException(Feature.EXACT_SNAPSHOTS.refusal("an exact import"));
      } else if (hashOfOriginal != codecs.use(
          codec -> QuickHash.of(Codec.encode(original, encoder(codec))))) {
        throw new IllegalStateException("the state was changed after the state machine got it");
      }
      Chunks bytes = new Chunks();
      snapshots.capture(original, Optional.empty(), AllowedValues.FULL, FormatHistory.EXACT, true,
          SnapshotEncoder.Orders.IMPORTED).writeTo(bytes);
      return Optional.of(bytes.read());
    } catch (IOException | RuntimeException e) {
      Warnings.log("the import takes a copy, in which no two fields share an object, and each"
          + " collection has the kind of its field, because " + e.getMessage());
      return Optional.empty();
    }
  }

  private static Encoder encoder(Codec codec) {
    Encoder out = new Encoder(codec.forState());
    out.where = "the state";
    out.namesClasses = true;
    out.sortsRandomOrders = true;
    return out;
  }

  private Found found(Encoder out, Object container) {
    Object real = out.kryo.wrappers.unwrap(container);
    return new Found(out.where, real.getClass(), Container.of(real, codecs.accessOrders));
  }
}
