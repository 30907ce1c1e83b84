package io.synod.typed.codec;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** Keeps what is written in the pieces in which it comes, so that no array has to grow. */
final class Chunks extends OutputStream {
  private final List<byte[]> pieces = new ArrayList<>();
  private long size;

  @Override
  public void write(int one) {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    pieces.add(Arrays.copyOfRange(bytes, offset, offset + length));
    size += length;
  }

  long size() {
    return size;
  }

  InputStream read() {
    return new SequenceInputStream(Collections.enumeration(
        pieces.stream().<InputStream>map(ByteArrayInputStream::new).toList()));
  }
}
