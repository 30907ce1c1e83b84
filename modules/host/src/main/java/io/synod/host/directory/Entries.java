package io.synod.host.directory;

import io.synod.api.format.Feature;
import io.synod.api.model.NodeId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The hosts and groups, as the master has them and as each host copies them. */
public final class Entries {
  /** Each level that is reached gets a constant, because replicas of earlier releases keep it. */
  private static final String LEVEL = "synod.level-";

  private final SortedMap<NodeId, HostEntry> hosts = new TreeMap<>();
  private final SortedMap<String, GroupEntry> groups = new TreeMap<>();
  private final NavigableMap<Long, GroupEntry> byVersion = new TreeMap<>();
  private final SortedMap<String, String> constants = new TreeMap<>();
  /** One object for each, because thousands of groups have the same. */
  private final Map<ResolvedVariant, ResolvedVariant> variants = new LinkedHashMap<>();
  private final Loads loads;
  private long origin;
  private long version;
  private int levelOfGroups = Feature.HOSTS.level();

  public Entries() {
    this.loads = new Loads();
  }

  /** A copy, for another thread. */
  public Entries(Entries other) {
    hosts.putAll(other.hosts);
    groups.putAll(other.groups);
    byVersion.putAll(other.byVersion);
    constants.putAll(other.constants);
    variants.putAll(other.variants);
    this.loads = other.loads.copy();
    this.origin = other.origin;
    this.version = other.version;
    this.levelOfGroups = other.levelOfGroups;
  }

  /** 0 before the first host has registered. */
  public long origin() {
    return origin;
  }

  public long version() {
    return version;
  }

  /** The number of groups, with those that are deleted. */
  public int size() {
    return groups.size();
  }

  public Loads loads() {
    return loads;
  }

  /** Without those that are removed. */
  public List<HostEntry> hosts() {
    return hosts.values().stream().filter(host -> host.duty() != HostEntry.Duty.REMOVED).toList();
  }

  public Optional<HostEntry> host(NodeId name) {
    return Optional.ofNullable(hosts.get(name))
        .filter(host -> host.duty() != HostEntry.Duty.REMOVED);
  }

  /** Of the entry of that host, also if it is removed; 0 if there is none. */
  long versionOf(NodeId name) {
    return hosts.containsKey(name) ? hosts.get(name).version() : 0;
  }

  public boolean isRemoved(NodeId name) {
    return hosts.containsKey(name) && host(name).isEmpty();
  }

  /** Whether that host was removed with this very store. With another one it is a new host. */
  public boolean isRemoved(NodeId name, long store) {
    return isRemoved(name) && hosts.get(name).profile().store() == store;
  }

  /** By name, with the master, and without those that are deleted. */
  public List<GroupEntry> groups() {
    return groups.values().stream().filter(group -> !group.isDeleted()).toList();
  }

  public Optional<GroupEntry> group(String name) {
    return last(name).filter(group -> !group.isDeleted());
  }

  /** Also if it is deleted. */
  public Optional<GroupEntry> last(String name) {
    return Optional.ofNullable(groups.get(name));
  }

  /** A copy; see {@link Order.Define}. */
  public SortedMap<String, String> constants() {
    return new TreeMap<>(constants);
  }

  void define(String name, String value) {
    if (constants.putIfAbsent(name, value) == null) {
      next();
    }
  }

  /** The order that raises the cluster to that level. */
  public static Order.Define raising(int level) {
    return new Order.Define(new TreeMap<>(Collections.singletonMap(LEVEL + level, "true")));
  }

  /**
   * The level of the cluster, up to the highest of this release. Releases that store no level show
   * theirs by what they write.
   */
  public int level() {
    for (int level = Feature.HIGHEST_LEVEL; Feature.CONSTANTS.isIn(level); level--) {
      if (constants.containsKey(LEVEL + level)) {
        return level;
      }
    }
    return constants.isEmpty() ? levelOfGroups : Feature.CONSTANTS.level();
  }

  public boolean has(Feature feature) {
    return feature.isIn(level());
  }

  /** The names of all hosts, also of founders that have not registered. */
  public List<NodeId> members() {
    Stream<NodeId> masters =
        group(GroupEntry.MASTER.name()).stream().flatMap(all -> all.layout().hosts().stream());
    return Stream.concat(hosts().stream().map(HostEntry::name), masters).distinct().toList();
  }

  /** The members that have not said that they read that format. */
  List<NodeId> hostsBefore(int format) {
    return members().stream()
        .filter(name -> host(name).filter(host -> host.profile().reads(format)).isEmpty())
        .toList();
  }

  /** The format in which these entries are written. */
  int format() {
    if (groups.values().stream().anyMatch(one -> one.shape().resolved().isPresent())) {
      return Wire.VARIANTS;
    }
    return !constants.isEmpty() || groups.values().stream().anyMatch(one -> one.tokenFloor() > 0)
        ? Wire.FLOORS : 1;
  }

  /** Whether the host of that copy still has the store in which it was made. */
  public boolean exists(Copy copy) {
    return host(copy.host()).map(host -> copy.isIn(host.name(), host.profile().store()))
        .orElse(copy.store() == Copy.ANY_STORE);
  }

  /** Versions, generations and the numbers of copies are drawn from here, so none repeats. */
  long next() {
    version = Math.max(version, GroupEntry.MAX_MASTERS) + 1;
    return version;
  }

  void found(long itsOrigin) {
    origin = itsOrigin;
  }

  void put(HostEntry host) {
    hosts.merge(host.name(), host, (old, now) -> old.version() > now.version() ? old : now);
  }

  private Shape shared(Shape shape) {
    return shape.resolved().map(own -> shape.with(variants.computeIfAbsent(own, first -> first)))
        .orElse(shape);
  }

  void put(GroupEntry entry) {
    GroupEntry group = entry.with(entry.version(), shared(entry.shape()), entry.layout(),
        entry.revision().map(revision -> revision.sharing(this::shared)));
    GroupEntry old = groups.get(group.id().name());
    if (old != null && old.version() > group.version()) {
      return;
    } else if (old != null) {
      byVersion.remove(old.version());
      loads.add(old, -1);
    }
    groups.put(group.id().name(), group);
    byVersion.put(group.version(), group);
    loads.add(group, 1);
    if (group.tokenFloor() > 0 || group.shape().resolved().isPresent()) {
      levelOfGroups = Feature.STORED_VARIANTS.level();
    }
  }

  /** The oldest changes after that version, with at most so many groups. */
  public Changes after(long known, int maxGroups) {
    List<GroupEntry> changed =
        byVersion.tailMap(known, false).values().stream().limit(maxGroups).toList();
    long upTo = changed.size() < maxGroups ? version : changed.get(maxGroups - 1).version();
    return new Changes(origin, upTo,
        hosts.values().stream().filter(h -> h.version() > known).toList(), changed, constants());
  }

  /** Changes that are known already have no effect. */
  public void merge(Changes changes) {
    origin = origin == 0 ? changes.origin() : origin;
    version = Math.max(version, changes.version());
    constants.putAll(changes.constants());
    changes.hosts().forEach(this::put);
    changes.groups().forEach(this::put);
  }

  public Changes all() {
    return after(-1, Integer.MAX_VALUE);
  }
}
