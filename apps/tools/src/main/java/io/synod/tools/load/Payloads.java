package io.synod.tools.load;

import java.nio.ByteBuffer;
import java.util.concurrent.ThreadLocalRandom;

/** Makes commands that no system can compress or share. For any thread. */
public final class Payloads {
  private Payloads() {}

  /** A new array each time, because some systems keep it. Faster than {@code nextBytes}. */
  public static byte[] random(int bytes) {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    ByteBuffer command = ByteBuffer.wrap(new byte[bytes]);
    while (command.remaining() >= Long.BYTES) {
      command.putLong(random.nextLong());
    }
    while (command.hasRemaining()) {
      command.put((byte) random.nextInt());
    }
    return command.array();
  }
}
