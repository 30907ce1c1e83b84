package io.synod.broadcast;

import io.synod.api.effect.Links;
import io.synod.api.effect.Snapshots;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.BroadcastMessage.Decisions;
import io.synod.api.message.BroadcastMessage.FetchSnapshotChunk;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.BroadcastMessage.SnapshotChunk;
import io.synod.api.message.BroadcastMessage.SnapshotOffer;
import io.synod.api.message.Message;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.storage.SnapshotInfo;
import io.synod.peers.retransmission.Retransmission;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.TimerKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Fetches missed decisions (UPDATE in figure 9): asks one peer at a time. If the peer no longer has
 * the decisions in memory, fetches its snapshot in chunks. Asks the next peer if one does not
 * answer.
 */
final class CatchUpClient {
  private static final long SENDING_NANOS = 5 * Durations.REPORT;
  /** With another peer the copy of a snapshot starts again, so a short delay must not end it. */
  private static final long CHUNK_TIMEOUT_NANOS = 2 * Durations.RESEND_MAX;
  private static final long CHUNK_TIMEOUT_MAX_NANOS = SnapshotCopies.SILENT_NANOS;

  /** The source of an interrupted copy is asked more often the more it has sent. */
  private static final long BYTES_PER_TRY = 50L << 20;
  private static final int LEAST_TRIES = 4;
  private static final int MAX_TRIES = 60;

  private final NodeContext context;
  private final Snapshots snapshots;
  private final int maxBytes;
  private final Supplier<InstanceId> decided;
  private final BiConsumer<InstanceId, Runnable> prepare;
  private final BiConsumer<InstanceId, Runnable> install;
  private final Function<NodeId, List<NodeId>> nearer;
  private final Retransmission resend;
  private final Map<NodeId, InstanceId> peers = new TreeMap<>();
  private InstanceId target = InstanceId.NONE;
  private Optional<NodeId> asked = Optional.empty();
  /** All peers that were asked since this node fell behind; late answers are accepted too. */
  private final Set<NodeId> mayAnswer = new TreeSet<>();
  /** The decided prefix at the last tick, if this node was behind. */
  private Optional<InstanceId> stuckAt = Optional.empty();
  /** The peer whose snapshot must come next, in the place of any decisions. */
  private Optional<NodeId> onlySource = Optional.empty();
  /** How far the log is delivered, while a snapshot may replace the backlog after that. */
  private Optional<Supplier<InstanceId>> skipping = Optional.empty();
  private Runnable unanswered = () -> {};
  private Receiving receiving;
  private int triesAtSource;
  private long relayedUntil;
  /** Doubles each time that a transfer moves to another peer, because all links may be slow. */
  private long chunkTimeoutNanos = CHUNK_TIMEOUT_NANOS;
  /** The last snapshot of each peer for which the disk had no space. */
  private final Map<NodeId, InstanceId> noRoomFor = new TreeMap<>();

  /** The state of the next chunk of a snapshot. */
  private enum Chunk { REQUESTED, LATE, WRITING }

  private static final class Receiving {
    private final NodeId source;
    private final InstanceId last;
    private final long length;
    private final ChunkFlow flow;
    private Chunk next = Chunk.REQUESTED;

    Receiving(NodeId source, SnapshotOffer offer, ChunkFlow flow) {
      this.source = source;
      this.last = offer.last();
      this.length = offer.length();
      this.flow = flow;
    }

    /** Replicas may write the same state in different orders, so their chunks must not be mixed. */
    boolean isOf(NodeId peer, InstanceId snapshot) {
      return source.equals(peer) && last.equals(snapshot);
    }
  }

  /**
   * Fetches for a {@link Learner}.
   *
   * @param decided the instance after which it wants values
   * @param prepare says when a snapshot that has arrived may be committed
   * @param install goes on from a snapshot, and says when that is done
   * @param nearer the replicas that are nearer than a peer, the nearest first
   */
  CatchUpClient(
      NodeContext context, Snapshots snapshots, int maxBytes, Supplier<InstanceId> decided,
      BiConsumer<InstanceId, Runnable> prepare, BiConsumer<InstanceId, Runnable> install,
      Function<NodeId, List<NodeId>> nearer) {
    this.nearer = nearer;
    this.prepare = prepare;
    this.context = context;
    this.snapshots = snapshots;
    this.maxBytes = maxBytes;
    this.decided = decided;
    this.install = install;
    this.relayedUntil = context.clock().nanos();
    this.resend = new Retransmission(context.timers(), context.clock(), this::silent)
        .unless(sent -> asked.filter(peer -> links().isUnderWay(peer, sent)).isPresent());
  }

