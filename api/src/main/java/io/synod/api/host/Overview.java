package io.synod.api.host;

import io.synod.api.Internal;
import io.synod.api.MayGrow;
import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * All hosts and groups of a cluster, by name.
 *
 * <p>Later releases may add components.
 *
 * @param master the group of the master; empty until this host has heard of it
 * @param problems why the asked host is not ready, each with the next step. It is ready when it has
 *     joined the master, has space, and its replicas have caught up and vote. New replicas do not
 *     count, nor do those of a group that is broken at all its hosts
 * @param warnings what needs an operator although the asked host works, each with the next step
 * @param stoppedByZone internal: for each zone, how many groups would not serve if its hosts were
 *     lost now. That of the master counts as one. Empty if no host has a zone
 */
@MayGrow
public record Overview(
    List<HostInfo> hosts, List<GroupStatus> groups, Optional<GroupStatus> master,
    List<String> problems, List<String> warnings,
    @Internal SortedMap<String, Integer> stoppedByZone) {
  /** A host that needs longer for an overview is stuck: it does not wait so long for others. */
  public static final long ANSWER_SECONDS = 8;

  /** An overview without warnings. */
  public Overview(List<HostInfo> hosts, List<GroupStatus> groups, Optional<GroupStatus> master,
      List<String> problems) {
    this(hosts, groups, master, problems, List.of());
  }

  /** An overview without zones. */
  public Overview(List<HostInfo> hosts, List<GroupStatus> groups, Optional<GroupStatus> master,
      List<String> problems, List<String> warnings) {
    this(hosts, groups, master, problems, warnings, new TreeMap<>());
  }

  /**
   * Copies the lists.
   *
   * @hidden
   */
  @Internal
  public Overview {
    hosts = List.copyOf(hosts);
    groups = List.copyOf(groups);
    problems = List.copyOf(problems);
    warnings = List.copyOf(warnings);
    stoppedByZone = Collections.unmodifiableSortedMap(new TreeMap<>(stoppedByZone));
  }

  /** That of the asked host: its {@link #problems} and {@link #warnings}, each as one text. */
  public Health health() {
    return new Health(joined(problems), joined(warnings));
  }

  /**
   * The groups, also that of the master, which {@linkplain GroupStatus#needs need} that host. If
   * there is none, the host may be stopped now. Ask again before you stop the next one.
   *
   * @throws IllegalArgumentException if the asked host knows no host of that name
   */
  public List<GroupStatus> needing(NodeId host) {
    List<NodeId> names = hosts.stream().map(HostInfo::name).toList();
    if (!names.contains(host)) {
      throw new IllegalArgumentException("no host is named " + host + "; there are " + names);
    }
    return Stream.concat(master.stream(), groups.stream())
        .filter(group -> group.needs().contains(host)).toList();
  }

  /** The {@link #groups}, followed by that of the master. */
  public Stream<GroupStatus> withMaster() {
    return Stream.concat(groups.stream(), master.stream());
  }

  /** Whether the master is known and available. */
  public boolean hasMaster() {
    return master.filter(group -> group.health() != GroupStatus.Health.UNAVAILABLE).isPresent();
  }

  /** The number of such {@link #groups}. */
  public int countGroups(Predicate<GroupStatus> which) {
    return (int) groups.stream().filter(which).count();
  }

  /** The number of such {@link #hosts}. */
  public int countHosts(Predicate<HostInfo> which) {
    return (int) hosts.stream().filter(which).count();
  }

  /** The number of replicas at that host, with that of the master and those that are leaving. */
  public int replicasAt(NodeId host) {
    return (int) withMaster().filter(group -> group.info().isAt(host)).count();
  }

  /** The number of {@link #groups} that this host leads now. */
  public int ledBy(NodeId host) {
    return countGroups(group -> group.leader().equals(Optional.of(host)));
  }

  private static Optional<String> joined(List<String> sentences) {
    return sentences.stream().reduce((one, next) -> one + ". " + next);
  }
}
