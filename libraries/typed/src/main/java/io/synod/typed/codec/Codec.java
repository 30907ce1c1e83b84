package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.io.Input;
import io.synod.api.format.Feature;
import io.synod.api.message.KnownError;
import io.synod.typed.Command;
import io.synod.typed.Query;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Encodes the registered records of one application. The first two bytes of a command, query or
 * snapshot are the version of the application that it needs. For one thread at a time.
 *
 * <p>The encoding itself has a version, too. This is version 1. Bytes of a later one begin with the
 * application version 0, which does not exist, and then have their version in one byte; see
 * {@link SnapshotWriter}.
 *
 * <p>Decoding gives the same result at all replicas, also at those with another release of the
 * application: a replica that does not know a record or field refuses the bytes, and one that knows
 * it refuses them until the version is active.
 */
public final class Codec {
  private static final int VERSION_BYTES = 2;
  private static final int FEW_BYTES = 512;
  private static final int MAX_REQUEST_DEPTH = 100;
  /** A state and a result contain what commands contained, inside other records. */
  static final int MAX_DEPTH = 150;
  /** The state is inside of a {@link ReplicatedState}. */
  static final int DEPTH_OF_STATE = 2;
  /** Kryo registers its own serializers below this number; they are removed. */
  private static final int FIRST_SCALAR = 10;
  private static final int ANNOUNCEMENT = 50;
  /** Kryo adds this to the numbers that it writes. */
  private static final int ABOVE_KRYO = 2;
  private static final int REPLICATED_STATE = 51;
  private static final int UNDECLARED = 52;
  private static final int FIRST_OF_APPLICATION = 100;

  private static final byte NULL = 0;
  private static final byte VALUE = 1;
  private static final byte NOT_ENCODED = 2;
  /** Followed by a reason, so earlier releases read it like {@link #NOT_ENCODED}. */
  private static final byte HELD_BACK = 3;

  private final AppKryo kryo;
  private final Map<Class<?>, ValueCodec> results = new HashMap<>();
  final ValueCodecs values;
  /** Copying a few bytes is cheaper than a new decoder, and than pointing one at other bytes. */
  private final Decoder ofFewBytes;
  /** Kept for its buffer. */
  private final Encoder encoder;
  private final ComparedEncoder compared;

