package io.synod.client.core;

/** Arithmetic on {@code System.nanoTime()} values, which wrap around. */
final class NanoTime {
  private NanoTime() {}

  static long earlier(long a, long b) {
    return a - b <= 0 ? a : b;
  }

  static long later(long a, long b) {
    return a - b <= 0 ? b : a;
  }
}
