package io.synod.reconfig.change;

import io.synod.api.format.Feature;
import io.synod.api.format.Formats;
import io.synod.api.message.ReconfigMessage.ConfigurationInspected;
import io.synod.api.message.ReconfigMessage.InspectConfiguration;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Quorums;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.TimerKind;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.QuorumTraits;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Collects the verdicts of the members on a configuration, because each has its own jars and its
 * own file. Changes nothing. Loop thread only.
 */
@SuppressWarnings("deprecation") // ActiveConfiguration is deprecated only for users
public final class MemberInspection {
  /** Every release has the quorum plugins with these names, so no member can lack them. */
  private static final List<String> ALWAYS_INSTALLED = List.of(
      "majority", "all", "flexible", "weighted", "grid", "explicit", "cheap", "diskless");
  private static final int MAX_TROUBLE_LENGTH = 1000;

  private final NodeContext context;
  private final ConfigurationRules rules;
  private final ActiveConfiguration tracker;
  private final Formats formats;
  private final Map<Long, Round> rounds = new TreeMap<>();

  /** One question to all who must answer it. */
  final class Round {
    private final InspectConfiguration question;
    private final Set<NodeId> unanswered;
    private final Map<NodeId, String> troubles = new TreeMap<>();
    private final long begun = context.clock().nanos();
    /** When all new members had started; the time to answer counts from then. */
    private long complete = begun;
    private final Consumer<List<String>> then;

    Round(InspectConfiguration question, Set<NodeId> asked, Consumer<List<String>> then) {
      this.question = question;
      this.unanswered = asked;
      this.then = then;
    }

    /** The answers are no longer needed. */
    void stop() {
      rounds.remove(question.number());
    }

    private void ask() {
      if (rounds.containsKey(question.number()) && !finishes()) {
        unanswered.stream().filter(id -> formats.peerReads(id, Feature.MEMBER_INSPECTION))
            .forEach(id -> context.effects().sendNow(id, question));
        TimerKind.RETRANSMISSION.after(context.timers(), Durations.RESEND, this::ask);
      }
    }

    private boolean finishes() {
      if (unanswered.stream().anyMatch(this::mayStillStart)) {
        complete = context.clock().nanos();
        return false;
      } else if (unanswered.stream().anyMatch(this::isAwaited)) {
        return false;
      }
      unanswered.stream().filter(this::mustAnswer).forEach(id -> troubles.put(id,
          "no answer whether the quorum plugin " + Quorums.name(question.wanted().quorum())
              + " is installed: start that node with this release, or remove it first"));
      stop();
      then.accept(troubles.entrySet().stream()
          .map(trouble -> "at " + trouble.getKey() + ": " + trouble.getValue()).toList());
      return true;
    }

    /** A new member has as long to start as the change gives it, and fails that if it does not. */
    private boolean mayStillStart(NodeId id) {
      return troubles.isEmpty() && question.before().member(id).isEmpty()
          && question.wanted().member(id).orElseThrow().role() != Role.LEARNER
          && !tracker.detector().isAlive(id)
          && context.clock().nanos() - begun < FailureDetector.GONE_NANOS;
    }

    private boolean isAwaited(NodeId id) {
      return context.clock().nanos() - complete < MasterInspection.GIVE_UP_NANOS
          && (tracker.detector().isAlive(id) || mustAnswer(id));
    }

    /** Such a member could never come back without the plugin. */
    private boolean mustAnswer(NodeId id) {
      String plugin = Quorums.name(question.wanted().quorum());
      return !ALWAYS_INSTALLED.contains(plugin)
          && !(plugin.equals("sites") && formats.logHas(Feature.SITES))
          && !plugin.equals(Quorums.name(question.before().quorum()))
          && question.wanted().member(id).isPresent()
          && (question.before().member(id).isPresent() || tracker.detector().isAlive(id));
    }
  }

  public MemberInspection(NodeContext context, ConfigurationRules rules,
      ActiveConfiguration tracker, Formats formats) {
    this.context = context;
    this.rules = rules;
    this.tracker = tracker;
    this.formats = formats;
  }

