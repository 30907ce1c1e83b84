package io.synod.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.effect.MessageHandler;
import io.synod.api.message.Message;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.runtime.Synod;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import io.synod.testkit.fake.LayerHarness;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test's thread is the loop, and a list is its queue. */
@Tag("realtime")
class PassiveAcceptorThreadsTest implements MessageHandler {
  private final List<Runnable> queue = new CopyOnWriteArrayList<>();
  private final List<Message> handled = new ArrayList<>();

  @Override
  public void onMessage(NodeId from, Message message) {
    handled.add(message);
  }

  @Override
  public void endOfTurn() {}

  private static Member disk(NodeId id, Path directory) throws IOException {
    URI address = URI.create("disk://" + Files.createDirectory(directory).toUri().getRawPath());
    return new Member(id, Incarnation.FIRST_STORE, address, Role.PASSIVE);
  }

  @Test
  void aQueuedAnswerFromAnAddressThatTheMemberHasLeftIsDropped(@TempDir Path directory)
      throws Exception {
    Member before = disk(NodeId.of("d1"), directory.resolve("a"));
    Member after = disk(NodeId.of("d1"), directory.resolve("b"));
    NodeConfig config = NodeConfig.resolve(Synod.catalog(), new ConfigurationInputs(
        Optional.empty(), Map.of("synod.node", "n1", "synod.data", directory.toString(),
            "synod.members", "n1@127.0.0.1:1,d1@" + before.acceptor() + ",d2@" + after.acceptor()),
        Map.of()));
    try (PassiveAcceptorThreads threads = new PassiveAcceptorThreads(
        config, new LayerHarness().context(config.settings()), this,
        to -> (from, message) -> queue.add(() -> to.onMessage(from, message)), Measurements.NONE)) {
      threads.members(List.of(before));
      await().until(() -> !queue.isEmpty());
      Runnable report = queue.get(0);
      report.run();
      assertThat(handled).hasSize(1);

      threads.members(List.of(after));
      report.run();
      assertThat(handled).hasSize(1);
      await().pollInSameThread().until(() -> {
        queue.forEach(Runnable::run);
        return handled.size() > 1;
      });
    }
  }
}
