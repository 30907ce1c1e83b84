package io.synod.storage.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.fuzz.Fuzz;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProtobufTest {
  private final byte[] message = new Protobuf.Writer().number(1, Long.MAX_VALUE)
      .message(2, new Protobuf.Writer().bytes(5, new byte[200])).toBytes();

  @Test
  void whatWasWrittenIsRead() throws IOException {
    Protobuf.Fields fields = Protobuf.Fields.of(ByteBuffer.wrap(message));
    assertThat(fields.number(1)).isEqualTo(Long.MAX_VALUE);
    assertThat(fields.message(2).bytes(5)).hasSize(200);
  }

  @Test
  void anyAnswerIsReadOrRefused() throws Exception {
    new Fuzz(1, List.of(message)).check(
        5_000, bytes -> Protobuf.Fields.of(ByteBuffer.wrap(bytes)).message(2), IOException.class);
  }
}
