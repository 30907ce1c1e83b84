package io.synod.serving.host;

import io.synod.api.message.ClientMessage;
import io.synod.api.message.ClientMessage.ChannelState;
import io.synod.api.node.Traffic;
import io.synod.serving.gateway.ClientGateway;
import io.synod.serving.gateway.SharedLink;
import java.util.ArrayList;
import java.util.List;

/**
 * One channel of a client, which the gateway of a replica takes for a connection. It never leads to
 * another replica, so a session never reaches another generation of its group. Thread-safe.
 */
final class GroupChannel implements SharedLink {
  private final long number;
  private final String group;
  private final ClientChannels connection;
  private final HostClients host;
  /** Null until the channel is open. */
  private volatile ServingReplica replica;
  private volatile boolean closed;
  private volatile long toldAt;
  private volatile List<String> told = List.of();
  private long requested;

  GroupChannel(long number, String group, ClientChannels connection, HostClients host) {
    this.number = number;
    this.group = group;
    this.connection = connection;
    this.host = host;
  }

  long number() {
    return number;
  }

  String group() {
    return group;
  }

  boolean leadsTo(ServingReplica started) {
    return started.equals(replica);
  }

  void onFound(GroupFinder.Found found) {
    if (found instanceof GroupFinder.Here here) {
      replica = here.replica();
      tellHosts(true);
    } else if (found instanceof GroupFinder.NotHere other) {
      host.traffic().count(Traffic.Answer.REDIRECTED);
      end(other.reason());
    } else if (forget()) {
      host.traffic().count(Traffic.Answer.INVALID);
      connection.send(new ChannelState(number, ChannelState.Kind.NO_GROUP, 0, List.of(),
          ((GroupFinder.NoGroup) found).reason()));
    }
  }

  /** Idle clients are not told, so a change of the hosts causes no message for each group. */
  private void tellHosts(boolean inAnyCase) {
    toldAt = host.finder().changes();
    GroupFinder.Place place = host.finder().place(group);
    long generation = replica.group().generation();
    List<String> hosts = place.generation() == generation ? place.hosts() : List.of();
    if (inAnyCase || !hosts.equals(told)) {
      told = hosts;
      connection.send(new ChannelState(number, ChannelState.Kind.OPEN, generation, hosts, ""));
    }
  }

  /** A client must wait for the channel to open, because only then it knows the generation. */
  void onRequest(ClientMessage request) {
    ServingReplica to = replica;
    if (to == null) {
      end("a request came before the channel was open");
      return;
    } else if (toldAt != host.finder().changes()) {
      tellHosts(false);
    }
    if (request instanceof ClientMessage.Ping || host.hasRoomForRequest(request.size())) {
      to.clients().onClientMessage(this, request);
    } else {
      host.traffic().count(Traffic.Answer.OVERLOADED);
      send(ClientGateway.refusal(request, ClientMessage.Refusal.Kind.OVERLOADED,
          "too many bytes of requests wait at " + host.self()));
    }
    if (closed) { // meanwhile, so the gateway may have taken it for a new client
      to.clients().onClientClosed(this);
    }
  }

  /** Closes the channel, and tells the client why, and where else the group is. */
  void end(String reason) {
    if (forget()) {
      GroupFinder.Place place = host.finder().place(group);
      connection.send(new ChannelState(
          number, ChannelState.Kind.NOT_HERE, place.generation(), place.hosts(), reason));
    }
  }

  /** Closes the channel without a word; false if it was closed before. */
  boolean forget() {
    synchronized (this) {
      if (closed) {
        return false;
      }
      closed = true;
      connection.addRequested(-requested); // a replica that stops never takes them
    }
    connection.remove(this);
    if (replica != null) {
      replica.clients().onClientClosed(this);
    }
    return true;
  }

  @Override
  public void close() {
    end("the replica of " + group + " at " + host.self() + " has closed the channel");
  }

  @Override
  public void send(ClientMessage message) {
    sendAll(List.of(message));
  }

  @Override
  public void sendAll(List<ClientMessage> messages) {
    if (!closed) {
      List<ClientMessage> wrapped = new ArrayList<>(messages.size());
      messages.forEach(message -> wrapped.add(new ClientMessage.InChannel(number, message)));
      connection.sendAll(wrapped);
    }
  }

  @Override
  public long waiting() {
    return connection.waiting();
  }

  @Override
  public synchronized long addRequested(long bytes) {
    requested += bytes;
    return connection.addRequested(closed ? 0 : bytes);
  }

  @Override
  public boolean hasRoomForAnswers() {
    return host.hasRoomForAnswers();
  }
}
