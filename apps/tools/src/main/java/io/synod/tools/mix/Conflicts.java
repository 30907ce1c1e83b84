package io.synod.tools.mix;

import static io.synod.tools.mix.Feature.ABD;
import static io.synod.tools.mix.Feature.CHAIN;
import static io.synod.tools.mix.Feature.CHEAP_PAXOS;
import static io.synod.tools.mix.Feature.CRASH_STOP;
import static io.synod.tools.mix.Feature.DISKLESS;
import static io.synod.tools.mix.Feature.DISK_PAXOS;
import static io.synod.tools.mix.Feature.EVERY_HOST;
import static io.synod.tools.mix.Feature.EXPLICIT;
import static io.synod.tools.mix.Feature.FINALIZING;
import static io.synod.tools.mix.Feature.FIXED;
import static io.synod.tools.mix.Feature.FLEXIBLE;
import static io.synod.tools.mix.Feature.GOALS;
import static io.synod.tools.mix.Feature.GRID;
import static io.synod.tools.mix.Feature.HOSTS;
import static io.synod.tools.mix.Feature.LEASE;
import static io.synod.tools.mix.Feature.MANUAL_PLACEMENT;
import static io.synod.tools.mix.Feature.SHARED_STORAGE;
import static io.synod.tools.mix.Feature.SITES;
import static io.synod.tools.mix.Feature.SITE_RULE;
import static io.synod.tools.mix.Feature.SIZE_1;
import static io.synod.tools.mix.Feature.SIZE_2;
import static io.synod.tools.mix.Feature.SQL;
import static io.synod.tools.mix.Feature.STATE_ON_DISK;
import static io.synod.tools.mix.Feature.STRANGERS;
import static io.synod.tools.mix.Feature.UPGRADE;
import static io.synod.tools.mix.Feature.VERTICAL_PAXOS;
import static io.synod.tools.mix.Feature.WEIGHTED;
import static io.synod.tools.mix.Feature.WITNESS;

import io.synod.tools.mix.Feature.Dimension;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The pairs of features that cannot meet. Both the draw and the report follow this list. */
final class Conflicts {
  static final List<Conflict> ALL = all();

  private Conflicts() {}

  /** No feature of the one set goes with another one of the second set. */
  record Conflict(Set<Feature> these, Set<Feature> those, String why) {
    boolean separates(Feature one, Feature other) {
      return one != other && (these.contains(one) && those.contains(other)
          || these.contains(other) && those.contains(one));
    }
  }

  private static List<Conflict> all() {
    return Stream.concat(Stream.of(Dimension.values())
        .map(each -> new Conflict(each.features(), each.features(), "a run begins with one")),
        Stream.of(
            new Conflict(EnumSet.of(ABD), Dimension.ELECTION.features(), "abd has no leader"),
            new Conflict(EnumSet.of(ABD), EnumSet.range(HOSTS, STRANGERS), "abd has no log"),
            new Conflict(EnumSet.of(ABD, SIZE_1), EnumSet.of(SITES, SITE_RULE),
                "a limit of the simulator: its sites need a log and two nodes"),
            new Conflict(EnumSet.of(SITE_RULE), Dimension.QUORUMS.features(),
                "a run begins with one"),
            new Conflict(EnumSet.of(DISKLESS, CHEAP_PAXOS, WITNESS), EnumSet.of(SITE_RULE),
                "their own quorums make these variants"),
            new Conflict(EnumSet.of(FINALIZING), EnumSet.of(SITES, SITE_RULE),
                "sites need the level that is finalized"),
            new Conflict(EnumSet.of(DISKLESS, CHEAP_PAXOS, WITNESS), Dimension.QUORUMS.features(),
                "their own quorums make these variants"),
            new Conflict(EnumSet.of(CHEAP_PAXOS, VERTICAL_PAXOS, WITNESS), EnumSet.of(LEASE),
                "a node refuses it, because a last acceptor cannot grant a lease"),
            new Conflict(EnumSet.of(CRASH_STOP, DISKLESS), EnumSet.of(UPGRADE),
                "a restarted node has lost its vote, so a rolling restart ends the cluster"),
            new Conflict(EnumSet.of(CRASH_STOP, DISKLESS), EnumSet.of(STATE_ON_DISK, STRANGERS),
                "these variants keep nothing on disk"),
            new Conflict(EnumSet.of(DISKLESS, CHEAP_PAXOS), EnumSet.of(SIZE_1, SIZE_2),
                "their quorums need three nodes"),
            new Conflict(EnumSet.of(CHAIN),
                EnumSet.of(SIZE_1, SIZE_2, DISK_PAXOS, SQL, SHARED_STORAGE),
                "a chain needs two acceptors that are processes, besides the leader"),
            new Conflict(EnumSet.of(GOALS), EnumSet.of(HOSTS, DISK_PAXOS, SQL, SHARED_STORAGE),
                "a goal chooses neither the replicas of a group nor passive acceptors"),
            new Conflict(EnumSet.of(WITNESS), EnumSet.of(SIZE_1), "a witness is for two nodes"),
            new Conflict(EnumSet.of(HOSTS), EnumSet.of(WEIGHTED, EXPLICIT, FIXED),
                "they name members, and the placement service names the replicas of a group"),
            new Conflict(EnumSet.of(HOSTS), EnumSet.of(CRASH_STOP, DISKLESS),
                "a limit of the simulator: its hosts keep all votes on disk"),
            new Conflict(EnumSet.of(EVERY_HOST, MANUAL_PLACEMENT), EnumSet.of(ABD, GOALS, WEIGHTED,
                EXPLICIT, FIXED, CRASH_STOP, DISKLESS, SIZE_1, SIZE_2), "they need hosts"),
            new Conflict(EnumSet.of(EVERY_HOST, MANUAL_PLACEMENT),
                EnumSet.of(CHEAP_PAXOS, SITES, SITE_RULE, FINALIZING),
                "they need replicas that are alike, and the level that is finalized"),
            new Conflict(EnumSet.of(EVERY_HOST), EnumSet.of(FLEXIBLE, GRID, WITNESS),
                "their quorums do not fit each number of hosts"),
            new Conflict(EnumSet.of(HOSTS), EnumSet.of(SIZE_1, SIZE_2),
                "a limit of the simulator: it needs three hosts"))).toList();
  }

  /** Why these two cannot meet; empty if they can. */
  static Optional<String> between(Feature one, Feature other) {
    return ALL.stream().filter(conflict -> conflict.separates(one, other)).findFirst()
        .map(Conflict::why);
  }
}
