package io.synod.runtime.node.members;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Membership;
import io.synod.api.membership.Seat;
import io.synod.api.message.ClientMessage;
import io.synod.api.message.ClientMessage.Join;
import io.synod.api.message.ClientMessage.Joining;
import io.synod.api.message.ClientMessage.Ping;
import io.synod.api.model.NodeId;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.ClientReceiver.ClientLink;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Takes the requests of {@link OwnAddition} from the port for clients, and passes all other
 * messages on. The transport has checked their roles. Any thread.
 */
public final class JoinRequests implements ClientReceiver {
  private final NodeId self;
  private final ClientReceiver clients;
  private final CompletionStage<Membership> membership;

  public JoinRequests(NodeId self, ClientReceiver clients, CompletionStage<Membership> membership) {
    this.self = self;
    this.clients = clients;
    this.membership = membership;
  }

  @Override
  public void onClientMessage(ClientLink client, ClientMessage message) {
    if (message instanceof Join join) {
      add(client, join);
    } else if (message instanceof Ping ping && ping.session() == Ping.JOIN_GREETING) {
      client.send(new Joining("", Optional.empty()));
    } else {
      clients.onClientMessage(client, message);
    }
  }

  private void add(ClientLink client, Join join) {
    Change change;
    try {
      Seat seat = Seat.parse(join.seat());
      if (seat.id().equals(self)) { // it would ask itself again
        throw new IllegalArgumentException("the node at that address is itself named " + self);
      }
      change = new Change.Add(seat);
    } catch (IllegalArgumentException e) {
      join.refusal(e.getMessage()).ifPresent(client::send);
      return;
    }
    Consumer<String> steps = step -> client.send(new Joining(step, Optional.empty()));
    membership.thenCompose(members -> join.expected().map(era -> members.change(era, change, steps))
            .orElseGet(() -> members.change(change, steps)))
        .exceptionally(stopped -> new ChangeOutcome.Indeterminate("the asked member has stopped"))
        .thenAccept(outcome -> client.send(new Joining("", Optional.of(outcome))));
  }

  @Override
  public void onClientClosed(ClientLink client) {
    clients.onClientClosed(client);
  }

  @Override
  public boolean isMember(String node) {
    return clients.isMember(node);
  }
}
