package io.synod.peers.liveness;

import io.synod.api.effect.Links;
import io.synod.api.format.Feature;
import io.synod.api.format.Formats;
import io.synod.api.message.BroadcastMessage.FetchDecisions;
import io.synod.api.message.BroadcastMessage.FetchSnapshotChunk;
import io.synod.api.message.LinkMessage;
import io.synod.api.message.LinkMessage.Arriving;
import io.synod.api.message.LinkMessage.Echo;
import io.synod.api.message.LinkMessage.Probe;
import io.synod.api.message.LinkMessage.Receiving;
import io.synod.api.message.Message;
import io.synod.api.model.Invariant;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.liveness.PeerFacts.Link;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Tells a slow link from a lost message. A link is <em>busy</em> while either side receives parts
 * of a large message. On a busy link, a late request is followed by a probe instead of a copy. A
 * connection keeps the order, so the request or its answer is lost if the echo of the probe comes
 * first. On other links only time-outs count, and this class sends nothing. Loop thread only.
 */
public final class LinkWatch implements Links {
  /** A smaller message leaves a link of 250 kB/s before a transport reports its first part. */
  public static final long LARGE_BYTES = 4 << 10;
  /** The answer to a larger one may take seconds after its last part, and a copy would, too. */
  private static final long HUGE_BYTES = 8 << 20;
  /** A link stays busy for this time after its last sign, because TCP pauses after a loss. */
  private static final long BUSY_NANOS = Duration.ofSeconds(1).toNanos();
  /** The first sign of a large message takes a round trip, which may be this long. */
  private static final long FIRST_SIGN_NANOS = Duration.ofMillis(500).toNanos();
  /** A peer that is not talking, such as an idle auxiliary, gets the time of a short link. */
  private static final long NEAR_SIGN_NANOS = Duration.ofMillis(60).toNanos();
  private static final long PROBE_NANOS = Duration.ofMillis(50).toNanos();

  /** Null until the first part of the node asks for them. */
  private PeerRecords records;
  /** Null until the node asks for it. */
  private FailureDetector detector;
  /** Null before the start. */
  private NodeContext context;
  /** Null before the start. */
  private Formats formats;

  /** The watch of a node, which must have one: its parts would otherwise not share their facts. */
  public static LinkWatch ofNode(NodeContext context) {
    if (context.effects().links() instanceof LinkWatch watch) {
      return watch;
    }
    throw Invariant.broken("%s of %s has no table of peers", context.effects(), context.self());
  }

  /** For a layer. A plugin may wrap its effects and not forward the watch; it gets a new one. */
  public static LinkWatch of(NodeContext context) {
    return context.effects().links() instanceof LinkWatch watch ? watch : new LinkWatch();
  }

  /** The effects of a node exist before the node, so the watch gets these only now. */
  public void start(NodeContext node, Formats ofNode) {
    context = node;
    detector(node, records(node)::sinceReport); // a node without a broadcast has none yet
    formats = ofNode;
  }

  private boolean takesPart(NodeId peer) {
    return formats.peerReads(peer, Feature.LINK_PROBES);
  }

  /** Whether that peer can be part of a chain. If that is not known, it may be asked. */
  public boolean canRelay(NodeId peer) {
    return context != null && formats.peerReads(peer, Feature.CHAIN);
  }

  FailureDetector detector(NodeContext node, Function<NodeId, OptionalLong> sinceReport) {
    if (detector == null) {
      detector = new FailureDetector(node, this, sinceReport);
    }
    return detector;
  }

  PeerRecords records(NodeContext node) {
    if (records == null) {
      records = new PeerRecords(node);
    }
    return records;
  }

  private Link link(NodeId peer) {
    return records.about(peer).link();
  }

  private long now() {
    return context.clock().nanos();
  }

  /** That message is given to the network. */
  public void sent(NodeId to, Message message) {
    boolean isLarge = message.payloadBytes() >= LARGE_BYTES
        || message instanceof FetchDecisions || message instanceof FetchSnapshotChunk;
    if (isLarge && context != null) {
      link(to).sentLarge().mark();
      if (message.payloadBytes() > HUGE_BYTES) {
        link(to).sentHuge().mark();
      }
    }
  }

  /** Any message of that peer has arrived. */
  public void heard(NodeId from, Message message) {
    if (context != null) {
      records.heard(from, message);
    }
  }

  /** Handles a message of a peer or of the transport. */
  public void onMessage(NodeId from, LinkMessage message) {
    Link link = link(from);
    if (message instanceof Arriving) {
      link.arriving().mark();
      if (takesPart(from)) {
        context.effects().sendNow(from, new Receiving());
      }
    } else if (message instanceof Receiving) {
      link.receiving().mark();
    } else if (message instanceof Probe probe) {
      // Behind the answers that wait for the disk.
      context.effects().sendAfterSync(from, new Echo(probe.nanos()));
    } else if (message instanceof Echo echo && link.probed().isFrom(echo.nanos())
        && !link.echoed().isFrom(echo.nanos())) {
      link.echoed().set(echo.nanos());
    }
  }

  @Override
  public boolean isUnderWay(NodeId peer, long sentNanos) {
    if (context == null || link(peer).echoed().isFrom(sentNanos) || !takesPart(peer)) {
      return false;
    }
    Link link = link(peer);
    boolean digests = link.sentHuge().age() < link.echoed().age() && detector.hears(peer);
    if (!isBusy(link) && !isSending(peer) && !digests) {
      return link.sentLarge().isFrom(sentNanos) && now() - sentNanos < NEAR_SIGN_NANOS;
    }
    probe(peer, link);
    return true;
  }

  /**
   * Whether that peer has answered something that was sent at that time or later; if not, it is
   * asked. A peer whose release gives no such answer counts as reached.
   */
  public boolean hasReached(NodeId peer, long sinceNanos) {
    if (context == null || !takesPart(peer) || link(peer).echoed().isFrom(sinceNanos)) {
      return true;
    }
    probe(peer, link(peer));
    return false;
  }

  private void probe(NodeId peer, Link link) {
    long now = now(); // read once: an echo with a later time than the last probe is ignored
    if (!link.probed().isFrom(now - PROBE_NANOS)) {
      link.probed().set(now);
      context.effects().sendNow(peer, new Probe(now));
    }
  }

  /** Whether parts of a message to or from that peer are arriving. */
  public boolean isBusy(NodeId peer) {
    return context != null && isBusy(link(peer));
  }

  private static boolean isBusy(Link link) {
    return link.arriving().age() <= BUSY_NANOS || link.receiving().age() <= BUSY_NANOS;
  }

  /** Whether that is so for any peer. A new leader would send such a message again. */
  public boolean isAnyBusy() {
    return context != null && records.all().stream().anyMatch(facts -> isBusy(facts.link()));
  }

  /** Whether a message to that peer would probably have to wait behind a large one. */
  public boolean isSendingTo(NodeId peer) {
    return context != null && isSending(peer) && takesPart(peer);
  }

  private boolean isSending(NodeId peer) {
    Link link = link(peer);
    return link.receiving().age() <= BUSY_NANOS
        || link.sentLarge().age() <= FIRST_SIGN_NANOS && detector.isTalking(peer);
  }

  @Override
  public OptionalLong sinceLastBytes(NodeId peer) {
    return context == null || !link(peer).arriving().hasHappened() ? OptionalLong.empty()
        : OptionalLong.of(link(peer).arriving().age());
  }
}
