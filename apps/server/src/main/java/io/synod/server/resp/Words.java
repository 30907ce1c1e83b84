package io.synod.server.resp;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** A copy of a request, which outlasts the buffer of its connection. Word 0 is the command. */
record Words(List<byte[]> all) {
  /** The memory of an array besides its content. */
  private static final int PER_WORD = 24;

  /** The request that the parser has just found. */
  static Words of(RespParser parser, ByteBuf in) {
    return new Words(
        IntStream.range(0, parser.count()).mapToObj(i -> parser.bytes(in, i)).toList());
  }

  int count() {
    return all.size();
  }

  byte[] bytes(int index) {
    return all.get(index);
  }

  String text(int index) {
    return new String(bytes(index), StandardCharsets.UTF_8);
  }

  /** The word in upper case. */
  String keyword(int index) {
    return text(index).toUpperCase(Locale.ROOT);
  }

  /** About how many bytes of memory the copy needs. */
  long memory() {
    return all.stream().mapToLong(word -> word.length + PER_WORD).sum();
  }
}
