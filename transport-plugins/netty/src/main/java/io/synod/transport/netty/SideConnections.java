package io.synod.transport.netty;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.EventLoop;
import io.synod.api.message.Message;
import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.transport.PeerAddress;
import io.synod.codec.handshake.NameHolders;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/**
 * Sends while the node's loop is busy. That loop may serve the usual connections itself, so each
 * peer gets a further one on a thread of the transport, when it is first needed. Thread-safe.
 */
final class SideConnections implements PeerConnection.Listener {
  private final EventLoops loops;
  private final EventLoop loop;
  private final Supplier<ClusterId> cluster;
  private final Factory factory;
  private final NameHolders names;
  /** Only {@link #loop} uses these two. */
  private final Map<NodeId, PeerConnection> lines = new HashMap<>();
  private Map<NodeId, PeerAddress> addresses = Map.of();

  interface Factory {
    PeerConnection create(
        NodeId peer, PeerAddress address, EventLoop loop, PeerConnection.Listener listener);
  }

  SideConnections(
      EventLoops loops, Supplier<ClusterId> cluster, NameHolders names, Factory factory) {
    this.names = names;
    this.loops = loops;
    this.loop = loops.any();
    this.cluster = cluster;
    this.factory = factory;
  }

  void peers(Map<NodeId, PeerAddress> now) {
    Map<NodeId, PeerAddress> copy = Map.copyOf(now);
    onLoop(() -> {
      addresses.forEach((peer, address) -> {
        if (!address.equals(copy.get(peer)) && lines.containsKey(peer)) {
          lines.remove(peer).close();
        }
      });
      addresses = copy;
    });
  }

  void send(NodeId to, Message message) {
    onLoop(() -> {
      PeerConnection line = !addresses.containsKey(to) ? null
          : lines.computeIfAbsent(to, peer -> factory.create(to, addresses.get(to), loop, this));
      if (line != null && line.waiting().get() == 0) { // what has to wait is soon outdated
        FrameBatch frame = new FrameBatch();
        frame.add(ByteBufAllocator.DEFAULT, loops.codecOf(loop).encode(message));
        line.waiting().addAndGet(frame.size());
        line.write(frame);
      }
    });
  }

  private void onLoop(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException ignored) {
      // The transport is closed.
    }
  }

  @Override
  public ClusterId cluster() {
    return cluster.get();
  }

  @Override
  public NameHolders names() {
    return names;
  }

  @Override
  public boolean isSide() {
    return true;
  }

  @Override
  public void ahead(NodeId peer, ByteBuffer bytes) {
    // Peers use the usual connection for that.
  }

  @Override
  public void refused(NodeId peer) {
    // The usual connection finds that out.
  }
}
