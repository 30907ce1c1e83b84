package io.synod.node.leader;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.effect.PluginMessages;
import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.node.plugin.PluginHost;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.Schedule;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Moves the leadership to the best member of the {@link LeaderPreference}, above any election. Each
 * listed member reports to the leader while it is fit to lead. Only the leader acts: it transfers
 * the leadership to a better member whose reports have had no gap for long enough.
 *
 * <p>Both must give that member the same rank. So each transfer lowers the rank that the leader has
 * in its own list, and different lists cannot pass the leadership around.
 *
 * <p>Reports would keep a group of a host awake. There a {@link HostPreference} has the list and
 * knows who has been fit for long enough. Loop thread only.
 */
final class PreferredLeader {
  private static final String CHANNEL = "synod.prefer";
  /** A member has caught up if it has applied what was decided so many ticks ago. */
  private static final int LAG_TICKS = 5;
  /** The same in instances, for a host. Under load no report of progress is quite up to date. */
  private static final long LAG_IN_HOST = 1_000;

  private final ConfigurationSource configurations;
  private final Function<Configuration, QuorumSystem> quorums;
  private final WeakLeaderElection election;
  private final TotalOrderBroadcast broadcast;
  private final NodeContext context;
  private final PluginMessages messages;
  private final FailureDetector detector;
  private final Conditions node;
  private final Map<NodeId, Probation> probations = new TreeMap<>();
  private final Deque<InstanceId> decided = new ArrayDeque<>();
  private final Set<NodeId> warned = new TreeSet<>();
  private final Map<NodeId, Long> askedAt = new TreeMap<>();
  private LeaderPreference preference;
  private long ticks;
  /** Null before the first leader. */
  private Term term;
  /** The member that this leader has asked for, until another node leads; usually null. */
  private NodeId asked;
  /** Creating the quorums of a configuration can be expensive. Null at first. */
  private Support support;

  private record Term(NodeId leader, long since) {}

  private record Support(Configuration configuration, LeaderSupport needed) {}

  /**
   * What the other parts of this node allow.
   *
   * @param healthy whether the store and the disk of a member allow it to lead, as far as known
   * @param changing whether this node is changing the members, or waits for a slow link
   */
  record Conditions(Predicate<NodeId> healthy, BooleanSupplier changing) {}

  /** Does nothing before {@link #start}. */
  PreferredLeader(NodeContext context, ConfigurationSource configurations,
      Function<Configuration, QuorumSystem> quorums, WeakLeaderElection election,
      TotalOrderBroadcast broadcast, PluginHost plugins, FailureDetector detector,
      Conditions node) {
    this.configurations = configurations;
    this.quorums = quorums;
    this.election = election;
    this.broadcast = broadcast;
    this.context = context;
    this.messages = plugins.messages(CHANNEL, this::onReport);
    this.detector = detector;
    this.node = node;
    adopt(LeaderPreference.of(context.settings()));
  }

  private void adopt(LeaderPreference wanted) {
    preference = wanted;
    probations.clear();
    askedAt.clear();
    long waitNanos = context.settings().nanos(LeaderPreference.AFTER);
    preference.order().forEach(id -> probations.put(id, new Probation(waitNanos)));
  }

  public void start() {
    if (probations.isEmpty()) {
      return;
    }
    preference.order().stream().filter(id -> !active().mayLead(id)).forEach(id -> context.log()
        .warn(LeaderPreference.PREFER.key() + " names " + id + ", which is no member that may lead"
            + " as far as this node knows; it is skipped until it is one"));
    tick();
    Schedule.PREFER_LEADER.repeat(context.timers(), this::tick);
  }

  private void tick() {
    ticks++;
    decided.add(broadcast.decided());
    if (decided.size() > LAG_TICKS + 1) {
      decided.remove();
    }
    if (leads()) {
      detector.records().keepFitnessOf(election.candidates());
      dueSuccessor(detector::hasBeenFit).ifPresent(successor -> {
        context.log().info("handing leadership to " + successor + ", because "
            + LeaderPreference.PREFER.key() + " ranks it higher, and it is healthy and has caught"
            + " up");
        transferTo(successor);
      });
    } else if (probations.containsKey(context.self()) && isFit()) {
      election.leader().ifPresent(this::report);
    }
  }

