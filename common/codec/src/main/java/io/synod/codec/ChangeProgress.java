package io.synod.codec;

import com.esotericsoftware.kryo.kryo5.KryoException;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.ChangeOutcome.Refused;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The encoding of what a change waits for, and of its outcome. No release reads the step once there
 * is an outcome. So a refusal that may pass has its kind in the place of the step.
 */
final class ChangeProgress {
  private static final byte NONE = 0;
  private static final byte ACTIVE = 1;
  private static final byte REFUSED = 2;
  private static final byte NOT_LEADER = 3;
  private static final byte INDETERMINATE = 4;

  private ChangeProgress() {}

  static void write(WireOutput out, String step, Optional<ChangeOutcome> outcome) {
    ChangeOutcome known = outcome.orElse(null);
    out.text(known instanceof Refused refused && refused.kind() != Refused.Kind.FINAL
        ? refused.kind().name() : step);
    if (known == null) {
      out.writeByte(NONE);
    } else if (known instanceof ChangeOutcome.Active active) {
      out.writeByte(ACTIVE);
      out.era(active.era());
      out.configuration(active.configuration());
      out.nodes(active.safeToStop());
    } else if (known instanceof Refused refused) {
      out.writeByte(REFUSED);
      out.text(refused.reason());
    } else if (known instanceof ChangeOutcome.NotLeader notLeader) {
      out.writeByte(NOT_LEADER);
      out.optionalNode(notLeader.leader());
    } else if (known instanceof ChangeOutcome.Indeterminate indeterminate) {
      out.writeByte(INDETERMINATE);
      out.text(indeterminate.reason());
    }
  }

  static <T> T read(WireInput in, BiFunction<String, Optional<ChangeOutcome>, T> message) {
    String step = in.text();
    byte kind = in.readByte();
    if (kind == REFUSED) {
      String reason = in.text();
      Optional<Refused.Kind> named =
          Stream.of(Refused.Kind.values()).filter(each -> each.name().equals(step)).findFirst();
      return message.apply(named.isPresent() ? "" : step,
          Optional.of(new Refused(reason, named.orElseGet(() -> ofEarlierRelease(reason)))));
    }
    return message.apply(step, switch (kind) {
      case NONE -> Optional.empty();
      case ACTIVE -> Optional.of(
          new ChangeOutcome.Active(in.era(), in.configuration(), in.nodes()));
      case NOT_LEADER -> Optional.of(new ChangeOutcome.NotLeader(in.optionalNode()));
      case INDETERMINATE -> Optional.of(new ChangeOutcome.Indeterminate(in.text()));
      default -> throw new KryoException("no outcome of a change has the number " + kind);
    });
  }

  /** Releases up to level 6 send only the text. */
  private static Refused.Kind ofEarlierRelease(String reason) {
    if (reason.startsWith("another change ") || reason.startsWith("the last era is ")) {
      return Refused.Kind.BUSY;
    }
    return Stream.of("not in time: ", "no message from ", "no quorum ", "nothing was changed: ")
        .anyMatch(reason::startsWith) ? Refused.Kind.UNAVAILABLE : Refused.Kind.FINAL;
  }
}
