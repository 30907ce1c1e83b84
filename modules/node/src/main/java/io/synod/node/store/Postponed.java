package io.synod.node.store;

import io.synod.api.message.Message;
import io.synod.peers.liveness.LinkWatch;
import java.util.ArrayList;
import java.util.List;

/**
 * The messages of one peer that wait for the comparison of its log: the newest of each kind. A
 * large message may itself have held up the comparison, and would have to cross the link again. So
 * while one waits, the first of each kind stays, too.
 */
final class Postponed {
  private final List<Message> messages = new ArrayList<>();

  void add(Message message) {
    boolean hasLarge =
        messages.stream().anyMatch(kept -> kept.payloadBytes() >= LinkWatch.LARGE_BYTES);
    messages.stream().filter(kept -> kept.getClass() == message.getClass())
        .skip(hasLarge ? 1 : 0).findFirst()
        .ifPresent(outdated -> messages.remove(messages.lastIndexOf(outdated)));
    messages.add(message);
  }

  List<Message> inOrder() {
    return messages;
  }
}