  /** The listener runs each time that a peer has not sent what it was asked for. */
  void onUnanswered(Runnable listener) {
    unanswered = listener;
  }

  private InstanceId after() {
    return skipping.orElse(decided).get();
  }

  /**
   * Asks one peer for the log after what is delivered. If that peer has only a snapshot of it,
   * copies that. Otherwise this node goes on with its own journal.
   */
  void skipBacklog(Supplier<InstanceId> delivered) {
    List<NodeId> others = peers.keySet().stream()
        .filter(peer -> !peer.equals(context.self()) && delivered.get().before(peers.get(peer)))
        .toList();
    if (receiving == null && !wantsOnlySnapshot() && !others.isEmpty()) {
      done();
      skipping = Optional.of(delivered);
      target = InstanceId.max(target, decided.get());
      ask(Optional.of(others.get(context.random().nextInt(others.size()))));
    }
  }

  private Links links() {
    return context.effects().links();
  }

  /**
   * Decisions up to {@code upTo} exist and are missing here; {@code holder} has them, if present.
   */
  void behind(InstanceId upTo, Optional<NodeId> holder) {
    target = InstanceId.max(target, upTo);
    holder.ifPresent(h -> peers.merge(h, upTo, InstanceId::max));
    if (asked.isEmpty() && isBehind()) {
      ask(earlierSource().or(() -> holder).or(this::nextPeer));
    }
  }

  /**
   * Takes only a snapshot of {@code source} from now on, or decisions again if it is empty. False
   * while another snapshot is being copied.
   */
  boolean continueFromSnapshotOf(Optional<NodeId> source) {
    if (source.isPresent() && receiving != null) {
      return false;
    }
    done();
    onlySource = source;
    ask(source);
    return true;
  }

  /** Whether the learner must take no decision. */
  boolean wantsOnlySnapshot() {
    return onlySource.isPresent();
  }

  void onProgress(NodeId from, NodeProgress progress) {
    peers.put(from, progress.decided());
    target = InstanceId.max(target, progress.decided());
  }

  /**
   * Called once per report interval: fetches decisions that exist but have not arrived by
   * themselves.
   */
  void tick() {
    boolean stuck = stuckAt.equals(Optional.of(after()));
    stuckAt = Optional.of(after()).filter(upTo -> isBehind());
    if (stuck && asked.isEmpty() && context.clock().nanos() - relayedUntil >= 0
        && peers.keySet().stream().noneMatch(this::isSending)) {
      ask(earlierSource().or(this::nextPeer));
    }
  }

  /** Suspends fetching: the last node of a busy chain is always behind, and would never stop. */
  void onValuesRelayed() {
    relayedUntil = context.clock().nanos() + SENDING_NANOS;
    if (skipping.isEmpty()) {
      stop();
    }
  }

  /**
   * The source of an unfinished transfer. Replicas have different files, so no other peer can
   * resume it.
   */
  private Optional<NodeId> earlierSource() {
    return snapshots.unfinishedCopy().map(Snapshots.UnfinishedCopy::source);
  }

  /** Whether a message of {@code peer} is still arriving. It may have the missing values. */
  private boolean isSending(NodeId peer) {
    return links().sinceLastBytes(peer).orElse(Long.MAX_VALUE) < SENDING_NANOS;
  }

  private boolean isBehind() {
    return after().before(target) || wantsOnlySnapshot();
  }

  private void ask(Optional<NodeId> peer) {
    asked = onlySource.or(() -> peer);
    if (asked.isPresent()) {
      mayAnswer.add(asked.get());
      send(wantsOnlySnapshot() ? new BroadcastMessage.FetchSnapshot(after())
          : new BroadcastMessage.FetchDecisions(after().next(), maxBytes));
      resend.start();
    }
  }

  private void send(Message message) {
    asked.ifPresent(peer -> context.effects().sendNow(peer, message));
  }

  /** The next peer, in the order of ids, that has decided more than this node. */
  private Optional<NodeId> nextPeer() {
    List<NodeId> ahead = new ArrayList<>();
    peers.forEach((peer, upTo) -> {
      if (after().before(upTo) && !peer.equals(context.self())) {
        ahead.add(peer);
      }
    });
    if (ahead.isEmpty()) {
      return Optional.empty();
    }
    int after = asked.map(ahead::indexOf).orElse(-1);
    return Optional.of(ahead.get((after + 1) % ahead.size()));
  }

