package io.synod.runtime.host.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.message.HostMessage.Answer;
import io.synod.api.model.NodeId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RelayTest {
  private static final NodeId HOST = NodeId.of("h1");

  private final Random random = new Random(55);
  private final byte[] content = new byte[1_000];
  private final AtomicInteger open = new AtomicInteger();
  private final AtomicInteger seconds = new AtomicInteger();
  private final Relay producer = new Relay(null, (from, request) -> produce(), Runnable::run, 16);
  private final Relay reader = new Relay(this::losingAnswers, null, Runnable::run, 16);

  private InputStream produce() {
    open.incrementAndGet();
    random.nextBytes(content);
    return new ByteArrayInputStream(content) {
      @Override
      public void close() {
        open.decrementAndGet();
      }
    };
  }

  private Answer losingAnswers(NodeId host, byte[] call) {
    try {
      byte[] bytes = Blocking.await(producer.answer(host, call));
      return new Answer(
          0, random.nextBoolean() ? Answer.Status.DONE : Answer.Status.UNKNOWN, bytes);
    } catch (IOException e) {
      return new Answer(0, Answer.Status.REFUSED, e.getMessage().getBytes(StandardCharsets.UTF_8));
    }
  }

  @Test
  void lostAnswersLoseNoByteAndLeaveNoStreamOpen() throws IOException {
    for (int run = 0; run < 10; run++) {
      try (InputStream in = reader.open(HOST, new byte[0])) {
        assertThat(in.readAllBytes()).isEqualTo(content);
      }
    }
    assertThat(open).hasValue(0);
  }

  @Test
  void aStreamThatItsHostHasLostFailsInsteadOfEnding() throws IOException {
    try (InputStream in = reader.open(HOST, new byte[0])) {
      producer.close();
      assertThatThrownBy(in::readAllBytes).hasMessageContaining("has restarted");
    }
  }

  /** Each call takes a second, and only every so many get an answer. */
  private Relay answeredEvery(int period) {
    return new Relay((host, call) -> seconds.incrementAndGet() % period == 0
        ? new Answer(0, Answer.Status.DONE, Blocking.await(producer.answer(host, call)))
        : new Answer(0, Answer.Status.UNKNOWN, new byte[0]),
        null, Runnable::run, 16, () -> TimeUnit.SECONDS.toNanos(seconds.get()));
  }

  @Test
  void aTransferOutlastsPausesOfItsHost() throws IOException {
    try (InputStream in = answeredEvery(40).open(HOST, new byte[0])) {
      assertThat(in.readAllBytes()).isEqualTo(content);
    }
  }

  @Test
  void aLostHostCostsTheLongWaitOnce() {
    Relay relay = answeredEvery(1_000);
    for (int group = 0; group < 10; group++) {
      assertThatThrownBy(() -> relay.open(HOST, new byte[0])).hasMessageContaining("not answer");
    }
    assertThat(seconds).hasValueLessThan(120);
  }
}
