package io.synod.reconfig.rules;

import io.synod.api.membership.ChangePlan.SiteLoss;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.SitePath;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** What the loss of each site means for one configuration, with any quorums. Pure; any thread. */
public final class SiteTolerance {
  private final Tolerance tolerance;
  private final Configuration configuration;
  private final QuorumSystem system;
  private final SortedMap<String, Set<NodeId>> sites = new TreeMap<>();

  SiteTolerance(Tolerance tolerance, Configuration configuration, QuorumSystem system) {
    this.tolerance = tolerance;
    this.configuration = configuration;
    this.system = system;
    if (hasSites(configuration)) {
      configuration.members().forEach(member -> member.site().ifPresent(site -> {
        add(site, member);
        add(SitePath.parts(site).get(0), member);
      }));
      // A proposer without a site may be in any.
      configuration.members().stream().filter(m -> m.site().isEmpty() && m.role().leads())
          .forEach(member -> sites.values().forEach(there -> there.add(member.id())));
    }
  }

  private void add(String site, Member member) {
    sites.computeIfAbsent(site, any -> new TreeSet<>()).add(member.id());
  }

  /** Whether the acceptors of {@code configuration} have sites. */
  public static boolean hasSites(Configuration configuration) {
    return configuration.members().stream().anyMatch(m -> m.role().votes() && m.site().isPresent());
  }

  /** The members that fail with each site and region. */
  public SortedMap<String, Set<NodeId>> members() {
    return Collections.unmodifiableSortedMap(sites);
  }

  /** What the loss of each site means while all members work, with the worst-placed leader. */
  public SortedMap<String, SiteLoss> losses() {
    return losses(Collections.emptySet(), Optional.empty());
  }

  /**
   * What the loss of each site means if {@code failed} are down, and {@code leader} is in office.
   */
  public SortedMap<String, SiteLoss> losses(Set<NodeId> failed, Optional<NodeId> leader) {
    SortedMap<String, SiteLoss> losses = new TreeMap<>();
    sites.forEach((site, there) -> losses.put(site, loss(there, failed, leader)));
    return losses;
  }

  private SiteLoss loss(Set<NodeId> there, Set<NodeId> failed, Optional<NodeId> leader) {
    Set<NodeId> both = new TreeSet<>(there);
    both.addAll(failed);
    if (tolerance.survives(both)) {
      return SiteLoss.CONTINUES;
    } else if (leader.filter(id -> tolerance.dependsOn(id, both)).isPresent()) {
      return SiteLoss.NEEDS_LEADER;
    }
    // Auxiliaries vote only while a main acceptor is away, and passive acceptors keep no log.
    boolean decidesAlone = configuration.acceptors().stream().anyMatch(failed::contains)
        ? system.isWriteQuorum(there) : QuorumTraits.keepTheLog(configuration, system, there);
    return decidesAlone || there.containsAll(configuration.learners())
        ? SiteLoss.LOSES_COMMANDS : SiteLoss.STOPS;
  }

  /**
   * How many sites the service cannot lose, if {@code failed} are down and {@code leader} leads.
   */
  public long fatalSites(Set<NodeId> failed, Optional<NodeId> leader) {
    return losses(failed, leader).values().stream()
        .filter(loss -> loss.compareTo(SiteLoss.STOPS) >= 0).count();
  }

  /**
   * The sites whose loss is survived without {@code leaving}, and also without {@code away}, but
   * not without both. So it pays to wait for those that are away.
   */
  public List<String> keptByWaiting(NodeId leaving, Set<NodeId> away) {
    Set<NodeId> both = new TreeSet<>(away);
    both.add(leaving);
    Map<String, SiteLoss> alone = losses(Collections.singleton(leaving), Optional.empty());
    Map<String, SiteLoss> now = losses(away, Optional.empty());
    Map<String, SiteLoss> then = losses(both, Optional.empty());
    return sites.keySet().stream().filter(site -> alone.get(site) == SiteLoss.CONTINUES
        && now.get(site) == SiteLoss.CONTINUES && then.get(site) != SiteLoss.CONTINUES).toList();
  }

  /** A sentence for each site whose loss means more here than {@code before}, when all work. */
  List<String> worseThan(SiteTolerance before) {
    if (before.sites.isEmpty()) {
      return List.of();
    } else if (sites.isEmpty()) {
      return List.of("the acceptors then have no sites, so nothing says what the loss of one"
          + " means. To keep them, write each before its name, as in eu/n1@host:7371");
    }
    Map<String, SiteLoss> was = before.losses();
    return losses().entrySet().stream()
        .filter(now -> now.getValue().compareTo(was.getOrDefault(now.getKey(), SiteLoss.CONTINUES))
            > 0)
        .map(now -> "if the site " + now.getKey() + " is lost after this change, "
            + now.getValue().description() + (was.containsKey(now.getKey())
                ? "; before it, " + was.get(now.getKey()).description() : "")).toList();
  }
}
