package io.synod.serving.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.effect.EventLog;
import io.synod.api.host.GroupId;
import io.synod.api.message.ClientMessage;
import io.synod.api.message.ClientMessage.ChannelState;
import io.synod.api.message.ClientMessage.InChannel;
import io.synod.api.message.ClientMessage.OpenChannel;
import io.synod.api.model.NodeId;
import io.synod.api.node.Traffic;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.host.directory.GroupEntry;
import io.synod.serving.gateway.SharedLink;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class HostClientsTest {
  private static final NodeId SELF = NodeId.of("h1");

  private final KnownGroups known = new KnownGroups();
  private final Gateway gateway = new Gateway();
  private final List<CompletableFuture<Void>> questions = new ArrayList<>();
  private final HostClients host = new HostClients(SELF, new GroupFinder(SELF, known,
      group -> CompletableFuture.completedStage(Optional.of(replica(group))), () -> {
        questions.add(new CompletableFuture<>());
        return questions.get(questions.size() - 1);
      }, true, millis -> task -> {}), new HostClients.Limits(1_000, 2, 100), () -> 0,
      EventLog.NONE, new Traffic());
  private final Client client = new Client();

  /** Takes requests, and answers none. */
  private static final class Gateway implements ClientReceiver {
    final Set<ClientLink> links = new HashSet<>();

    @Override
    public void onClientMessage(ClientLink link, ClientMessage message) {
      links.add(link);
      ((SharedLink) link).addRequested(message.size());
    }

    @Override
    public void onClientClosed(ClientLink link) {
      links.remove(link);
    }
  }

  private final class Client implements ClientLink {
    final List<ClientMessage> received = new ArrayList<>();
    boolean closed;

    void say(ClientMessage... messages) {
      List.of(messages).forEach(message -> host.onClientMessage(this, message));
    }

    List<String> states() {
      return received.stream().map(ChannelState.class::cast)
          .map(state -> state.channel() + " " + state.kind()).toList();
    }

    @Override
    public void send(ClientMessage message) {
      received.add(message);
    }

    @Override
    public long waiting() {
      return 0;
    }

    @Override
    public void close() {
      closed = true;
    }
  }

  private ServingReplica replica(String group) {
    return new ServingReplica(new GroupId(group, 1), gateway);
  }

  private void create(String... groups) {
    GroupEntry like = GroupEntry.master(List.of(SELF));
    for (String group : groups) {
      known.changed(new GroupEntry(
          new GroupId(group, 1), 1, like.shape(), like.founders(), 1, false, like.layout()));
    }
  }

  private static InChannel command(long channel, int bytes) {
    return new InChannel(channel, new ClientMessage.Submit(1, 1, 0, List.of(new byte[bytes])));
  }

  @Test
  void aChannelBeyondTheLimitReplacesTheOneThatWasUsedLongestAgo() {
    create("a", "b", "c");
    client.say(new OpenChannel(1, "a"), new OpenChannel(2, "b"), command(2, 1), command(1, 1),
        new OpenChannel(3, "c"));
    assertThat(client.states()).containsExactly("1 OPEN", "2 OPEN", "2 NOT_HERE", "3 OPEN");
    assertThat(gateway.links).hasSize(1);
    host.onClientClosed(client);
    assertThat(gateway.links).isEmpty();
    assertThat(host.channels()).hasValue(0);
  }

  @Test
  void onlyAQuestionThatWasAskedLaterDeniesAGroup() {
    client.say(new OpenChannel(1, "never"), new OpenChannel(2, "new"));
    questions.get(0).complete(null);
    create("new");
    questions.get(1).complete(null);
    assertThat(client.states()).containsExactly("1 NO_GROUP", "2 OPEN");
  }

  @Test
  void withoutTheMasterNoGroupIsDenied() {
    client.say(new OpenChannel(1, "new"));
    questions.get(0).completeExceptionally(new IllegalStateException());
    assertThat(client.states()).containsExactly("1 NOT_HERE");
  }

  @Test
  void theRequestsOfAllClientsAreLimitedAndAReplicaThatStopsFreesItsPart() {
    create("a", "b");
    new Client().say(new OpenChannel(1, "a"), command(1, 800));
    client.say(new OpenChannel(1, "b"), command(1, 300));
    assertThat(client.received).hasSize(2).last().asString().contains("OVERLOADED");
    host.ended(replica("a"));
    client.say(command(1, 300));
    assertThat(client.received).hasSize(2);
    assertThat(gateway.links).hasSize(1);
  }

  @Test
  void aClientOfAnEarlierReleaseGetsOnlyMessagesThatItCanRead() {
    client.say(new ClientMessage.Ping(0), new ClientMessage.OpenSession(9));
    assertThat(client.received).hasSize(2).startsWith(new ClientMessage.Pong()).last()
        .isInstanceOf(ClientMessage.Refusal.class).asString().contains("is a host of many groups");
  }

  @Test
  void aClientThatSendsAnswersIsDisconnected() {
    client.say(new InChannel(1, new ClientMessage.Pong()));
    assertThat(client.closed).isTrue();
  }
}
