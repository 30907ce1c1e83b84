package io.synod.testkit.simulator.machine;

import io.synod.testkit.linearizability.Operation.Kind;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.random.RandomGenerator;

/** A command or query of the {@link KeyValueMachine}, and the encoding of values. */
public record KeyValueRequest(Kind kind, int key, Object argument, Object expected) {
  private static final int NUMBERS = 32;
  private static final int TEXTS = 8;
  static final int KEYS = NUMBERS + TEXTS;
  private static final int VALUES = 20;
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
  private static final Kind[] KINDS = Kind.values();
  private static final Kind[] OF_NUMBERS =
      {Kind.ADD, Kind.ADD, Kind.ADD, Kind.WRITE, Kind.WRITE, Kind.CAS, Kind.DELETE};
  private static final Kind[] OF_TEXTS = {Kind.APPEND, Kind.APPEND, Kind.DELETE};

  /** Draws a command. */
  static KeyValueRequest command(RandomGenerator random) {
    int key = random.nextInt(KEYS);
    Kind kind = key < NUMBERS ? OF_NUMBERS[random.nextInt(OF_NUMBERS.length)]
        : OF_TEXTS[random.nextInt(OF_TEXTS.length)];
    long number = random.nextInt(VALUES);
    return new KeyValueRequest(kind, key, switch (kind) {
      case ADD, WRITE, CAS -> (Object) number;
      case APPEND -> Long.toString(number);
      case DELETE, READ -> null;
    }, kind == Kind.CAS ? (Object) (long) random.nextInt(VALUES) : null);
  }

  /** Draws a query. */
  static KeyValueRequest query(RandomGenerator random) {
    return new KeyValueRequest(Kind.READ, random.nextInt(KEYS), null, null);
  }

  /** The encoded request, padded to {@code length} if it is shorter. */
  public byte[] bytes(int length) {
    byte[] first = encoded(argument);
    byte[] second = encoded(expected);
    int least = 4 + first.length + second.length;
    ByteBuffer bytes = ByteBuffer.allocate(Math.max(length, least));
    bytes.put((byte) kind.ordinal()).put((byte) key);
    bytes.put((byte) first.length).put(first).put((byte) second.length).put(second);
    return bytes.array();
  }

  static KeyValueRequest read(ByteBuffer bytes) {
    Kind kind = KINDS[bytes.get()];
    return new KeyValueRequest(kind, bytes.get(), part(bytes), part(bytes));
  }

  private static Object part(ByteBuffer bytes) {
    byte[] part = new byte[bytes.get()];
    bytes.get(part);
    return value(part);
  }

  /** Encodes null, a number, a text or a boolean. */
  public static byte[] encoded(Object value) {
    if (value == null) {
      return new byte[0];
    } else if (value instanceof Long number) {
      byte[] bytes = new byte[1 + Long.BYTES];
      bytes[0] = 'n';
      LONGS.set(bytes, 1, (long) number);
      return bytes;
    } else if (value instanceof Boolean truth) {
      return new byte[] {(byte) (truth ? 't' : 'f')};
    }
    return ("s" + value).getBytes(StandardCharsets.UTF_8);
  }

  static Object value(byte[] bytes) {
    if (bytes.length == 0) {
      return null;
    }
    return switch (bytes[0]) {
      case 'n' -> (long) LONGS.get(bytes, 1);
      case 't' -> true;
      case 'f' -> false;
      default -> new String(bytes, 1, bytes.length - 1, StandardCharsets.UTF_8);
    };
  }
}
