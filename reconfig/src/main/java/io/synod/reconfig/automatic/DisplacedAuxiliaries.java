package io.synod.reconfig.automatic;

import io.synod.api.effect.PluginMessages;
import io.synod.api.effect.PluginRecords;
import io.synod.api.membership.MemberGoal;
import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The auxiliaries in whose place a goal has put a spare. They are no members any more, and a goal
 * that names no auxiliary does not know them either. So the replicas store their addresses, and
 * tell each other, until the spare is free again. Loop thread only.
 */
final class DisplacedAuxiliaries {
  private static final String NAME = "synod.displaced";
  /** The names come from the network, so their number needs a limit. */
  private static final int MAX = 16;

  private final NodeId self;
  private final ConfigurationSource configurations;
  private final Supplier<MemberGoal> stored;
  private final PluginRecords records;
  private final PluginMessages messages;
  private Optional<Configuration> last = Optional.empty();

  DisplacedAuxiliaries(
      NodeContext context, ConfigurationSource configurations, Supplier<MemberGoal> stored) {
    this.self = context.self();
    this.configurations = configurations;
    this.stored = stored;
    this.records = context.effects().plugins().records(NAME);
    this.messages = context.effects().plugins().messages(NAME, (from, seat) -> {
      if (hasStandIn()) {
        remember(Seat.parse(new String(seat, StandardCharsets.UTF_8)));
      }
    });
  }

  /** Called every second, and when another era is active. */
  void check() {
    Configuration active = configurations.activeConfiguration();
    if (hasStandIn()) {
      last.stream().flatMap(before -> before.members().stream())
          .filter(member -> member.isProcess() && member.role() == Role.AUXILIARY)
          .map(Seat::of).forEach(this::remember);
      records.keys().forEach(key -> active.learners().stream().filter(id -> !id.equals(self))
          .forEach(id -> messages.sendNow(id, records.get(key).orElseThrow())));
    } else if (!stored.get().isNone()) {
      records.keys().forEach(records::remove);
    }
    last = Optional.of(active);
  }

  private void remember(Seat seat) {
    if (!isCandidate(seat.id()) && records.keys().size() < MAX) {
      records.put(seat.id().name(),
          seat.as(Role.AUXILIARY).toString().getBytes(StandardCharsets.UTF_8));
    }
  }

  /** The stored goal. While a spare stands in, it also names the auxiliaries from before. */
  MemberGoal goal() {
    MemberGoal goal = stored.get();
    if (!hasStandIn()
        || goal.candidates().stream().anyMatch(seat -> seat.role() == Role.AUXILIARY)) {
      return goal;
    }
    Stream<Seat> former = records.keys().stream()
        .map(key -> Seat.parse(new String(records.get(key).orElseThrow(), StandardCharsets.UTF_8)))
        .filter(seat -> !isCandidate(seat.id()));
    return new MemberGoal(Stream.concat(goal.candidates().stream(), former).toList(),
        goal.acceptors(), goal.replaceAfter());
  }

  /** Whether the goal wants one of the auxiliaries to keep the log. */
  private boolean hasStandIn() {
    Configuration active = configurations.activeConfiguration();
    return stored.get().candidates().stream()
        .anyMatch(seat -> seat.role().learns() && active.isAuxiliary(seat.id()));
  }

  private boolean isCandidate(NodeId id) {
    return stored.get().candidates().stream().anyMatch(seat -> seat.id().equals(id));
  }
}
