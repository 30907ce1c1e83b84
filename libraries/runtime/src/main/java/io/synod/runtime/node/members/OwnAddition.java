package io.synod.runtime.node.members;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.synod.api.membership.ChangeOutcome;
import io.synod.api.message.ClientMessage;
import io.synod.api.message.ClientMessage.Join;
import io.synod.api.message.ClientMessage.Joining;
import io.synod.api.message.ClientMessage.Ping;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.PeerAddress;
import io.synod.codec.KryoCodec;
import io.synod.runtime.config.NodeConfig;
import io.synod.security.SecuredTransports;
import io.synod.security.SecuritySettings;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * Asks a member to add this node. Members take no messages from other nodes, so it calls as a
 * client, whose certificate must allow changes.
 *
 * @param steps hears what the change waits for, on a thread of the transport
 */
record OwnAddition(NodeConfig config, Join request, Consumer<String> steps) {
  private static final long ANSWER_SECONDS = 10;

  /** Asks the first of these that takes the call. Blocks until the outcome is known. */
  ChangeOutcome at(List<PeerAddress> members) {
    List<String> failures = new ArrayList<>();
    try (ClientTransport transport = SecuredTransports.client(
        config.module(Slot.TRANSPORT, Plugins.TransportPlugin.class), config.cluster(),
        KryoCodec::new, config.settings())) {
      for (PeerAddress member : members) {
        Answers answers =
            new Answers(member, steps, new CompletableFuture<>(), new CompletableFuture<>());
        try {
          ClientLink link = transport.connect(member, answers).toCompletableFuture().join();
          link.send(new Ping(Ping.JOIN_GREETING));
          if (answers.takesJoins.completeOnTimeout(false, ANSWER_SECONDS, SECONDS).join()) {
            link.send(request);
            return answers.outcome.join();
          }
          failures.add(member + " does not answer, or its release takes no such request");
        } catch (CompletionException e) {
          failures.add(e.getCause().getMessage());
        }
      }
    } catch (IllegalArgumentException e) {
      failures.add(e.getMessage());
    }
    return new ChangeOutcome.Refused("nothing was changed, because no member has taken the call of "
        + config.node() + ": " + String.join("; ", failures)
        + (SecuritySettings.hasKeys(config.settings()) ? ". A node can add itself only if its"
            + " certificate also names an admin: see 'synod keys node --admin'" : ""),
        ChangeOutcome.Refused.Kind.UNAVAILABLE);
  }

  private record Answers(PeerAddress member, Consumer<String> steps,
      CompletableFuture<Boolean> takesJoins, CompletableFuture<ChangeOutcome> outcome)
      implements ClientTransport.Listener {
    @Override
    public void onMessage(ClientMessage message) {
      if (!takesJoins.isDone()) {
        takesJoins.complete(message instanceof Joining);
      } else if (message instanceof Joining joining) {
        joining.outcome().ifPresentOrElse(outcome::complete, () -> steps.accept(joining.step()));
      } else if (message instanceof ClientMessage.Refusal refusal) {
        outcome.complete(new ChangeOutcome.Refused("nothing was changed: " + refusal.reason(),
            refusal.kind() == ClientMessage.Refusal.Kind.INVALID
                ? ChangeOutcome.Refused.Kind.FINAL : ChangeOutcome.Refused.Kind.UNAVAILABLE));
      }
    }

    @Override
    public void onClosed() {
      takesJoins.complete(false);
      outcome.complete(new ChangeOutcome.Indeterminate("the connection to " + member + " has ended"
          + " without an answer. It is safe to ask again"));
    }
  }
}
