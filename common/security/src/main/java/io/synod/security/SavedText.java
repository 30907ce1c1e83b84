package io.synod.security;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The text of a file that an editor has saved: UTF-8 or UTF-16, with or without byte order marks.
 *
 * @param text its lines end with a line feed
 * @param guessedLines the numbers of the lines that are in neither encoding
 */
public record SavedText(String text, List<Integer> guessedLines) {
  /** Takes lines that are not UTF-8 for Windows-1252, which includes the letters of Latin-1. */
  public static SavedText of(byte[] bytes) {
    return of(bytes, Charset.forName("windows-1252"));
  }

  /** Decides line by line, because one old comment must not change the values around it. */
  public static SavedText of(byte[] bytes, Charset otherwise) {
    String raw = new String(withoutUtf16(bytes), StandardCharsets.ISO_8859_1);
    StringBuilder text = new StringBuilder(raw.length());
    List<Integer> guessed = new ArrayList<>();
    int number = 0;
    for (String line : (Iterable<String>) raw.lines()::iterator) {
      number++;
      // Files that were joined have a mark in the middle.
      byte[] encoded = line.substring(line.startsWith("\u00ef\u00bb\u00bf") ? 3 : 0)
          .getBytes(StandardCharsets.ISO_8859_1);
      try {
        text.append(StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(encoded)));
      } catch (CharacterCodingException e) {
        text.append(new String(encoded, otherwise));
        guessed.add(number);
      }
      text.append('\n');
    }
    return new SavedText(text.toString(), List.copyOf(guessed));
  }

  /** Without a mark, UTF-16 shows by the zero byte in its first character. */
  private static byte[] withoutUtf16(byte[] bytes) {
    if (bytes.length < 2) {
      return bytes;
    }
    boolean little = bytes[0] == (byte) 0xff && bytes[1] == (byte) 0xfe
        || bytes[0] != 0 && bytes[1] == 0;
    boolean big = bytes[0] == (byte) 0xfe && bytes[1] == (byte) 0xff
        || bytes[0] == 0 && bytes[1] != 0;
    return !little && !big ? bytes
        : new String(bytes, little ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_16BE)
            .getBytes(StandardCharsets.UTF_8);
  }
}
