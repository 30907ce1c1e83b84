package io.synod.serving.host;

import io.synod.api.membership.Seat;
import io.synod.api.model.Authority;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.broadcast.BroadcastSettings;
import io.synod.election.omega.OmegaPlugin;
import io.synod.host.directory.Copy;
import io.synod.host.directory.Shape;
import io.synod.reconfig.master.MasterSettings;
import io.synod.replication.limits.ReplicationSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How hosts run the variant with that name: its copies and their settings.
 *
 * @param auxiliaries whether its quorums are made for them
 */
public record HostedVariant(String name, Map<Slot, Plugin> plugins, boolean auxiliaries) {
  private static final int USUAL_COPIES = 3;
  /** Failures are the hosts' business; these only find a replica that hangs or is cut off. */
  private static final Duration HEARTBEAT = Duration.ofMillis(400);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration TIMEOUT_MAX = Duration.ofSeconds(4);

  /** The copies of a group that names no number. */
  public int usualCopies(List<String> passives) {
    return usualCopies(isMastered(), passives);
  }

  private static int usualCopies(boolean mastered, List<String> passives) {
    return mastered || !passives.isEmpty() ? 2 : USUAL_COPIES;
  }

  /** For a group that changes to this variant. It loses no copy, and stays small if it was. */
  public int copiesAfter(Shape before, List<String> passives) {
    int now = before.roles().size();
    return now < usualCopies(before.mastered(), before.passives()) ? now
        : Math.max(now, usualCopies(passives));
  }

  public Shape shape(int copies, List<String> passives) {
    boolean proposers = passives.stream().anyMatch(seat -> Seat.parse(seat).role() == Role.PASSIVE);
    int main = passives.isEmpty() && auxiliaries ? copies / 2 + 1 : copies;
    List<Role> roles = IntStream.range(0, copies).mapToObj(
        i -> proposers ? Role.PROPOSER : i < main ? Role.ACCEPTOR : Role.AUXILIARY).toList();
    return new Shape(name, roles, passives, isMastered());
  }

  /** Stand-ins for the copies of a shape. */
  public static List<Copy> placeholders(int copies) {
    return IntStream.rangeClosed(1, copies)
        .mapToObj(i -> new Copy(i, NodeId.of("copy"), Copy.ANY_STORE)).toList();
  }

  /** The settings that no configuration of a group can change. */
  public static Map<Setting<?>, Object> fixed(Shape shape) {
    return Map.of(
        // The plugin demands an address, although the host gives it the register.
        MasterSettings.SERVERS, shape.mastered() ? "hosts:1" : "",
        // A replica in memory, or a founder of the master with a new disk, waits to be replaced.
        ReplicationSettings.NEW_INCARNATION, true);
  }

  /** With longer periods than single nodes have, unless they are configured. */
  public static Settings paced(Plugins.Election election, Settings configured) {
    Settings settings = configured.has(BroadcastSettings.PROGRESS)
        ? configured : configured.with(BroadcastSettings.PROGRESS, HEARTBEAT);
    boolean tuned = election.needsLease()
        || Stream.of(OmegaPlugin.HEARTBEAT, OmegaPlugin.TIMEOUT, OmegaPlugin.TIMEOUT_MAX)
            .anyMatch(configured::has);
    return tuned ? settings : settings.with(OmegaPlugin.HEARTBEAT, HEARTBEAT)
        .with(OmegaPlugin.TIMEOUT, TIMEOUT).with(OmegaPlugin.TIMEOUT_MAX, TIMEOUT_MAX);
  }

  private boolean isMastered() {
    return plugins.get(Slot.RECONFIG) instanceof Plugins.Reconfig reconfig
        && reconfig.authority().equals(Optional.of(Authority.MASTER));
  }
}
