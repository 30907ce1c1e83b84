package io.synod.api.format;

import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Everything that an earlier release cannot read, or would apply differently, with the level that
 * allows it. A cluster has one level, which is also the format of its logs.
 *
 * <p>A new row gets the level that is not released yet. A released row never changes, because
 * replicas would differ. The table in docs/formats.md is generated from this one.
 */
public enum Feature {
  TOO_LARGE_ENTRIES(2, Place.LOG, "rejections of commands that are too large for the leader"),
  MORE_KEY_VALUE_COMMANDS(2, Place.LOG, "GETDEL, WATCH, scripts and other key-value commands"),

  NOTES(3, Place.LOG, "notes of state machines, which typed schemas and leases need"),
  STATE_COMPARISON(3, Place.LOG, "the comparison of the replicas' states"),
  IDLE_SESSIONS(3, Place.LOG, "sessions that outlast an idle log"),
  ERA_AUTHORITY(3, Place.LOG, "changes between a configuration master and the log"),
  SORTED_SCANS(3, Place.LOG, "sorted and limited scans in key-value transactions"),
  CORRECTED_COMMANDS(3, Place.TYPED_DATA, "checks for overflow in the building blocks"),
  HOSTS(3, Place.METADATA, "hosts and their groups"),
  BACKUP_CHECKSUMS(3, Place.BACKUPS, "checksums inside of backups"),
  PLUGIN_MESSAGES(3, Place.MESSAGES, "messages of plugins"),
  PEER_SETTINGS(3, Place.MESSAGES, "the comparison of settings, and swaps of the election"),
  LINK_PROBES(3, Place.MESSAGES, "probes and receipts on slow links"),
  MASTER_INSPECTION(3, Place.MESSAGES, "the question whether a member reaches the master"),

  CLUSTER_ID(4, Place.LOG, "the id of the cluster, also in snapshots and at passive acceptors"),
  ORIGIN(4, Place.LOG, "snapshots that imply that the log describes the initial state"),
  WITHDRAWALS(4, Place.LOG, "withdrawals of writes, so that deletions pass on a full disk"),
  QUORUM_KEYS(4, Place.LOG, "eras that store the keys of a quorum plugin"),
  PROMPT_EXPIRY(4, Place.LOG, "the faster removal of expired keys"),
  TRANSACTION_EXTENSIONS(4, Place.TYPED_DATA,
      "transactions with several parts in a group, queues for locks, and holds for backups"),
  TRIMMED_KEYS(4, Place.TYPED_DATA, "keys of locks and leases that end with a slash"),
  READ_ONLY_PREPARE(4, Place.TYPED_DATA, "the abort of a transaction whose prepare writes a table"),
  COMPARED_EVENTS(4, Place.TYPED_DATA, "the check that all replicas have the same events"),
  TOKEN_FLOORS(4, Place.METADATA, "fencing tokens that rise when the name of a group is reused"),
  CONSTANTS(4, Place.METADATA, "constants of a cluster of hosts, such as its number of shards"),
  STORED_VARIANTS(4, Place.METADATA, "groups that store their variant, and can change it"),
  GROWING_GROUPS(4, Place.METADATA, "groups that grow when hosts join, and can be unpinned"),
  GROUP_BACKUPS(4, Place.BACKUPS, "backups that name the variant and the slots of their group"),
  CHAIN(4, Place.MESSAGES, "values that pass along a chain of acceptors"),
  MEMBER_INSPECTION(4, Place.MESSAGES, "the question whether a member can run a configuration"),
  VERSION_NOTES(4, Place.MESSAGES, "replicas that announce their application's version unasked"),

