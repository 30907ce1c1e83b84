package io.synod.serving.gateway;

import io.synod.api.message.ClientMessage;
import io.synod.api.node.Traffic;

/** Says what a reply to a client means for the {@link Traffic}. */
final class CountedReplies {
  private CountedReplies() {}

  /** Pings and the change feed are not counted, because idle clients cause them too. */
  static boolean isCounted(ClientMessage request) {
    return !(request instanceof ClientMessage.Ping || request instanceof ClientMessage.ReadLog);
  }

  /** A session that has expired between two commands is no error: the client opens another. */
  static void count(ClientMessage reply, Traffic traffic) {
    if (reply instanceof ClientMessage.Result result) {
      traffic.count(Traffic.Answer.of(result.outcome()));
    } else if (reply instanceof ClientMessage.Refusal refusal
        && refusal.notAppliedFrom().isEmpty()) {
      traffic.count(switch (refusal.kind()) {
        case UNAVAILABLE -> Traffic.Answer.UNAVAILABLE;
        case OVERLOADED -> Traffic.Answer.OVERLOADED;
        case SESSION_EXPIRED -> Traffic.Answer.UNKNOWN;
        case INVALID -> Traffic.Answer.INVALID;
      });
    }
  }
}
