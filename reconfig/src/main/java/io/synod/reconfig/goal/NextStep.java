package io.synod.reconfig.goal;

import io.synod.api.membership.ChangePlan.SiteLoss;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.QuorumShape;
import io.synod.reconfig.rules.QuorumTraits;
import io.synod.reconfig.rules.SiteTolerance;
import io.synod.reconfig.rules.Suspension;
import io.synod.reconfig.rules.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the next change towards a goal. Each one passes the {@link ConfigurationRules}. Only a goal
 * with fewer acceptors lowers the failures that are tolerated.
 */
public final class NextStep {
  /** The loop waits for the search, so it compares only so many choices of members. */
  private static final int CHOICES = 128;

  private final ConfigurationRules rules;
  private final Facts facts;
  private final Roster now;
  private final List<String> obstacles = new ArrayList<>();

  /** All that the step depends on. There is a condition for each member and each candidate. */
  public record Facts(Roster roster, NodeId leader, SortedMap<NodeId, Condition> conditions) {}

  /** A change, the nodes that get a place in it, and its reason. */
  public record Step(Configuration wanted, List<NodeId> newcomers, String why) {}

  /** The step, if one is possible now, and what is wrong with the first one that was not. */
  public record Plan(Optional<Step> step, Optional<String> obstacle) {}

  private NextStep(ConfigurationRules rules, Facts facts) {
    this.rules = rules;
    this.facts = facts;
    this.now = facts.roster();
  }

  public static Plan plan(ConfigurationRules rules, Facts facts) {
    NextStep search = new NextStep(rules, facts);
    try {
      return new Plan(search.first(), search.obstacles.stream().findFirst());
    } catch (RuntimeException | LinkageError e) { // a goal must not stop each leader in turn
      return new Plan(Optional.empty(), Optional.of("the quorums cannot be compared: " + e));
    }
  }

  private Optional<Step> first() {
    return shrink().or(() -> repair(Role.ACCEPTOR)).or(() -> repair(Role.AUXILIARY))
        .or(this::add).or(this::grow).or(() -> move(Role.ACCEPTOR)).or(() -> move(Role.AUXILIARY))
        .or(this::remove).or(this::spread);
  }

  private Optional<Step> add() {
    return ready(now.toAdd()).stream().map(id -> new Step(
            now.with(List.of(id), Role.LEARNER).configuration(), List.of(id),
            "the candidate " + id + " answers"))
        .filter(this::isAllowed).findFirst();
  }

  /** Last, so that a goal with wrong addresses costs no replica. */
  private Optional<Step> remove() {
    return Optional.of(now.unwanted(Role.LEARNER))
        .filter(ids -> !ids.isEmpty() && now.unwanted(Role.ACCEPTOR).isEmpty())
        .map(ids -> new Step(now.without(ids).configuration(), List.of(),
            "the goal does not have the learners " + ids))
        .filter(this::isAllowed);
  }

  /**
   * As many at once as possible, because the quorums need not fit the sizes between. A part of them
   * only if that helps: two acceptors fail twice as often as one.
   */
  private Optional<Step> grow() {
    List<NodeId> spares = ready(now.spares(Role.ACCEPTOR));
    int count = Math.min(now.shortage(), spares.size());
    return count <= 0 ? Optional.empty() : strongest(choices(spares, count).stream()
        .map(ids -> resized(now.with(ids, Role.ACCEPTOR), ids))).filter(this::isAsTolerant)
        .filter(step -> count == now.shortage() || gain(step) > 0);
  }

  /** All that stay must count. Among equal choices, the leader and the first candidates stay. */
  private Optional<Step> shrink() {
    List<NodeId> order = now.candidates(Role.ACCEPTOR);
    int wanted = now.goal().acceptors();
    if (now.shortage() >= 0 || order.stream().filter(this::counts).count() < wanted) {
      return Optional.empty();
    }
    List<NodeId> acceptors = now.members(Role.ACCEPTOR);
    List<NodeId> living = acceptors.stream().filter(id -> !condition(id).hasFailed())
        .sorted(Comparator.comparing((NodeId id) -> !counts(id))
            .thenComparing(id -> !order.contains(id))
            .thenComparing(id -> !id.equals(facts.leader())).thenComparing(order::indexOf))
        .toList();
    return strongest(choices(living, wanted).stream()
        .map(staying -> acceptors.stream().filter(id -> !staying.contains(id)).toList())
        .map(leaving -> resized(now.with(leaving, Role.LEARNER), List.of())))
        .filter(step -> new Roster(now.goal(), step.wanted()).members(Role.ACCEPTOR).stream()
            .allMatch(this::counts));
  }

