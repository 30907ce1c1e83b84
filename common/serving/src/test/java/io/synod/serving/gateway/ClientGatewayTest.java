package io.synod.serving.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.effect.EventLog;
import io.synod.api.message.CallerTime;
import io.synod.api.message.ClientMessage;
import io.synod.api.model.NodeId;
import io.synod.api.node.Traffic;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.serving.LoopQueue;
import io.synod.serving.LoopTask;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a gateway lets into the queue of a loop that does not run. */
class ClientGatewayTest {
  private static final int BYTES = 10_000;

  private final List<LoopTask> queued = new ArrayList<>();
  private final LoopQueue loop = new LoopQueue() {
    @Override
    public boolean offer(LoopTask task, long limitBytes) {
      return queued.add(task);
    }

    @Override
    public void post(LoopTask task) {
      queued.add(task);
    }
  };
  private final ClientGateway gateway = new ClientGateway(NodeId.of("n1"), "test", loop, null,
      new ClientGateway.Limits(BYTES, BYTES, 10, null, null, node -> false), null, () -> 0,
      new ClientGateway.Reports(EventLog.NONE, new Traffic(), CommandSampler.OFF));

  @Test
  void oneLargeRequestIsTakenBehindThePingsThatAnnounceIt() {
    List<ClientMessage> answers = new ArrayList<>();
    ClientLink client = new ClientLink() {
      @Override
      public void send(ClientMessage answer) {
        answers.add(answer);
      }

      @Override
      public long waiting() {
        return 0;
      }

      @Override
      public void close() {}
    };
    gateway.onClientMessage(client, new CallerTime.Closing(1).asPing());
    gateway.onClientMessage(client, new CallerTime.Limit(10, 1).asPing());
    for (int sequence = 1; sequence <= 2; sequence++) {
      gateway.onClientMessage(
          client, new ClientMessage.Submit(1, sequence, 0, List.of(new byte[BYTES / 2])));
    }

    assertThat(queued).hasSize(3);
    assertThat(answers).singleElement().isInstanceOf(ClientMessage.Refusal.class);
  }
}
