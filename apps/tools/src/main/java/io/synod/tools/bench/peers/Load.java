package io.synod.tools.bench.peers;

import java.util.List;

/** A number of outstanding commands and their size in bytes. */
public record Load(int outstanding, int payload) {
  /** The default loads of a comparison. */
  public static final List<Load> USUAL = List.of(
      new Load(1, 128), new Load(64, 128), new Load(1_024, 128), new Load(1_024, 1_024),
      new Load(64, 16 << 10), new Load(16, 256 << 10));

  /** Reads what {@link #text} has written. */
  static Load of(String text) {
    String[] parts = text.split("x");
    return new Load(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
  }

  String text() {
    return outstanding + "x" + payload;
  }

  /** The load as people read it. */
  @Override
  public String toString() {
    String bytes = payload % 1_024 == 0 ? payload / 1_024 + " KiB" : payload + " B";
    return outstanding + " × " + bytes;
  }
}