  /** A site may have been away when the votes were given. This ends, because strength rises. */
  private Optional<Step> spread() {
    List<NodeId> spares = ready(now.spares(Role.ACCEPTOR));
    Strength present = strength(now.configuration());
    return now.shortage() != 0 || spares.isEmpty() ? Optional.empty()
        : exchanges(now.members(Role.ACCEPTOR), Role.ACCEPTOR, spares, "adds less to the quorums")
            .map(Exchange::step).filter(step -> strength(step.wanted()).exceeds(present))
            .filter(this::isAsTolerant).findFirst();
  }

  private Step resized(Roster after, List<NodeId> newcomers) {
    return new Step(after.configuration(), newcomers,
        "the goal has " + now.goal().acceptors() + " acceptors");
  }

  /** A spare of another site would make the loss of that site fatal, so it is not taken. */
  private Optional<Step> repair(Role role) {
    List<NodeId> failed =
        now.members(role).stream().filter(id -> condition(id).hasFailed()).toList();
    return failed.stream().filter(id -> condition(id) == Condition.EMPTIED)
        .map(id -> new Step(now.with(List.of(id), role).configuration(), List.of(id),
            id + " has a new store"))
        .filter(this::isAllowed).findFirst()
        .or(() -> exchanges(failed, role, ready(now.substitutes(role)), "has failed")
            .filter(this::keepsQuorums).map(Exchange::step).filter(this::isAsTolerant).findFirst());
  }

  /** The goal asks for other quorums only if none of its candidates would keep them. */
  private Optional<Step> move(Role role) {
    List<NodeId> leaving = now.unwanted(role).stream()
        .sorted(Comparator.comparing(this::counts).thenComparing(facts.leader()::equals)).toList();
    List<NodeId> possible = new ArrayList<>(now.spares(role));
    List<NodeId> ready = ready(possible);
    now.toAdd().stream().filter(now.candidates(role)::contains).forEach(possible::add);
    String why = "is no candidate";
    boolean canKeep = exchanges(leaving, role, possible, why).anyMatch(this::keepsQuorums);
    return exchanges(leaving, role, ready, why).filter(each -> !canKeep || keepsQuorums(each))
        .map(Exchange::step).filter(this::isAsTolerant).findFirst();
  }

  private record Exchange(NodeId leaving, NodeId successor, Step step) {}

  private Stream<Exchange> exchanges(
      List<NodeId> leaving, Role role, List<NodeId> spares, String why) {
    if (!leaving.isEmpty() && spares.isEmpty()) {
      obstacles.add("no spare candidate is ready to replace " + leaving.get(0));
    }
    return leaving.stream().flatMap(old -> spares.stream().map(spare -> {
      Roster both = now.with(List.of(spare), role);
      Roster after =
          role.learns() ? both.with(List.of(old), Role.LEARNER) : both.without(List.of(old));
      return new Exchange(old, spare, new Step(after.configuration(), List.of(spare),
          old + " " + why + ", and " + spare + " can take its place"));
    }));
  }

  private boolean keepsQuorums(Exchange exchange) {
    Configuration after = Suspension.lifted(exchange.step().wanted());
    return passes(QuorumTraits.error(rules.quorums(), after))
        && holds(shape(now.configuration()).isKeptBy(
                rules.quorums().apply(after), exchange.leaving(), exchange.successor()),
            "the quorums do not let " + exchange.successor() + " stand for " + exchange.leaving()
                + ": add a candidate of the same site, row or weight")
        && passes(rules.siteWarnings(now.configuration(), after).stream().findFirst()
            .map(worse -> exchange.successor() + " does not stand for " + exchange.leaving()
                + ", because " + worse + ". Add a candidate of the same site"));
  }

