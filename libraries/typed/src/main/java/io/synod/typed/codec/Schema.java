package io.synod.typed.codec;

import io.synod.typed.Table;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What an application has registered.
 *
 * @param extensions the records that Synod has added to its building blocks, with negative numbers
 * @param ownValues the classes with serializers of their own
 * @param later for a client of an earlier version: the types of the cluster; otherwise none
 */
public record Schema(Class<?> state, int version, SortedMap<Integer, Class<?>> numbers,
    Map<Integer, Class<?>> extensions, List<Block> blocks, Map<Class<?>, OwnValue<?>> ownValues,
    Collection<TypeLayout> later, TableAccess tables) {
  /** The types of a building block, its field in the state, and the first value of that. */
  public record Block(
      List<Class<?>> types, RecordComponent field, Supplier<? extends Record> initial) {}

  /**
   * What a {@link Table} hides from applications.
   *
   * @param stored the entries in the heap, unless one may need a later version than that given
   */
  public record TableAccess(BiFunction<Map<?, ?>, StoredEntries, Table<?, ?>> create,
      Function<Table<?, ?>, Map<?, ?>> inHeap, Predicate<Table<?, ?>> isOnDisk,
      BiFunction<Table<?, ?>, Integer, Optional<StoredEntries>> stored) {}

  /** Whether values of that class need no number. */
  public static boolean isBuiltIn(Class<?> type) {
    return JdkValues.NUMBERED.containsKey(type) || JdkValues.UNNUMBERED.containsKey(type);
  }
}
