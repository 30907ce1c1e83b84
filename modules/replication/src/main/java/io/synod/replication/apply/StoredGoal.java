package io.synod.replication.apply;

import io.synod.api.format.Feature;
import io.synod.api.membership.MemberGoal;
import io.synod.api.membership.Seat;
import io.synod.api.replication.CommandRejectedException;
import io.synod.replication.log.NumberedGoal;
import java.util.Optional;

/** The goal for the members, as part of the replicated state. */
final class StoredGoal {
  private NumberedGoal stored = NumberedGoal.UNSET;
  private boolean inHost;

  /** Must be called before the log of a group is applied, wherever that happens. */
  void belongsToGroup() {
    inHost = true;
  }

  NumberedGoal numbered() {
    return stored;
  }

  /** Why a log of that format does not take it. The text becomes the result of a command. */
  Optional<String> refusal(MemberGoal goal, int format) {
    if (inHost) {
      return Optional.of("a group takes no goal: the placement service chooses its members");
    } else if (!Feature.MEMBER_GOALS.isIn(format)) {
      return Optional.of(
          "a goal needs level " + Feature.MEMBER_GOALS.level() + ": see 'synod upgrade status'");
    } else if (!Feature.SITES.isIn(format)
        && goal.candidates().stream().anyMatch(seat -> seat.site().isPresent())) {
      return Optional.of("a site needs level " + Feature.SITES.level());
    }
    return Feature.refusalOfNames(goal.candidates().stream().map(Seat::id).toList(), format)
        .map(any -> "a name with a dot needs level " + Feature.DOTTED_NAMES.level());
  }

  void setByCommand(MemberGoal goal, int format) {
    goal.validationError().or(() -> refusal(goal, format)).ifPresent(why -> {
      throw new CommandRejectedException(why);
    });
    stored = stored.next(goal);
  }

  void setByEntry(NumberedGoal entry) {
    if (entry.number() == stored.number() + 1 && !inHost) {
      stored = entry;
    }
  }

  void restore(NumberedGoal saved) {
    stored = saved;
  }
}
