package io.synod.typed;

import io.synod.api.log.AppliedCommand;
import io.synod.typed.codec.AllowedValues;
import io.synod.typed.codec.Codec;
import io.synod.typed.codec.Codecs;
import io.synod.typed.codec.OwnValue;
import io.synod.typed.codec.Schema;
import io.synod.typed.codec.Schema.Block;
import io.synod.typed.codec.TypeLayout;
import io.synod.typed.commit.Extensions;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The records of an application and their numbers. Logs and snapshots contain the numbers, so a
 * number never changes and is never used again for another record. Immutable; any thread may call.
 *
 * <p>Fields can have these types: primitive types and their wrappers, {@code String},
 * {@code byte[]}, {@code BigDecimal}, {@code BigInteger}, {@code UUID}, {@code URI},
 * {@code Locale}, {@code Currency}, and the dates, times, zones and amounts of {@code java.time};
 * records, enums and {@linkplain #addValue other values} with a number, and their interfaces;
 * {@code Optional}, {@code List}, {@code Set}, {@code SortedSet}, {@code Map}, {@code SortedMap}
 * and {@code Deque} of all these. A field of the state can also be a {@link Table}.
 *
 * <p>From level 5 of the cluster on, records and collections inside the state, results and events
 * may contain null. Commands and queries never do, so that no client can make {@code apply} throw.
 * Below that level a null fails the snapshots, and stops the replicas if it is inside an event or
 * the value of a table.
 *
 * @param <S> the state
 */
public final class Types<S> {
  private static final int MAX_NUMBER = 1_000_000;
  private static final int MAX_VERSION = 0xffff;
  private static final Schema.TableAccess TABLES = new Schema.TableAccess(
      Table::new, Table::inHeap, Table::isOnDisk, (table, active) -> table.place().stored(active));

  private final Class<S> state;
  private final int version;
  private final boolean announcesItself;
  private final SortedMap<Integer, Class<?>> numbers;
  private final List<Block> blocks;
  private final Map<Class<?>, OwnValue<?>> values;
  private final Optional<Layout> later;
  private final AtomicReference<Layout> layout = new AtomicReference<>();
  private final Codecs codecs;

  /**
   * Reads a value for {@link #addValue}.
   *
   * @param <T> the value
   */
  @FunctionalInterface
  public interface Parser<T> {
    /** Never returns null. It may keep the array. */
    T parse(byte[] bytes) throws IOException;
  }

  private Types(Class<S> state, int version, boolean announcesItself,
      SortedMap<Integer, Class<?>> numbers, List<Block> blocks, Map<Class<?>, OwnValue<?>> values,
      Optional<Layout> later) {
    this.state = state;
    this.version = version;
    this.announcesItself = announcesItself;
    this.numbers = numbers;
    this.blocks = blocks;
    this.values = values;
    this.later = later;
    this.codecs = new Codecs(new Schema(state, version, numbers,
        Extensions.of(numbers.values(), later.isPresent()), blocks, values,
        later.map(known -> known.types().values()).orElse(List.of()), TABLES));
  }

  /**
   * Begins with the record that is the whole state. Its collections can be changed by commands; a
   * new replica gets them from a snapshot.
   */
  public static <S extends Record> Types<S> of(int number, Class<S> state) {
    return new Types<>(state, 1, true, new TreeMap<>(), List.of(), Map.of(), Optional.empty())
        .add(number, state);
  }

  /**
   * Adds a record or an enum: a command, a query, or a part of others.
   *
   * @throws IllegalArgumentException if the number or the type was added before
   */
  public Types<S> add(int number, Class<?> type) {
    if (!type.isRecord() && !type.isEnum()) {
      throw new IllegalArgumentException(type + " is neither a record nor an enum: "
          + (Schema.isBuiltIn(type) || type.isInterface() ? "it needs no number" : "use addValue"));
    }
    return with(number, type, values);
  }

  /**
   * Adds a class that is no record, with the code that writes and reads it. For a
   * Protobuf message: {@code addValue(7, Order.class, Order::toByteArray, Order::parseFrom)}.
   *
   * <p>Any thread may call the two functions, which must not block. Equal values must have equal
   * bytes in every JVM, and each later release of the application must parse them. The bytes of a
   * request come from a client: if the parser throws there, the request is rejected.
   *
   * <p>Commands wait while a snapshot writes these values, unless the class is known to be
   * immutable: a Protobuf message, or a class whose fields are all final and immutable.
   *
   * @throws IllegalArgumentException as {@link #add}, and for a class that needs no such code
   */
  public <T> Types<S> addValue(
      int number, Class<T> type, Function<? super T, byte[]> writer, Parser<T> parser) {
    return addValue(number, type, 1, writer, parser);
  }

  /**
   * Like {@link #addValue(int, Class, Function, Parser)}, for a class that version {@code since} of
   * the application adds; see {@link Since}.
   */
  public <T> Types<S> addValue(
      int number, Class<T> type, int since, Function<? super T, byte[]> writer, Parser<T> parser) {
    if (Schema.isBuiltIn(type)) {
      throw new IllegalArgumentException(type.getName() + " needs no number");
    }
    Map<Class<?>, OwnValue<?>> more = new HashMap<>(values);
    more.put(type, new OwnValue<>(type, since, writer, parser::parse));
    return with(number, type, Map.copyOf(more));
  }

  private Types<S> with(int number, Class<?> type, Map<Class<?>, OwnValue<?>> allValues) {
    if (number < 1 || number > MAX_NUMBER) {
      throw new IllegalArgumentException(
          type + " has the number " + number + ": use 1 to " + MAX_NUMBER);
    }
    if (numbers.containsKey(number) || numbers.containsValue(type)) {
      throw new IllegalArgumentException(
          type + " cannot get the number " + number + ": already added are " + numbers);
    }
    SortedMap<Integer, Class<?>> more = new TreeMap<>(numbers);
    more.put(number, type);
    return new Types<>(state, version, announcesItself, more, blocks, allValues, later);
  }

  /**
   * Adds several types with the numbers from {@code first} on. The order of the list must never
   * change, and new types come last.
   */
  public Types<S> addAll(int first, List<Class<?>> types) {
    Types<S> all = this;
    for (int i = 0; i < types.size(); i++) {
      all = all.add(first + i, types.get(i));
    }
    return all;
  }

  /**
   * As {@link #addAll}, for a building block that a later version of the application adds. Its
   * types belong to the version that {@link Since} gives to its field in the state.
   *
   * @param initial creates the block for a state that lacks it. Any thread may call it. It must
   *     equal the block of the initial state, at all replicas and in all releases
   * @throws IllegalArgumentException also if the state has no field for the block
   */
  public Types<S> addBlock(int first, List<Class<?>> types, Supplier<? extends Record> initial) {
    Class<?> block = initial.get().getClass();
    RecordComponent field = Stream.of(state.getRecordComponents())
        .filter(one -> one.getType() == block).findFirst()
        .orElseThrow(() -> new IllegalArgumentException(
            state.getSimpleName() + " has no field of the type " + block.getSimpleName()));
    List<Block> more = new ArrayList<>(blocks);
    more.add(new Block(Stream.concat(types.stream(), Extensions.of(types, false).values().stream())
        .toList(), field, initial));
    return new Types<>(state, version, announcesItself, addAll(first, types).numbers,
        List.copyOf(more), values, later);
  }

  /** The version of this release of the application; 1 without this call. See {@link Since}. */
  public Types<S> version(int number) {
    if (number < 1 || number > MAX_VERSION) {
      throw new IllegalArgumentException("version " + number + ": use 1 to " + MAX_VERSION);
    }
    return new Types<>(state, number, announcesItself, numbers, blocks, values, later);
  }

  /**
   * Replicas with these types do not announce their version by themselves. So it stays inactive,
   * and you can go back to the earlier release, until you call {@link TypedClient#announceVersion}
   * for each replica. A new cluster or group begins with version 1, too.
   */
  public Types<S> announcedManually() {
    return new Types<>(state, version, false, numbers, blocks, values, later);
  }

  /**
   * The bytes of a command or query, as {@link TypedClient} submits them: for tests.
   *
   * @throws IllegalArgumentException if a field has a value that cannot be sent, such as null
   */
  public byte[] encode(Object request) {
    return use(codec -> codec.encode(request));
  }

  /**
   * The command that the log has; empty if Synod has submitted it for its own purposes.
   *
   * @throws IllegalArgumentException if it needs a later version of the application. A
   *     {@link Feed} leaves out later fields instead
   */
  public Optional<Command<?, ?>> command(AppliedCommand applied) {
    return decode(Object.class, applied.command(), version) instanceof Command<?, ?> command
        && !(Wrapping.content(command) instanceof Housekeeping)
        ? Optional.of(Wrapping.content(command)) : Optional.empty();
  }

  /**
   * What {@link Command#events} has returned for {@code applied}.
   *
   * @throws IllegalArgumentException if an event needs a later version of the application
   */
  public List<Object> events(AppliedCommand applied) {
    return applied.events().stream()
        .map(event -> use(codec -> codec.decode(Object.class, event, version, AllowedValues.FULL)))
        .toList();
  }

  /** See {@link Codec#decode}. */
  <T> T decode(Class<T> family, byte[] bytes, int active) {
    return use(codec -> codec.decode(family, bytes, active));
  }

  /** Lends a codec, which only one thread may use at a time. */
  <T> T use(Function<Codec, T> user) {
    return codecs.use(user);
  }

  Codecs codecs() {
    return codecs;
  }

  /** The numbered record that these bytes would be decoded as; null if there is none. */
  Class<?> typeOf(byte[] bytes) {
    int number = Codec.numberOf(bytes);
    return number >= Extensions.FIRST && number < Extensions.FIRST + Extensions.TYPES.size()
        ? Extensions.TYPES.get(number - Extensions.FIRST) : numbers.get(number);
  }

  /** The version of this release of the application. */
  int version() {
    return version;
  }

  /** Types with which a client reads what a cluster with that layout sends. */
  Types<S> reading(Layout ofCluster) {
    return ofCluster.version() <= version ? this : new Types<>(state, ofCluster.version(),
        announcesItself, numbers, blocks, values, Optional.of(ofCluster));
  }

  /** Present in a result of {@link #reading}, if the cluster has a later version. */
  Optional<Layout> later() {
    return later;
  }

  boolean announcesItself() {
    return announcesItself;
  }

  Class<S> state() {
    return state;
  }

  SortedMap<Integer, Class<?>> numbers() {
    return Collections.unmodifiableSortedMap(numbers);
  }

  /** Computed once, because each replica of a host asks for it. */
  Layout layout() {
    return layout.updateAndGet(known -> known != null ? known
        : new Layout(version, use(TypeLayout::allOf)));
  }
}
