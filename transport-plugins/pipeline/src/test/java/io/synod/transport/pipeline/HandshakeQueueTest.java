package io.synod.transport.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.transport.pipeline.HandshakeQueue.Lane;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HandshakeQueueTest {
  private final Queue<Runnable> thread = new ArrayDeque<>();
  private final HandshakeQueue queue = new HandshakeQueue(thread::add);
  private final List<String> done = new ArrayList<>();

  private long add(Lane lane, String name) {
    return queue.add(lane, () -> done.add(name));
  }

  private List<String> work() {
    while (!thread.isEmpty()) {
      thread.remove().run();
    }
    return done;
  }

  @Test
  void theNewestClientThatStillWaitsBeginsFirst() {
    add(Lane.CLIENT, "old");
    add(Lane.CLIENT, "new");
    queue.cancel(add(Lane.CLIENT, "gone"));
    assertThat(work()).containsExactly("new", "old");
  }

  @Test
  void aCrowdHoldsUpNeitherPeersNorBegunHandshakes() {
    add(Lane.PEER, "peer");
    add(Lane.BEGUN, "begun");
    IntStream.range(0, 100).forEach(i -> add(Lane.CLIENT, "client"));
    thread.add(() -> done.add("own call"));
    assertThat(work()).startsWith("begun", "peer", "client", "own call");
  }
}