  private void silent() {
    if (receiving != null && receiving.next == Chunk.WRITING) {
      return;
    }
    if (!isBehind() || skipping.isPresent() && !isCopyUseful()) {
      done();
      return;
    }
    unanswered.run();
    if (receiving == null) {
      long worth = snapshots.unfinishedCopy().filter(copy -> asked.equals(earlierSource()))
          .map(copy -> Math.min(LEAST_TRIES + copy.bytes() / BYTES_PER_TRY, MAX_TRIES)).orElse(0L);
      ask(triesAtSource++ < worth ? asked : nextPeer());
    } else {
      // Asks for an offer first: a second copy of a late chunk would delay a slow link further.
      receiving.next = Chunk.LATE;
      boolean timedOut = context.clock().nanos() - receiving.flow.progressNanos() >= patience();
      ask(timedOut ? nextPeer() : Optional.of(receiving.source));
    }
  }

  /** While it waits for a copy, this node fetches no decisions that it may lack. */
  private boolean isCopyUseful() {
    return receiving != null && after().before(receiving.last)
        && context.clock().nanos() - receiving.flow.progressNanos() < patience();
  }

  /** Files outlast a restart of their source, so waiting is worth as much time as they took. */
  private long patience() {
    long invested = earlierSource().isPresent() ? receiving.flow.investedNanos() : 0;
    return Math.max(chunkTimeoutNanos, Math.min(invested, CHUNK_TIMEOUT_MAX_NANOS));
  }

  /** This node need not fetch any more. A chunk that is being written is finished first. */
  void stop() {
    if (asked.isPresent() && !wantsOnlySnapshot()
        && (receiving == null || receiving.next != Chunk.WRITING)) {
      done();
    }
  }

  private void done() {
    asked = Optional.empty();
    skipping = Optional.empty();
    mayAnswer.clear();
    chunkTimeoutNanos = CHUNK_TIMEOUT_NANOS;
    cancelCopy();
    resend.stop();
  }

  private void cancelCopy() {
    receiving = null;
    snapshots.cancelReceive();
  }

  /** Only peers that were asked may send decisions to this node. */
  boolean isAsked(NodeId peer) {
    return mayAnswer.contains(peer);
  }

  /** The learner has taken these decisions; {@code progress} says whether any was new. */
  void onDecisions(NodeId from, Decisions decisions, boolean progress) {
    peers.put(from, decisions.decided()); // may be lower than before, if the peer has restarted
    target = InstanceId.max(target, decisions.decided());
    if (!asked.equals(Optional.of(from))) {
      return;
    }
    resend.answered();
    if (receiving == null) {
      skipping = Optional.empty();
    }
    if (!isBehind()) {
      done();
    } else if (receiving == null && !after().before(decisions.decided())
        && nextPeer().isPresent()) {
      ask(nextPeer()); // this one has no more, as a former leader
    } else if (progress) {
      // ask again at once only after progress, because duplicate answers must not multiply
      ask(asked);
    }
  }

  void onOffer(NodeId from, SnapshotOffer offer) {
    if (!asked.equals(Optional.of(from)) || !after().before(offer.last())) {
      return;
    }
    resend.answered();
    Optional<NodeId> better = nearerSource(from, offer.last());
    if (better.isPresent()) {
      ask(better);
    } else if (receiving == null || !receiving.isOf(from, offer.last())
        || receiving.length != offer.length()) {
      begin(from, offer);
    } else if (receiving.next == Chunk.LATE) {
      receiving.flow.startAgain();
      fetch();
    }
  }

  /**
   * A nearer peer to ask for the snapshot. Each is asked once, even if it has not reported yet. A
   * transfer that has begun keeps its source.
   */
  private Optional<NodeId> nearerSource(NodeId offering, InstanceId last) {
    return receiving != null || wantsOnlySnapshot() || earlierSource().isPresent()
        ? Optional.empty() : nearer.apply(offering).stream().filter(
            peer -> !isAsked(peer) && !peers.getOrDefault(peer, last).before(last)).findFirst();
  }

  private void begin(NodeId from, SnapshotOffer offer) {
    if (receiving != null && !receiving.source.equals(from)) {
      chunkTimeoutNanos = Math.min(CHUNK_TIMEOUT_MAX_NANOS, 2 * chunkTimeoutNanos);
    }
    cancelCopy(); // the new copy may need its disk space
    triesAtSource = 0;
    long present = filesOf(from, offer.last()).orElseGet(this::mostReusableBytes);
    if (lacksRoom(from, offer.last(), offer.length() - present)) {
      return; // the timer will ask again
    }
    receiving = new Receiving(from, offer, new ChunkFlow(offer.length(), snapshots.readAheadBytes(),
        context.settings().get(BroadcastSettings.COPY_RATE), context.clock().nanos()));
    snapshots.beginReceive(from, offer.last(), offer.length());
    context.log().info("copying the snapshot up to instance " + offer.last() + " ("
        + offer.length() + " bytes) from " + from);
    fetch();
  }

