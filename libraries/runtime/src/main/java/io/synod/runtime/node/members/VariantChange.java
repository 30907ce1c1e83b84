package io.synod.runtime.node.members;

import io.synod.api.membership.Change;
import io.synod.api.membership.Seat;
import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Slot;
import io.synod.election.lease.LeaseElectionPlugin;
import io.synod.quorum.CheapPlugin;
import io.synod.reconfig.change.Suspension;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.Origin;
import io.synod.runtime.config.VariantTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes the configuration of a variant from the last one, or says why none can express it. */
final class VariantChange {
  private static final String WITH_MEMBERS = "give all members with --members";

  private final NodeConfig node;
  private final VariantTarget target;
  private final List<Seat> seats;
  private final String name;

  /** Looks the variant up, which reads files; refuses one that the cluster can never have. */
  VariantChange(NodeConfig node, Change.Variant change) {
    this.node = node;
    this.target = VariantTarget.at(node, change.name());
    this.seats = change.seats();
    this.name = target.variant().name();
    impossibility().ifPresent(why -> {
      throw new IllegalArgumentException(why);
    });
  }

  private String own(Slot slot) {
    return node.modules().get(slot).name();
  }

  private Optional<String> impossibility() {
    String instead = ". Start a new cluster, and copy the data with a client";
    if (target.variant().keepsRegisters()) {
      return Optional.of(name + " has registers instead of a log, so no era can express it"
          + instead);
    } else if (!target.plugin(Slot.REGISTER).equals(own(Slot.REGISTER))) {
      return Optional.of(name + " has " + Slot.REGISTER.key() + " = " + target.plugin(Slot.REGISTER)
          + ", and this cluster has " + own(Slot.REGISTER) + ": whether votes survive a crash"
          + " belongs to the stores and not to an era" + instead);
    } else if (target.mode().isEmpty()
        && !target.plugin(Slot.CONSENSUS).equals(own(Slot.CONSENSUS))) {
      return Optional.of(name + " has " + Slot.CONSENSUS.key() + " = "
          + target.plugin(Slot.CONSENSUS) + ", but an era can only name classic or fast");
    } else if (own(Slot.ELECTION).equals(LeaseElectionPlugin.NAME)
        && (isCheap() || target.plugin(Slot.RECONFIG).equals(Authority.MASTER.label()))) {
      return Optional.of(name + " continues with less than a majority, which cannot elect a leader"
          + " with " + Slot.ELECTION.key() + " = " + own(Slot.ELECTION) + ": change the election"
          + " first");
    }
    return Optional.empty();
  }

  private boolean isCheap() {
    return Quorums.name(target.quorum()).equals(CheapPlugin.NAME);
  }

  private static Optional<Authority> authority(String reconfig) {
    return Stream.of(Authority.values()).filter(each -> each.label().equals(reconfig)).findFirst();
  }

  /** Refuses with an IllegalArgumentException. */
  Configuration applyTo(Configuration before) {
    Configuration after = withMembers(before).quorum(target.quorum());
    after = withAuthority(target.mode().map(after::mode).orElse(after));
    checkMembers(before, after);
    if (after.sameMembers(before)) {
      throw new IllegalArgumentException("this would change nothing: the cluster has the quorums,"
          + " the mode and the authority of " + name
          + ofNodes().map(rest -> "; " + rest).orElse(""));
    }
    return after;
  }

  /** An authority is named only when it changes: earlier releases can take part in the rest. */
  private Configuration withAuthority(Configuration configuration) {
    String now = configuration.authority().map(Authority::label).orElse(own(Slot.RECONFIG));
    String wanted = target.plugin(Slot.RECONFIG);
    if (now.equals(wanted)) {
      return configuration;
    }
    return configuration.authority(authority(now).flatMap(known -> authority(wanted))
        .orElseThrow(() -> new IllegalArgumentException(Slot.RECONFIG.key() + " = " + now
            + " cannot hand over to " + wanted + "; only log and master can")));
  }

