package io.synod.testkit.simulator.node;

import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.Settings;
import io.synod.quorum.MajorityPlugin;
import io.synod.testkit.simulator.NodeProcess;
import io.synod.testkit.simulator.network.Addresses;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * The configuration file of one node.
 *
 * @param quorum the quorum system that it names for era 0, if that is another one
 * @param refused whether a store that has recorded its settings must refuse the start
 */
public record OtherFile(
    NodeProcess.Factory processes, Settings settings, Optional<String> quorum, boolean refused) {

  Configuration eraZero(Configuration usual) {
    return usual.quorum(quorum.orElse(usual.quorum()));
  }

  /** What a node makes of a file that names no members. */
  static Configuration eraZeroWithoutList(NodeId node, Configuration usual) {
    URI address = Seat.of(node, Addresses.of(node)).acceptor();
    Member self = new Member(node, Incarnation.FIRST_STORE, address, Role.ACCEPTOR);
    return new Configuration(List.of(self), MajorityPlugin.NAME, usual.mode());
  }
}
