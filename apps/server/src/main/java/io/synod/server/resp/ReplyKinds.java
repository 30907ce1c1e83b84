package io.synod.server.resp;

import io.synod.api.node.Traffic;
import java.nio.ByteBuffer;

/** Says what a reply means for the {@link Traffic}. */
final class ReplyKinds {
  private ReplyKinds() {}

  /** By the first word of an error. Leaves the buffer as it is. */
  static Traffic.Answer of(ByteBuffer reply) {
    if (!reply.hasRemaining() || reply.get(reply.position()) != '-') {
      return Traffic.Answer.DONE;
    }
    StringBuilder word = new StringBuilder();
    for (int i = reply.position() + 1; i < reply.limit() && reply.get(i) > ' '; i++) {
      word.append((char) reply.get(i));
    }
    return switch (word.toString()) {
      case "MOVED" -> Traffic.Answer.REDIRECTED;
      case "UNAVAILABLE", "TRYAGAIN", "CLUSTERDOWN" -> Traffic.Answer.UNAVAILABLE;
      case "BUSY", "OOM" -> Traffic.Answer.OVERLOADED;
      case "TIMEOUT" -> Traffic.Answer.UNKNOWN;
      case "NOAUTH", "WRONGPASS", "NOPERM" -> Traffic.Answer.DENIED;
      default -> Traffic.Answer.INVALID;
    };
  }
}
