package io.synod.testkit.contracts;

import io.synod.api.message.ClientMessage;
import io.synod.api.message.Message;
import io.synod.api.message.ReplicationMessage.ReadIndex;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.NameClash;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.Transport;
import io.synod.api.transport.TransportException;
import io.synod.codec.KryoCodec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * A transport under test that records everything it reports. Each method waits until a thread
 * in the role of the node's loop has called the transport.
 */
public final class TransportNode implements AutoCloseable {
  /** The time limit for everything that a test waits for. */
  public static final long TIMEOUT_SECONDS = 20;

  /** Precedes a line that requires no action. */
  public static final String INFO = "for information: ";

  private static final int RETRY_MILLIS = 20;
  private static final int TRIES_AFTER_REFUSAL = 5;

  private final NodeId id;
  private final Transport transport;
  private final TransportLoop loop;
  private final Map<NodeId, PeerAddress> peers = new LinkedHashMap<>();
  private final BlockingQueue<Received> received = new LinkedBlockingQueue<>();
  private final BlockingDeque<String> lines = new LinkedBlockingDeque<>();
  private final Set<NodeId> arriving = ConcurrentHashMap.newKeySet();
  private final Set<NodeId> down = ConcurrentHashMap.newKeySet();
  private final ClientRecorder clients = new ClientRecorder();

  /** A message and its sender. */
  public record Received(NodeId from, Message message) {}

  /** An event of a client connection; the message is null when the connection was closed. */
  public record ClientEvent(ClientReceiver.ClientLink link, ClientMessage message) {}

  private TransportNode(
      Plugins.TransportPlugin plugin, String cluster, String name, PeerAddress listen,
      Settings settings) {
    id = NodeId.of(name);
    transport = plugin.node(
        new Plugins.LocalEndpoint(cluster, id, new Incarnation(name.hashCode()), listen),
        KryoCodec::new, settings, new Plugins.Log() {
          @Override
          public void warn(String line) {
            lines.add(line);
          }

          @Override
          public void info(String line) {
            lines.add(INFO + line);
          }
        });
    loop = new TransportLoop(transport);
  }

  /** Starts the node side of a transport, without peers. */
  public static TransportNode start(
      Plugins.TransportPlugin plugin, String cluster, String name, PeerAddress listen,
      Settings settings) throws TransportException {
    TransportNode node = new TransportNode(plugin, cluster, name, listen, settings);
    try {
      node.loop.run(() -> node.transport.start(node.new PeerRecorder(), node.clients));
    } catch (CompletionException e) {
      node.close();
      if (e.getCause() instanceof TransportException cause) {
        throw cause;
      }
      throw e;
    }
    return node;
  }

  /** The node's id. */
  public NodeId id() {
    return id;
  }

  /** The address at which it listens. */
  public PeerAddress address() {
    return transport.listening();
  }

  /** Makes {@code other} a peer, at its current address. */
  public void knows(TransportNode other) {
    knows(other.id(), other.address());
  }

  /** Makes {@code peer} a peer at {@code address}. */
  public void knows(NodeId peer, PeerAddress address) {
    peers.put(peer, address);
    loop.run(() -> transport.peers(peers));
  }

  /** Removes a peer. */
  public void forgets(NodeId peer) {
    peers.remove(peer);
    loop.run(() -> transport.peers(peers));
  }

  /** Sets whether nodes that are not peers may send. */
  public void listensToAll(boolean all) {
    loop.run(() -> transport.listenToAll(all));
  }

  /** Queues without flushing. */
  public void queue(NodeId to, Message message) {
    loop.run(() -> transport.send(to, message));
  }

  /** Ends the turn. */
  public void flush() {
    loop.run(transport::flush);
  }

  /** Sends one message in a turn of its own. */
  public void send(NodeId to, Message message) {
    queue(to, message);
    flush();
  }

  /**
   * Sends one message without the loop, on the calling thread.
   *
   * @deprecated as {@link Transport#sendAside}
   */
  @Deprecated
  public void sendAside(NodeId to, Message message) {
    transport.sendAside(to, message);
  }

  /** Keeps the loop busy with that task. */
  public void busyWith(Runnable task) {
    loop.run(task::run);
  }

  /** Sends one message that should not wait behind earlier ones. */
  public void sendAhead(NodeId to, Message message) {
    loop.run(() -> transport.sendAhead(to, message));
    flush();
  }

  Optional<Runnable> prepare(NodeId to, Message message) {
    AtomicReference<Optional<Runnable>> task = new AtomicReference<>();
    flush();
    busyWith(() -> task.set(transport.prepare(List.of(to), List.of(message))));
    return task.get();
  }

  /** The peers for which the transport has reported parts of a message. */
  public Set<NodeId> arriving() {
    return Set.copyOf(arriving);
  }

  /** The peers that the transport has reported as down. */
  public Set<NodeId> down() {
    return Set.copyOf(down);
  }

