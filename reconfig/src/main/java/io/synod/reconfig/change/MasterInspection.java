package io.synod.reconfig.change;

import io.synod.api.election.WeakLeaderElection;
import io.synod.api.format.Feature;
import io.synod.api.format.Formats;
import io.synod.api.message.ReconfigMessage.InspectMaster;
import io.synod.api.message.ReconfigMessage.MasterInspected;
import io.synod.api.model.Authority;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.Schedule;
import io.synod.peers.timing.TimerKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Finds out whether the authority of a cluster can change now: all members must read eras that name
 * one, and those that will need the master must reach it. Changes nothing. Loop thread only.
 */
public final class MasterInspection {
  /** Longer than an election at the master, and than a new cluster needs to raise its format. */
  static final long GIVE_UP_NANOS = Durations.ELECTION + Schedule.RAISE_FORMAT.nanos();

  private static final int MAX_TROUBLE_LENGTH = 1000;

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final WeakLeaderElection election;
  private final Formats formats;
  private final Map<Long, Round> rounds = new TreeMap<>();

  /** {@code troubles} has the last answer of each node that has not said yes. */
  private record Round(
      Ballot registered, Map<NodeId, String> troubles, long deadline,
      Consumer<List<String>> then) {}

  MasterInspection(NodeContext context, ConfigurationSource configurations,
      WeakLeaderElection election, Formats formats) {
    this.context = context;
    this.configurations = configurations;
    this.election = election;
    this.formats = formats;
  }

  /**
   * Passes the reasons why the authority cannot change to that of {@code wanted}, within seconds.
   * If it stays the same, passes none at once.
   */
  public void check(Configuration wanted, Consumer<List<String>> then) {
    check(wanted, Ballot.BOTTOM, then);
  }

  /** The same, and the nodes must find {@code registered} at the master. */
  void check(Configuration wanted, Ballot registered, Consumer<List<String>> then) {
    Configuration before = configurations.configuration(configurations.current());
    if (wanted.authority().equals(before.authority())) {
      then.accept(List.of());
      return;
    }
    List<NodeId> asked = wanted.authority().equals(Optional.of(Authority.MASTER))
        ? before.ids().stream().filter(wanted::mayLead).toList()
        : List.of(election.leader().orElse(context.self()));
    askAll(asked, registered, then);
  }

  /** Passes the reasons why some of these nodes cannot use the master, within seconds. */
  public void askAll(List<NodeId> asked, Ballot registered, Consumer<List<String>> then) {
    Map<NodeId, String> troubles = new TreeMap<>();
    asked.forEach(id -> troubles.put(id, "no answer; is it running?"));
    long number = context.random().nextLong();
    rounds.put(
        number, new Round(registered, troubles, context.clock().nanos() + GIVE_UP_NANOS, then));
    ask(number);
  }

  private void ask(long number) {
    Round round = rounds.get(number);
    if (round == null || finishes(number, round)) {
      return;
    }
    round.troubles().keySet().stream()
        .filter(id -> formats.peerReads(id, Feature.MASTER_INSPECTION)).forEach(
            id -> context.effects().sendNow(id, new InspectMaster(number, round.registered())));
    TimerKind.RETRANSMISSION.after(context.timers(), Durations.RESEND, () -> ask(number));
  }

  private boolean finishes(long number, Round round) {
    List<String> reasons = new ArrayList<>();
    // An auxiliary has no log. The leader checks again.
    if (!formats.logHas(Feature.ERA_AUTHORITY)
        && !configurations.activeConfiguration().isAuxiliary(context.self())) {
      reasons.add(Feature.ERA_AUTHORITY.refusal("a change of synod.reconfig"));
    } else {
      round.troubles().forEach((id, trouble) -> reasons.add("at " + id + ": " + trouble));
    }
    if (!reasons.isEmpty() && context.clock().nanos() - round.deadline() < 0) {
      return false;
    }
    rounds.remove(number);
    round.then().accept(reasons);
    return true;
  }

  /** Another node asks this one. */
  public void onQuestion(NodeId from, InspectMaster question) {
    configurations.inspectMaster(question.registered(), trouble -> context.effects()
        .sendNow(from, new MasterInspected(question.number(), trouble.orElse(""))));
  }

  /** A node answers this one. */
  public void onAnswer(NodeId from, MasterInspected answer) {
    Round round = rounds.get(answer.number());
    if (round == null) {
      return;
    }
    String trouble = answer.trouble();
    if (trouble.isEmpty()) {
      round.troubles().remove(from);
      finishes(answer.number(), round);
    } else {
      round.troubles().replace(
          from, trouble.substring(0, Math.min(trouble.length(), MAX_TROUBLE_LENGTH)));
    }
  }
}
