package io.synod.client.core;

import io.synod.api.message.ClientMessage;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.PeerAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** The hosts that a client knows, and its one connection to each of those that it uses. */
final class HostPool {
  /** An address that has failed and is not tried any more is forgotten after this many pings. */
  private static final int REMEMBERED_PINGS = 600;

  private final List<PeerAddress> given;
  private final ClientTransport transport;
  private final Predicate<ClientEvent> events;
  private final ClientLimits limits;
  private final RandomGenerator random;
  private final Map<PeerAddress, HostConnection> connections = new LinkedHashMap<>();
  /** When the last connection to each address has ended, unless another one has succeeded. */
  private final Map<PeerAddress, Long> downAt = new LinkedHashMap<>();
  /** The connections under the addresses by which other hosts name their host. */
  private final Map<PeerAddress, PeerAddress> aliases = new LinkedHashMap<>();
  private final List<HostConnection> unflushed = new ArrayList<>();
  private List<PeerAddress> learned = List.of();
  private boolean hasMetHost;
  private long nextCheck;

  /** {@code events} takes an event for the client's thread, and is false if that has ended. */
  HostPool(List<PeerAddress> given, ClientTransport transport, Predicate<ClientEvent> events,
      ClientLimits limits, RandomGenerator random) {
    this.given = given;
    this.transport = transport;
    this.events = events;
    this.limits = limits;
    this.random = random;
  }

  /** All addresses in random order, but those with a connection first. Never empty. */
  List<PeerAddress> addresses() {
    Set<PeerAddress> known = new LinkedHashSet<>(given);
    known.addAll(connections.keySet());
    learned.forEach(address -> known.add(aliases.getOrDefault(address, address)));
    List<PeerAddress> all = new ArrayList<>(known);
    Collections.rotate(all, random.nextInt(all.size()));
    all.sort(Comparator.comparing(address -> !connections.containsKey(address)));
    return all;
  }

  /** The addresses that a host has told, as far as this client may and can use them. */
  List<PeerAddress> usable(List<String> told) {
    return told.stream().flatMap(text -> parsed(text).stream())
        .map(address -> aliases.getOrDefault(address, address)).toList();
  }

  private Optional<PeerAddress> parsed(String text) {
    try {
      return limits.learnMembers() ? Optional.of(PeerAddress.parse(text)) : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  boolean isDown(PeerAddress host) {
    return downAt.containsKey(host);
  }

  /** Finds out in the background whether a host that was down has returned. */
  void probe(PeerAddress host, long now) {
    if (now - downAt.get(host) >= limits.ping()) {
      connection(host, now);
    }
  }

  /** The connection to that host, which may still be in the making. */
  HostConnection connection(PeerAddress host, long now) {
    HostConnection connection = connections.get(host);
    if (connection == null) {
      connection = new HostConnection(host, this, limits, now);
      nextCheck = connections.isEmpty() && !hasMetHost ? connection.nextTime()
          : NanoTime.earlier(nextCheck, connection.nextTime());
      connections.put(host, connection);
      connection.connect(transport, events);
    }
    return connection;
  }

  void told(PeerAddress from, ClientMessage.Hosts hosts) {
    hasMetHost = true;
    downAt.remove(from);
    parsed(hosts.self()).ifPresent(self -> aliases.put(self, from));
    List<String> all = new ArrayList<>(hosts.others());
    all.add(hosts.self());
    learned = all.stream().flatMap(text -> parsed(text).stream()).toList();
  }

  boolean hasMetHost() {
    return hasMetHost;
  }

  void ended(PeerAddress host, long now) {
    connections.remove(host);
    aliases.values().removeIf(host::equals);
    downAt.put(host, now);
  }

  /** That connection has messages for {@link #flush}. */
  void hasOutput(HostConnection connection) {
    unflushed.add(connection);
  }

  void flush() {
    unflushed.forEach(HostConnection::flush);
    unflushed.clear();
  }

  void onTime(long now) {
    if (!isInUse() || nextCheck - now > 0) {
      return;
    }
    nextCheck = now + limits.ping();
    List.copyOf(connections.values()).forEach(connection -> connection.onTime(now));
    connections.values().forEach(each -> nextCheck = NanoTime.earlier(nextCheck, each.nextTime()));
    downAt.values().removeIf(time -> now - time > REMEMBERED_PINGS * limits.ping());
    if (connections.isEmpty() && hasMetHost) { // an idle client, too, must learn of new hosts
      addresses().stream().filter(host -> !isDown(host) || now - downAt.get(host) >= limits.ping())
          .min(Comparator.comparing(this::isDown)).ifPresent(host -> connection(host, now));
    }
  }

  private boolean isInUse() {
    return hasMetHost || !connections.isEmpty();
  }

  long nextTime(long otherwise) {
    return isInUse() ? NanoTime.earlier(otherwise, nextCheck) : otherwise;
  }

  void close() {
    connections.values().forEach(HostConnection::close);
    connections.clear();
  }
}
