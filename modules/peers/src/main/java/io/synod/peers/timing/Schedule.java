package io.synod.peers.timing;

import static io.synod.peers.timing.Durations.HEARTBEAT;
import static io.synod.peers.timing.Durations.PATIENCE;
import static io.synod.peers.timing.Durations.REPORT;
import static io.synod.peers.timing.Durations.RESEND;
import static io.synod.peers.timing.Durations.ROUND_TRIP;
import static io.synod.peers.timing.Durations.SELDOM;
import static io.synod.peers.timing.Durations.WATCH;

import io.synod.api.effect.Timers;
import java.util.function.BooleanSupplier;

/**
 * What runs when: each periodic task, with its condition, its class and its period. Every other
 * timer belongs to one request or event, and is marked with its {@link TimerKind}.
 *
 * <p>A single node keeps these periods. A node in a host runs the tasks that are due in <em>rounds
 * </em>: every {@link #QUICK_ROUND_NANOS}, every {@link #STEADY_ROUND_NANOS}, or not at all while
 * it sleeps. The rounds of an overloaded host are rarer.
 */
public enum Schedule {
  // Always, also in an idle cluster.

  /**
   * {@code OmegaElection} counts the silence of peers, and sends {@code Alive} in every fourth run.
   * Follows {@code synod.election.heartbeat}.
   */
  ELECT(HEARTBEAT / 4),
  /** {@code Replica} ends requests at their deadline, and renews idle sessions. */
  EXPIRE_REQUESTS(HEARTBEAT),
  /** {@code LogTime} writes the time into an idle log if a deadline of the machine has passed. */
  ADVANCE_LOG_TIME(HEARTBEAT),
  /**
   * {@code PipelinedBroadcast} sends {@code NodeProgress}, and fetches decisions if it is behind.
   * Follows {@code synod.broadcast.progress-interval}.
   */
  REPORT_PROGRESS(REPORT),
  /** {@code LogComparison} sends the digest of the log in a {@code LogState}. */
  COMPARE_LOGS(2 * REPORT),
  /** {@code LogTime} sends {@code RequestTime}. It counts runs of {@link #ADVANCE_LOG_TIME}. */
  COMPARE_CLOCKS(WATCH),
  /**
   * {@code NodeCore} looks for problems, asks for the settings of new peers, tells silent members
   * the active era, and asks the master if no leader is known. Once a minute it asks auxiliaries.
   * It also sends the hash of the results, and begins a comparison of the states if one is due.
   */
  WATCH_NODE(WATCH),

  // In some clusters.

  /**
   * With the election {@code lease}: {@code LeaseElection} sends the leader's {@code RequestLease}.
   * Follows {@code synod.election.heartbeat}. Its kind keeps the rounds in a host quick.
   */
  RENEW_LEASE(HEARTBEAT, TimerKind.RETRANSMISSION),
  /**
   * If this node may lead, and members are suspended or taken back without a request: {@code
   * AutomaticReconfigurer} looks for failed and returning ones.
   */
  CHECK_MEMBERS(REPORT),
  /** With {@code synod.election.prefer}: {@code PreferredLeader} says that this node could lead. */
  PREFER_LEADER(2 * REPORT),
  /** With a master, until this store may vote: {@code MasterClient} checks whether it may now. */
  AWAIT_MASTER(WATCH),
  /** With a master, afterwards: {@code MasterClient} finds out whether the master answers. */
  PROBE_MASTER(5 * WATCH),
  /** With a witness: {@code WitnessMarks} renews the mark of this store there. */
  RENEW_MARKS(SELDOM),
  /**
   * At a leader whose application listens for leadership: {@code Tenure} asks a quorum, unless a
   * host vouches for one. Follows {@code synod.replication.quorum-timeout}, also in sleep.
   */
  CONFIRM_LEADER(0, TimerKind.DEADLINE),

  // In some situations.

  /** While this leader changes the members: {@code ReconfigurationCoordinator} asks for reports. */
  ADVANCE_CHANGE(ROUND_TRIP, TimerKind.POLL),
  /** While a caller waits for a change: {@code ReconfigurationClient} asks the leader. */
  FOLLOW_CHANGES(RESEND),
  /** While states are compared: {@code StateVerifier} asks for the missing hashes. */
  COLLECT_HASHES(2 * RESEND),
  /** While this replica gets the state of a peer: {@code Rebuild} looks for obstacles. */
  WATCH_REBUILD(2 * RESEND),
  /** While an auxiliary has votes: {@code AuxiliaryVotes} deletes those that all logs have. */
  FORGET_VOTES(2 * REPORT),
  /** While an era names an earlier store of a node without a disk: {@code LostStoreNotifier}. */
  REPORT_LOST_STORE(2 * REPORT),
  /** While a command is to be skipped: {@code CommandSkipper} asks whether all replicas agree. */
  AGREE_ON_SKIP(Durations.COSTLY_RESEND),
  /** While this node has no vote, a bad disk or a pending change: {@code Notices} says so. */
  SEND_NOTICE(WATCH / 2),
  /** While the log may get a higher level or a cluster id: {@code LogFormatUpgrade} adds it. */
  RAISE_FORMAT(WATCH),

  // In hosts.

  /**
   * Always: {@code HostCore} sends heartbeats, checks its disk, and starts, wakes and places
   * replicas. Follows {@code synod.host.timeout}.
   */
  WATCH_HOST(0),
  /** If a replica has voted since the last time: {@code Registration} tells the master a mark. */
  MARK_HOST(PATIENCE),
  /**
   * While a node sleeps: {@code Activity} sends one {@code NodeProgress}, in case a reason to wake
   * was lost. Each node adds up to a quarter.
   */
  REPORT_IN_SLEEP(10 * SELDOM, TimerKind.DEADLINE);

  /** Between two rounds while something unusual happens, such as an election or a move. */
  public static final long QUICK_ROUND_NANOS = REPORT;
  /** The same while the node serves, and needs its timers only if a message is lost. */
  public static final long STEADY_ROUND_NANOS = WATCH;
  /** The same while it decides values all the time, which shows what most tasks would ask. */
  public static final long BUSY_ROUND_NANOS = 3 * STEADY_ROUND_NANOS;

  private final long nanos;
  private final TimerKind kind;

  Schedule(long nanos) {
    this(nanos, TimerKind.PERIODIC);
  }

  Schedule(long nanos, TimerKind kind) {
    this.nanos = nanos;
    this.kind = kind;
  }

  /** The period, unless a key sets another one; 0 if only a key sets it. */
  public long nanos() {
    return nanos;
  }

  /** Runs the task after each period, as long as the node runs. */
  public void repeat(Timers timers, Runnable task) {
    repeat(timers, nanos, task);
  }

  /** The same with the period that a key sets. */
  public void repeat(Timers timers, long periodNanos, Runnable task) {
    next(timers, periodNanos, () -> {
      task.run();
      repeat(timers, periodNanos, task);
    });
  }

  /** The task with its condition. Start it whenever the condition may have become true. */
  public PeriodicTask asLongAs(BooleanSupplier needed, Timers timers, Runnable task) {
    return new PeriodicTask(this, timers, needed, task);
  }

  /** Sets one run, for a task whose period does not always begin when the last run ends. */
  public Timers.Timer next(Timers timers, Runnable task) {
    return next(timers, nanos, task);
  }

  /** The same with another time until that run. */
  public Timers.Timer next(Timers timers, long delayNanos, Runnable task) {
    return kind.after(timers, delayNanos, task);
  }
}
