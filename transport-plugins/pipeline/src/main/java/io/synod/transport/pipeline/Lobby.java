package io.synod.transport.pipeline;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.synod.security.Descriptors;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The connections of a port that are not admitted yet. If there are too many, an old one makes
 * room: if the new one were refused, idle connections could lock the peers out. Thread-safe.
 */
public final class Lobby {
  /** It has at most this part of the descriptors, so that it does not lock other ports out. */
  private static final int PART = 8;

  private final Descriptors.Quota quota;
  private final Set<Channel> waiting = new LinkedHashSet<>();

  /** These keep half of the places. Else a crowd would push each one out before it is done. */
  private final Set<Channel> served = new LinkedHashSet<>();

  public Lobby(int most) {
    Descriptors descriptors = Descriptors.ofProcess();
    this.quota = descriptors.quota(Math.min(most, descriptors.limit() / PART));
  }

  /** Counts a connection until it leaves or closes. Returns whether that has closed another. */
  public boolean enter(Channel channel) {
    Optional<Channel> displaced = placeFor(channel);
    channel.closeFuture().addListener(closed -> leave(channel));
    // Past the handler of TLS, which would keep the socket until it has said goodbye.
    displaced.map(old -> old.pipeline().firstContext()).ifPresent(ChannelHandlerContext::close);
    return displaced.isPresent();
  }

  private synchronized Optional<Channel> placeFor(Channel channel) {
    Set<Channel> larger = served.size() > waiting.size() ? served : waiting;
    Optional<Channel> displaced = quota.take() ? Optional.empty() : larger.stream().findFirst();
    displaced.ifPresent(larger::remove);
    waiting.add(channel);
    return displaced;
  }

  /** The port has begun to work on the handshake of this connection. */
  public synchronized void serves(Channel channel) {
    if (waiting.remove(channel)) {
      served.add(channel);
    }
  }

  /** May be repeated. */
  public synchronized void leave(Channel channel) {
    if (waiting.remove(channel) || served.remove(channel)) {
      quota.release();
    }
  }
}
