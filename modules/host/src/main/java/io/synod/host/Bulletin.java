package io.synod.host;

import io.synod.api.message.HostMessage;
import io.synod.api.message.Message;
import io.synod.host.directory.Wire;
import io.synod.host.replica.Condition;
import java.util.Optional;

/**
 * The part of a heartbeat that has the {@link Condition} of that run of its sender. It goes just
 * before the rest, as the answer to no call. Earlier releases drop such an answer, but would hang
 * up at a new field or message, and a host may go back to one of them at any restart.
 */
public record Bulletin(int run, Condition condition) {
  /** Empty for any other message, and for bytes that this release cannot read. */
  public static Optional<Bulletin> in(Message message) {
    return message instanceof HostMessage.Answer answer && answer.number() == Calls.UNASKED
        ? Calls.decoded(answer, in -> new Bulletin(in.readInt(), Condition.readFrom(in)))
        : Optional.empty();
  }

  HostMessage message() {
    return new HostMessage.Answer(Calls.UNASKED, HostMessage.Answer.Status.DONE,
        Wire.encode(condition, (same, out) -> {
          out.writeInt(run);
          condition.writeTo(out);
        }));
  }
}
