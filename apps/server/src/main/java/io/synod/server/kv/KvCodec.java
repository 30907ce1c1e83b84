package io.synod.server.kv;

import java.nio.charset.StandardCharsets;

/**
 * Encodes commands of the key-value machine: the code of the operation, the number of arguments,
 * then each argument after its length. Numbers are varints (seven bits per byte, low bits first).
 */
public final class KvCodec {
  private static final int SEVEN = 7;
  private static final int LOW = 0x7f;
  private static final int MORE = 0x80;

  private KvCodec() {}

  /** Encodes an operation with its arguments. */
  public static byte[] encode(Operation operation, byte[]... arguments) {
    int size = 1 + varintSize(arguments.length);
    for (byte[] argument : arguments) {
      size += varintSize(argument.length) + argument.length;
    }
    byte[] command = new byte[size];
    int at = start(command, operation, arguments.length);
    for (byte[] argument : arguments) {
      at = putVarint(command, at, argument.length);
      System.arraycopy(argument, 0, command, at, argument.length);
      at += argument.length;
    }
    return command;
  }

  /** Encodes an operation with arguments in UTF-8. */
  public static byte[] encode(Operation operation, String... arguments) {
    byte[][] bytes = new byte[arguments.length][];
    for (int i = 0; i < arguments.length; i++) {
      bytes[i] = arguments[i].getBytes(StandardCharsets.UTF_8);
    }
    return encode(operation, bytes);
  }

  /** Encodes an operation without arguments. */
  public static byte[] encode(Operation operation) {
    return encode(operation, new byte[0][]);
  }

  /** Wraps an encoded command so that it takes effect once for this client and number. */
  public static byte[] once(String client, long sequence, byte[] command) {
    return encode(Operation.ONCE, client.getBytes(StandardCharsets.UTF_8),
        Long.toString(sequence).getBytes(StandardCharsets.US_ASCII), command);
  }

  /** Writes the code and the number of arguments; returns the position of the first argument. */
  public static int start(byte[] into, Operation operation, int arguments) {
    into[0] = operation.code();
    return putVarint(into, 1, arguments);
  }

  /** The number of bytes of an encoded number. */
  public static int varintSize(int value) {
    int size = 1;
    for (int rest = value >>> SEVEN; rest != 0; rest >>>= SEVEN) {
      size++;
    }
    return size;
  }

  /** Writes a number at {@code at}; returns the position after it. */
  public static int putVarint(byte[] into, int at, int value) {
    int next = at;
    int rest = value;
    while (rest > LOW) {
      into[next++] = (byte) (rest & LOW | MORE);
      rest >>>= SEVEN;
    }
    into[next++] = (byte) rest;
    return next;
  }
}
