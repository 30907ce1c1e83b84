package io.synod.reconfig.rules;

import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Judges a configuration: is it safe, can its members run it, can it become active, and what does
 * it tolerate? Only the result counts, not the route to it, so files, requests, automation, plans
 * and the status all ask here. Pure; any thread.
 *
 * @param quorums the installed quorum plugins
 * @param node the other plugins of the node that judges; each member can be asked for its verdict
 */
public record ConfigurationRules(Function<Configuration, QuorumSystem> quorums, NodeTraits node) {

  /** The checks run on the loop, and their time grows with the square of the acceptors. */
  private static final int MAX_ADDED = 64;

  /** Judges the first configuration of a cluster. */
  public Verdict judge(Configuration first) {
    return judge(Optional.empty(), first, id -> true);
  }

  /** Judges a change, assuming that all members answer. */
  public Verdict judge(Configuration before, Configuration wanted) {
    return judge(before, wanted, id -> true);
  }

  /** Judges a change while only the members that match {@code answers} answer. */
  public Verdict judge(Configuration before, Configuration wanted, Predicate<NodeId> answers) {
    return judge(Optional.of(before), Suspension.carriedOver(before, wanted), answers);
  }

  private Verdict judge(
      Optional<Configuration> before, Configuration wanted, Predicate<NodeId> answers) {
    int added = before.map(Suspension::lifted)
        .map(last -> wanted.acceptors().size() - last.acceptors().size()).orElse(0);
    if (added > MAX_ADDED) {
      return new Verdict(List.of("one change may add at most " + MAX_ADDED + " acceptors, not "
          + added + ": append =learner to the others, or add them later"),
          Optional.empty(), List.of(), Optional.empty());
    }
    Optional<String> unusable = wanted.validationError()
        .map(error -> before.isEmpty() ? "synod.members: " + error : error)
        .or(() -> QuorumTraits.error(quorums, wanted).map(why -> withAdvice(why, before, wanted)))
        .or(() -> auxiliaryError(wanted));
    List<String> refusals = new ArrayList<>(unusable.stream().toList());
    List<String> inherited = new ArrayList<>();
    before.map(last -> stepError(last, wanted)).orElseGet(() -> firstLeaderError(wanted))
        .ifPresent(refusals::add);
    for (Contradiction rule : Contradiction.values()) {
      // A restart with another file can cause a contradiction. The cluster must still replace
      // failed members.
      rule.in(wanted, this).ifPresent(text ->
          (before.flatMap(last -> rule.in(last, this)).isEmpty() ? refusals : inherited).add(text));
    }
    return unusable.isPresent()
        ? new Verdict(refusals, Optional.empty(), inherited, Optional.empty())
        : new Verdict(refusals, before.map(last -> obstacle(last, wanted, answers))
            .orElseGet(() -> obstacle(wanted, answers)), inherited, Optional.of(tolerance(wanted)));
  }

  private String withAdvice(
      String error, Optional<Configuration> before, Configuration wanted) {
    if (before.isEmpty() && QuorumTraits.ifTheyFit(quorums, wanted, same -> same).isPresent()) {
      return Slot.QUORUM.key() + ": " + error + ". If the cluster exists already, start with "
          + Slot.QUORUM.key() + " = majority, and run 'synod members quorum'";
    } else if (before.isEmpty()) {
      return Slot.QUORUM.key() + " = " + Quorums.name(wanted.quorum()) + " over " + wanted.ids()
          + ": " + error;
    }
    return !wanted.quorum().equals(before.get().quorum()) ? error
        : "the quorums " + wanted.quorum() + " do not fit the new members (" + error
            + "): change both in one step with 'synod members set … --quorum SPEC'";
  }

  private Optional<String> auxiliaryError(Configuration wanted) {
    Set<NodeId> mains = new TreeSet<>(wanted.acceptors());
    mains.removeAll(wanted.auxiliaries());
    return quorums.apply(wanted).isWriteQuorum(mains) ? Optional.empty()
        : Optional.of("auxiliaries keep no log, so the other acceptors " + mains + " must be a"
            + " write quorum by themselves; the quorums 'cheap' always allow this");
  }

