package io.synod.runtime.host;

import io.synod.api.model.Role;
import io.synod.api.transport.PeerAddress;
import io.synod.host.HostSettings;
import io.synod.host.directory.HostEntry;
import io.synod.replication.limits.SkippedCommand;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.config.Variant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What a host demands of its configuration, beyond what a node does. */
public final class HostChecks {
  private HostChecks() {}

  /** Refuses what a start would refuse, and returns what it would warn about. */
  public static List<String> warnings(NodeConfig config) throws InvalidConfigurationException {
    address(config);
    return new InheritedKeys(config).warnings();
  }

  /** Where the others reach this host. The exception lists all errors. */
  static PeerAddress address(NodeConfig config) throws InvalidConfigurationException {
    List<String> errors = new ArrayList<>();
    if (!config.variant().name().equals(Variant.DEFAULT)) {
      errors.add(RuntimeSettings.VARIANT.key() + ": each group of a host has its own variant;"
          + " remove this key, and name the variant when you create a group");
    }
    if (config.get(RuntimeSettings.MEMBERS).isEmpty()
        || config.initialConfiguration().members().stream().anyMatch(
            member -> member.role() != Role.ACCEPTOR)) {
      errors.add(RuntimeSettings.MEMBERS.key() + ": list the first hosts as name@host:port, without"
          + " roles or passive acceptors; those belong to a group");
    }
    if (Stream.concat(Stream.of(config.node()), config.members().keySet().stream())
        .anyMatch(name -> name.name().length() > HostEntry.Profile.MAX_NAME)) {
      errors.add(RuntimeSettings.NODE.key() + ": the name of a host has at most "
          + HostEntry.Profile.MAX_NAME + " characters");
    }
    SkippedCommand.errorAtHost(config.settings()).ifPresent(errors::add);
    PeerAddress address = config.members().getOrDefault(config.node(), config.listen());
    try {
      String given = config.get(HostSettings.ADDRESS);
      address = given.isEmpty() ? address : PeerAddress.parse(given);
      if (address.port() == 0 || Set.of("0.0.0.0", "::", "[::]").contains(address.host())) {
        errors.add(HostSettings.ADDRESS.key() + ": other hosts cannot reach " + address
            + "; give the name and port at which they can");
      }
    } catch (IllegalArgumentException e) {
      errors.add(HostSettings.ADDRESS.key() + ": " + e.getMessage());
    }
    if (!errors.isEmpty()) {
      throw new InvalidConfigurationException(errors);
    }
    return address;
  }
}
