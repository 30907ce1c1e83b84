package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.message.ClientMessage;
import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.api.node.NodeObserver.CommandTimes;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.PeerAddress;
import io.synod.codec.KryoCodec;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Observers get the times of the commands that clients send. */
@Tag("slow")
class ClientLatencyTest implements NodeObserver, ClientTransport.Listener {
  private static final PeerAddress ADDRESS = new PeerAddress("localhost", 9947);

  private final List<CommandTimes> measured = new CopyOnWriteArrayList<>();
  private final BlockingQueue<ClientMessage> heard = new LinkedBlockingQueue<>();
  private ClientTransport transport;

  @Test
  void aNodeMeasuresEachCommandOnce() throws Exception {
    try (Node node = Synod.node().set("synod.node", "n1").set("synod.members", "n1@" + ADDRESS)
        .set("synod.transport", "local").set("synod.storage", "memory")
        .stateMachine(new CountingMachine()).observer(this).start()) {
      OwnNodes.takesACommand(node);
      measuresEachCommandOnce(connect()::send);
    }
  }

  @Test
  void aHostMeasuresEachCommandOnce() throws Exception {
    try (Host host = Synod.host().set("synod.node", "h1").set("synod.members", "h1@" + ADDRESS)
        .set("synod.transport", "local").set("synod.storage", "memory")
        .set("synod.host.timeout", "200ms")
        .machines(group -> new CountingMachine()).observer(this).start()) {
      OwnNodes.takesACommand(host.create(GroupSpec.named("g")).thenCompose(id -> host.replica("g"))
          .toCompletableFuture().get().orElseThrow());
      ClientLink link = connect();
      link.send(new ClientMessage.OpenChannel(1, "g"));
      next(ClientMessage.ChannelState.class);
      measuresEachCommandOnce(message -> link.send(new ClientMessage.InChannel(1, message)));
    }
  }

  private void measuresEachCommandOnce(Consumer<ClientMessage> client) throws Exception {
    measured.clear();
    client.accept(new ClientMessage.OpenSession(1));
    long session = next(ClientMessage.SessionOpened.class).session();
    client.accept(new ClientMessage.Submit(123_456, 1, 1, List.of(new byte[1])));
    next(ClientMessage.Refusal.class); // which must not keep later commands from being measured
    for (int sequence : List.of(1, 1, 2, 3, 3)) {
      client.accept(new ClientMessage.Submit(session, sequence, 1, List.of(new byte[1])));
      next(ClientMessage.Result.class);
      assertThat(measured).hasSize(sequence);
    }
  }

  private ClientLink connect() throws Exception {
    transport = ((Plugins.TransportPlugin) Synod.catalog().options(Slot.TRANSPORT).get("local"))
        .client("synod", KryoCodec::new, Settings.DEFAULTS);
    return transport.connect(ADDRESS, this).toCompletableFuture().get();
  }

  private <T> T next(Class<T> type) throws InterruptedException {
    ClientMessage message = heard.poll(30, TimeUnit.SECONDS);
    assertThat(message).as(type.getSimpleName()).isNotNull();
    return type.isInstance(message) ? type.cast(message) : next(type);
  }

  @AfterEach
  void close() {
    transport.close();
  }

  @Override
  public void command(CommandTimes times) {
    measured.add(times);
  }

  @Override
  public void onMessage(ClientMessage message) {
    heard.add(message.content());
  }

  @Override
  public void onClosed() {}
}
