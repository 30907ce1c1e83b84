package io.synod.replication.apply;

import io.synod.api.format.Feature;
import io.synod.api.membership.MemberGoal;
import io.synod.api.replication.CommandRejectedException;
import io.synod.replication.log.NumberedGoal;
import java.util.Optional;

/** The goal for the members, as part of the replicated state. */
public final class StoredGoal {
  private NumberedGoal stored = NumberedGoal.UNSET;
  private boolean inHost;

  /** Must be called before the log of a group is applied, wherever that happens. */
  public void belongsToGroup() {
    inHost = true;
  }

  public MemberGoal goal() {
    return stored.goal();
  }

  NumberedGoal numbered() {
    return stored;
  }

  /** Why a log of that format takes no goal. The text becomes the result of a command. */
  Optional<String> refusal(int format) {
    if (inHost) {
      return Optional.of("a group takes no goal: the placement service chooses its members");
    }
    return Feature.MEMBER_GOALS.isIn(format) ? Optional.empty() : Optional.of(
        "a goal needs level " + Feature.MEMBER_GOALS.level() + ": see 'synod upgrade status'");
  }

  void setByCommand(MemberGoal goal, int format) {
    goal.validationError().or(() -> refusal(format)).ifPresent(why -> {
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
