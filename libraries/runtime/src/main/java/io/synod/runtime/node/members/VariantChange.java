package io.synod.runtime.node.members;

import io.synod.api.membership.Change;
import io.synod.api.membership.Seat;
import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.node.settings.NodeSettings;
import io.synod.node.settings.RegisterKind;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.QuorumTraits;
import io.synod.runtime.config.CompositionProperties;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.Origin;
import io.synod.runtime.config.VariantTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the configuration of a variant from the last one, or says why none can express it. */
public final class VariantChange {
  private static final String WITH_MEMBERS = "give all members with --members";

  private final NodeConfig node;
  private final ConfigurationRules rules;
  private final VariantTarget target;
  private final List<Seat> seats;
  private final String name;

  /** Looks the variant up, which reads files; refuses one that the cluster can never have. */
  public VariantChange(NodeConfig node, Change.Variant change) {
    this.node = node;
    this.rules = CompositionProperties.rules(node);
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
    RegisterKind register = RegisterKind.of(node.module(Slot.REGISTER, Plugins.Register.class));
    if (target.variant().keepsRegisters()) {
      return Optional.of(name + " has registers instead of a log, so no era can express it"
          + instead);
    } else if (!target.register().fits(register)) {
      return Optional.of(name + " has " + Slot.REGISTER.key() + " = " + target.register()
          + ", and this cluster has " + register + ": the kind of acceptor belongs to the stores"
          + " and not to an era" + instead);
    }
    return Optional.empty();
  }

  private boolean hasAuxiliaries() {
    return QuorumTraits.expectsAuxiliaries(rules.quorums(), target.quorum());
  }

  /** Refuses with an IllegalArgumentException. */
  public Configuration applyTo(Configuration before) {
    Configuration after = withMembers(before).quorum(target.quorum());
    after = withAuthority(target.mode().map(after::mode).orElse(after));
    checkMembers(after);
    // Without such a rest the cluster has that variant already, and the change succeeds.
    if (after.sameMembers(before) && ofRestarts().findAny().isPresent()) {
      throw new IllegalArgumentException("this would change nothing: the cluster has the quorums,"
          + " the mode and the authority of " + name
          + ofRestarts().map(rest -> "; " + rest).collect(Collectors.joining()));
    }
    return after;
  }

  /** An authority is named only when it changes: earlier releases can take part in the rest. */
  private Configuration withAuthority(Configuration configuration) {
    Optional<Authority> now = configuration.authority()
        .or(node.module(Slot.RECONFIG, Plugins.Reconfig.class)::authority);
    String wanted = target.plugin(Slot.RECONFIG);
    if (now.isEmpty() ? wanted.equals(own(Slot.RECONFIG)) : now.equals(target.authority())) {
      return configuration;
    }
    return configuration.authority(now.flatMap(known -> target.authority())
        .orElseThrow(() -> new IllegalArgumentException(Slot.RECONFIG.key() + " = "
            + now.map(Authority::label).orElse(own(Slot.RECONFIG)) + " cannot hand over to "
            + wanted + "; only log and master can")));
  }

  private Configuration withMembers(Configuration before) {
    if (!seats.isEmpty()) {
      return new Change.SetMembers(seats).applyTo(before);
    } else if (hasAuxiliaries() != before.auxiliaries().isEmpty()) {
      return before;
    }
    List<NodeId> mains = before.members().stream().filter(member -> member.role() == Role.ACCEPTOR)
        .map(Member::id).toList();
    List<NodeId> spare = mains.subList(Math.min(mains.size(), mains.size() / 2 + 1), mains.size());
    return before.members(before.members().stream().map(member -> {
      boolean promoted = member.isProcess() && member.role() == Role.AUXILIARY;
      Role role = promoted ? Role.ACCEPTOR
          : hasAuxiliaries() && spare.contains(member.id()) ? Role.AUXILIARY : member.role();
      return new Member(member.id(), member.incarnation(), member.acceptor(), role);
    }).toList());
  }

  /** Only whether they make that variant; the rules say whether a cluster may have them. */
  private void checkMembers(Configuration after) {
    rules.lack(after, name, target.schemes()).ifPresent(lack -> {
      throw new IllegalArgumentException(
          lack.what() + ": " + WITH_MEMBERS + "; " + lack.remedy() + " in that list");
    });
    List<NodeId> passive = after.passive().stream()
        .filter(member -> !hasAuxiliaries() || member.role() != Role.AUXILIARY)
        .map(Member::id).toList();
    if (target.schemes().isEmpty() && !passive.isEmpty() && seats.isEmpty()) {
      throw new IllegalArgumentException(
          "in " + name + " only processes vote, but " + passive + " are none: " + WITH_MEMBERS);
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
    ofRestarts().forEach(warnings::add);
    return warnings;
  }

  private Stream<String> ofRestarts() {
    return Stream.concat(ofModules().stream(), ofNodes().stream());
  }

  /** The restart that the variant needs besides its era, for another register or consensus. */
  Optional<String> ofModules() {
    boolean byEra = NodeSettings.namesMode(own(Slot.CONSENSUS))
        && NodeSettings.namesMode(target.plugin(Slot.CONSENSUS));
    return (byEra ? Stream.of(Slot.REGISTER) : Stream.of(Slot.REGISTER, Slot.CONSENSUS))
        .filter(slot -> !target.plugin(slot).equals(own(slot)))
        .map(slot -> slot.key() + " = " + target.plugin(slot))
        .reduce((one, other) -> one + " and " + other)
        .map(keys -> "each node chooses its modules: set " + keys + " in a rolling restart");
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