  /** The command was applied, but its result could not be encoded. */
  public static final class ResultNotEncodedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ResultNotEncodedException(String message, Exception cause) {
      super(message, cause);
    }
  }

  /** Throws an {@link IllegalArgumentException} that names each type which is not possible. */
  Codec(Codecs codecs) {
    Schema schema = codecs.schema;
    kryo = new AppKryo(codecs);
    ofFewBytes = new Decoder(kryo, new byte[FEW_BYTES]);
    encoder = new Encoder(kryo);
    compared = new ComparedEncoder(kryo);
    values = new ValueCodecs(schema);
    kryo.setReferences(false);
    for (int number = 0; number < FIRST_SCALAR; number++) {
      kryo.getClassResolver().unregister(number);
    }
    int next = FIRST_SCALAR;
    for (Map.Entry<Class<?>, ValueCodec> scalar : JdkValues.NUMBERED.entrySet()) {
      kryo.register(scalar.getKey(), scalar.getValue().serializer(), next++);
    }
    kryo.register(Announcement.class, new RecordSerializer(Announcement.class, values),
        ANNOUNCEMENT);
    kryo.register(ReplicatedState.class, new RecordSerializer(ReplicatedState.class, values),
        REPLICATED_STATE);
    kryo.register(Undeclared.class, Undeclared.codec(values).serializer(), UNDECLARED);
    results.put(Announcement.class, values.of(Integer.class));
    schema.numbers().forEach(this::register);
    schema.extensions().forEach(this::register);
    new LaterTypes(schema).addTo(kryo, FIRST_OF_APPLICATION);
  }

  private void register(int number, Class<?> type) {
    Serializer<?> serializer = type.isRecord() ? new RecordSerializer(type, values)
        : type.isEnum() ? Enums.codec(type, values.since(type)).serializer()
        : values.schema.ownValues().get(type).codec().serializer();
    kryo.register(type, serializer, FIRST_OF_APPLICATION + number);
    resultOf(type, values.schema.state()).ifPresent(result -> addResult(type, result));
  }

  /** The version that added a type with a number. */
  public int since(Class<?> type) {
    return values.since(type);
  }

  /** What a record holds in the fields that this version has. */
  public Stream<Object> fieldValues(Object record, int version) {
    return fieldsOf(record.getClass()).stream().filter(field -> field.since() <= version)
        .map(field -> field.held(record));
  }

  /**
   * A record like {@code record}, with copies of the chosen fields. They behave as after a restore.
   */
  public Object copy(Object record, Predicate<Object> chosen, int active, AllowedValues allowed) {
    List<RecordField> fields = fieldsOf(record.getClass());
    Object[] all = fields.stream().map(field -> field.held(record)).toArray();
    int[] copied = IntStream.range(0, all.length).filter(i -> chosen.test(all[i])).toArray();
    Encoder out =
        new SnapshotEncoder(forState(), active, allowed).with(SnapshotEncoder.Orders.KEPT);
    for (int i : copied) {
      out.field(fields.get(i), all[i]);
    }
    Decoder in = new SnapshotDecoder(kryo, out.toBytes());
    for (int i : copied) {
      all[i] = fields.get(i).codec().read(in);
    }
    return serializerOf(record.getClass()).create(all);
  }

  /** Whether a generic field can hold that value only from level 5 on. */
  public static boolean isUndeclared(Object value) {
    return Undeclared.of(value).isPresent();
  }

  List<RecordField> fieldsOf(Class<?> record) {
    return serializerOf(record).fields();
  }

  RecordSerializer serializerOf(Class<?> record) {
    return (RecordSerializer) kryo.getSerializer(record);
  }

  /** For encoders and decoders of a whole state. */
  AppKryo forState() {
    return forState(0);
  }

  /** For a part of a state that lies inside of {@code depth} records. */
  AppKryo forState(int depth) {
    kryo.setMaxDepth(MAX_DEPTH - depth);
    return kryo;
  }

  /** A snapshot limits the depth of its outline, and that of each value in it. */
  AppKryo forRestore() {
    kryo.setMaxDepth(2 * MAX_DEPTH);
    return kryo;
  }

  /** The type that a command or query returns; empty for other types. */
  static Optional<Type> resultOf(Class<?> type, Class<?> state) {
    Class<?> kind = Command.class.isAssignableFrom(type) ? Command.class : Query.class;
    if (!kind.isAssignableFrom(type)) {
      return Optional.empty();
    }
    Class<?> needed = ValueCodecs.raw(argument(type, kind, 0));
    if (!needed.isAssignableFrom(state)) {
      throw new IllegalArgumentException(
          type.getName() + " needs the state " + needed.getName() + ", not " + state.getName());
    }
    return Optional.of(argument(type, kind, 1));
  }

  private void addResult(Class<?> type, Type result) {
    try {
      results.put(type, result == Void.class ? null : values.of(result));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "the result of " + type.getSimpleName() + ": " + e.getMessage(), e);
    }
  }

  /** The argument that {@code type} gives to a generic interface, perhaps through others. */
  private static Type argument(Class<?> type, Class<?> target, int index) {
    for (Type parent : type.getGenericInterfaces()) {
      Class<?> raw = ValueCodecs.raw(parent);
      if (!target.isAssignableFrom(raw)) {
        continue;
      }
      Type found = raw == target ? target.getTypeParameters()[index] : argument(raw, target, index);
      return found instanceof TypeVariable<?> variable && parent instanceof ParameterizedType known
          ? known.getActualTypeArguments()[
              Arrays.asList(raw.getTypeParameters()).indexOf(variable)]
          : found;
    }
    return Object.class;
  }

  public byte[] encode(Object value) {
    return encode(value, Integer.MAX_VALUE, AllowedValues.REQUEST);
  }

  /** Encodes {@code value} without the fields of later versions than {@code active}. */
  public byte[] encode(Object value, int active, AllowedValues allowed) {
    kryo.setMaxDepth(maxDepth(value.getClass()));
    return encode(value, encoder.restart(active, allowed));
  }

  static byte[] encode(Object value, Encoder out) {
    out.writeShort(0);
    out.object(value);
    out.getBuffer()[0] = (byte) (out.version() >> 8);
    out.getBuffer()[1] = (byte) out.version();
    return out.take();
  }

  public byte[] encodeEvent(Object event, int active, AllowedValues allowed) {
    kryo.setMaxDepth(MAX_REQUEST_DEPTH);
    return encode(event, forOutcome(active, allowed));
  }

  /**
   * Repeats the last result or event with all sets and maps in a fixed order. Empty if it had none
   * in another order.
   */
  public Optional<byte[]> withoutOrders(Supplier<byte[]> encoding) {
    return compared.withoutOrders(encoding);
  }

  /** Unless all values are allowed, results and events must have the bytes of earlier releases. */
  private Encoder forOutcome(int active, AllowedValues allowed) {
    return (allowed == AllowedValues.FULL ? compared : encoder).restart(active, allowed);
  }

  /** Whether only a cluster with {@link Feature#ORDINARY_VALUES} can read that request. */
  public boolean needsOrdinaryValues(Object request) {
    encode(request);
    return encoder.used() != AllowedValues.BASIC;
  }

  /** The version of the application that these bytes need. */
  public static int version(byte[] bytes) {
    return bytes.length < VERSION_BYTES ? 0 : (bytes[0] & 0xff) << 8 | bytes[1] & 0xff;
  }

  /** Bytes that every release refuses, with the same reason as these if they are malformed. */
  public static byte[] withoutContent(byte[] bytes) {
    return Arrays.copyOf(bytes, Math.min(VERSION_BYTES, bytes.length));
  }

  /** Whether these bytes would be decoded as an {@link Announcement}, in any encoding. */
  public static boolean isAnnouncement(byte[] bytes) {
    return numberOf(bytes) == ANNOUNCEMENT - FIRST_OF_APPLICATION;
  }

  /** The number in the {@link Schema} of the record that these bytes would be decoded as. */
  public static int numberOf(byte[] bytes) {
    Input in = new Input(bytes);
    in.setPosition(Math.min(VERSION_BYTES, bytes.length));
    try {
      return in.readVarInt(true) - ABOVE_KRYO - FIRST_OF_APPLICATION;
    } catch (KryoException e) {
      return Integer.MIN_VALUE;
    }
  }

  /**
   * Decodes an object. The message of the exception depends only on the bytes and on
   * {@code active}, so all replicas can use it in their answer.
   *
   * @param active the highest version that the bytes may need
   * @throws IllegalArgumentException if the bytes need another version or are malformed
   */
  public <T> T decode(Class<T> family, byte[] bytes, int active) {
    return decode(family, bytes, active, AllowedValues.REQUEST);
  }

  /** Decodes a command from a log of that format. */
  public <T> T decode(Class<T> family, ByteBuffer bytes, int active, int logFormat) {
    return decode(family, active, decoder(bytes, logFormat, AllowedValues.REQUEST.in(logFormat)));
  }

  /** Decodes bytes that may contain more values than a request. */
  public <T> T decode(Class<T> family, byte[] bytes, int active, AllowedValues allowed) {
    return decode(family, active, decoder(bytes, allowed));
  }

  private <T> T decode(Class<T> family, int active, Decoder decoder) {
    int version = decoder.limit() < VERSION_BYTES ? 0 : version(decoder.getBuffer());
    if (version > active) {
      throw new IllegalArgumentException("it needs version " + version
          + " of the application, but version " + active + " is active");
    }
    kryo.setMaxDepth(maxDepth(family));
    try {
      decoder.setPosition(VERSION_BYTES);
      Object value = decoder.object();
      if (decoder.isAtEnd() && decoder.fits(version, active)) {
        return family.cast(value);
      }
    } catch (RuntimeException e) {
      throw malformed(family, version, e);
    }
    throw malformed(family, version, null);
  }

  /** A large array, such as a state, is not copied. */
  private Decoder decoder(byte[] bytes, AllowedValues allowed) {
    return bytes.length > FEW_BYTES ? new Decoder(kryo, bytes, allowed)
        : decoder(ByteBuffer.wrap(bytes), Feature.HIGHEST_LEVEL, allowed);
  }

  private Decoder decoder(ByteBuffer bytes, int logFormat, AllowedValues allowed) {
    Decoder in = bytes.remaining() <= FEW_BYTES ? ofFewBytes
        : new Decoder(kryo, new byte[bytes.remaining()]);
    return in.restart(bytes, logFormat, allowed);
  }

  private static int maxDepth(Class<?> type) {
    return type == ReplicatedState.class ? MAX_DEPTH : MAX_REQUEST_DEPTH;
  }

  private static IllegalArgumentException malformed(
      Class<?> family, int version, RuntimeException cause) {
    return new IllegalArgumentException(KnownError.UNDECODABLE.words() + family.getSimpleName()
        + " of version " + version + " of the application", cause);
  }

  /**
   * The result of a command, without the fields of later versions than the active one.
   * Does not throw, because the command has taken effect.
   */
  public byte[] encodeResult(Object request, Object result, int active, AllowedValues allowed) {
    return encodeReply(request, result, active, forOutcome(active, allowed));
  }

  /** Encodes the answer to a query, which nobody stores or compares. */
  public byte[] encodeAnswer(Object query, Object answer, int active) {
    return encodeReply(query, answer, active, encoder.restart(active, AllowedValues.FULL));
  }

  private byte[] encodeReply(Object request, Object result, int active, Encoder out) {
    kryo.setMaxDepth(MAX_DEPTH);
    if (result == null) {
      out.writeByte(NULL);
      return out.take();
    }
    try {
      out.writeByte(VALUE);
      results.get(request.getClass()).write(out, result);
    } catch (RuntimeException e) {
      // A JVM words its own exceptions as it likes, and drops their texts in hot code.
      boolean varies = out == compared
          && !(e instanceof IllegalArgumentException || e instanceof KryoException);
      return withoutResult(NOT_ENCODED, !varies ? String.valueOf(e.getMessage())
          : "writing it throws a " + e.getClass().getSimpleName() + ": check its declared type");
    }
    if (out.version() <= active || isNewQuery(request, active)) {
      return out.take();
    }
    return withoutResult(NOT_ENCODED,
        "it " + tooNew(out.version(), active) + ": check Context.version() before you return it");
  }

  /** No release of that version has a query that is declared to return a later type. */
  private boolean isNewQuery(Object request, int active) {
    return request instanceof Query<?, ?>
        && values.sinceOfAll(argument(request.getClass(), Query.class, 1)) > active;
  }

  public static String tooNew(int needed, int active) {
    return "has a record or constant of version " + needed + " of the application, but version "
        + active + " is active";
  }

  /** The answer to a query that a guard does not allow now. */
  public byte[] encodeHeldBack(String reason) {
    return withoutResult(HELD_BACK, reason);
  }

  public static boolean hasValue(byte[] result) {
    return result.length > 0 && result[0] == VALUE;
  }

  public static boolean isHeldBack(byte[] answer) {
    return answer.length > 0 && answer[0] == HELD_BACK;
  }

  private byte[] withoutResult(byte kind, String reason) {
    Encoder out = encoder.restart(1, AllowedValues.BASIC);
    out.writeByte(kind);
    out.block(reason.getBytes(StandardCharsets.UTF_8));
    return out.take();
  }

  /** Throws a {@link ResultNotEncodedException} if there is no result. */
  public Object decodeResult(Object request, byte[] bytes) {
    kryo.setMaxDepth(MAX_DEPTH);
    return readResult(request, decoder(bytes, AllowedValues.FULL));
  }

  /** Whether a decoding has failed at a record or constant that this release lacks. */
  public static boolean lacksType(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(Unknown.NeededException.class::isInstance);
  }

  /** Whether an answer that can be decoded has the mark of {@code ContextUse}. */
  public boolean dependsOnContext(Object query, byte[] answer) {
    Decoder in = new Decoder(forState(), answer);
    readResult(query, in);
    return !in.isAtEnd();
  }

  private Object readResult(Object request, Decoder in) {
    try {
      switch (in.readByte()) {
        case NULL:
          return null;
        case VALUE:
          return results.get(request.getClass()).read(in);
        default:
          throw new ResultNotEncodedException(new String(in.block(), StandardCharsets.UTF_8), null);
      }
    } catch (KryoException | IllegalArgumentException | DateTimeException e) {
      throw new ResultNotEncodedException("this client cannot read it: " + e.getMessage(), e);
    }
  }
}
