package io.synod.examples.embedding;

import io.synod.api.membership.MemberGoal;
import io.synod.api.membership.Seat;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Types;
import java.time.Duration;
import java.util.List;

/** The machines of a service. Three of them are its acceptors. */
public record Fleet(List<String> machines) {
  public static final Types<Fleet> TYPES = Types.of(1, Fleet.class).add(2, Deploy.class);

  /** Replaces the machines, each given as id@host:port. */
  public record Deploy(List<String> machines) implements Command<Fleet, Void> {
    public Deploy {
      machines.forEach(Seat::parse); // a malformed one fails at the caller, not in the log
    }

    @Override public Void apply(Fleet fleet, Context context) {
      List<Seat> candidates = machines.stream().map(Seat::parse).toList();
      context.wantMembers(new MemberGoal(candidates, 3, Duration.ofSeconds(30)));
      fleet.machines.clear();
      fleet.machines.addAll(machines);
      return null;
    }
  }
}
