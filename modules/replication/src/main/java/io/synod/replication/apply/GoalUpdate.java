package io.synod.replication.apply;

import io.synod.api.format.Feature;
import io.synod.api.membership.MemberGoal;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.TimerKind;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.log.NumberedGoal;
import java.util.Optional;
import java.util.function.Consumer;

/** Writes a goal for the members into the log, on request. Loop thread only. */
public final class GoalUpdate {
  private final NodeContext context;
  private final MachineSide machine;
  private final LeaderForwarder forwarder;

  public GoalUpdate(NodeContext context, MachineSide machine, LeaderForwarder forwarder) {
    this.context = context;
    this.machine = machine;
    this.forwarder = forwarder;
  }

  public MemberGoal stored() {
    return machine.state().goal().goal();
  }

  /** Before the first value: the log is that of a group of hosts, which takes no goal. */
  public void belongsToGroup() {
    machine.applier().goal().belongsToGroup();
  }

  /** Calls {@code then} once this node has applied that valid goal, or else {@code failed}. */
  public void set(MemberGoal goal, Runnable then, Consumer<String> failed) {
    new Request(goal, then, failed).advance();
  }

  private final class Request {
    private final Runnable then;
    private final Consumer<String> failed;
    private final long deadline;
    private NumberedGoal wanted;

    Request(MemberGoal goal, Runnable then, Consumer<String> failed) {
      this.then = then;
      this.failed = failed;
      this.wanted = machine.state().goal().next(goal);
      this.deadline =
          context.clock().nanos() + context.settings().nanos(ReplicationSettings.REQUEST_TIMEOUT);
    }

    void advance() {
      NumberedGoal now = machine.state().goal();
      Optional<String> refusal =
          machine.applier().goal().refusal(wanted.goal(), machine.state().format());
      if (now.number() >= wanted.number() && now.goal().equals(wanted.goal())) {
        then.run();
      } else if (refusal.isPresent() && machine.state().format() > Feature.NEW_LOG) {
        failed.accept(refusal.get()); // a new log gets its level in a moment
      } else if (context.clock().nanos() - deadline >= 0) {
        failed.accept("no quorum answered in time, so the goal may or may not be stored:"
            + " see 'synod status', and try again");
      } else {
        wanted = now.next(wanted.goal()); // this node may not have known the last one
        if (refusal.isEmpty()) {
          forwarder.offer(wanted.entry());
        }
        TimerKind.RETRANSMISSION.after(context.timers(), Durations.COSTLY_RESEND, this::advance);
      }
    }
  }
}
