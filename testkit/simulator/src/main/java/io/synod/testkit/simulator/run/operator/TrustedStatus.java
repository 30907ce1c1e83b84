package io.synod.testkit.simulator.run.operator;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangePlan.FaultTolerance;
import io.synod.api.membership.ChangePlan.SiteLoss;
import io.synod.api.membership.MembershipStatus;
import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.SitePath;
import io.synod.quorum.MajorityPlugin;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.ModuleSwaps;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.run.RunParts;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Takes the status at its word: of a sound cluster, and while faults last. */
record TrustedStatus(Site site) {
  /** Long enough for each node to notice a fault, and for a leader to suspend members. */
  private static final long STEADY = 8 * EventSimulator.SECOND;
  /** An idle auxiliary is asked only so often. */
  private static final long AUXILIARY_IS_ASKED = 60 * EventSimulator.SECOND;

  /** As many acceptors fail as the leader says that it tolerates. */
  void run() {
    site.replaceDamagedStores();
    if (site.console().named(site.console().active().acceptors()).stream()
        .anyMatch(node -> node.up() && !node.votes())) {
      site.time().pass(STEADY); // it may have lost its disk a moment ago
    }
    site.console().requireReadyOnesServe();
    failTolerated(site.console().awaitLeader(), List.of(),
        site.run().simulator().stream("trusted status"));
    site.run().heal();
  }

  private void failTolerated(SimulatedNode asked, List<NodeId> earlier, SeededRandom random) {
    MembershipStatus status = asked.process().membershipStatus();
    if (status.pending().isPresent() || status.change().isPresent()) {
      return; // the plan then refuses to say more
    }
    site.run().faults().happened(FaultKind.TRUSTED_STATUS);
    Optional<FaultTolerance> ofSites = status.tolerance().filter(said -> !said.sites().isEmpty());
    if (ofSites.isPresent() && random.nextInt(4) > 0) {
      loseSite(asked, ofSites.get(), earlier, random);
      return;
    }
    List<NodeId> failed = victims(status, random);
    stop(failed);
    if (earlier.isEmpty() || !failed.isEmpty()) {
      site.console().requireService(site.manyCommands(), "ToleratesWhatItSays", asked.id()
          + " has said that " + failed.size() + " may fail" + without(earlier) + ", and " + failed
          + " have, of " + status.configuration());
    }
    if (site.run().faults().budget().stable()) {
      site.console().requireReadyOnesServe();
    }
  }

  /** Both a promise and an alarm must come true. */
  private void loseSite(
      SimulatedNode asked, FaultTolerance status, List<NodeId> earlier, SeededRandom random) {
    String lost = random.shuffled(List.copyOf(status.sites().keySet())).get(0);
    SiteLoss loss = status.sites().get(lost);
    String said = asked.id() + " has said that if " + lost + " is lost" + without(earlier) + ", "
        + loss.description() + ", of " + status.configuration();
    boolean isSure = earlier.isEmpty() && status.silent().isEmpty();
    stop(status.configuration().members().stream().filter(member -> !earlier.contains(member.id())
        && member.site().filter(its -> SitePath.isIn(its, lost)).isPresent()).map(Member::id)
        .toList());
    if (loss == SiteLoss.CONTINUES || loss == SiteLoss.NEEDS_LEADER && readsOnce()) {
      site.console().requireService(site.manyCommands(), "ToleratesWhatItSays", said);
    } else if (loss != SiteLoss.NEEDS_LEADER && isSure && asked.up()
        && site.console().applies(asked, STEADY)) {
      throw site.time().violated("NoFalseAlarm", said, "a command is applied without that site");
    }
  }

  /** No node can know whether the consensus plugin of another one needs a read quorum again. */
  private boolean readsOnce() {
    return !ModuleSwaps.areIn(site.run().variant());
  }

  /** Whether the service does not depend on that, after the loss of {@code failed}. */
  private boolean canKnowWithout(List<NodeId> failed) {
    return readsOnce() || VariantTraits.of(site.run().variant()).tolerance(site.console().active())
        .survives(new TreeSet<>(failed));
  }

  /** Whether the others are a write quorum, but no read quorum. */
  private boolean needsLeaderInOffice(List<NodeId> failed) {
    QuorumSystem quorums = site.run().variant().quorums(site.console().active());
    Set<NodeId> left = new TreeSet<>(quorums.acceptors());
    failed.forEach(left::remove);
    return quorums.isWriteQuorum(left) && !quorums.isReadQuorum(left);
  }

  private static String without(List<NodeId> failed) {
    return failed.isEmpty() ? "" : " besides " + failed;
  }

