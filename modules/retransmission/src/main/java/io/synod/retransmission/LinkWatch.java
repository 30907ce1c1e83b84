package io.synod.retransmission;

import io.synod.api.effect.Links;
import io.synod.api.message.BroadcastMessage.FetchDecisions;
import io.synod.api.message.BroadcastMessage.FetchSnapshotChunk;
import io.synod.api.message.LinkMessage;
import io.synod.api.message.LinkMessage.Arriving;
import io.synod.api.message.LinkMessage.Echo;
import io.synod.api.message.LinkMessage.Probe;
import io.synod.api.message.LinkMessage.Receiving;
import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Tells a slow link from a lost message. A link is <em>busy</em> while either side receives parts
 * of a large message. On a busy link, a late request is followed by a probe instead of a copy. A
 * connection keeps the order, so the request or its answer is lost if the echo of the probe comes
 * first. On other links only time-outs count, and this class sends nothing. Loop thread only.
 */
public final class LinkWatch implements Links {
  /** A smaller message leaves a link of 250 kB/s before a transport reports its first part. */
  public static final long LARGE_BYTES = 4 << 10;
  /** A link stays busy for this time after its last sign, because TCP pauses after a loss. */
  private static final long BUSY_NANOS = Duration.ofSeconds(1).toNanos();
  /** The first sign of a large message takes a round trip, which may be this long. */
  private static final long FIRST_SIGN_NANOS = Duration.ofMillis(500).toNanos();
  /** Only a peer that was heard within this time gets that patience. */
  private static final long HEARD_NANOS = Duration.ofMillis(120).toNanos();
  /** Others, such as an idle auxiliary, get the time for the first sign over a short link. */
  private static final long NEAR_SIGN_NANOS = Duration.ofMillis(60).toNanos();
  private static final long PROBE_NANOS = Duration.ofMillis(50).toNanos();

  private final Map<NodeId, Link> links = new LinkedHashMap<>();
  /** Null before the start. */
  private NodeContext context;
  private Predicate<NodeId> takesPart = peer -> false;
  private Predicate<NodeId> relays = peer -> false;

  /** When something has happened last, if it has. */
  private static final class Moment {
    private boolean happened;
    private long nanos;

    void set(long at) {
      happened = true;
      nanos = at;
    }

    boolean isFrom(long earliest) {
      return happened && nanos - earliest >= 0;
    }
  }

  private static final class Link {
    private final Moment heard = new Moment();
    private final Moment arriving = new Moment();
    private final Moment receiving = new Moment();
    private final Moment sentLarge = new Moment();
    private final Moment probed = new Moment();
    /** When the last probe was sent that has its echo. */
    private final Moment echoed = new Moment();
  }

  /** The watch in these effects. If they have none, a new one, which no layer asks. */
  public static LinkWatch of(NodeContext context) {
    return context.effects().links() instanceof LinkWatch watch ? watch : new LinkWatch();
  }

  /** {@code reads} says whether a peer is known to read a {@link LinkMessage}. */
  public void start(NodeContext node, Predicate<NodeId> reads) {
    context = node;
    takesPart = reads;
  }

  /** {@code reads} says whether a peer is known to read a {@link RelayedAccept}. */
  public void relaysThrough(Predicate<NodeId> reads) {
    relays = reads;
  }

  /** Whether that peer can be part of a chain. If that is not known, it may be asked. */
  public boolean canRelay(NodeId peer) {
    return relays.test(peer);
  }

  private Link link(NodeId peer) {
    return links.computeIfAbsent(peer, id -> new Link());
  }

  private long now() {
    return context.clock().nanos();
  }

  /** That message is given to the network. */
  public void sent(NodeId to, Message message) {
    boolean isLarge = message.payloadBytes() >= LARGE_BYTES
        || message instanceof FetchDecisions || message instanceof FetchSnapshotChunk;
    if (isLarge && context != null) {
      link(to).sentLarge.set(now());
    }
  }

  /** Any message of that peer has arrived. */
  public void heard(NodeId from) {
    if (context != null) {
      link(from).heard.set(now());
    }
  }

  /** Handles a message of a peer or of the transport. */
  public void onMessage(NodeId from, LinkMessage message) {
    Link link = link(from);
    if (message instanceof Arriving) {
      link.arriving.set(now());
      if (takesPart.test(from)) {
        context.effects().sendNow(from, new Receiving());
      }
    } else if (message instanceof Receiving) {
      link.receiving.set(now());
    } else if (message instanceof Probe probe) {
      // Behind the answers that wait for the disk.
      context.effects().sendAfterSync(from, new Echo(probe.nanos()));
    } else if (message instanceof Echo echo && link.probed.isFrom(echo.nanos())
        && !link.echoed.isFrom(echo.nanos())) {
      link.echoed.set(echo.nanos());
    }
  }

  @Override
  public boolean isUnderWay(NodeId peer, long sentNanos) {
    Link link = links.get(peer);
    if (link == null || link.echoed.isFrom(sentNanos) || !takesPart.test(peer)) {
      return false;
    }
    if (!isBusy(peer) && !isSending(link)) {
      return link.sentLarge.isFrom(sentNanos) && now() - sentNanos < NEAR_SIGN_NANOS;
    }
    probe(peer, link);
    return true;
  }

  /**
   * Whether that peer has answered something that was sent at that time or later; if not, it is
   * asked. A peer whose release gives no such answer counts as reached.
   */
  public boolean hasReached(NodeId peer, long sinceNanos) {
    if (context == null || !takesPart.test(peer) || link(peer).echoed.isFrom(sinceNanos)) {
      return true;
    }
    probe(peer, link(peer));
    return false;
  }

  private void probe(NodeId peer, Link link) {
    long now = now(); // read once: an echo with a later time than the last probe is ignored
    if (!link.probed.isFrom(now - PROBE_NANOS)) {
      link.probed.set(now);
      context.effects().sendNow(peer, new Probe(now));
    }
  }

  /** Whether parts of a message to or from that peer are arriving. */
  public boolean isBusy(NodeId peer) {
    Link link = links.get(peer);
    return link != null
        && (link.arriving.isFrom(now() - BUSY_NANOS) || link.receiving.isFrom(now() - BUSY_NANOS));
  }

  /** Whether that is so for any peer. A new leader would send such a message again. */
  public boolean isAnyBusy() {
    return links.keySet().stream().anyMatch(this::isBusy);
  }

  /** Whether a message to that peer would probably have to wait behind a large one. */
  public boolean isSendingTo(NodeId peer) {
    Link link = links.get(peer);
    return link != null && isSending(link) && takesPart.test(peer);
  }

  private boolean isSending(Link link) {
    long now = now();
    return link.receiving.isFrom(now - BUSY_NANOS)
        || link.sentLarge.isFrom(now - FIRST_SIGN_NANOS) && link.heard.isFrom(now - HEARD_NANOS);
  }

  @Override
  public OptionalLong sinceLastBytes(NodeId peer) {
    Link link = links.get(peer);
    return link == null || !link.arriving.happened ? OptionalLong.empty()
        : OptionalLong.of(now() - link.arriving.nanos);
  }
}
