package io.synod.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.node.Traffic;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplyKindsTest {
  @ParameterizedTest
  @CsvSource({"+BUSY, DONE", ":-1, DONE", "-MOVED 1 h:1, REDIRECTED", "-TIMEOUT x, UNKNOWN",
      "-CLUSTERDOWN x, UNAVAILABLE", "-OOM, OVERLOADED", "-NOPERM x, DENIED", "-ERR BUSY, INVALID"})
  void theFirstWordOfAnErrorDecides(String reply, Traffic.Answer kind) {
    ByteBuffer bytes = StandardCharsets.UTF_8.encode("-" + reply + "\r\n").position(1);

    assertThat(ReplyKinds.of(bytes)).isEqualTo(kind);
    assertThat(bytes.position()).isOne();
  }
}
