package io.synod.serving.gateway;

import io.synod.api.message.ClientMessage;
import io.synod.api.message.ClientMessage.Result;
import io.synod.api.message.ClientMessage.Results;
import io.synod.api.replication.Outcome.Applied;
import java.util.ArrayList;
import java.util.List;

/** Joins short results, because a message for each costs more than to apply its command. */
final class ResultRuns {
  private static final int SHORT_BYTES = 128;
  private static final int LENGTH_BYTES = 2;
  /** With its other fields, a message fits into the smallest frame that can be configured. */
  private static final int RUN_BYTES = 4_000;

  private ResultRuns() {}

  /** The same answers in the same order, in fewer messages. */
  static List<ClientMessage> join(List<ClientMessage> replies) {
    List<ClientMessage> joined = new ArrayList<>();
    int at = 0;
    while (at < replies.size()) {
      ClientMessage next = runFrom(replies, at);
      joined.add(next);
      at += next instanceof Results run ? run.results().size() : 1;
    }
    return joined;
  }

  private static ClientMessage runFrom(List<ClientMessage> replies, int from) {
    if (!(replies.get(from) instanceof Result first && first.outcome() instanceof Applied head)) {
      return replies.get(from);
    }
    List<byte[]> results = new ArrayList<>();
    int room = RUN_BYTES;
    for (int at = from; at < replies.size() && room >= LENGTH_BYTES + SHORT_BYTES; at++) {
      if (replies.get(at) instanceof Result next && next.outcome() instanceof Applied applied
          && next.session() == first.session() && next.sequence() - first.sequence() == at - from
          && applied.instance().equals(head.instance()) && applied.result().length <= SHORT_BYTES) {
        results.add(applied.result());
        room -= LENGTH_BYTES + applied.result().length;
      } else {
        break;
      }
    }
    return results.size() < 2 ? first
        : new Results(first.session(), first.sequence(), head.instance(), results);
  }
}
