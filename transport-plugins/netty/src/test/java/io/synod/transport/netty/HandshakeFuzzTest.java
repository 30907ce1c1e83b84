package io.synod.transport.netty;

import io.synod.codec.handshake.Handshake;
import io.synod.testkit.fuzz.Fuzz;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class HandshakeFuzzTest {
  @Test
  void anyFirstFrameIsReadOrRefusedAsAnArgument() throws Exception {
    List<byte[]> hellos = List.of(
        content(new Handshake.Hello(1, 1, false, 7, 1 << 20, "cluster", "n1").frame()),
        content(new Handshake.Hello(1, 1, true, 0, 4096, "cluster", "").frame()));
    new Fuzz(1, hellos).check(10_000,
        frame -> Handshake.Hello.read(ByteBuffer.wrap(frame)), IllegalArgumentException.class);
    List<byte[]> answers = List.of(
        content(new Handshake.Answer(1, 7, 1 << 20, "n1", "it is itself named n1").frame()));
    new Fuzz(2, answers).check(10_000,
        frame -> Handshake.Answer.read(ByteBuffer.wrap(frame)), IllegalArgumentException.class);
  }

  private static byte[] content(byte[] frame) {
    return Arrays.copyOfRange(frame, Integer.BYTES, frame.length);
  }
}
