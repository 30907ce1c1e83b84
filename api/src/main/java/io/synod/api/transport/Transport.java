package io.synod.api.transport;

import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sends messages between nodes. Best effort: when connections break, it may lose, duplicate and
 * reorder messages. It never blocks, and never throws because of a peer. The queue of each peer is
 * limited; when it is full, messages are dropped. The layers above send again what is lost. All
 * methods except {@code start}, {@code listening} and {@code close} are called on the loop only.
 *
 * <p>To write a transport, extend {@code io.synod.transport.framed.FramedTransportPlugin}, which
 * implements this interface over any kind of connection.
 *
 * <p>The contract suites for transports check the following rules; a failure quotes its rule. To
 * log means to call {@link io.synod.api.plugin.Plugins.Log}. An address in a text is written as by
 * {@link PeerAddress#toString}. What must happen must do so within 20 seconds.
 *
 * <h2>Delivery</h2>
 *
 * <ul>
 *   <li>Two nodes that have each other as peers exchange messages, and the receiver learns the id
 *       of the sender. After the first message has arrived, the next is not lost.
 *   <li>While a connection lasts and its queue has room, each message arrives once and in order.
 *       With default settings there is room for 5,000 messages of together 5 MB.
 *   <li>A message that is sent to several peers in one turn arrives whole at each, and in order
 *       with the others.
 *   <li>The messages of plugins arrive unchanged, from the empty one to the largest.
 *   <li>With default settings a message of 8 MiB arrives whole.
 *   <li>A small message stays in the queue until {@code flush} is called.
 *   <li>A second {@code flush} sends no message again.
 *   <li>A message of {@code sendAhead} arrives once, like any other.
 *   <li>If {@code prepare} returns a task, its messages arrive only after that has run.
 *   <li>A message to an unknown node or to the node itself is dropped without an exception, even if
 *       the node is among its own peers.
 *   <li>The queue for a peer that cannot be reached is limited by a setting. When the peer appears,
 *       no more than about that limit arrives, and then new messages do.
 *   <li>A peer that restarts at its address is reached again in both directions, without another
 *       call of {@code peers}.
 *   <li>A peer that has moved is reached in both directions once {@code peers} has given its new
 *       address.
 *   <li>If messages have a size limit, the sender drops a larger one and logs the id of the peer
 *       and the limit in bytes. The messages before and after it arrive.
 *   <li>A message above the limit of the receiver is not delivered, and one side logs that limit in
 *       bytes. Later messages arrive.
 * </ul>
 *
 * <h2>Strangers</h2>
 *
 * <ul>
 *   <li>Nothing is delivered to a node of another cluster. Both nodes log a line with the word
 *       cluster and both names in single quotes, as in: cluster 'a' is not 'b'.
 *   <li>Nothing is delivered from a node that is not a peer. Both nodes log a line with the id of
 *       the sender.
 *   <li>After {@code listenToAll(true)} messages of any node of the cluster are delivered. After
 *       {@code listenToAll(false)} a node that is not a peer is refused again, also on an open
 *       connection, and both log its id.
 *   <li>A node that {@code peers} no longer names is refused, also on an open connection, and both
 *       log its id. It is accepted again when it is named again.
 *   <li>Another node at the address of a peer receives nothing. The sender logs a line with both
 *       ids and the address.
 * </ul>
 *
 * <h2>Start and end</h2>
 *
 * <ul>
 *   <li>With port 0, {@code start} binds a free port, and {@code listening} returns it. Several
 *       transports can run in one JVM.
 *   <li>If the address is in use, {@code start} throws a {@code TransportException} whose message
 *       has the address and the node's id.
 *   <li>When {@code close} has returned, no more messages are delivered, and another transport can
 *       bind the address at once.
 *   <li>Close returns without an exception. After it, {@code send}, {@code flush}, {@code peers}
 *       and {@code close} do nothing and throw nothing.
 * </ul>
 *
 * <h2>Clients</h2>
 *
 * <ul>
 *   <li>A client connects to the node's address. Its messages go to the {@code ClientReceiver} and
 *       not to the {@code PeerReceiver}, and answers return on the link.
 *   <li>Requests and answers of one connection arrive whole, once and in order, without a flush.
 *   <li>{@code sendAll} sends the messages that its list has during the call, in order.
 *   <li>Several threads may send on one link at once, and the messages of each stay in order.
 *   <li>Each {@code connect} makes a connection of its own, which gets only its own answers.
 *   <li>For a client of another cluster, {@code connect} fails with a {@code TransportException}
 *       that has the address and both names in single quotes. The node logs a line with the word
 *       client and both names in single quotes.
 *   <li>If no node listens, {@code connect} fails with a {@code TransportException} that has the
 *       address.
 *   <li>When a client closes its link, the node gets {@code onClientClosed} with the same link
 *       object as before, and the client gets {@code onClosed} as its last call. Later answers are
 *       dropped without an exception.
 *   <li>When the node closes a link, the client gets {@code onClosed} and the node gets
 *       {@code onClientClosed}. Other connections continue.
 *   <li>When the node's transport is closed, its clients get {@code onClosed}. Their links then
 *       ignore {@code send} and {@code close}.
 *   <li>When a {@code ClientTransport} is closed, both ends of its connections are told, and
 *       {@code connect} fails with a {@code TransportException}. A second {@code close} does
 *       nothing.
 * </ul>
 *
 * <h2>Authentication</h2>
 *
 * <p>These rules apply if the plugin declares TLS as its {@code authentication()}, and gets {@link
 * io.synod.api.plugin.TransportKeys}. The node itself enforces the roles. The last two are for keys
 * that are not required, and the others for keys that are.
 *
 * <ul>
 *   <li>With keys, nodes exchange messages if each has its own certificate.
 *   <li>Nothing is delivered from a peer without a trusted certificate that names it. The receiver
 *       logs a line.
 *   <li>Nothing is sent to a peer without a trusted certificate that names it. The sender logs a
 *       line.
 *   <li>At the node, {@code tlsSession} of a link has the certificate of its client.
 *   <li>Unless both client and node have a trusted certificate, {@code connect} fails.
 *   <li>The name of a node's host is not checked, also with the trust manager of an application.
 *   <li>With {@code synod.security = mixed}, a node exchanges messages with peers that have no
 *       keys, with mixed ones, and with those that require TLS.
 *   <li>With {@code synod.security = mixed}, a node serves clients with and without keys, and
 *       {@code tlsSession} has the certificate of the first.
 * </ul>
 */
public interface Transport extends AutoCloseable {
  /**
   * Asks the transport to serve the peers on the calling thread, which is the loop. Called at most
   * once, before all other methods. If the result is present, messages of peers travel only while
   * this thread polls or flushes, and only this thread calls {@link #close}. If it is empty, or if
   * this method is not called, the transport uses its own threads.
   */
  default Optional<Poller> poller() {
    return Optional.empty();
  }

  /**
   * Binds and starts to receive; blocks until bound. The message of an exception names the address,
   * for example if the port is in use.
   */
  void start(PeerReceiver peers, ClientReceiver clients) throws TransportException;

  /** The addresses of the peers; they are resolved again at each connect. */
  void peers(Map<NodeId, PeerAddress> addresses);

  /**
   * Whether nodes of the cluster that are not among the peers may send messages too; at first they
   * may not. A node needs this if all members that it knew have been replaced.
   */
  void listenToAll(boolean all);

  /**
   * Queues a message; drops it if the peer is unknown or not connected, or if its queue is full.
   */
  void send(NodeId to, Message message);

  /**
   * Sends a small message so that it does not wait behind earlier ones, if this transport can. It
   * may leave before {@link #flush}. Called only for a peer that reads log format 3.
   */
  default void sendAhead(NodeId to, Message message) {
    send(to, message);
  }

  /**
   * Does nothing, and returns false.
   *
   * @deprecated no node calls it, because the state machine does not hold up the loop
   */
  @Deprecated
  default boolean sendAside(NodeId to, Message message) {
    return false;
  }

  /**
   * Gives all messages that were queued since the last call to the network; called once in each
   * turn of the loop.
   */
  void flush();

  /**
   * Prepares messages that must not be sent yet. Called on the loop, after {@link #flush}. The
   * returned task sends them; it is run on any thread, at most once. Empty if this transport cannot
   * do so; the messages are then sent in a later turn.
   *
   * @param receivers the receiver of each message, in the same order
   */
  default Optional<Runnable> prepare(List<NodeId> receivers, List<Message> messages) {
    return Optional.empty();
  }

  /**
   * Why this node and that peer cannot communicate although the network works: their releases,
   * transports or certificates do not fit. A text for operators without a final full stop, which
   * names the peer, the difference and the next step.
   * Empty if nothing like that is known. Must not block.
   */
  default Optional<String> incompatibility(NodeId peer) {
    return Optional.empty();
  }

  /**
   * Whether a second process uses the name of this node or of that peer. Must not block. Of Synod's
   * transports only {@code netty} can tell; with the default, nodes do not notice one.
   */
  default Optional<NameClash> nameClash(NodeId peer) {
    return Optional.empty();
  }

  /** The address where this transport listens, with the real port if 0 was requested. */
  PeerAddress listening();

  /** Closes all connections and threads; when it returns, no more messages are delivered. */
  @Override
  void close();

  /**
   * Receives messages of peers, in order for each connection; called on threads of the transport,
   * or in {@link Poller#poll}.
   */
  interface PeerReceiver {
    /** Must not block: it only puts the message into the queue of the loop. */
    void onMessage(NodeId from, Message message);

    /**
     * A part of a message has arrived that began at least 20 ms ago. A transport for links that may
     * be slow calls this at most every 20 ms, so that the peer counts as alive and nothing is sent
     * twice. Must not block. A decorator must forward it.
     */
    default void onBytes(NodeId from) {}

    /**
     * The process of that peer seems to have ended: all connections with it have closed, and its
     * address refuses a new one. This hint saves a time-out, and may be wrong or repeated. A
     * transport need not give it, and must not give it for a peer that is only slow or silent.
     * Must not block. A decorator must forward it.
     */
    default void onDown(NodeId peer) {}
  }
}
