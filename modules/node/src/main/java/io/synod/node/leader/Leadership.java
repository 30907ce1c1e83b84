package io.synod.node.leader;

import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.node.peers.Peers;
import io.synod.node.plugin.PluginHost;
import io.synod.peers.fitness.Fitness;
import io.synod.peers.fitness.Handover;
import io.synod.peers.fitness.MemberFacts;
import io.synod.peers.fitness.Unfit;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.Schedule;
import io.synod.reconfig.change.ActiveConfiguration;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.SiteTolerance;
import io.synod.replication.machine.MachineReports;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * The only class that moves the leadership, or keeps this node from it. Other parts give or
 * withdraw a {@link Reason}. A leader that is not fit to lead hands over without a reason, if
 * another member is fitter. Loop thread only.
 *
 * <p>All transfers share one ranking of successors, and one back-off: a member that has not taken
 * the leadership, or has lost it early, is not asked again during its {@link Probation}.
 */
public final class Leadership implements Handover {
  /** After this time, a successor that does not lead is taken to have missed its turn. */
  private static final long TRANSFER_NANOS = Schedule.WATCH_NODE.nanos();
  /** Orders the reasons why members are unfit. A fit member, which has none, comes first. */
  private static final Comparator<Optional<Unfit>> MILDEST_FIRST = Comparator.comparing(
      reason -> reason.orElse(null), Comparator.nullsFirst(Comparator.<Unfit>reverseOrder()));

  /** Why this node should not lead, although it may be fit. */
  public enum Reason {
    CLOSING("this node is closing", true),
    /** This node stays a candidate, because it may turn out that no other member can lead. */
    REBUILDING("this replica is to be rebuilt", false),
    COPYING("this replica is being rebuilt", true);

    private final String text;
    private final boolean endsCandidacy;

    Reason(String text, boolean endsCandidacy) {
      this.text = text;
      this.endsCandidacy = endsCandidacy;
    }
  }

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final WeakLeaderElection election;
  @SuppressWarnings("deprecation") // ActiveConfiguration is deprecated only for users
  private final ActiveConfiguration eras;
  private final MemberFacts.Source members;
  private final MachineReports machines;
  private final ConfigurationRules rules;
  private final LagPatience patience;
  private final BooleanSupplier storeVotes;
  private final PreferredLeader preferred;
  private final Set<Reason> reasons = EnumSet.noneOf(Reason.class);
  private final Map<NodeId, Probation> probations = new TreeMap<>();
  private final Map<NodeId, Long> askedAt = new TreeMap<>();
  /** The member that this leader has asked for, until another node leads. */
  private Optional<NodeId> asked = Optional.empty();
  private Optional<Term> term = Optional.empty();
  private boolean isCandidate;

  /** {@code leftLagging}: its state machine lagged when it left, and no other node leads yet. */
  private record Term(NodeId leader, long since, boolean wasAsked, boolean leftLagging) {
    Term leftLagging(boolean lags) {
      return new Term(leader, since, wasAsked, lags);
    }
  }

  /**
   * Nothing happens before {@link #start}.
   *
   * @param busy whether a change of the leader would disturb work that is under way
   */
  public Leadership(ProtocolStack layers, PluginHost plugins, Peers peers,
      MemberFacts.Source members, MachineReports machines, BooleanSupplier storeVotes,
      BooleanSupplier busy, ConfigurationRules rules) {
    this.rules = rules;
    this.context = layers.context();
    this.configurations = layers.configurations();
    this.election = layers.election();
    this.eras = peers.eras();
    this.members = members;
    this.machines = machines;
    this.patience = new LagPatience(context.clock().nanos());
    this.storeVotes = storeVotes;
    this.preferred = new PreferredLeader(layers, plugins, peers.detector(),
        new PreferredLeader.Conditions(this::couldTakeOver, this::probation, busy),
        this::yieldTo);
  }

  /** Starts the election. This node is no candidate until its store votes. */
  public void startElection(long epoch) {
    election.eligible(false);
    election.start(epoch);
  }

  public void start() {
    preferred.start();
  }

  /** Gives or withdraws a reason. */
  public void set(Reason reason, boolean holds) {
    if (holds ? reasons.add(reason) : reasons.remove(reason)) {
      check();
      reviewCandidacy();
    }
  }

  /** The status of the store or the active era may have changed. */
  public void reviewCandidacy() {
    boolean now = storeVotes.getAsBoolean() && configurations.allowsLeading()
        && reasons.stream().noneMatch(reason -> reason.endsCandidacy);
    if (now != isCandidate) {
      isCandidate = now;
      election.eligible(now);
    }
  }

  /** Called every second. A node that is only elected acts too: it may never end phase 1. */
  public void check() {
    patience.observe(context.clock().nanos(),
        term.map(Term::leader).filter(machines::lagsNotably).isPresent());
    if (!leads()) {
      return;
    }
    reasons.stream().findFirst().ifPresentOrElse(
        reason -> toOneOf(election.candidates(), reason.text), this::leaveIfUnfit);
  }

  /** If the others are no better, a new leader would help nobody. */
  private void leaveIfUnfit() {
    Optional<Unfit> own = unfit(context.self()).filter(reason -> !reason.soonPasses())
        .filter(reason -> reason != Unfit.MACHINE_LAGS || machines.lagNanos() >= patience.nanos());
    own.ifPresent(reason -> toOneOf(active().ids().stream()
        .filter(id -> active().mayLead(id) && Fitness.forQuorum(members.factsOf(id)).isEmpty())
        .filter(id -> MILDEST_FIRST.compare(unfit(id), own) < 0 && mayAsk(id)).toList(),
        "this node " + reason.text()));
  }

