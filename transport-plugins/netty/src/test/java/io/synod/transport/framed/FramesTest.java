package io.synod.transport.framed;

import io.synod.testkit.fuzz.Fuzz;
import java.util.List;
import org.junit.jupiter.api.Test;

class FramesTest {
  @Test
  void anyFrameIsReadOrRefusedAsAnArgument() throws Exception {
    List<byte[]> frames = List.of(
        new Frames().next(0, content -> { }), new Frames().next(8, content -> content.putLong(7)));
    new Fuzz(1, frames)
        .check(10_000, frame -> new Frames().read(frame), IllegalArgumentException.class);
  }
}
