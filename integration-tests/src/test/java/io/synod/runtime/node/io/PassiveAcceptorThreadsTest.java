package io.synod.runtime.node.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.effect.MessageHandler;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.storage.DurableRecord;
import io.synod.codec.KryoCodec;
import io.synod.runtime.Synod;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.node.monitor.Measurements;
import io.synod.testkit.fake.LayerHarness;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test's thread is the loop, and a list is its queue. */
@Tag("slow")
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

  /** It would take the lease later, and write in the name of a node that is closed. */
  @Test
  void closingEndsTheWaitForALease(@TempDir Path directory) throws Exception {
    Path place = Files.createDirectory(directory.resolve("d1"));
    URI address = URI.create("leased://" + place.toUri().getRawPath() + "?write=1s&lease=600s");
    Member member = new Member(NodeId.of("d1"), Incarnation.FIRST_STORE, address, Role.PASSIVE);
    NodeConfig config = config(directory, "d1@" + address);
    Plugins.Passive plugin = (Plugins.Passive) config.passives().get("leased");
    NodeContext context = new LayerHarness().context(config.settings());
    try (PassiveAcceptorStore holder = plugin.open(address, new Plugins.PassiveClient(
        config.cluster(), NodeId.of("n2"), member.id(), new Incarnation(7)), new KryoCodec(),
        config.settings())) {
      Ballot ballot = new Ballot(1, NodeId.of("n2"), 0);
      holder.writeThenRead(
          new BlockUpdate(ballot, List.of(new DurableRecord.Promised(ballot)), Optional.empty()));
      try (PassiveAcceptorThreads threads = threads(config, context)) {
        threads.members(List.of(member));
        await().until(() -> !queue.isEmpty());
        threads.take(member.id(),
            new Prepare(new Ballot(2, context.self(), 0), Era.ZERO, InstanceId.FIRST));
        await().until(() -> Files.size(place.resolve("lock-request")) > 0);
      }
      assertThat(Thread.getAllStackTraces().keySet()).extracting(Thread::getName)
          .doesNotContain("synod-" + context.self() + "-d1");
    }
  }

  /** Otherwise commands would wait until it has the lease. */
  @Test
  void anInvitedStorageAnswersUnderALeaseThatOutlastsTheChange(@TempDir Path directory)
      throws Exception {
    Path place = Files.createDirectory(directory.resolve("d1"));
    URI address = URI.create("leased://" + place.toUri().getRawPath() + "?write=300ms&lease=600s");
    NodeId id = NodeId.of("d1");
    NodeConfig config = config(directory, "d1@" + address);
    NodeContext context = new LayerHarness().context(config.settings());
    try (PassiveAcceptorThreads threads = threads(config, context)) {
      threads.invited(Set.of(id));
      threads.members(List.of(new Member(id, Incarnation.FIRST_STORE, address, Role.PASSIVE)));
      await().until(() -> !queue.isEmpty());
      final byte[] lease = Files.readAllBytes(place.resolve("lease"));

      threads.members(List.of(new Member(id, new Incarnation(7), address, Role.PASSIVE)));
      threads.invited(Set.of());
      await().pollInSameThread().until(() -> {
        threads.take(id, new Prepare(new Ballot(2, context.self(), 0), Era.ZERO, InstanceId.FIRST));
        queue.forEach(Runnable::run);
        return handled.stream().anyMatch(Promise.class::isInstance);
      });
      assertThat(place.resolve("lease")).hasBinaryContent(lease);
    }
  }

  private static NodeConfig config(Path directory, String passives) throws Exception {
    return NodeConfig.resolve(Synod.catalog(), new ConfigurationInputs(
        Optional.empty(), Map.of("synod.node", "n1", "synod.data", directory.toString(),
            "synod.members", "n1@127.0.0.1:1," + passives), Map.of()));
  }

  private PassiveAcceptorThreads threads(NodeConfig config, NodeContext context) {
    return new PassiveAcceptorThreads(config, context, this::onMessage,
        to -> (from, message) -> queue.add(() -> to.onMessage(from, message)), Measurements.NONE);
  }

  @Test
  void aQueuedAnswerFromAnAddressThatTheMemberHasLeftIsDropped(@TempDir Path directory)
      throws Exception {
    Member before = disk(NodeId.of("d1"), directory.resolve("a"));
    Member after = disk(NodeId.of("d1"), directory.resolve("b"));
    NodeConfig config = config(directory, "d1@" + before.acceptor() + ",d2@" + after.acceptor());
    try (PassiveAcceptorThreads threads =
        threads(config, new LayerHarness().context(config.settings()))) {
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
