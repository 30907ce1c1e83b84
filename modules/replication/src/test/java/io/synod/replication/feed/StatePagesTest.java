package io.synod.replication.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.log.StateStream;
import io.synod.api.model.InstanceId;
import io.synod.api.model.LogPoint;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.ReadOutcome;
import io.synod.replication.Machines;
import io.synod.testkit.fake.LayerHarness;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class StatePagesTest {
  private final LayerHarness node = new LayerHarness();
  private final byte[] state = new byte[600_000];
  private int closed;
  private Supplier<Optional<InputStream>> machine =
      () -> Optional.of(new ByteArrayInputStream(state) {
        @Override
        public void close() {
          closed++;
        }
      });
  private final StatePages pages = new StatePages(node.context(Settings.DEFAULTS),
      Machines.calls(node.context(Settings.DEFAULTS)),
      () -> machine.get(), () -> new LogPoint(InstanceId.of(7), 9),
      then -> then.accept(new ReadOutcome.Answer(InstanceId.of(7), new byte[0])));

  private CompletionStage<LogOutcome> read(Position page, int bytes) {
    CompletableFuture<LogOutcome> outcome = new CompletableFuture<>();
    pages.read("shop", page, bytes, outcome::complete);
    return outcome;
  }

  @Test
  void aPageWhoseAnswerWasLostComesAgain() throws IOException {
    new Random(1).nextBytes(state);
    try (StateStream stream = StateStream.open(
        (page, bytes) -> read(page, bytes).thenCompose(lost -> read(page, bytes)))) {
      assertThat(stream.position()).isEqualTo(Position.parse("7:end:9@shop"));
      assertThat(stream.readAllBytes()).isEqualTo(state);
    }
    assertThat(closed).isOne();
  }

  @Test
  void streamsAreLimitedAndThoseOfSilentConsumersEnd() throws IOException {
    List<StateStream> all = new ArrayList<>();
    while (all.size() < StatePages.MAX_STREAMS) {
      all.add(StateStream.open(this::read));
    }
    assertThatThrownBy(() -> StateStream.open(this::read)).hasMessageContaining("try again");
    node.advance(40_000);
    assertThat(all.get(0).read()).isZero();
    node.advance(40_000);
    assertThat(closed).isEqualTo(StatePages.MAX_STREAMS - 1);
    assertThatThrownBy(all.get(1)::read).hasMessageContaining("begin again");
    pages.closeAll();
    assertThatThrownBy(all.get(0)::readAllBytes).hasMessageContaining("begin again");
  }

  @Test
  void aMachineWithoutAStreamRefuses() {
    machine = Optional::empty;
    assertThatThrownBy(() -> StateStream.open(this::read))
        .isInstanceOf(StateStream.RefusedException.class).hasMessageContaining("implement");
    machine = () -> null;
    assertThatThrownBy(() -> StateStream.open(this::read)).hasMessageContaining("threw");
  }
}
