package io.synod.testkit.simulator.disk;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;

/** What the disk has of one file. Each sector that has changed since may be old or new. */
final class DurableBytes {
  private static final int SECTOR = 512;

  /** After a failed fsync: in memory only, yet no later fsync writes them. */
  private final BitSet forgotten = new BitSet();

  private byte[] forced = new byte[0];

  void forced(byte[] content) {
    forced = mixed(content, content.length, sector -> true);
  }

  void failedToForce(byte[] content) {
    forgotten.set(0, content.length / SECTOR + 1);
  }

  void written(long at, int bytes) {
    forgotten.clear((int) (at / SECTOR), (int) ((at + bytes + SECTOR - 1) / SECTOR));
  }

  /** The content of a deleted file whose name returns. */
  byte[] lastForced() {
    return forced;
  }

  byte[] afterLoss(byte[] content, RandomGenerator random) {
    int length = forced.length;
    int size = switch (random.nextInt(3)) {
      case 0 -> length;
      case 1 -> content.length;
      default -> length + random.nextInt(1 + Math.max(0, content.length - length));
    };
    int ofFour = random.nextInt(5);
    return mixed(content, size, sector -> random.nextInt(4) < ofFour);
  }

  private byte[] mixed(byte[] content, int size, IntPredicate isNew) {
    byte[] bytes = Arrays.copyOf(forced, size);
    int end = Math.min(size, content.length);
    for (int at = 0; at < end; at += SECTOR) {
      if (!forgotten.get(at / SECTOR) && isNew.test(at / SECTOR)) {
        System.arraycopy(content, at, bytes, at, Math.min(SECTOR, end - at));
      }
    }
    return bytes;
  }
}
