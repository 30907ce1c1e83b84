package io.synod.node.leader;

import io.synod.api.effect.Effects;
import io.synod.api.effect.Links;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.format.Feature;
import io.synod.api.format.Formats;
import io.synod.api.message.ElectionMessage;
import io.synod.api.message.ElectionMessage.Alive;
import io.synod.api.message.ElectionMessage.Recovered;
import io.synod.api.message.Message;
import io.synod.api.message.StoreCheckMessage.CommonHeartbeat;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.storage.DurableRecord;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.liveness.LinkWatch;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.Periods;
import io.synod.peers.timing.Schedule;
import io.synod.peers.timing.TimerKind;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The election of a node as the other layers see it. Usually that is the configured one. Two
 * different elections do not find a common leader, so while the members differ, all of them run one
 * more election, with messages of its own, and follow that. The configured election goes on
 * meanwhile, and is ready when the last member has it too. Loop thread only.
 *
 * <p>A node also takes part if a member says that it knows of a difference, because that member
 * needs a quorum in the common election. An election that does not fit the active era counts as a
 * difference, too.
 */
public final class CommonElection implements WeakLeaderElection {
  /** For this time only the current leader is a candidate, so that it usually stays. */
  private static final long HEAD_START_NANOS = 4 * Durations.HEARTBEAT;
  /** How long a member's word that elections differ counts, unless it is withdrawn. */
  private static final long WORD_NANOS = 3 * Periods.LONGEST_HEARTBEAT;
  /**
   * After the leader has left the common election, no word counts for this time. Each entry asks
   * all members, so words and withdrawals that alternate would multiply the messages.
   */
  private static final long QUIET_NANOS = Schedule.WATCH_NODE.nanos();
  private static final Alive WITHDRAWN = new Alive(new TreeMap<>(), Optional.empty());

  private final NodeContext context;
  private final WeakLeaderElection own;
  private final FailureDetector detector;
  private final Formats formats;
  private final Map<NodeId, Long> saidDiffers = new TreeMap<>();
  private Function<NodeContext, WeakLeaderElection> factory;
  private Consumer<Optional<NodeId>> listener = leader -> {};
  private Optional<NodeId> reported = Optional.empty();
  private Configuration members;
  private boolean eligible = true;
  private boolean knowsDifference;
  /** What this node tells the others. */
  private boolean differs;
  private long quietUntil;
  /** Null while the configured election counts. */
  private Run common;

  public CommonElection(
      NodeContext context, WeakLeaderElection own, FailureDetector detector, Formats formats) {
    this.context = context;
    this.own = own;
    this.detector = detector;
    this.formats = formats;
    this.members = context.initialConfiguration();
    this.quietUntil = context.clock().nanos();
  }

  /** Sets what creates the common election. */
  public void prepare(Function<NodeContext, WeakLeaderElection> creates) {
    factory = creates;
  }

  /** Whether this node knows a member with another election; called at least every second. */
  public void differs(boolean known) {
    knowsDifference = known;
    // To leave may change the leader, who would send the large message again.
    differs = known || common != null && detector.isAnyLinkBusy();
    saidDiffers.values().removeIf(at -> context.clock().nanos() - at > WORD_NANOS);
    boolean needed = differs || !saidDiffers.isEmpty();
    if (needed && common == null) {
      common = new Run();
      common.start();
    } else if (!needed && common != null) {
      members.learners().stream().filter(id -> !id.equals(context.self()))
          .forEach(id -> common.sendNow(id, WITHDRAWN));
      common = null;
      context.log().info("all members have the same election, which counts again");
      report();
    }
  }

  /** What that peer has said before does not count any more; it may have restarted. */
  public void forget(NodeId peer) {
    saidDiffers.remove(peer);
  }

  public void onCommon(NodeId from, CommonHeartbeat heartbeat) {
    long now = context.clock().nanos();
    boolean counts =
        heartbeat.differs() && members.member(from).isPresent() && now - quietUntil >= 0;
    boolean changed =
        counts ? saidDiffers.put(from, now) == null : saidDiffers.remove(from) != null;
    // The others are about to withdraw their word, too. To stay would depose the leader.
    if (heartbeat.withdraws() && leader().equals(Optional.of(from))) {
      saidDiffers.clear();
      quietUntil = now + QUIET_NANOS;
      changed = true;
    }
    if (changed) {
      differs(knowsDifference);
    }
    if (common != null) {
      Alive alive = heartbeat.alive();
      common.election.onMessage(from, heartbeat.first() ? new Recovered(alive.epochs()) : alive);
    } else if (!heartbeat.differs() && !heartbeat.withdraws()) {
      // The sender may have got an old word late. Alone in that election, it could elect itself.
      context.effects().sendNow(from, new CommonHeartbeat(WITHDRAWN, false, false));
    }
  }