  ISOLATED_TRIALS(5, Place.TYPED_DATA, "checks of a transaction's parts that cannot change them"),
  COMPARABLE_BYTES(5, Place.TYPED_DATA,
      "results and events without the order of hash tables, and cheaper hashes of states"),
  ORDINARY_VALUES(5, Place.TYPED_DATA,
      "null, comparators, and collections or dates in the fields of generic records"),
  ENFORCED_LEVEL(5, Place.METADATA, "the refusal of a host whose release is below the level"),
  REGISTER_SWAPS(5, Place.METADATA, "groups that change their register"),
  FINALIZING(5, Place.MESSAGES, "requests to finalize an upgrade, and the members' consent"),
  RESULT_COMPARISON(5, Place.LOG, "the comparison of the replicas' results"),
  MEMBER_GOALS(5, Place.LOG, "goals for the members"),
  SIDE_CONNECTIONS(5, Place.MESSAGES, "connections for the heartbeats of a busy node"),
  REBUILDS(5, Place.MESSAGES, "requests for a snapshot that replaces the state of a replica"),
  MACHINE_REPORTS(6, Place.MESSAGES, "reports of a state machine that lags or takes a snapshot"),
  EXACT_SNAPSHOTS(6, Place.TYPED_DATA,
      "snapshots with exact classes and shared values, and the comparison of orders"),
  FEED_COPIES(6, Place.MESSAGES, "the copy of the change feed for a new replica"),
  DOTTED_NAMES(6, Place.LOG, "dots in the names of nodes"),
  SNAPSHOT_DIRECTORIES(6, Place.LOG, "subdirectories in the snapshots of a state on disk"),
  COMMAND_RUNS(6, Place.LOG, "one entry for the commands that a session submits together"),
  UNLOADED_REPLICAS(6, Place.METADATA, "idle replicas of which a host keeps only a record"),
  MACHINE_PROGRESS(7, Place.MESSAGES, "reports of how far a state machine has applied the log"),
  EXACT_CHANGES(7, Place.MESSAGES, "changes that are computed from the era which they replace"),
  SITES(7, Place.LOG, "the sites of members, and the quorums that a rule over them gives"),
  GROUP_SITES(7, Place.METADATA, "groups whose replicas have the zones of their hosts as sites"),
  UNLOADED_SIZES(7, Place.METADATA,
      "the sizes of unloaded states, and unloading while a host of the group is down"),
  GROUP_PLACEMENT(7, Place.METADATA,
      "groups that the application places, and changes that keep the fittest replicas");

  /** The format of a log that has no level yet. */
  public static final int NEW_LOG = 1;
  /** The highest level that this release can run. */
  public static final int HIGHEST_LEVEL =
      Stream.of(values()).mapToInt(Feature::level).max().orElseThrow();

  /** What a feature changes. Messages need only a peer that has the level; the rest is stored. */
  public enum Place { LOG, TYPED_DATA, METADATA, BACKUPS, MESSAGES }

  private final int level;
  private final Place place;
  private final String description;

  Feature(int level, Place place, String description) {
    this.level = level;
    this.place = place;
    this.description = description;
  }

  /** The descriptions of what a cluster at that level would get from the highest one. */
  public static List<String> waitingAt(int clusterLevel) {
    return Stream.of(values()).filter(row -> row.place != Place.MESSAGES && !row.isIn(clusterLevel))
        .map(Feature::description).toList();
  }

  public int level() {
    return level;
  }

  public Place place() {
    return place;
  }

  public String description() {
    return description;
  }

  /** Whether a cluster, a log or a release with that level has this feature. */
  public boolean isIn(int otherLevel) {
    return otherLevel >= level;
  }

  /** The error for a request that needs this feature. {@code request} is its subject. */
  public String refusal(String request) {
    return refusal(request, level);
  }

  /** Why a cluster of that level cannot take one of these names, if that is so. */
  public static Optional<String> refusalOfNames(Collection<NodeId> names, int clusterLevel) {
    return names.stream().filter(id -> !DOTTED_NAMES.isIn(clusterLevel) && id.name().contains("."))
        .findFirst().map(id -> DOTTED_NAMES.refusal("the dot in the name " + id));
  }

  /** The same for a change that gives the first member a site, or chooses the quorums sites. */
  public static Optional<String> refusalOfSites(
      Configuration before, Configuration wanted, int clusterLevel) {
    return SITES.isIn(clusterLevel) || usesSites(before) || !usesSites(wanted) ? Optional.empty()
        : Optional.of(SITES.refusal("a configuration with sites"));
  }

  private static boolean usesSites(Configuration configuration) {
    return configuration.quorum().startsWith("sites:write=")
        || configuration.members().stream().anyMatch(member -> member.site().isPresent());
  }

  /** The same for a level. Not for the result of a command, which all releases must word alike. */
  public static String refusal(String request, int needed) {
    return request + " needs level " + needed + ", which this cluster has not reached. Start all"
        + " members with this release, and run 'synod upgrade finalize'";
  }
}