  private Optional<String> firstLeaderError(Configuration first) {
    return node.fixedLeader().filter(id -> !first.mayLead(id)).map(id ->
        "synod.election.leader = " + id + ": " + id + first.member(id)
            .map(member -> " may not lead in the role " + member.role()).orElse(" is no member")
            + " of synod.members = " + first.ids());
  }

  private Optional<String> stepError(Configuration before, Configuration wanted) {
    boolean leaderStays = before.ids().stream().anyMatch(wanted::mayLead);
    if (before.authority().isPresent() && wanted.authority().isEmpty()) {
      return Optional.of("the change does not say who decides the next era");
    } else if (!leaderStays && node.hasMaster(wanted) && !node.hasMaster(before)) {
      return Optional.of("only new members could lead, and only present ones can be asked whether"
          + " they reach the master: change the members first, with 'synod members set'");
    }
    return node.fixedLeader(before)
        .filter(id -> leaderStays && !wanted.mayLead(id) && !Suspension.of(wanted, id))
        .map(id -> "only " + id + " may lead with " + node.line(Slot.ELECTION) + ", so it must"
            + " stay: restart the nodes with another synod.election.leader first");
  }

  /**
   * Computes only {@link Verdict#obstacle}, for a change that waits. A decided era that cannot
   * become active would also hold up the change that repairs it.
   */
  public Optional<String> obstacle(
      Configuration before, Configuration wanted, Predicate<NodeId> answers) {
    return obstacle(wanted, answers).or(() -> obstacleToLeave(before, answers));
  }

  /** Why {@code wanted} could not become active now, whichever configuration it follows. */
  public Optional<String> obstacle(Configuration wanted, Predicate<NodeId> answers) {
    QuorumSystem system = quorums.apply(wanted);
    Set<NodeId> silent = new TreeSet<>(wanted.ids());
    silent.removeIf(answers);
    Set<NodeId> heard = new TreeSet<>(wanted.acceptors());
    heard.removeAll(silent);
    String advice =
        ": start " + silent + ", or leave them out in one step with 'synod members set'";
    if (!QuorumSystem.hasBothQuorums(system, heard)) {
      return Optional.of("of the acceptors " + wanted.acceptors() + " only " + heard
          + " answer, which is no quorum" + advice);
    }
    heard.removeAll(wanted.auxiliaries());
    if (!system.isWriteQuorum(heard)) {
      return Optional.of("of the acceptors that keep the log only " + heard
          + " answer, so the new era could not become active" + advice);
    }
    return tolerance(wanted).decidesWithout(silent) ? Optional.empty()
        : Optional.of("the members that answer could not elect a leader" + advice);
  }

  /**
   * Why no era can follow {@code last} now. An era of a master begins with phase 1, so even a
   * leader in office needs a read quorum for it. Auxiliaries report only on request, and count as
   * answering.
   */
  public Optional<String> obstacleToLeave(Configuration last, Predicate<NodeId> answers) {
    if (!node.hasMaster(last)) {
      return Optional.empty();
    }
    Set<NodeId> heard = new TreeSet<>(last.acceptors());
    heard.removeIf(id -> !answers.test(id) && !last.isAuxiliary(id));
    return QuorumTraits.ifTheyFit(quorums, last, system -> system.isReadQuorum(heard)).orElse(true)
        ? Optional.empty()
        : Optional.of("an era of the master begins with a read quorum of " + last.acceptors()
            + ", and only " + heard + " answer: start the others");
  }

