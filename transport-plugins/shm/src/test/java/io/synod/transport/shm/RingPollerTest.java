package io.synod.transport.shm;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.codec.KryoCodec;
import io.synod.transport.netty.RateLimitedLog;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which files a node takes for new rings. */
class RingPollerTest {
  private static final NodeId WRITER = NodeId.of("n1");
  private static final NodeId READER = NodeId.of("n2");
  private static final PeerAddress ADDRESS = new PeerAddress("127.0.0.1", 1);

  @TempDir
  private Path shared;

  private static SharedFileHeader.ProcessRun run(NodeId id, long number) {
    return new SharedFileHeader.ProcessRun(
        new Plugins.LocalEndpoint("c", id, new Incarnation(1), ADDRESS), number, 0);
  }

  @Test
  void aRingIsReadAlthoughItHasTheInodeOfAnOutdatedOne() throws Exception {
    ShmContext context =
        ShmContext.of(run(READER, 2), Settings.DEFAULTS, new RateLimitedLog(line -> {}));
    try (ListenerDirectory directory = ListenerDirectory.open(shared, ADDRESS, context.run());
        MappedFile listener = MappedFile.open(ListenerDirectory.listenerFile(shared, ADDRESS));
        Ring ring = Ring.create(ListenerDirectory.ring(shared, ADDRESS, ADDRESS), run(WRITER, 7),
            4096, SharedFileHeader.read(listener, SharedFileHeader.LISTENER), READER)) {
      RingPoller poller = new RingPoller(context, directory, new KryoCodec(), (from, any) -> {});
      ring.header().reader(READER, 1);
      poller.maintain(0, Set.of(WRITER));
      assertThat(ring.header().verdict()).isEqualTo(SharedFileHeader.Verdict.NONE);

      ring.header().reader(READER, 2);
      poller.maintain(0, Set.of(WRITER));
      assertThat(ring.header().verdict()).isEqualTo(SharedFileHeader.Verdict.READS);
      poller.close();
    }
  }
}
