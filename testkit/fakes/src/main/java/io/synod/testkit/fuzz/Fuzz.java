package io.synod.testkit.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Tests a decoder with changed copies of valid input: bits and bytes are changed, lengths become
 * huge or negative, parts are removed, duplicated or replaced by parts of other samples. The
 * decoder may refuse such input only with its declared exceptions, must not allocate much more
 * memory than the input needs, and must end. The same seed gives the same input. One thread.
 */
public final class Fuzz {
  private static final int FACTOR = 256;
  private static final long OVERHEAD = 8L << 20;
  private static final long MAX_SECONDS = 10;
  private static final int MAX_CHANGES = 4;
  private static final int[] BAD_NUMBERS =
      {Integer.MAX_VALUE, Integer.MIN_VALUE, -1, 0, 1 << 24, 1 << 30};

  private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private final Random random;
  private final List<byte[]> samples;

  /** The decoder under test; it refuses input by an exception. */
  public interface Decoder {
    /** Decodes one input. */
    void decode(byte[] input) throws Exception;
  }

  /** Changes copies of these samples. */
  public Fuzz(long seed, List<byte[]> samples) {
    this.random = new Random(seed);
    this.samples = List.copyOf(samples);
  }

  /**
   * Checks that the decoder accepts the unchanged samples, then tries changed ones.
   *
   * @param rounds how many, with {@code -Dtest.thorough=true}; otherwise a tenth of that
   * @param declared the exceptions that may refuse an input
   */
  public void check(int rounds, Decoder decoder, Class<?>... declared) throws Exception {
    for (byte[] sample : samples) {
      decoder.decode(sample);
    }
    int wanted = Boolean.getBoolean("test.thorough") ? rounds : (rounds + 9) / 10;
    for (int round = 0; round < wanted; round++) {
      check(changed(), decoder, List.of(declared));
    }
  }

  private void check(byte[] input, Decoder decoder, List<Class<?>> declared) {
    long allocated = threads.getCurrentThreadAllocatedBytes();
    long begun = threads.getCurrentThreadCpuTime();
    try {
      decoder.decode(input);
    } catch (Exception | Error e) {
      if (declared.stream().noneMatch(type -> type.isInstance(e))) {
        throw new AssertionError("refused by an undeclared exception: " + show(input), e);
      }
    }
    long cost = threads.getCurrentThreadAllocatedBytes() - allocated;
    assertThat(cost).as(() -> "bytes allocated for " + show(input))
        .isLessThan(OVERHEAD + (long) FACTOR * input.length);
    assertThat(TimeUnit.NANOSECONDS.toSeconds(threads.getCurrentThreadCpuTime() - begun))
        .as(() -> "processor seconds for " + show(input)).isLessThan(MAX_SECONDS);
  }

  private static String show(byte[] input) {
    return input.length + " bytes: " + Arrays.toString(Arrays.copyOf(input, Math.min(
        input.length, 512)));
  }

  private byte[] changed() {
    byte[] input = sample().clone();
    for (int i = random.nextInt(MAX_CHANGES); i >= 0; i--) {
      input = change(input);
    }
    return input;
  }

  private byte[] sample() {
    return samples.get(random.nextInt(samples.size()));
  }

  private byte[] change(byte[] input) {
    if (input.length == 0) {
      return new byte[] {(byte) random.nextInt()};
    }
    int at = random.nextInt(input.length);
    switch (random.nextInt(6)) {
      case 0 -> input[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
      case 1 -> input[at] = (byte) random.nextInt();
      case 2 -> number(input, at);
      case 3 -> {
        return Arrays.copyOf(input, at);
      }
      case 4 -> {
        return joined(input, at, input, random.nextInt(input.length));
      }
      default -> {
        byte[] other = sample();
        return joined(input, at, other, random.nextInt(other.length + 1));
      }
    }
    return input;
  }

  private void number(byte[] input, int at) {
    int number = BAD_NUMBERS[random.nextInt(BAD_NUMBERS.length)];
    for (int i = 0; i < Integer.BYTES && at + i < input.length; i++) {
      input[at + i] = (byte) (number >>> Byte.SIZE * (Integer.BYTES - 1 - i));
    }
  }

  /** The start of {@code one} up to {@code end}, then {@code other} from {@code from} on. */
  private static byte[] joined(byte[] one, int end, byte[] other, int from) {
    byte[] joined = Arrays.copyOf(one, end + other.length - from);
    System.arraycopy(other, from, joined, end, other.length - from);
    return joined;
  }
}
