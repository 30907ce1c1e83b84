package io.synod.reconfig.change;

import static io.synod.peers.liveness.FailureDetector.GONE_NANOS;

import io.synod.api.membership.ChangeOutcome;
import io.synod.api.model.Era;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What a leader says about the end of a change. */
final class ChangeText {
  private ChangeText() {}

  static String sentence(Era era, ChangeOutcome outcome) {
    if (outcome instanceof ChangeOutcome.Active active) {
      return "change of members finished: era " + active.era() + " has "
          + active.configuration().ids() + (active.safeToStop().isEmpty() ? ""
          : "; " + active.safeToStop() + " may be switched off");
    } else if (outcome instanceof ChangeOutcome.Refused refused) {
      return "change of members refused: " + refused.reason();
    } else if (outcome instanceof ChangeOutcome.Indeterminate unknown) {
      return "change of members not finished: " + unknown.reason();
    }
    return "change of members to era " + era + " is left to the next leader";
  }

  static ChangeOutcome refused(String why) {
    return new ChangeOutcome.Refused(why);
  }

  static ChangeOutcome busy(String why) {
    return new ChangeOutcome.Refused(why, ChangeOutcome.Refused.Kind.BUSY);
  }

  static ChangeOutcome unavailable(String why) {
    return new ChangeOutcome.Refused(why, ChangeOutcome.Refused.Kind.UNAVAILABLE);
  }

  static ChangeOutcome refusal(List<Member> unheard, Function<NodeId, Optional<String>> whySilent) {
    String places = unheard.stream().map(member -> member.id() + " at " + member.displayAddress())
        .collect(Collectors.joining(", "));
    String why = unheard.stream().flatMap(member -> whySilent.apply(member.id()).stream())
        .findFirst().orElse("a new member, or one with a new store or address, must be running"
            + " before the change; is it, as a node of this cluster?");
    return unavailable(
        "no message from " + places + " for " + GONE_NANOS / 1_000_000_000 + " s: " + why);
  }
}
