package io.synod.host;

import io.synod.api.model.NodeId;
import io.synod.host.directory.Copy;
import io.synod.host.directory.Entries;
import io.synod.host.directory.GroupEntry;
import io.synod.host.replica.ReplicaReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Is this host ready? It is when its replicas have caught up and vote, so that a rolling restart
 * may stop the next host. Two kinds of replica do not count, because they would take all hosts out
 * of service together: new ones, on which no group relies yet, and those of a group that is broken
 * everywhere. Used once.
 */
final class Readiness {

  private final NodeId self;
  private final Entries entries;
  private final ReplicaTable replicas;
  private final GroupReports reports;
  /** A sentence for each replica that the host waits for, and for the others that have a text. */
  private final List<String> awaited = new ArrayList<>();
  private final List<String> troubled = new ArrayList<>();
  private boolean servesAny;

  Readiness(NodeId self, Entries entries, ReplicaTable replicas, GroupReports reports) {
    this.self = self;
    this.entries = entries;
    this.replicas = replicas;
    this.reports = reports;
    for (GroupEntry group : entries.groups()) {
      group.layout().all().stream().filter(copy -> copy.host().equals(self))
          .forEach(copy -> judge(group, copy));
    }
  }

  private void judge(GroupEntry group, Copy copy) {
    servesAny = servesAny || reports.serves(group);
    ReplicaReport report = reports.of(copy);
    if (report.text().isEmpty()) {
      return;
    }
    String sentence = group.id().name() + ": " + report.text();
    if (!reports.works(copy) && waitsFor(group, copy)) {
      awaited.add(sentence);
    } else if (reports.works(copy) || report.state() == ReplicaReport.State.STOPPED
        || !group.layout().moving()) {
      troubled.add(sentence);
    }
  }

  private boolean waitsFor(GroupEntry group, Copy copy) {
    if (reports.isComplete(group) || !reports.canRecover(group)) {
      return false;
    }
    boolean othersWork = group.layout().all().stream().anyMatch(reports::mightWork);
    Optional<LocalReplica> replica = replicas.numbered(copy.number());
    if (replica.isEmpty()) {
      return othersWork; // it was lost with the directory, and its replacement is not complete
    }
    return switch (replica.get().standing()) {
      case NEW -> false;
      case STARTING -> true;
      case RETURNING -> othersWork;
      case MEMBER -> othersWork && replica.get().lastReport().ownProblem();
    };
  }

  Optional<String> problem() {
    if (!awaited.isEmpty()) {
      return Optional.of(self + " waits for " + awaited.size() + " of its replicas to catch up"
          + " and vote, such as " + awaited.get(0) + ". 'synod groups list' shows all. If a replica"
          + " has stopped, restart the host, or replace it with 'synod groups move'");
    }
    return servesAny || reports.hasMaster() ? Optional.empty() : Optional.of(self + " reaches no"
        + " quorum of the master, nor of any of its groups. Start the hosts that 'synod hosts list'"
        + " shows as down, or check the network");
  }

  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (!troubled.isEmpty()) {
      warnings.add("'synod groups list' shows a problem or a warning for " + troubled.size()
          + " of the replicas at " + self + ", such as " + troubled.get(0));
    }
    List<GroupEntry> small =
        entries.groups().stream().filter(group -> !group.isMaster() && group.isGrowing()).toList();
    if (!small.isEmpty() && entries.hosts().size() > 1) { // one host promises no more
      warnings.add("not all groups have their copies yet: " + small.get(0).id().name() + " has "
          + small.get(0).layout().copies().size() + " of " + small.get(0).shape().roles().size()
          + ". It grows when as many hosts are up. Add hosts, or choose a number with"
          + " 'synod groups change --copies'");
    }
    return warnings;
  }
}
