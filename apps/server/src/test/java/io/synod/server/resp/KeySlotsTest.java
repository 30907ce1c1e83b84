package io.synod.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.util.JedisClusterCRC16;

class KeySlotsTest {
  private static int slot(byte[] key) {
    byte[] around = ("{x" + new String(key, StandardCharsets.ISO_8859_1) + "y}")
        .getBytes(StandardCharsets.ISO_8859_1);
    return KeySlots.of(Unpooled.wrappedBuffer(around), 2, key.length);
  }

  @Test
  void theSlotIsThatOfTheSpecificationAndOfJedis() {
    assertThat(slot("123456789".getBytes(StandardCharsets.US_ASCII))).isEqualTo(0x31c3);
    Random random = new Random(1);
    byte[] alphabet = {'{', '}', 'a', 'b', 0, -1};
    for (int i = 0; i < 5_000; i++) {
      byte[] key = new byte[random.nextInt(8)];
      for (int at = 0; at < key.length; at++) {
        key[at] = alphabet[random.nextInt(alphabet.length)];
      }
      assertThat(slot(key)).isEqualTo(JedisClusterCRC16.getSlot(key));
    }
  }
}
