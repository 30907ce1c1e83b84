package io.synod.server.resp;

import io.synod.server.kv.Reply;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Takes arrays of RESP2 replies apart, and writes the types that RESP3 has besides. */
final class RespArrays {
  private static final int TEN = 10;
  private static final int LINE_END = 2;

  private RespArrays() {}

  /** Whether the reply is an array that is not null. */
  static boolean isArray(ByteBuffer reply) {
    return reply.get(reply.position()) == '*' && reply.get(reply.position() + 1) != '-';
  }

  /** The replies in an array that the key-value machine has written. */
  static List<byte[]> elements(ByteBuffer array) {
    ByteBuffer in = array.duplicate();
    in.get();
    List<byte[]> elements = new ArrayList<>();
    for (int left = number(in); left > 0; left--) {
      int start = in.position();
      skip(in);
      byte[] element = new byte[in.position() - start];
      in.get(start, element);
      elements.add(element);
    }
    return elements;
  }

  /** One array with the elements of all these. */
  static byte[] joined(List<ByteBuffer> arrays) {
    List<ByteBuffer> contents = arrays.stream().map(ByteBuffer::duplicate).toList();
    int size = 0;
    for (ByteBuffer in : contents) {
      in.get();
      size += number(in);
    }
    byte[] head = head(size);
    ByteBuffer all = ByteBuffer.allocate(
        Math.toIntExact(head.length + contents.stream().mapToLong(ByteBuffer::remaining).sum()));
    all.put(head);
    contents.forEach(all::put);
    return all.array();
  }

  private static void skip(ByteBuffer in) {
    byte type = in.get();
    int size = number(in);
    if (type == '$' && size >= 0) {
      in.position(in.position() + size + LINE_END);
    }
    for (int i = 0; type == '*' && i < size; i++) {
      skip(in);
    }
  }

  /** Reads the rest of a line; the result is its number if it is a size, or -1 for null. */
  private static int number(ByteBuffer in) {
    boolean negative = in.get(in.position()) == '-';
    int value = 0;
    for (byte next = in.get(); next != '\r'; next = in.get()) {
      value = value * TEN + next - '0';
    }
    in.get();
    return negative ? -1 : value;
  }

  /** What stands before the elements of an array of this size. */
  static byte[] head(int size) {
    return headed("*" + size, List.of());
  }

  /** Keys and values in turn: a map in RESP3, an array in RESP2. */
  static byte[] map(List<byte[]> parts, boolean resp3) {
    return resp3 ? headed("%" + parts.size() / 2, parts) : Reply.array(parts);
  }

  /** A set in RESP3, an array in RESP2. */
  static byte[] set(List<byte[]> parts, boolean resp3) {
    return resp3 ? headed("~" + parts.size(), parts) : Reply.array(parts);
  }

  /** Text for people: a verbatim string in RESP3, a bulk string in RESP2. */
  static byte[] text(String text, boolean resp3) {
    byte[] reply = Reply.bulk(resp3 ? "txt:" + text : text);
    reply[0] = (byte) (resp3 ? '=' : '$');
    return reply;
  }

  private static byte[] headed(String head, List<byte[]> parts) {
    byte[] line = (head + "\r\n").getBytes(StandardCharsets.US_ASCII);
    ByteBuffer all =
        ByteBuffer.allocate(line.length + parts.stream().mapToInt(part -> part.length).sum());
    all.put(line);
    parts.forEach(all::put);
    return all.array();
  }
}