  /** What the transport knows of a second process with this node's name, or that peer's. */
  public Optional<NameClash> nameClash(NodeId peer) {
    AtomicReference<Optional<NameClash>> clash = new AtomicReference<>();
    busyWith(() -> clash.set(transport.nameClash(peer)));
    return clash.get();
  }

  /** Sends messages with this mark until one arrives, then removes all messages with this mark. */
  public void reaches(TransportNode other, long mark) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    Received arrived = null;
    while (arrived == null) {
      if (System.nanoTime() - deadline > 0) {
        throw late("a message of " + id + " at " + other.id, lines);
      }
      send(other.id, new ReadIndex(mark));
      arrived = other.received.poll(RETRY_MILLIS, TimeUnit.MILLISECONDS);
      while (arrived != null && !arrived.equals(new Received(id, new ReadIndex(mark)))) {
        arrived = other.received.poll();
      }
    }
    // A second mark, which is sent once, separates the repeated messages from later ones.
    send(other.id, new ReadIndex(-mark));
    other.awaits(r -> r.equals(new Received(id, new ReadIndex(-mark))));
  }

  /** Waits for the next message; fails if none comes. */
  public Received next() throws InterruptedException {
    Received next = received.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    if (next == null) {
      throw late("the next message at " + id, lines);
    }
    return next;
  }

  /** Receives messages until one matches; returns the others. */
  public List<Received> awaits(Predicate<Received> fits) throws InterruptedException {
    List<Received> before = new ArrayList<>();
    for (Received next = next(); !fits.test(next); next = next()) {
      before.add(next);
    }
    return before;
  }

  /** The messages that have arrived and were not read. */
  public List<Received> arrived() {
    return List.copyOf(received);
  }

  /** Waits for a log line that contains all parts. */
  public String says(String... parts) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    List<String> others = new ArrayList<>();
    while (true) {
      String line = lines.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (line == null) {
        throw late("a log line of " + id + " with all of " + List.of(parts), others);
      }
      if (List.of(parts).stream().allMatch(line::contains)) {
        return line;
      }
      others.add(line);
    }
  }

  /** Sends until both nodes have logged something, which the caller can then read. */
  public void sendsUntilBothSpeak(TransportNode other) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    boolean both = false;
    while (!both) {
      if (System.nanoTime() - deadline > 0) {
        throw late("a log line of " + id + " and one of " + other.id + ", which has logged "
            + other.lines, lines);
      }
      send(other.id, new ReadIndex(1));
      both = speaks() && other.speaks();
    }
  }

  /** Sends to a node that accepts all, until it receives or {@code refuser} logs something. */
  void sendsUntilRefusedBy(TransportNode refuser, TransportNode to) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    to.listensToAll(true);
    refuser.lines.clear();
    knows(to);
    // It goes on after the first line, which may be one about an accepted connection.
    for (int left = TRIES_AFTER_REFUSAL; left > 0 && to.received.isEmpty(); ) {
      if (System.nanoTime() - deadline > 0) {
        throw late("a log line of " + refuser.id, lines);
      }
      send(to.id, new ReadIndex(1));
      Optional.ofNullable(to.received.poll(RETRY_MILLIS, TimeUnit.MILLISECONDS))
          .ifPresent(to.received::add);
      left -= refuser.lines.isEmpty() ? 0 : 1;
    }
  }

  private boolean speaks() throws InterruptedException {
    String line = lines.poll(RETRY_MILLIS, TimeUnit.MILLISECONDS);
    if (line != null) {
      lines.addFirst(line);
    }
    return line != null;
  }

  /** The log lines that were not read yet. */
  public List<String> lines() {
    return List.copyOf(lines);
  }

  /** Waits for the next event of any client. */
  public ClientEvent nextClientEvent() throws InterruptedException {
    ClientEvent next = clients.events.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    if (next == null) {
      throw late("a call of the ClientReceiver of " + id, lines);
    }
    return next;
  }

  @Override
  public void close() {
    loop.close();
  }

  private AssertionError late(String expected, Collection<String> logged) {
    return new AssertionError("waited " + TIMEOUT_SECONDS + " s in vain for " + expected + "; " + id
        + " has logged " + logged);
  }

  private final class PeerRecorder implements Transport.PeerReceiver {
    @Override
    public void onMessage(NodeId from, Message message) {
      received.add(new Received(from, message));
    }

    @Override
    public void onBytes(NodeId from) {
      arriving.add(from);
    }

    @Override
    public void onDown(NodeId peer) {
      down.add(peer);
    }
  }

  private static final class ClientRecorder implements ClientReceiver {
    private final BlockingQueue<ClientEvent> events = new LinkedBlockingQueue<>();

    @Override
    public void onClientMessage(ClientLink client, ClientMessage message) {
      events.add(new ClientEvent(client, message));
    }

    @Override
    public void onClientClosed(ClientLink client) {
      events.add(new ClientEvent(client, null));
    }
  }
}