  /**
   * Why the log of that active era could not decide a change now. A proposal would wait for those
   * that are away, and could no longer be cancelled.
   */
  public Optional<String> obstacleToDecide(Configuration active, Predicate<NodeId> answers) {
    Set<NodeId> silent = new TreeSet<>(active.acceptors());
    silent.removeIf(id -> answers.test(id) || active.isAuxiliary(id));
    Set<NodeId> heard = new TreeSet<>(active.acceptors());
    heard.removeAll(silent);
    return node.hasMaster(active) || QuorumTraits.ifTheyFit(quorums, active,
        system -> system.excluding(silent).isWriteQuorum(heard)).orElse(true) ? Optional.empty()
        : Optional.of("no write quorum of " + active.acceptors() + " answers: start " + silent);
  }

  /** What gets worse for the sites. Nothing if the quorums are unusable. */
  public List<String> siteWarnings(Configuration before, Configuration wanted) {
    Configuration after = Suspension.lifted(Suspension.carriedOver(before, wanted));
    return !SiteTolerance.hasSites(before) ? List.of() : QuorumTraits.ifTheyFit(quorums, after,
            any -> tolerance(after).sites().worseThan(tolerance(Suspension.lifted(before)).sites()))
        .orElse(List.of());
  }

  /** The failures that a configuration with usable quorums survives. */
  public Tolerance tolerance(Configuration configuration) {
    return new Tolerance(this, configuration);
  }

  /**
   * Whether the node's election could find no leader after a failure that this configuration
   * tolerates. If a cluster has it anyway, the nodes use another election.
   */
  public boolean contradictsElection(Configuration configuration) {
    return node.needsLease()
        && (node.hasMaster(configuration) || failover(configuration) == Failover.AUXILIARIES);
  }

  /** Why a node that keeps its store would never vote again after a restart, if that is so. */
  public Optional<String> storageError(Configuration configuration) {
    return node.stable() ? Optional.empty()
        : Contradiction.DISKLESS_WITH_DURABLE_STORAGE.in(configuration, this);
  }

  /**
   * How the configuration fails over. Suspensions do not change the answer, so that suspended
   * members get their votes back.
   */
  public Failover failover(Configuration configuration) {
    return QuorumTraits.ifTheyFit(quorums, Suspension.lifted(configuration), system -> {
      if (!configuration.auxiliaries().isEmpty() || system.expectsAuxiliaries()) {
        return Failover.AUXILIARIES;
      }
      return node.hasMaster(configuration) && QuorumTraits.readsOne(system)
          ? Failover.MASTER : Failover.NONE;
    }).orElse(Failover.NONE);
  }

  /** As {@link QuorumSystem#expectsLostVotes}, also if the quorums do not fit these members. */
  public boolean countsCrashes(Configuration configuration) {
    Predicate<QuorumSystem> property = QuorumSystem::expectsLostVotes;
    return QuorumTraits.ifTheyFit(quorums, configuration, property::test)
        .orElseGet(() -> QuorumTraits.holds(quorums, configuration.quorum(), property));
  }

  /**
   * The members that a configuration lacks to be the variant that an operator has named. It works
   * without them, so a cluster may pass through it.
   *
   * @param schemes those of the variant's passive acceptors; empty if it has none
   */
  public Optional<Lack> lack(Configuration configuration, String variant, List<String> schemes) {
    if (configuration.auxiliaries().isEmpty() && failover(configuration) == Failover.AUXILIARIES) {
      return Optional.of(new Lack(
          Slot.QUORUM.key() + " = " + configuration.quorum() + " needs auxiliaries",
          "append =auxiliary to some addresses"));
    }
    return schemes.isEmpty() || configuration.passive().stream()
        .anyMatch(member -> schemes.contains(member.acceptor().getScheme())) ? Optional.empty()
        : Optional.of(new Lack(
            "synod.variant = " + variant + " needs acceptors that are not processes",
            "add some as id@" + String.join(":… or id@", schemes) + ":…, and append =proposer to"
                + " the processes that must not vote,"));
  }

  /** The remedy is a change to the list of members; the caller appends where that list is. */
  public record Lack(String what, String remedy) {}
}
