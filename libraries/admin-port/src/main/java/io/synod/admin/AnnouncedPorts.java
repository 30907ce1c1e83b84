package io.synod.admin;

import io.synod.api.plugin.Setting;
import io.synod.api.transport.PeerAddress;
import io.synod.host.HostSettings;
import io.synod.runtime.config.NodeConfig;
import java.util.Optional;
import java.util.Set;

/** Where the ports of a host can be reached, as its labels tell the other hosts. */
public final class AnnouncedPorts {
  /** The label with the address of the admin port. */
  public static final String ADMIN = "admin";
  private static final Set<String> ALL_INTERFACES = Set.of("0.0.0.0", "::", "[::]");

  private AnnouncedPorts() {}

  /** A port at all interfaces is named by the address of the host. Empty for any free port. */
  public static Optional<PeerAddress> reachable(NodeConfig config, Setting<String> port) {
    PeerAddress own = address(config.get(HostSettings.ADDRESS))
        .orElse(config.members().getOrDefault(config.node(), config.listen()));
    return address(config.get(port)).filter(at -> at.port() != 0).map(
        at -> ALL_INTERFACES.contains(at.host()) ? new PeerAddress(own.host(), at.port()) : at);
  }

  /** The address in a label; empty if it has none. */
  public static Optional<PeerAddress> address(String text) {
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(PeerAddress.parse(text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
