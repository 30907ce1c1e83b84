package io.synod.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.embedded.EmbeddedChannel;
import io.synod.codec.KryoCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class PolledEventLoopTest {
  /** Another socket may get the descriptor of a closed one, and would get its frames. */
  @Test
  void directWritesEndBeforeTheFirstChannelIsClosed() {
    assumeTrue(Sockets.waitsPrecisely(), "epoll is not available");
    List<Boolean> whileClosing = new ArrayList<>();
    try (EventLoops loops = new EventLoops("test", 1, KryoCodec::new)) {
      PolledEventLoop loop = loops.addPolled();
      EmbeddedChannel channel = new EmbeddedChannel();
      channel.closeFuture().addListener(closed -> whileClosing.add(writesDirectly(loop)));
      loops.opened(channel);
      assertThat(writesDirectly(loop)).isTrue();
    }
    assertThat(whileClosing).containsExactly(false);
  }

  /** Whether the flush of another thread leaves no task for the loop. */
  private static boolean writesDirectly(PolledEventLoop loop) {
    CompletableFuture.runAsync(
        () -> loop.pass(new FlushTask(List.of())), task -> new Thread(task).start()).join();
    return loop.runNonBlockingTasks(0) == 0;
  }
}