  /** The rules with the plugins of this node. */
  public ConfigurationRules rules() {
    return rules;
  }

  /** Why the level of the log does not allow that change: an earlier release could not read it. */
  Optional<String> unreadable(Configuration active, Configuration wanted) {
    List<NodeId> added = new ArrayList<>(wanted.ids());
    added.removeAll(active.ids());
    return Feature.refusalOfNames(added, Feature.NEW_LOG)
        .filter(why -> !formats.logHas(Feature.DOTTED_NAMES))
        .or(() -> Feature.refusalOfSites(active, wanted, Feature.NEW_LOG)
            .filter(why -> !formats.logHas(Feature.SITES)));
  }

  /** Why this node could not run {@code wanted}; empty if it could. */
  Optional<String> ownRefusal(Configuration before, Configuration wanted) {
    return rules.judge(before, wanted).refusal().or(() ->
        wanted.isAuxiliary(context.self()) ? Optional.empty() : tracker.refused(wanted));
  }

  /**
   * For a plan: passes the refusals of the other present members within seconds; none if this node
   * refuses itself.
   */
  public void check(Configuration before, Configuration wanted, Consumer<List<String>> then) {
    boolean possible = ownRefusal(before, wanted).isEmpty();
    if (!possible || begin(before, wanted, before.members(), then).isEmpty()) {
      then.accept(List.of());
    }
  }

  /**
   * Asks these members about a change that this node accepts. Returns nothing, and does not call
   * {@code then}, if the change needs nothing that a member could lack.
   */
  Optional<Round> begin(Configuration before, Configuration wanted, List<Member> members,
      Consumer<List<String>> then) {
    if (!needsMore(before, wanted)) {
      return Optional.empty();
    }
    Set<NodeId> asked = new TreeSet<>();
    members.stream().filter(Member::isProcess).forEach(member -> asked.add(member.id()));
    asked.remove(context.self());
    long number = context.random().nextLong();
    Round round = new Round(new InspectConfiguration(number, before, wanted), asked, then);
    rounds.put(number, round);
    TimerKind.DEADLINE.after(context.timers(), 0, round::ask);
    return Optional.of(round);
  }

  private boolean needsMore(Configuration before, Configuration wanted) {
    List<URI> places = wanted.passive().stream().map(Member::address).toList();
    return !ALWAYS_INSTALLED.contains(Quorums.name(wanted.quorum()))
        || !before.passive().stream().map(Member::address).toList().containsAll(places)
        || !places.isEmpty() && !before.learners().containsAll(wanted.learners())
        || !wanted.mode().equals(before.mode()) || !wanted.authority().equals(before.authority())
        || rules.failover(wanted) != rules.failover(before)
        || rules.countsCrashes(wanted) != rules.countsCrashes(before);
  }

  /** Another node asks this one. A member that leaves only has to vote for the change. */
  public void onQuestion(NodeId from, InspectConfiguration question) {
    Configuration wanted = question.wanted();
    Optional<String> trouble = wanted.member(context.self()).isPresent()
        ? ownRefusal(question.before(), wanted) : QuorumTraits.error(rules.quorums(), wanted);
    context.effects().sendNow(from, new ConfigurationInspected(
        question.number(), trouble.orElse(""), trouble.isPresent() ? 0 : fingerprint(wanted)));
  }

  private long fingerprint(Configuration configuration) {
    return QuorumTraits.fingerprint(rules.quorums().apply(configuration));
  }

  /** A node answers this one. */
  public void onAnswer(NodeId from, ConfigurationInspected answer) {
    Round round = rounds.get(answer.number());
    if (round == null || !round.unanswered.remove(from)) {
      return;
    }
    Configuration wanted = round.question.wanted();
    String text = answer.trouble();
    if (!text.isEmpty()) {
      round.troubles.put(from, text.substring(0, Math.min(text.length(), MAX_TROUBLE_LENGTH)));
    } else if (answer.quorums() != fingerprint(wanted)) {
      round.troubles.put(from, "the plugin " + Quorums.name(wanted.quorum()) + " makes other"
          + " quorums than at " + context.self() + ": install the same jar at all members");
    }
    round.finishes();
  }
}