  /** The first of the strongest. */
  private Optional<Step> strongest(Stream<Step> steps) {
    return steps.filter(this::isAllowed)
        .map(step -> Map.entry(step, strength(step.wanted())))
        .reduce((best, next) -> next.getValue().exceeds(best.getValue()) ? next : best)
        .map(Map.Entry::getKey);
  }

  /**
   * The losses of sites count first, because plain majorities do not know them. It may take several
   * steps to improve one, so fewer pairs of acceptors that share a site count too.
   */
  private record Strength(long harmOfSites, long ofQuorums, long neighbours) {
    boolean exceeds(Strength other) {
      return Comparator.comparingLong(Strength::harmOfSites)
          .thenComparingLong(each -> -each.ofQuorums).thenComparingLong(Strength::neighbours)
          .compare(this, other) < 0;
    }
  }

  private Strength strength(Configuration configuration) {
    try {
      Configuration whole = Suspension.lifted(configuration);
      SiteTolerance sites = rules.tolerance(whole).sites();
      return new Strength(sites.losses().values().stream().mapToInt(SiteLoss::ordinal).sum(),
          shape(whole).strength(), sites.members().values().stream()
              .mapToLong(there -> there.stream().filter(whole.acceptors()::contains).count())
              .map(count -> count * count).sum());
    } catch (IllegalArgumentException e) {
      return new Strength(Long.MAX_VALUE, 0, 0); // the quorums do not fit these members
    }
  }

  private QuorumShape shape(Configuration configuration) {
    return new QuorumShape(rules.quorums().apply(Suspension.lifted(configuration)));
  }

  private boolean isAllowed(Step step) {
    Verdict verdict = rules.judge(now.configuration(), step.wanted(), answersAfter(step));
    return passes(verdict.refusal()) && holds(verdict.obstacle().isEmpty(),
        "too few of " + step.wanted().acceptors() + " answer for the next step");
  }

  private boolean isAsTolerant(Step step) {
    return isAllowed(step) && holds(gain(step) >= 0,
        "the acceptors " + step.wanted().acceptors() + " would tolerate fewer failures");
  }

  /** How many more failures are tolerated, now and when all are back, whichever is less. */
  private int gain(Step step) {
    Configuration before = now.configuration();
    Predicate<NodeId> countsAfter = id -> counts(id) || step.newcomers().contains(id);
    return Math.min(tolerated(step.wanted(), countsAfter) - tolerated(before, this::counts),
        tolerated(Suspension.lifted(step.wanted()), any -> true)
            - tolerated(Suspension.lifted(before), any -> true));
  }

  private int tolerated(Configuration configuration, Predicate<NodeId> answers) {
    return rules.tolerance(configuration).with(answers, List.of()).tolerates();
  }

  private boolean holds(boolean condition, String otherwise) {
    return condition || passes(Optional.of(otherwise));
  }

  private boolean passes(Optional<String> objection) {
    objection.ifPresent(obstacles::add);
    return objection.isEmpty();
  }

  private Condition condition(NodeId id) {
    return facts.conditions().get(id);
  }

  private boolean answers(NodeId id) {
    return condition(id).answers();
  }

  private boolean counts(NodeId id) {
    return condition(id).counts();
  }

  private Predicate<NodeId> answersAfter(Step step) {
    return id -> answers(id) || step.newcomers().contains(id);
  }

  private List<NodeId> ready(List<NodeId> ids) {
    return ids.stream().filter(id -> condition(id) == Condition.READY).toList();
  }

  /** The ways to choose so many of these, beginning with the first ones. */
  private static List<List<NodeId>> choices(List<NodeId> ids, int count) {
    if (count == 0) {
      return List.of(List.of());
    }
    List<List<NodeId>> all = new ArrayList<>();
    for (int i = 0; i + count <= ids.size() && all.size() < CHOICES; i++) {
      for (List<NodeId> rest : choices(ids.subList(i + 1, ids.size()), count - 1)) {
        all.add(Stream.concat(Stream.of(ids.get(i)), rest.stream()).toList());
      }
    }
    return all.subList(0, Math.min(all.size(), CHOICES));
  }
}
