package io.synod.transport.framed;

import static io.synod.transport.framed.FrameConnection.MAX_FRAME_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.message.ReplicationMessage.ReadIndex;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.testkit.contracts.FramedTransportContract;
import io.synod.testkit.contracts.TransportNode;
import io.synod.transport.netty.NettySettings;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class FramedPeersTest extends FramedTransportContract {
  /** What the connections that a node opens do with a frame. */
  private volatile Sending sending = (to, connection, frame) -> connection.send(frame);

  private interface Sending {
    void send(PeerAddress to, FrameConnection connection, byte[] frame) throws IOException;
  }

  @Override
  protected Plugins.TransportPlugin plugin() {
    return new SocketsPlugin() {
      @Override
      protected FrameConnection connect(Endpoint to, FrameConnection.Receiver receiver)
          throws IOException, InterruptedException {
        FrameConnection real = super.connect(to, receiver);
        return new FrameConnection() {
          @Override
          public void send(byte[] frame) throws IOException {
            sending.send(to.address(), real, frame);
          }

          @Override
          public void close() throws Exception {
            real.close();
          }
        };
      }
    };
  }

  @Override
  protected Settings settings() { // warnings come ten times later
    return Settings.DEFAULTS.with(NettySettings.RECONNECT_MAX, Duration.ofMillis(100));
  }

  @Test
  void aPeerWhosePortRefusesIsDown() throws Exception {
    n1().reaches(n2(), 1);
    n2().reaches(n1(), 2);

    n2().close();

    await().until(() -> {
      n1().send(n2().id(), new ReadIndex(3));
      return n1().down().contains(n2().id());
    });
  }

  @Test
  void aChangedFrameIsReportedAndNotDelivered() throws Exception {
    assertThatALargeMessageIsRefused("has cut, joined or changed it", (to, connection, frame) -> {
      frame[frame.length / 2] ^= 1;
      connection.send(frame);
    });
  }

  @Test
  void aLostFrameIsReportedAndItsMessageIsNotDelivered() throws Exception {
    assertThatALargeMessageIsRefused("loses, repeats or reorders", (to, connection, frame) -> { });
  }

  private void assertThatALargeMessageIsRefused(String reason, Sending ofFullFrames)
      throws InterruptedException {
    n1().reaches(n2(), 1);
    Sending right = sending;
    sending = (to, connection, frame) ->
        (frame.length == MAX_FRAME_BYTES ? ofFullFrames : right).send(to, connection, frame);

    n1().send(n2().id(), chunk(2, MAX_FRAME_BYTES));

    n2().says("node n1", reason);
    assertThat(n2().arrived()).isEmpty();
    n1().reaches(n2(), 3);
  }

  @Test
  void aSendThatThrowsIsReportedAndTheConnectionIsReplaced() throws Exception {
    n1().reaches(n2(), 1);
    Sending right = sending;
    sending = (to, connection, frame) -> {
      throw new IllegalStateException("a bug");
    };

    n1().send(n2().id(), new ReadIndex(2));

    n1().says("n2", "a bug");
    sending = right;
    n1().reaches(n2(), 3);
  }

  @Test
  void aSendThatBlocksDelaysNoOtherPeer() throws Exception {
    TransportNode n3 = node("n3");
    n1().knows(n3);
    n3.knows(n1());
    n1().reaches(n2(), 1);
    CompletableFuture<Void> go = new CompletableFuture<>();
    sending = (to, connection, frame) -> {
      if (to.equals(n2().address())) {
        go.join();
      }
      connection.send(frame);
    };

    n1().send(n2().id(), new ReadIndex(2));

    n1().reaches(n3, 3);
    assertThat(n2().arrived()).isEmpty();
    go.complete(null);
  }

  @Test
  void aConnectionThatQueuesWithoutALimitGetsOnlyAWindow() throws Exception {
    n1().reaches(n2(), 1);
    AtomicLong queued = new AtomicLong();
    sending = (to, connection, frame) -> queued.addAndGet(frame.length);

    n1().send(n2().id(), chunk(2, 2 * Frames.WINDOW));
    await().until(() -> queued.get() > Frames.WINDOW / 2);
    n1().close();

    assertThat(queued).hasValueLessThanOrEqualTo(Frames.WINDOW);
  }
}
