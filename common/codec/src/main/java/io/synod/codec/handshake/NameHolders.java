package io.synod.codec.handshake;

import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.transport.NameClash;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Gives each name to one process. Messages show only the name of their sender, so a second process
 * with that name could speak for the first. A process holds its name while it has a connection with
 * this one. The one that answers at the peer's address is always let in. At a new address,
 * which may be a mistake, it keeps others out only after it has called. Any thread.
 */
public final class NameHolders {
  /** A peer that has restarted may call before the end of its old connection is noticed. */
  private static final int CALLS_OF_A_RESTART = 3;
  private static final int MAX_REFUSED = 64;
  private static final long WARNING_NANOS = Duration.ofSeconds(10).toNanos();

  private final NodeId self;
  private final long run;
  private final Supplier<ClusterId> cluster;
  private final LongSupplier nanos;
  private final Duration lingering;
  private final Map<String, Line> inbound = new HashMap<>();
  private final Map<String, Line> outbound = new HashMap<>();
  private final Map<Peer, Refused> refused = new LinkedHashMap<>();
  /** The names with a new address, from which no process has called yet. */
  private final Set<String> moving = new HashSet<>();

  /** Earlier releases have the run 0, and differ only by their stores. */
  private record Peer(String name, long store, long run) {
    static Peer of(Handshake.Hello hello) {
      return new Peer(hello.id(), hello.incarnation(), hello.run());
    }
  }

  private record Line(Peer peer, ClusterId cluster, BooleanSupplier isOpen) {}

  private record Refused(long calls, long firstNanos, long lastNanos) {
    boolean insists() {
      return calls > CALLS_OF_A_RESTART;
    }
  }

  /**
   * {@code run} tells this start from all others, also from those of a copy of its store.
   *
   * @param lingering how long the connection of a failed machine may seem to be open
   */
  public NameHolders(
      NodeId self, long run, Supplier<ClusterId> cluster, LongSupplier nanos, Duration lingering) {
    this.lingering = lingering;
    this.self = self;
    this.run = run;
    this.cluster = cluster;
    this.nanos = nanos;
  }

  public long run() {
    return run;
  }

  /** That caller uses its connection. */
  public synchronized void calledBy(Handshake.Hello hello, BooleanSupplier isOpen) {
    put(inbound, new Line(Peer.of(hello), hello.clusterId(), isOpen));
  }

  /** That process has accepted a connection at the address of its name. */
  public synchronized void reached(Handshake.Answer answer, BooleanSupplier isOpen) {
    put(outbound, new Line(new Peer(answer.id(), answer.incarnation(), answer.run()),
        answer.clusterId().orElse(ClusterId.NONE), isOpen));
  }

  /** That peer is called at another address from now on. */
  public synchronized void moved(NodeId peer) {
    outbound.remove(peer.name());
    moving.add(peer.name());
  }

  private Optional<Peer> holder(Map<String, Line> lines, String name) {
    return Optional.ofNullable(lines.get(name))
        .filter(line -> line.isOpen().getAsBoolean() && !line.cluster().contradicts(cluster.get()))
        .map(Line::peer);
  }

  private void put(Map<String, Line> lines, Line line) {
    lines.values().removeIf(old -> !old.isOpen().getAsBoolean());
    String name = line.peer().name();
    lines.put(name, line);
    refused.remove(line.peer());
    if (holder(inbound, name).isPresent() && holder(inbound, name).equals(holder(outbound, name))) {
      moving.remove(name);
    }
  }

  /** One that ran beside the holder stays refused: it would take the name at the next restart. */
  synchronized Optional<String> refusal(Handshake.Hello hello) {
    Peer caller = Peer.of(hello);
    Optional<Peer> calling = holder(inbound, hello.id());
    Optional<Peer> answering = holder(outbound, hello.id());
    boolean isFree = calling.isEmpty() && (answering.isEmpty() || moving.contains(hello.id()));
    long now = nanos.getAsLong();
    Refused before = Objects.requireNonNullElse(refused.remove(caller), new Refused(0, now, now));
    boolean ranBesideHolder =
        caller.run() != 0 && before.lastNanos() - before.firstNanos() > lingering.toNanos();
    if (List.of(calling, answering).contains(Optional.of(caller)) || isFree && !ranBesideHolder) {
      return Optional.empty();
    }
    refused.put(caller, new Refused(before.calls() + 1, before.firstNanos(), now));
    if (refused.size() > MAX_REFUSED) {
      refused.remove(refused.keySet().iterator().next());
    }
    return Optional.of(NameClash.OWN_NAME.text(self, hello.id()));
  }

  /** Present while a second process calls under the name of that peer. */
  public synchronized Optional<NameClash> clash(NodeId peer) {
    boolean calls = !refused.isEmpty() && refused.entrySet().stream().anyMatch(each ->
        each.getKey().name().equals(peer.name()) && each.getValue().insists()
            && nanos.getAsLong() - each.getValue().lastNanos() < WARNING_NANOS);
    return calls ? Optional.of(NameClash.PEERS_NAME) : Optional.empty();
  }

  /** The same for the operator. */
  public Optional<String> warning(NodeId peer) {
    return clash(peer).map(clash -> clash.text(self, peer.name()));
  }
}
