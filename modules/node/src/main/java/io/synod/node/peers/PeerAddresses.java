package io.synod.node.peers;

import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.transport.PeerAddress;
import io.synod.peers.liveness.AddressTurns;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.timing.Durations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Tells the network where the peers are. If the era and this node's file disagree about a member,
 * it is called where it answers. Loop thread only.
 */
public final class PeerAddresses {
  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final PeerNetwork network;
  private final FailureDetector detector;
  private final Map<NodeId, Search> searches = new TreeMap<>();
  private Map<NodeId, PeerAddress> given = new TreeMap<>();

  /** For one member with two addresses. */
  private final class Search {
    private PeerAddress first;
    private PeerAddress other;
    private long silentNanos;

    /** Empty once the member has answered, for as long as it is heard. */
    private OptionalLong askedAt = OptionalLong.of(context.clock().nanos());

    Search(PeerAddress stored, PeerAddress inFile) {
      first = stored;
      other = inFile;
    }

    PeerAddress address() {
      return new AddressTurns(3 * Durations.WATCH + network.timeToBeCalled().toNanos() / 2)
          .after(silentNanos, first, other);
    }

    /** Its messages arrive from wherever it is, so only an echo proves an address. */
    void check(NodeId id) {
      if (askedAt.isEmpty() && detector.hears(id)) {
        return;
      }
      PeerAddress tried = address();
      askedAt = OptionalLong.of(askedAt.orElse(context.clock().nanos()));
      if (detector.hears(id) && detector.hasReached(id, askedAt.getAsLong())) {
        other = tried.equals(first) ? other : first;
        first = tried;
        silentNanos = 0;
        askedAt = OptionalLong.empty();
      } else if (!detector.hasBusyLink(id)) {
        // The one who hears the other has the wrong address, and must change before the other does.
        silentNanos += (detector.hears(id) ? 2 : 1) * Durations.WATCH;
        if (!address().equals(tried)) {
          askedAt = OptionalLong.of(context.clock().nanos());
          publish();
        }
        detector.hasReached(id, context.clock().nanos()); // asks it
      }
    }
  }

  PeerAddresses(NodeContext context, ConfigurationSource configurations, PeerNetwork network,
      FailureDetector detector) {
    this.context = context;
    this.configurations = configurations;
    this.network = network;
    this.detector = detector;
  }

  /** The addresses of the eras, and those that a change tries. */
  void reach(Map<NodeId, PeerAddress> addresses) {
    searches.keySet().removeIf(id -> !given.get(id).equals(addresses.get(id)));
    given = addresses;
    publish();
  }

  private void publish() {
    Map<NodeId, PeerAddress> called = new TreeMap<>(given);
    searches.forEach((id, search) -> called.put(id, search.address()));
    network.reach(called);
  }

  /** Called every second. An address that a change tries must answer itself. */
  public void check() {
    for (Member inFile : context.initialConfiguration().members()) {
      NodeId id = inFile.id();
      configurations.activeConfiguration().member(id)
          .filter(stored -> !stored.address().equals(inFile.address()) && stored.isProcess()
              && inFile.isProcess() && !id.equals(context.self()))
          .map(PeerAddresses::addressOf).filter(stored -> stored.equals(given.get(id)))
          .ifPresent(stored -> searches
              .computeIfAbsent(id, same -> new Search(stored, addressOf(inFile))).check(id));
    }
  }

  private static PeerAddress addressOf(Member process) {
    return PeerAddress.parse(process.acceptor().getAuthority());
  }

  /** Clients and new members get the stored addresses, so these should be corrected. */
  public Optional<String> warning() {
    List<String> moved = searches.keySet().stream()
        .filter(id -> configurations.activeConfiguration().member(id).isPresent()
            && !searches.get(id).first.equals(given.get(id)))
        .map(id -> id + "@" + searches.get(id).first).toList();
    return moved.isEmpty() ? Optional.empty() : Optional.of("the cluster has stored other addresses"
        + " than " + moved + ", where these members have answered: run 'synod members set' with"
        + " the present addresses and the roles of all members");
  }
}
