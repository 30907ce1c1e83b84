package io.synod.codec.handshake;

import io.synod.api.message.KnownError;
import io.synod.api.model.ClusterId;
import io.synod.api.plugin.Plugins;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Which callers a node accepts, by their handshake. Any thread. */
public final class Admission {
  private final Plugins.LocalEndpoint endpoint;
  private final Supplier<ClusterId> cluster;
  private final NameHolders names;
  private volatile Set<String> known = Set.of();
  private volatile boolean listensToAll;

  public Admission(Plugins.LocalEndpoint endpoint, Supplier<ClusterId> cluster, NameHolders names) {
    this.names = names;
    this.endpoint = endpoint;
    this.cluster = cluster;
  }

  /** Replaces the nodes that may send. */
  public void known(Set<String> ids) {
    known = ids;
  }

  public boolean knows(String id) {
    return known.contains(id);
  }

  /** Whether other nodes may send, too. */
  public void listenToAll(boolean all) {
    listensToAll = all;
  }

  /** Whether a connection of that node may stay open. */
  public boolean admits(String id) {
    return listensToAll || knows(id);
  }

  /** Why the caller, a node or a client, is at the wrong address. */
  public Optional<String> wrongAddress(Handshake.Hello hello) {
    if (!hello.cluster().equals(endpoint.cluster())) {
      return Optional.of("it belongs to cluster '" + endpoint.cluster()
          + "', the caller to cluster '" + hello.cluster() + "'");
    }
    return !hello.client() && hello.id().equals(endpoint.self().name())
        ? Optional.of("it is itself named " + hello.id()) : Optional.empty();
  }

  /**
   * Why a node at the right address is refused; empty if it is not.
   *
   * @param displaces whether a node of its name is connected
   */
  public String refusalOfPeer(Handshake.Hello hello, boolean displaces) {
    // A node that listens to all must learn of strangers, but none may displace a peer of its name.
    if (cluster.get().contradicts(hello.clusterId()) && (!listensToAll || displaces)) {
      return Handshake.otherCluster(endpoint.self(), cluster.get(), hello.id(), hello.clusterId());
    }
    return admits(hello.id()) ? "" : hello.id() + KnownError.NOT_A_MEMBER.words() + ", as far as "
        + endpoint.self() + " knows: add it with 'synod members add', or switch it off";
  }

  /** Why a node that has proven its name is refused all the same; empty if it is not. */
  public String refusalOfNamesake(Handshake.Hello hello) {
    return names.refusal(hello).orElse("");
  }

  public NameHolders names() {
    return names;
  }

  /** The answer of this node; an empty refusal accepts the connection. */
  public Handshake.Answer answer(int version, int maxFrame, String refusal) {
    return new Handshake.Answer(version, endpoint.incarnation().number(), maxFrame,
        endpoint.self().name(), refusal, Optional.of(cluster.get()), names.run());
  }
}
