package io.synod.security;

import io.synod.api.message.ClientMessage;
import java.util.function.Consumer;

/** Keeps a user with the role {@code read} from causing a log entry. */
final class ReaderRequests {
  /**
   * No session has this number. A client takes the refusal of a session for a fault of the node and
   * tries others until its time is up. With this number it sends its command and learns the reason.
   */
  private static final long NO_SESSION = Long.MAX_VALUE;

  private ReaderRequests() {}

  /** Answers a request to {@code client}, or passes to {@code node} what causes no log entry. */
  static void take(
      ClientMessage request, Consumer<ClientMessage> client, Consumer<ClientMessage> node) {
    if (request instanceof ClientMessage.Submit submit) {
      submit.refusal("the role of this user is " + Role.READ.label() + ", which allows no commands")
          .ifPresent(client);
    } else if (request instanceof ClientMessage.OpenSession open) {
      client.accept(new ClientMessage.SessionOpened(open.nonce(), NO_SESSION));
    } else if (request instanceof ClientMessage.Ping ping && ping.session() > 0) {
      node.accept(new ClientMessage.Ping(0));
    } else {
      node.accept(request);
    }
  }
}