  /** How many bytes of that snapshot are here; empty until its list of files has arrived. */
  private Optional<Long> filesOf(NodeId source, InstanceId last) {
    return snapshots.unfinishedCopy()
        .filter(copy -> copy.source().equals(source) && copy.last().equals(last))
        .map(Snapshots.UnfinishedCopy::bytes);
  }

  /** The immutable files of this node's snapshot, and what an earlier copy has left. */
  private long mostReusableBytes() {
    return snapshots.newest().map(SnapshotInfo::length).orElse(0L) - snapshots.rewrittenBytes()
        + snapshots.unfinishedCopy().map(Snapshots.UnfinishedCopy::bytes).orElse(0L);
  }

  private boolean lacksRoom(NodeId source, InstanceId last, long missing) {
    long bytes = Math.max(0, missing);
    Optional<String> refusalReason = snapshots.refusalReason(bytes);
    if (refusalReason.isPresent() && !last.equals(noRoomFor.put(source, last))) {
      context.log().warn("this node is behind and needs the snapshot of " + source + " (" + bytes
          + " bytes): " + refusalReason.get());
    }
    return refusalReason.isPresent();
  }

  private void fetch() {
    receiving.next = Chunk.REQUESTED;
    receiving.flow.ask(offset -> send(new FetchSnapshotChunk(receiving.last, offset, maxBytes)));
  }

  void onChunk(NodeId from, SnapshotChunk chunk) {
    Receiving now = receiving;
    if (now != null && now.isOf(from, chunk.last()) && now.flow.expects(chunk.offset())) {
      boolean fits = chunk.offset() + chunk.bytes().length <= now.length;
      now.flow.arrived(chunk.offset(), fits ? chunk.bytes() : new byte[0]);
      if (now.next != Chunk.WRITING) {
        now.flow.next().ifPresent(bytes -> write(now, bytes));
      }
    }
  }

  private void write(Receiving now, byte[] bytes) {
    asked = Optional.of(now.source); // also if the chunk was so late that another peer was asked
    resend.answered();
    if (bytes.length == 0) {
      cancelCopy(); // that snapshot no longer exists: start again
      ask(earlierSource().or(this::nextPeer));
      return;
    }
    now.next = Chunk.WRITING;
    snapshots.receiveChunk(bytes, reached -> {
      long pause = now.flow.pause(bytes.length, context.clock().nanos());
      if (pause > 0) {
        TimerKind.DEADLINE.after(
            context.timers(), pause, () -> onWritten(now, bytes.length, reached));
      } else {
        onWritten(now, bytes.length, reached);
      }
    });
  }

  private void onWritten(Receiving now, int bytes, long reached) {
    if (receiving != now) {
      return;
    }
    now.flow.written(bytes, reached, context.clock().nanos());
    resend.answered();
    if (reached >= now.length) {
      prepare.accept(now.last, () -> commit(now));
    } else if (filesOf(now.source, now.last).map(present -> now.length - Math.max(present, reached))
        .filter(missing -> lacksRoom(now.source, now.last, missing)).isPresent()) {
      cancelCopy(); // its files stay, and the timer will ask again
    } else {
      fetch();
      now.flow.next().ifPresent(early -> write(now, early));
    }
  }

  private void commit(Receiving now) {
    if (receiving == now) {
      snapshots.commitReceived(ok -> onCommitted(now, ok));
    }
  }

  private void onCommitted(Receiving now, boolean ok) {
    if (ok && after().before(now.last)) {
      install.accept(now.last, () -> {
        onlySource = onlySource.filter(source -> !source.equals(now.source));
        goOn(true);
      });
      return;
    } else if (after().before(now.last)) {
      context.log().info("the snapshot as of " + now.last + " arrived damaged; copying it"
          + " again");
    }
    goOn(ok);
  }

  private void goOn(boolean ok) {
    receiving = null;
    skipping = Optional.empty();
    if (isBehind()) {
      ask(asked.filter(source -> ok).or(this::nextPeer)); // the damage may be at the source
    } else {
      done();
    }
  }
}
