package io.synod.node.leader;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.effect.PluginMessages;
import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.node.plugin.PluginHost;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.timing.Schedule;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Moves the leadership to the best member of the {@link LeaderPreference}, above any election. Each
 * listed member reports to the leader while it is fit to lead. Only the leader acts: it gives
 * {@link Leadership} a better member whose reports have had no gap for long enough.
 *
 * <p>Both must give that member the same rank. So each transfer lowers the rank that the leader has
 * in its own list, and different lists cannot pass the leadership around.
 *
 * <p>Reports would keep a group of a host awake. There a {@link HostPreference} has the list and
 * knows who has been fit for long enough. Loop thread only.
 */
final class PreferredLeader {
  private static final String CHANNEL = "synod.prefer";

  private final ConfigurationSource configurations;
  private final Function<Configuration, QuorumSystem> quorums;
  private final WeakLeaderElection election;
  private final TotalOrderBroadcast broadcast;
  private final NodeContext context;
  private final PluginMessages messages;
  private final FailureDetector detector;
  private final Conditions node;
  private final Consumer<NodeId> due;
  private final Set<NodeId> warned = new TreeSet<>();
  private Optional<LeaderPreference> ofHost = Optional.empty();
  private long ticks;
  /** Creating the quorums of a configuration can be expensive. Null at first. */
  private Support support;

  private record Support(Configuration configuration, LeaderSupport needed) {}

  /**
   * What the other parts of this node allow.
   *
   * @param fit whether a member could take over now, as far as this node knows
   * @param probation for how long a member must have been fit
   * @param changing whether this node is changing the members, or waits for a slow link
   */
  record Conditions(
      Predicate<NodeId> fit, Function<NodeId, Probation> probation, BooleanSupplier changing) {}

  /** Does nothing before {@link #start}. */
  PreferredLeader(ProtocolStack layers, PluginHost plugins, FailureDetector detector,
      Conditions node, Consumer<NodeId> due) {
    this.due = due;
    this.configurations = layers.configurations();
    this.quorums = layers.quorums();
    this.election = layers.election();
    this.broadcast = layers.broadcast();
    this.context = layers.context();
    this.messages = plugins.messages(CHANNEL, this::onReport);
    this.detector = detector;
    this.node = node;
  }

  LeaderPreference preference() {
    return ofHost.orElseGet(() -> LeaderPreference.of(context.settings(), active()));
  }

  public void start() {
    if (LeaderPreference.names(context.settings()).isEmpty()) {
      return;
    }
    LeaderPreference.skipped(context.settings(), active()).forEach(name -> context.log()
        .warn(LeaderPreference.PREFER.key() + " names " + name + ", which is no member that may"
            + " lead, nor the site of one, as far as this node knows; it is skipped until it is"));
    tick();
    Schedule.PREFER_LEADER.repeat(context.timers(), this::tick);
  }

  private void tick() {
    ticks++;
    if (leads()) {
      detector.records().keepFitnessOf(election.candidates());
      dueSuccessor(detector::hasBeenFit).ifPresent(due);
    } else if (preference().order().contains(context.self()) && isFit()) {
      election.leader().ifPresent(this::report);
    }
  }

  /** In a host, this takes the place of the ticks. */
  void follow(HostPreference host) {
    ofHost = Optional.of(LeaderPreference.of(host.order()));
    if (broadcast.leading()) {
      dueSuccessor((id, nanos) -> host.isFit(id) && election.candidates().contains(id))
          .ifPresent(due);
    }
  }

  private boolean isFit() {
    Configuration active = active();
    if (!active.mayLead(context.self()) || !node.fit().test(context.self())) {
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
    report.getLong(); // only leaders of earlier releases need the instance
    int rank = report.getInt();
    if (!leads() || !active().mayLead(from)) {
      return;
    }
    if (!preference().order().contains(from) || rank != rankAmongMembers(from)) {
      if (warned.add(from)) {
        context.log().warn(from + " has another " + LeaderPreference.PREFER.key() + " than this"
            + " node, which has " + LeaderPreference.names(context.settings())
            + "; so the leadership does not move to " + from + ". Give all nodes the same list");
      }
    } else if (node.fit().test(from)) {
      detector.records().reportedFit(from, number);
    }
  }

  /** Names that cannot lead do not count, so lists may differ in them. */
  private int rankAmongMembers(NodeId id) {
    LeaderPreference preference = preference();
    return (int) preference.ranks().subList(0, preference.rank(id)).stream()
        .filter(rank -> rank.stream().anyMatch(active()::mayLead)).count();
  }

  /** Waits for the best member that is steady, so that the leadership moves only once. */
  private Optional<NodeId> dueSuccessor(BiPredicate<NodeId, Long> hasBeenFit) {
    LeaderPreference preference = preference();
    return preference.order().stream()
        .filter(id -> preference.prefers(id, context.self()) && node.fit().test(id))
        .filter(id -> hasBeenFit.test(id, node.probation().apply(id).steadyNanos())).findFirst()
        .filter(id -> hasBeenFit.test(id, node.probation().apply(id).nanos()))
        .filter(id -> !node.changing().getAsBoolean());
  }

  /** The leader has changed, or is about to: all must show again that they are fit. */
  void beginAgain() {
    detector.records().keepFitnessOf(List.of());
  }

  private boolean leads() {
    return election.leader().equals(Optional.of(context.self()));
  }

  private Configuration active() {
    return configurations.activeConfiguration();
  }
}