  /** In a host, this takes the place of the ticks. */
  void follow(HostPreference host) {
    List<NodeId> order = host.order();
    if (!order.equals(preference.order())) {
      adopt(new LeaderPreference(order));
    }
    if (broadcast.leading()) {
      dueSuccessor((id, nanos) -> host.isFit(id) && couldTakeOver(id) && mayAskAgain(id))
          .ifPresent(this::transferTo);
    }
  }

  /** No longer than the probation of a host: the group would sleep before the pause has ended. */
  private boolean mayAskAgain(NodeId member) {
    return !askedAt.containsKey(member)
        || context.clock().nanos() - askedAt.get(member) >= Durations.PATIENCE;
  }

  private boolean couldTakeOver(NodeId member) {
    return node.healthy().test(member) && election.candidates().contains(member)
        && broadcast.progressOf(member).filter(its -> its.active().equals(configurations.active())
            && broadcast.decided().number() - its.decided().number() <= LAG_IN_HOST).isPresent();
  }

  private boolean isFit() {
    Configuration active = active();
    if (!active.mayLead(context.self()) || !node.healthy().test(context.self())) {
      return false;
    }
    if (support == null || !support.configuration().equals(active)) {
      support = new Support(active,
          LeaderSupport.of(quorums, configurations.decidedByLog(active))
              .apply(active));
    }
    Set<NodeId> heard = new TreeSet<>(active.ids());
    heard.removeIf(id -> !active.mayLead(id) || !id.equals(context.self()) && !detector.hears(id));
    return support.needed().elects(heard);
  }

  /** A report has its number, the last delivered instance, and the sender's own rank. */
  private void report(NodeId leader) {
    messages.sendNow(leader, ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES).putLong(ticks)
        .putLong(broadcast.delivered().number()).putInt(rankAmongMembers(context.self()))
        .array());
  }

  private void onReport(NodeId from, byte[] bytes) {
    ByteBuffer report = ByteBuffer.wrap(bytes);
    long number = report.getLong();
    long delivered = report.getLong();
    int rank = report.getInt();
    if (!leads() || !active().mayLead(from)) {
      return;
    }
    if (!probations.containsKey(from) || rank != rankAmongMembers(from)) {
      if (warned.add(from)) {
        context.log().warn(from + " has another " + LeaderPreference.PREFER.key() + " than this"
            + " node, which has " + preference.order() + "; so the leadership does not move to "
            + from + ". Give all nodes the same list");
      }
    } else if (delivered >= decided.element().number()) {
      detector.records().reportedFit(from, number);
    }
  }

  /** Names that cannot lead do not count, so lists may differ in them. */
  private int rankAmongMembers(NodeId id) {
    return (int) preference.order().subList(0, preference.rank(id)).stream()
        .filter(active()::mayLead).count();
  }

  /** Waits for the best member that is steady, so that the leadership moves only once. */
  private Optional<NodeId> dueSuccessor(BiPredicate<NodeId, Long> hasBeenFit) {
    return preference.order().stream()
        .filter(id -> preference.prefers(id, context.self()))
        .filter(id -> hasBeenFit.test(id, probations.get(id).steadyNanos())).findFirst()
        .filter(id -> hasBeenFit.test(id, probations.get(id).nanos()))
        .filter(id -> !node.changing().getAsBoolean());
  }

  private void transferTo(NodeId successor) {
    if (successor.equals(asked)) {
      probations.get(successor).lost(0);
    }
    asked = successor;
    detector.records().keepFitnessOf(List.of());
    askedAt.put(successor, context.clock().nanos());
    election.transferTo(successor);
  }

  /** This node follows that leader now, perhaps again. */
  public void onLeader(NodeId leader) {
    long now = context.clock().nanos();
    detector.records().keepFitnessOf(List.of());
    if (term != null && term.leader().equals(leader)) {
      return;
    }
    if (term != null && preference.prefers(term.leader(), leader)) {
      probations.get(term.leader()).lost(now - term.since());
    }
    term = new Term(leader, now);
    asked = null;
  }

  /** The best listed one of these members that is fit now, for a leader that stops. */
  Optional<NodeId> bestOf(Set<NodeId> candidates) {
    return preference.order().stream().filter(candidates::contains)
        .filter(id -> detector.hasBeenFit(id, 0)).findFirst();
  }

  private boolean leads() {
    return election.leader().equals(Optional.of(context.self()));
  }

  private Configuration active() {
    return configurations.activeConfiguration();
  }
}
