package io.synod.reconfig.goal;

import io.synod.api.membership.MemberGoal;
import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.peers.fitness.Unfit;
import io.synod.reconfig.rules.SiteTolerance;
import io.synod.reconfig.rules.Suspension;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The members of a configuration as a goal sees them: a suspended one is still an acceptor. */
public record Roster(MemberGoal goal, Configuration configuration) {
  /** The processes that have that role. */
  public List<NodeId> members(Role role) {
    return Suspension.lifted(configuration).members().stream()
        .filter(member -> member.isProcess() && member.role() == role).map(Member::id).toList();
  }

  /** The candidates for that role, in the order of the goal. */
  List<NodeId> candidates(Role role) {
    return goal.candidates().stream().filter(seat -> seat.role() == role).map(Seat::id).toList();
  }

  /** The candidates that are no members. */
  public List<Member> outside() {
    return goal.candidates().stream().filter(seat -> configuration.member(seat.id()).isEmpty())
        .map(seat -> new Member(seat.id(), Incarnation.FIRST_STORE, seat.acceptor(), seat.role()))
        .toList();
  }

  /** Those of them that are to keep the log. */
  List<NodeId> toAdd() {
    return outside().stream().filter(seat -> seat.role().learns()).map(Member::id).toList();
  }

  /** The nodes without a vote that may take the place of a member with that role. */
  List<NodeId> spares(Role role) {
    return candidates(role).stream().filter(role.learns() ? members(Role.LEARNER)::contains
        : id -> configuration.member(id).isEmpty()).toList();
  }

  /** The same after a failure: a learner that is not needed otherwise can be an auxiliary. */
  List<NodeId> substitutes(Role role) {
    int needed = shortage() + unwanted(Role.ACCEPTOR).size();
    return role.learns() || needed > 0 ? spares(role)
        : Stream.concat(spares(role).stream(), spares(Role.ACCEPTOR).stream()).toList();
  }

  /** The members that the goal does not want in that role. */
  List<NodeId> unwanted(Role role) {
    List<NodeId> ids = new ArrayList<>(members(role));
    ids.removeAll(role.learns() ? candidates(Role.ACCEPTOR) : List.of());
    ids.removeAll(candidates(role));
    return role == Role.AUXILIARY && candidates(role).isEmpty() ? List.of() : ids;
  }

  /** How many acceptors are missing; negative if there are too many. */
  int shortage() {
    return goal.acceptors() - members(Role.ACCEPTOR).size();
  }

  /** These members or candidates get that role, with the stores that they have then. */
  Roster with(List<NodeId> ids, Role role) {
    List<Member> members = new ArrayList<>(configuration.members());
    outside().stream().filter(seat -> ids.contains(seat.id())).forEach(members::add);
    Incarnation store = role.votes() ? Incarnation.PRESENT : Incarnation.FIRST_STORE;
    members.replaceAll(member -> ids.contains(member.id())
        ? new Member(member.id(), store, member.acceptor(), role) : member);
    return new Roster(goal, configuration.members(members));
  }

  Roster without(List<NodeId> ids) {
    return new Roster(goal, configuration.members(
        configuration.members().stream().filter(member -> !ids.contains(member.id())).toList()));
  }

  /** Whether a change to that configuration does what is up to the goal. */
  public boolean isOverruledBy(Configuration other) {
    return !goal.isNone() && Stream.of(Role.ACCEPTOR, Role.LEARNER)
        .anyMatch(role -> !members(role).equals(new Roster(goal, other).members(role)));
  }

  /** Each difference from the goal, as a sentence. */
  public List<String> gaps(Function<NodeId, Optional<Unfit>> trouble) {
    List<String> gaps = new ArrayList<>();
    if (shortage() != 0) {
      gaps.add("there are " + members(Role.ACCEPTOR).size() + " acceptors instead of "
          + goal.acceptors());
    }
    if (shortage() + unwanted(Role.ACCEPTOR).size() > 0) {
      Stream.of(Role.AUXILIARY, Role.PROPOSER).flatMap(role -> members(role).stream())
          .filter(candidates(Role.ACCEPTOR)::contains).forEach(
              id -> gaps.add(id + " keeps its role and does not count: name a further candidate"));
    }
    for (Role role : List.of(Role.ACCEPTOR, Role.AUXILIARY, Role.LEARNER)) {
      String the = "the " + role.name().toLowerCase(Locale.ROOT) + " ";
      unwanted(role).forEach(id -> gaps.add(the + id + " has yet to give up that role"
          + (role.learns() || spares(role).isEmpty() ? "" : " to one of " + spares(role))));
      members(role).forEach(
          id -> trouble.apply(id).ifPresent(why -> gaps.add(the + id + about(why, role))));
    }
    for (Seat seat : goal.candidates()) {
      Optional<Member> member = configuration.member(seat.id());
      if (member.isEmpty() && seat.role().learns()) {
        gaps.add("the candidate " + seat + " is no member yet: start it, or check its address");
      }
      member.flatMap(now -> otherPlace(now, seat)).ifPresent(gaps::add);
    }
    return gaps;
  }

  /** A member keeps a site that the goal leaves out, so a goal outlasts the first sites. */
  private Optional<String> otherPlace(Member now, Seat candidate) {
    Seat wanted = candidate.site().or(now::site).map(candidate::in).orElse(candidate)
        .as(Suspension.lifted(configuration).member(now.id()).orElseThrow().role());
    if (wanted.acceptor().equals(now.acceptor())) {
      return Optional.empty();
    } else if (wanted.site().isPresent() && !SiteTolerance.hasSites(configuration)) {
      return Optional.of(now.id() + " has no site: correct the goal, or give all members their"
          + " sites with 'synod members set " + wanted + ",…'");
    }
    return Optional.of(now.id() + " has the address " + now.displayAddress()
        + now.site().map(site -> " in " + site).orElse("")
        + ": correct the goal, or run 'synod members replace " + now.id() + " " + wanted + "'");
  }

  private String about(Unfit why, Role role) {
    boolean isAway = why == Unfit.SILENT || why == Unfit.NO_VOTE;
    String what = " " + (isAway && role.votes() ? "does not vote" : why.text());
    String repair = isAway ? "start it" : "repair it";
    if (!role.votes()) {
      return what + ": " + repair + ", or take it out of the goal";
    }
    return what + (substitutes(role).isEmpty() ? ", and there is no spare candidate: " + repair
        : ", and is to be replaced after " + goal.replaceAfter().toSeconds() + " s");
  }
}