  private WeakLeaderElection counting() {
    return common == null ? own : common.election;
  }

  /** Until the common election has a result, the former leader goes on. */
  @Override
  public Optional<NodeId> leader() {
    return common == null || common.election.leader().isEmpty() ? own.leader()
        : common.election.leader();
  }

  private void report() {
    Optional<NodeId> now = leader();
    if (!now.equals(reported)) {
      reported = now;
      listener.accept(now);
    }
  }

  @Override
  public void onChange(Consumer<Optional<NodeId>> newListener) {
    listener = newListener;
    own.onChange(leader -> {
      if (common == null) {
        reported = leader;
        listener.accept(leader);
      } else {
        report();
      }
    });
  }

  @Override
  public void start(long epoch) {
    own.start(epoch);
  }

  @Override
  public void eligible(boolean mayLead) {
    eligible = mayLead;
    own.eligible(mayLead);
    if (common != null) {
      common.stand();
    }
  }

  @Override
  public void members(Configuration configuration) {
    members = configuration;
    own.members(configuration);
    if (common != null) {
      common.election.members(configuration);
    }
  }

  @Override
  public void onMessage(NodeId from, ElectionMessage message) {
    own.onMessage(from, message);
  }

  @Override
  public void onHeartbeat(NodeId from) {
    own.onHeartbeat(from);
    if (common != null) {
      common.election.onHeartbeat(from);
    }
  }

  @Override
  public void onDown(NodeId peer) {
    own.onDown(peer);
    if (common != null) {
      common.election.onDown(peer);
    }
  }

  @Override
  public Set<NodeId> suspected() {
    return counting().suspected();
  }

  @Override
  public boolean isHeardByFollower(NodeId acceptor) {
    return counting().isHeardByFollower(acceptor);
  }

  @Override
  public void transferTo(NodeId successor) {
    counting().transferTo(successor);
  }

  @Override
  public Set<NodeId> candidates() {
    return counting().candidates();
  }

  @Override
  public void onDeposed() {
    counting().onDeposed();
  }

  /** One use of the common election. An election cannot be stopped, so its timers end here. */
  private final class Run implements Effects, TimerKind.Aware {
    /** A table of its own: no host vouches for peers in this election. */
    private final LinkWatch links = new LinkWatch();
    private final WeakLeaderElection election = factory.apply(new NodeContext(
        context.self(), context.incarnation(), context.initialConfiguration(), this,
        context.clock(), this, context.random(),
        line -> context.log().info("while the elections differ: " + line), context.settings()));
    private boolean waits = !own.leader().equals(Optional.of(context.self()));

    void start() {
      election.onChange(leader -> report());
      election.members(members);
      stand();
      election.start(1);
      after(TimerKind.DEADLINE, HEAD_START_NANOS, () -> {
        waits = false;
        stand();
      });
    }

    void stand() {
      election.eligible(eligible && !waits);
    }

    @Override
    public Timer after(long nanos, Runnable task) {
      return after(TimerKind.DEADLINE, nanos, task);
    }

    @Override
    public Timer after(TimerKind kind, long nanos, Runnable task) {
      // No host vouches for peers in this election, so its heartbeats need quick rounds.
      return kind.urgent().after(context.timers(), nanos, () -> {
        if (common == this) {
          task.run();
        }
      });
    }

    @Override
    public Links links() {
      return links;
    }

    @Override
    public void sendNow(NodeId to, Message message) {
      if (formats.peerReads(to, Feature.PEER_SETTINGS)) {
        context.effects().sendNow(to, message instanceof Alive alive
            ? new CommonHeartbeat(alive, false, differs)
            : new CommonHeartbeat(
                new Alive(((Recovered) message).epochs(), Optional.empty()), true, differs));
      }
    }

    @Override
    public void sendAfterSync(NodeId to, Message message) {
      throw storesNothing();
    }

    @Override
    public void persist(DurableRecord record) {
      throw storesNothing();
    }

    @Override
    public void afterSync(Runnable then) {
      throw storesNothing();
    }

    @Override
    public void dropBeforeCheckpoint() {
      throw storesNothing();
    }

    private RuntimeException storesNothing() {
      return new UnsupportedOperationException("the common election stores nothing");
    }
  }
}
