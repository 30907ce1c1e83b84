package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.synod.api.format.Feature;
import io.synod.typed.codec.Codec;
import io.synod.typed.codec.Internals;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class CodecTest {
  private static final Types<Order> TYPES = Types.of(1, Order.class);

  private final Codec codec = Internals.newCodec(TYPES);

  record Order(String text, long amount, double price, @Since(2) int later) {}

  private static Object decode(Codec codec, byte[] bytes, int active) {
    return codec.decode(Object.class, ByteBuffer.wrap(bytes), active, Feature.HIGHEST_LEVEL);
  }

  /** The reason is an answer, which must be equal at all replicas. */
  @Test
  void aRefusalDoesNotDependOnWhatWasDecodedBefore() {
    byte[] whole = codec.encode(new Order("bolt", Long.MAX_VALUE, 0.5, 1));
    for (int length = 0; length < whole.length; length++) {
      byte[] cut = Arrays.copyOf(whole, length);
      decode(codec, whole, 2);

      assertThat(catchThrowable(() -> decode(codec, cut, 2)))
          .hasMessage(catchThrowable(() -> decode(Internals.newCodec(TYPES), cut, 2)).getMessage());
    }
  }

  @Test
  void groupsShareTheCodecOfALoopWithNoOtherThread() throws Exception {
    Supplier<Codec> ofGroup = TYPES.codecs().ofLoop();
    Codec here = ofGroup.get();
    FutureTask<Codec> elsewhere = new FutureTask<>(ofGroup::get);
    new Thread(elsewhere).start();

    assertThat(here).isSameAs(TYPES.codecs().ofLoop().get()).isNotSameAs(elsewhere.get());
  }

  @Test
  void recordsOfAnySizeAndVersionMayFollowEachOther() {
    for (int length = 0; length < 1100; length++) {
      Order order = new Order("x".repeat(length), length, 0.5, length % 2);
      byte[] bytes = codec.encode(order);

      assertThat(decode(codec, bytes, 1 + order.later())).isEqualTo(order);
      assertThat(codec.decode(Order.class, bytes, 2)).isEqualTo(order);
    }
  }
}