  private Configuration withMembers(Configuration before) {
    if (!seats.isEmpty()) {
      return new Change.SetMembers(seats).applyTo(before);
    } else if (isCheap() != before.auxiliaries().isEmpty()) {
      return before;
    }
    List<NodeId> mains = before.members().stream().filter(member -> member.role() == Role.ACCEPTOR)
        .map(Member::id).toList();
    List<NodeId> spare = mains.subList(Math.min(mains.size(), mains.size() / 2 + 1), mains.size());
    return new Change.SetMembers(before.members().stream().map(Seat::of).map(seat -> {
      if (isCheap()) {
        return spare.contains(seat.id()) ? seat.as(Role.AUXILIARY) : seat;
      }
      return seat.isProcess() && seat.role() == Role.AUXILIARY ? seat.as(Role.ACCEPTOR) : seat;
    }).toList()).applyTo(before);
  }

  private static boolean entersMaster(Configuration before, Configuration after) {
    return after.authority().equals(Optional.of(Authority.MASTER))
        && !after.authority().equals(before.authority());
  }

  private void checkMembers(Configuration before, Configuration after) {
    List<NodeId> suspended = before.ids().stream().filter(id -> Suspension.of(before, id)).toList();
    List<NodeId> passive = after.passive().stream()
        .filter(member -> !isCheap() || member.role() != Role.AUXILIARY).map(Member::id).toList();
    List<String> schemes = target.schemes();
    String why = "";
    if (seats.isEmpty() && !suspended.isEmpty() && !after.sameMembers(before)) {
      why = suspended + " have lost their votes after a failure, and would stay without them: start"
          + " them or remove them first";
    } else if (entersMaster(before, after) && before.ids().stream().noneMatch(after::mayLead)) {
      why = "only new members could lead, and only present ones can be asked whether they reach the"
          + " master: change the members first, with 'synod members set'";
    } else if (isCheap() && after.auxiliaries().isEmpty()) {
      why = name + " needs an auxiliary beside two acceptors: " + WITH_MEMBERS
          + ", and append =auxiliary to some";
    } else if (!schemes.isEmpty() && after.passive().stream()
        .noneMatch(member -> schemes.contains(member.acceptor().getScheme()))) {
      why = name + " needs acceptors that are not processes: " + WITH_MEMBERS + ", some as id@"
          + schemes.get(0) + ":…, and append =proposer to the processes that must not vote";
    } else if (schemes.isEmpty() && !passive.isEmpty() && seats.isEmpty()) {
      why = "in " + name + " only processes vote, but " + passive + " are none: " + WITH_MEMBERS;
    }
    if (!why.isEmpty()) {
      throw new IllegalArgumentException(why);
    }
  }

  /** What an operator should know before the change from {@code before} to {@code after}. */
  List<String> warnings(Configuration before, Configuration after) {
    List<String> warnings = new ArrayList<>();
    List<NodeId> demoted =
        after.auxiliaries().stream().filter(before.learners()::contains).toList();
    if (!demoted.isEmpty()) {
      warnings.add(demoted + " become auxiliaries, which keep no data and serve no clients");
    }
    ofNodes().ifPresent(warnings::add);
    return warnings;
  }

  /** The keys that would differ if this node's file named the variant. */
  private Optional<String> ofNodes() {
    List<String> keys = node.values().stream()
        .filter(value -> value.origin().kind().compareTo(Origin.Kind.VARIANT) <= 0)
        .flatMap(value -> Optional.ofNullable(target.ofNodes().get(value.setting().key()))
            .filter(text -> !text.equals(value.text()))
            .map(text -> value.setting().key() + " = " + text).stream())
        .toList();
    return keys.isEmpty() ? Optional.empty() : Optional.of("no era contains "
        + String.join(", ", keys) + ": a node gets that when it is restarted with synod.variant = "
        + name);
  }
}
