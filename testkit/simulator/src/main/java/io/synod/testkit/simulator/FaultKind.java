package io.synod.testkit.simulator;

import io.synod.api.Internal;
import io.synod.api.MayGrow;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The kinds of faults in a run; each seed enables or disables each allowed kind. Later releases may
 * add kinds.
 */
@MayGrow
public enum FaultKind {
  /** Messages are lost, up to 30 %. */
  LOSS,
  /** Messages arrive twice, some copies seconds later. */
  DUPLICATION,
  /** Messages overtake each other. */
  REORDERING,
  /** Delays are constant, uniform, or have a heavy tail, instead of exponential. */
  DELAYS,
  /** All delays increase together for a fraction of a second. */
  BURSTS,
  /** Some links are slow for a while. */
  SLOW_LINKS,
  /**
   * The network is partitioned in both directions: into halves, one isolated node, or two nodes
   * that cannot reach each other.
   */
  PARTITION,
  /** Links are cut in one direction only. */
  ONE_WAY,
  /**
   * All nodes reach only one hub, which does not lead; the leader runs but has no quorum
   * (OmniPaxos).
   */
  QUORUM_LOSS,
  /**
   * The leader is isolated; all others reach only a hub that lacks the newest entries (OmniPaxos).
   */
  CONSTRAINED_ELECTION,
  /** The links form a chain with the leader at one end (OmniPaxos). */
  CHAINED,
  /** The links of some nodes are cut one by one and restored in another order (FoundationDB). */
  SWIZZLE,
  /** One link fails and recovers about once per election time-out. */
  FLAPPING,
  /** Copies of acceptors' answers arrive after the ballot has changed. */
  STALE_ANSWERS,
  /** Copies of messages arrive after their receiver has restarted. */
  HELD_COPIES,
  /** Nodes crash at random moments and start again. */
  CRASH,
  /** Nodes crash between two effects of one turn: between writes, between write and send. */
  CRASH_AT_EFFECT,
  /** Nodes crash while they start: between two records of the replay, or immediately after it. */
  CRASH_AT_START,
  /** Nodes crash immediately before or after a snapshot becomes the newest. */
  CRASH_AT_SNAPSHOT,
  /** Nodes restart one after the other, repeatedly. */
  RESTART_STORM,
  /** All nodes crash at once and start again in any order. */
  CRASH_ALL,
  /** Nodes pause for up to a few seconds. */
  PAUSE,
  /** Nodes pause for two to eight seconds, longer than any lease. */
  LONG_PAUSE,
  /** Each turn takes some time, so that events accumulate and are processed together. */
  SLOW_LOOP,
  /** Clocks run fast or slow within the bound of leases (5 % unless drawn from the seed). */
  CLOCK_DRIFT,
  /** Clocks run at half to twice their rate: leases may fail, but no write may be lost. */
  CLOCK_BEYOND,
  /** Any subset of the unforced records survives a crash, not only the first ones. */
  SCATTERED_WRITES,
  /** Parts of unforced records survive a crash. */
  TORN_WRITES,
  /** A force fails, and the node stops. */
  FAILING_DISK,
  /** Forces take up to seconds. */
  SLOW_DISK,
  /** A force does not end for many seconds. */
  HANGING_DISK,
  /** A disk is full for some time: it refuses appends, and the node stops. */
  FULL_DISK,
  /** A bit of a forced record or of a snapshot flips. */
  BIT_FLIP,
  /** A forced record or a snapshot cannot be read any more. */
  SECTOR_ERROR,
  /**
   * A store is deleted: peers refuse the node until its operator starts it as a new incarnation.
   */
  WIPED_DISK,
  /** A store is replaced by an old copy without telling the node, which must detect it. */
  OLD_COPY,
  /**
   * The snapshot code of the state machine throws an exception: there is no snapshot, and the log
   * is kept.
   */
  FAILING_SNAPSHOT,
  /** Clients send the same request to two nodes, and repeat requests without need. */
  REPEATED_REQUESTS,
  /**
   * The leader loses the connection to its peers, but not to its clients, while it may hold a
   * lease. It has the slowest clock that leases permit and the others have the fastest, and answers
   * reach it late.
   */
  LEASE_CUT,
  /** A step at a passive acceptor fails: nothing is written, or the answer is lost. */
  PASSIVE_FAILING,
  /**
   * A step at a passive acceptor is interrupted: a disk keeps the first part, a database nothing.
   */
  PASSIVE_TORN,
  /** Steps at passive acceptors are slow. */
  PASSIVE_SLOW,
  /** A step at a passive acceptor blocks for seconds. */
  PASSIVE_HANGING,
  /** No process can reach a passive acceptor for some time. */
  PASSIVE_AWAY,
  /** One process cannot reach a passive acceptor for some time. */
  PASSIVE_CUT_OFF,
  /** The wall clocks of a minority are set forwards or backwards, by a second or by days. */
  CLOCK_SET,
  /** No replica can apply a command: all stop at it, and their operator has it skipped. */
  BROKEN_COMMAND,
  /** After the other faults, as many members as the variant tolerates fail and stay down. */
  STAYS_DOWN,
  /**
   * After the other faults, links between nodes stay cut: one link, or all links of as many nodes
   * as the variant tolerates. All nodes still reach the master and the witnesses.
   */
  STAYS_CUT,
  /** After the other faults, an acceptor is back at once with an empty disk; no operator acts. */
  BACK_EMPTY,
  /** After the other faults all nodes crash, and as many as the variant tolerates stay down. */
  POWER_FAILURE,
  /** After the other faults, more fails for some time than the variant tolerates. */
  OUTAGE,
  /**
   * A node is started with another register or source of configurations, which must be refused; or
   * it runs for some time with another election, a shorter lease or other quorums in its file.
   */
  OTHER_SETTINGS,
  /**
   * After the other faults nobody writes for minutes, hours or days; all nodes may be down
   * meanwhile. Half of these runs have sessions that expire within seconds.
   */
  IDLE,
  /**
   * Some links carry only 20 to 250 kB a second for a while. After the other faults, a large
   * command is sent over links of 250 kB a second.
   */
  NARROW_LINKS,
  /**
   * Tables, queues and disks are so small that a run fills them. This kind and the following ones
   * need {@link Simulation#operator}, unless at most eight kinds are allowed.
   */
  SMALL_LIMITS,
  /** A host stays up, but is short of space, has a bad disk, is behind, or has lost one link. */
  SICK_HOST,
  /** The operator believes the status, {@code may-stop} and plans, also while faults last. */
  TRUSTED_STATUS,
  /** The operator restarts each member as soon as the one before is ready. */
  ROLLING_RESTART,
  /** The same, and each member gets an empty disk. */
  REPLACED_DISKS,
  /** The operator restores a backup as a new cluster, and adds members to it. */
  RESTORED_BACKUP,
  /** The operator makes a new cluster from one survivor, with {@code synod members force}. */
  FORCED_CLUSTER,
  /** A cluster has grown from one node, which starts again with an empty disk. */
  EMPTIED_FOUNDER,
  /** A member starts with the directory of another cluster, and a newcomer beside the members. */
  WRONG_DIRECTORY,
  /** A member of the running cluster starts with a restored backup. */
  WRONG_BACKUP,
  /** A change names the address of nobody, of another member, or of another cluster. */
  WRONG_ADDRESS,
  /** The operator asks for changes that cannot work. */
  REFUSED_CHANGE,
  /** The operator changes to the quorums of a plugin that one member lacks. */
  MISSING_PLUGIN,
  /** The operator rebuilds a replica from another one. Either may crash meanwhile. */
  REBUILT_REPLICA,
  /** The operator closes a member in order if {@code may-stop} agrees. Another may be unfit. */
  CLOSED_MEMBER,
  /** The operator asks for another leader, whose disk may be full. */
  TRANSFERRED_LEADERSHIP,
  /**
   * The state machine of one replica, of all but one, or of each new leader hangs for up to
   * minutes; or all get more than they can do.
   */
  LAGGING_MACHINE,
  /** State machines run beside their loops. Their calls take drawn times, and some take seconds. */
  SLOW_MACHINE,
  /** All nodes but the first members have no list of members, and may not bootstrap. */
  JOINERS_WITHOUT_LIST,
  /** A new cluster begins with a filled state machine, and empty members are added to it. */
  IMPORTED_STATE,
  /**
   * A host restarts, and its unloaded replicas are damaged. The operator trusts the status.
   *
   * @hidden
   */
  @Internal
  DAMAGED_REPLICA;

  /** The name for the command line. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Parses {@code all}, {@code none} or names separated by commas; refuses unknown names. */
  public static Set<FaultKind> parse(String list) {
    if (list.equals("all")) {
      return EnumSet.allOf(FaultKind.class);
    }
    Set<FaultKind> kinds = EnumSet.noneOf(FaultKind.class);
    if (!list.equals("none")) {
      for (String name : list.split(",")) {
        kinds.add(byLabel(name.trim()));
      }
    }
    return kinds;
  }

  private static FaultKind byLabel(String label) {
    for (FaultKind kind : values()) {
      if (kind.label().equals(label)) {
        return kind;
      }
    }
    String known = Arrays.stream(values()).map(FaultKind::label).collect(Collectors.joining(", "));
    throw new IllegalArgumentException(
        "no fault is named '" + label + "'; known: all, none, " + known);
  }
}