  private void yieldTo(NodeId better) {
    if (mayAsk(better)) {
      toOneOf(List.of(better), "it is preferred, and is healthy and has caught up");
    }
  }

  @Override
  public Optional<NodeId> toOneOf(Collection<NodeId> those, String because) {
    Optional<NodeId> pending = asked.filter(
        id -> those.contains(id) && context.clock().nanos() - askedAt.get(id) < TRANSFER_NANOS);
    if (pending.isPresent()) {
      return pending;
    }
    Optional<NodeId> successor = those.stream().min(ranking());
    successor.ifPresent(id -> {
      context.log().info("handing leadership to " + id + ", because " + because);
      asked.ifPresent(inVain -> probation(inVain).lost(0));
      asked = successor;
      askedAt.put(id, context.clock().nanos());
      preferred.beginAgain();
      election.transferTo(id);
    });
    return successor;
  }

  private Comparator<NodeId> ranking() {
    Set<NodeId> candidates = election.candidates();
    return Comparator.comparing((NodeId id) -> !candidates.contains(id))
        .thenComparing(this::unfit, MILDEST_FIRST)
        .thenComparing(id -> !mayAsk(id))
        .thenComparingInt(preferred.preference()::rank)
        .thenComparingLong(this::fatalSites)
        .thenComparing(eras::decided, Comparator.reverseOrder())
        .thenComparing(Comparator.naturalOrder());
  }

  /** A leader can outlive the loss of another site, after which no new one could be elected. */
  private long fatalSites(NodeId leader) {
    Configuration active = active();
    if (!SiteTolerance.hasSites(active)) {
      return 0;
    }
    Set<NodeId> away = new TreeSet<>(active.acceptors());
    away.removeIf(id -> Fitness.forQuorum(members.factsOf(id)).isEmpty());
    return rules.tolerance(active).sites().fatalSites(away, Optional.of(leader));
  }

  private boolean couldTakeOver(NodeId id) {
    return unfit(id).isEmpty() && (isCandidate || !id.equals(context.self()));
  }

  private Optional<Unfit> unfit(NodeId id) {
    return Fitness.toLead(members.factsOf(id));
  }

  /**
   * Whether the back-off for that member has expired. It has a limit, because writes may wait for
   * the transfer, and a group would quiesce meanwhile.
   */
  private boolean mayAsk(NodeId id) {
    return !askedAt.containsKey(id) || context.clock().nanos() - askedAt.get(id)
        >= Math.min(probation(id).nanos(), Durations.PATIENCE);
  }

  private Probation probation(NodeId id) {
    return probations.computeIfAbsent(
        id, any -> new Probation(context.settings().nanos(LeaderPreference.AFTER)));
  }

  /** This node follows that leader now, perhaps again. */
  public void onLeader(NodeId leader) {
    preferred.beginAgain();
    if (term.filter(last -> last.leader().equals(leader)).isPresent()) {
      term = term.map(last -> last.leftLagging(false));
      return;
    }
    long now = context.clock().nanos();
    term.filter(last -> last.wasAsked() || preferred.preference().prefers(last.leader(), leader))
        .ifPresent(last -> probation(last.leader()).lost(now - last.since()));
    term.filter(last -> last.leftLagging() || machines.lagsNotably(last.leader()))
        .filter(last -> !machines.lagsNotably(leader))
        .ifPresent(last -> patience.handedOver(now - last.since()));
    patience.termBegins(now);
    term = Optional.of(new Term(leader, now, asked.equals(Optional.of(leader)), false));
    asked = Optional.empty();
    probations.keySet().retainAll(active().ids());
    askedAt.keySet().retainAll(active().ids());
  }

  /** The leader may catch up before the next one is elected, which a lease can delay. */
  public void onNoLeader() {
    term = term.map(last -> last.leftLagging(machines.lagsNotably(last.leader())));
  }

  /** In a host: call it in each round in which the leader may change. */
  public void follow(HostPreference host) {
    preferred.follow(host);
  }

  /** An operator or a program asks for that member. Any member may ask, and nothing delays it. */
  public void request(NodeId successor) {
    unfit(successor).ifPresent(reason -> context.log().warn(
        "the leadership is to go to " + successor + ", although it " + reason.text()));
    election.transferTo(successor);
  }

  /**
   * This node is about to stop. Nothing changes if no other member can be elected.
   *
   * @return whether this node led and has a successor
   */
  public boolean leave() {
    boolean hasSuccessor = !election.candidates().isEmpty();
    boolean led = leads();
    set(Reason.CLOSING, hasSuccessor);
    return led && hasSuccessor;
  }

  /** Whether no other node leads yet, and one can. */
  public boolean awaitsSuccessor() {
    return (leads() || leader().isEmpty()) && !election.candidates().isEmpty();
  }

  /** The node that this one follows. */
  public Optional<NodeId> leader() {
    return election.leader();
  }

  private boolean leads() {
    return leader().equals(Optional.of(context.self()));
  }

  private Configuration active() {
    return configurations.activeConfiguration();
  }
}