  private static List<NodeId> victims(MembershipStatus status, SeededRandom random) {
    Configuration active = status.configuration();
    List<NodeId> silent = status.tolerance().map(FaultTolerance::silent).orElse(List.of());
    int count = status.tolerance().map(FaultTolerance::tolerates).orElse(0);
    return random.shuffled(active.ids()).stream().filter(id -> !silent.contains(id))
        .filter(id -> active.acceptors().contains(id) || active.mayLead(id))
        .limit(Math.max(0, count)).toList();
  }

  private void stop(List<NodeId> failed) {
    RunParts run = site.run();
    failed.stream().filter(id -> site.console().named(Set.of(id)).isEmpty())
        .forEach(id -> run.passives().away(id, true));
    // Without a disk, a crash would take the votes that the rest of the run needs.
    site.console().named(failed).forEach(run.faults().budget().stable() ? run.faults()::keepDown
        : node -> node.pause(Long.MAX_VALUE / 2));
  }

  /**
   * Members stay away, also more than are tolerated. Then the operator believes a status, or
   * {@code may-stop}, or a plan of a change to the remaining members.
   */
  void whileFaultsLast(SeededRandom random) {
    Console console = site.console();
    PlannedChanges changes = new PlannedChanges(site);
    changes.settle();
    int acceptors = console.active().acceptors().size();
    if (changes.hasFreeQuorums() && acceptors > 1 && random.nextBoolean()) {
      changes.follow(new Change.Quorum(random.nextBoolean() ? "grid:rows=2"
          : "flexible:write=" + acceptors / 2), console.awaitLeader(), false);
      changes.settle();
    }
    List<NodeId> failed = beyondReadQuorum(random).orElseGet(() -> random.shuffled(
        console.active().ids()).subList(0, random.nextInt(console.active().ids().size())));
    List<SimulatedNode> left = new ArrayList<>(console.members());
    left.removeAll(console.named(failed));
    if (left.isEmpty()) {
      return;
    }
    // Processes that share passive acceptors would duel.
    boolean isCut = console.active().passive().isEmpty() && random.nextInt(3) == 0;
    if (isCut) {
      site.cutOff(console.named(failed));
    } else {
      stop(failed);
    }
    boolean hasAuxiliary = failed.stream().anyMatch(console.active()::isAuxiliary);
    site.time().pass(
        STEADY + site.run().passives().timeLimit() + (hasAuxiliary ? AUXILIARY_IS_ASKED : 0));
    console.requireTrueStatus(isCut ? console.members() : left);
    believe(random.shuffled(left), failed, random);
    site.run().heal();
  }

  /** Acceptors without which the leader has a write quorum, but nobody has a read quorum. */
  private Optional<List<NodeId>> beyondReadQuorum(SeededRandom random) {
    NodeId leader = site.console().awaitLeader().id();
    QuorumSystem quorums = site.run().variant().quorums(site.console().active());
    Set<NodeId> left = new TreeSet<>(quorums.acceptors());
    for (NodeId id : random.shuffled(quorums.acceptors())) {
      if (!id.equals(leader) && left.remove(id) && !quorums.isWriteQuorum(left)) {
        left.add(id);
      }
    }
    return Optional.of(quorums.acceptors().stream().filter(id -> !left.contains(id)).toList())
        .filter(any -> !quorums.isReadQuorum(left));
  }

  private void believe(List<SimulatedNode> left, List<NodeId> failed, SeededRandom random) {
    SimulatedNode asked = left.get(0);
    SimulatedNode other = random.shuffled(left).get(0);
    int word = random.nextInt(3);
    if (word == 0) {
      failTolerated(asked, failed, random);
    } else if (word == 1) {
      String step = asked.id() + " is asked whether " + other.id() + " may stop" + without(failed);
      if (new Handovers(site).whyNeeded(asked, other, step).isEmpty()) {
        boolean canKnow = canKnowWithout(failed);
        stop(List.of(other.id()));
        if (canKnow) {
          site.console().requireService(site.manyCommands(), "ToleratesWhatItSays",
              step + ", and it agrees");
        }
      }
    } else if (readsOnce() || !needsLeaderInOffice(failed)) {
      PlannedChanges changes = new PlannedChanges(site);
      Configuration active = site.console().active();
      List<Seat> seats = active.members().stream()
          .filter(member -> !failed.contains(member.id())).map(Seat::of).toList();
      changes.follow(new Change.SetWithQuorum(seats,
          changes.hasFreeQuorums() ? MajorityPlugin.NAME : active.quorum()), asked, true);
    }
  }
}
