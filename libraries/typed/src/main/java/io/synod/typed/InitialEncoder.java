package io.synod.typed;

import io.synod.api.format.QuickHash;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Copies an initial state. It sorts the results of {@code Set.of} and {@code Map.of}, and gives
 * each collection the kind of its field: existing logs were applied to such a copy.
 */
final class InitialEncoder extends Encoder {
  private final Set<Found> found = new LinkedHashSet<>();
  private final boolean isOfCopy;
  private String where = "the state";

  private InitialEncoder(AppKryo kryo, boolean isOfCopy) {
    super(kryo);
    this.isOfCopy = isOfCopy;
  }

  /** A state whose collections can be changed, and what a snapshot of it needs. */
  record Copy(ReplicatedState state, Repertoire needs, Original original) {}

  /** The state that the application gave, its hash at that time, and what the copy has lost. */
  record Original(ReplicatedState state, long hash, List<String> warnings) {
    boolean hasChanged(Types<?> types) {
      return hash != types.use(
          codec -> QuickHash.of(Codec.encode(state, new InitialEncoder(codec.forState(), false))));
    }
  }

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

  static Copy copy(Types<?> types, ReplicatedState state) {
    return types.use(codec -> {
      InitialEncoder out = new InitialEncoder(codec.forState(), false);
      byte[] bytes = Codec.encode(state, out);
      ReplicatedState copy = codec.decode(ReplicatedState.class, bytes, 1, Repertoire.FULL);
      InitialEncoder again = new InitialEncoder(codec.forState(), true);
      again.object(copy); // a constructor may have made the classes again
      List<String> lost = out.found.stream().filter(one -> !again.found.contains(one)
          && one.row.filter(Container::isCopiedAtFirst).isEmpty()).map(Found::warning).toList();
      return new Copy(copy, out.used() == Repertoire.BASIC ? Repertoire.BASIC : Repertoire.FULL,
          new Original(state, QuickHash.of(bytes), lost));
    });
  }

  @Override
  void field(RecordField field, Object value) {
    String outer = where;
    where = field.name();
    super.field(field, value);
    where = outer;
  }

  @Override
  void collection(Collection<?> elements, Container declared, ValueCodec element) {
    note(elements);
    super.collection(elements, declared, element);
  }

  @Override
  void map(Map<?, ?> map, Container declared, ValueCodec key, ValueCodec value) {
    note(map);
    super.map(map, declared, key, value);
  }

  private void note(Object container) {
    Object real = kryo.wrappers.unwrap(container);
    AccessOrders orders = kryo.types.accessOrders();
    Optional<Container> row = Container.of(real, orders);
    found.add(new Found(where, real.getClass(), row));
    if (isOfCopy && row.equals(Optional.of(Container.MAP))) { // before it grows
      orders.remember(real, false);
    }
  }

  @Override
  boolean sorts(Object container) {
    return kryo.wrappers.hasRandomOrder(container);
  }
}
