package io.synod.broadcast;

import io.synod.api.broadcast.JournaledLog;
import io.synod.api.effect.AppliedValue;
import io.synod.api.effect.Snapshots;
import io.synod.api.message.BroadcastMessage.Decisions;
import io.synod.api.message.BroadcastMessage.FetchDecisions;
import io.synod.api.message.BroadcastMessage.FetchSnapshotChunk;
import io.synod.api.message.BroadcastMessage.SnapshotChunk;
import io.synod.api.message.BroadcastMessage.SnapshotOffer;
import io.synod.api.model.Ballot;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.plugin.NodeContext;
import io.synod.api.storage.SnapshotInfo;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Sends decisions or a snapshot to a peer that is behind. Every node does this, not only the
 * leader.
 */
final class CatchUpServer {
  private final NodeContext context;
  private final Snapshots snapshots;
  private final DecidedLog log;
  private final Supplier<JournaledLog> journal;
  private final Supplier<Ballot> highestDecidedBallot;
  private final int maxBytes;
  private final SnapshotCopies copies;
  private final Set<NodeId> readingFor = new TreeSet<>();

  CatchUpServer(
      NodeContext context, Snapshots snapshots, DecidedLog log, Supplier<JournaledLog> journal,
      Supplier<Ballot> highestDecidedBallot, int maxBytes) {
    this.context = context;
    this.snapshots = snapshots;
    this.log = log;
    this.journal = journal;
    this.highestDecidedBallot = highestDecidedBallot;
    this.maxBytes = maxBytes;
    this.copies = new SnapshotCopies(context.clock(), snapshots, log);
  }

  /** A new snapshot contains the log up to that instance. */
  void snapshotTaken(InstanceId last) {
    copies.taken(last);
  }

  void onProgress(NodeId from, InstanceId decided) {
    copies.reached(from, decided);
  }

  /** Called once per report interval. */
  void tick() {
    copies.check();
  }

  void onCatchUp(NodeId from, FetchDecisions request) {
    InstanceId wanted = request.from();
    copies.reached(from, wanted.plus(-1));
    int bytes = Math.min(request.maxBytes(), maxBytes);
    if (wanted.equals(InstanceId.FIRST) && snapshots.newest().isPresent()) {
      offerSnapshot(from, InstanceId.NONE); // it may be all that shows the state before the log
    } else if (wanted.before(log.retained()) && snapshots.archive().has(wanted)) {
      readArchive(from, wanted, bytes);
    } else if (wanted.before(log.retained()) && isOnlyInJournal(wanted)) {
      readJournal(from, wanted, bytes);
    } else if (wanted.before(log.retained())) {
      offerSnapshot(from, wanted.plus(-1));
    } else {
      send(from, wanted, log.decided().before(wanted) ? List.of() : log.from(wanted, bytes));
    }
  }

  /** Offers a snapshot beyond what the peer has, if there is one. */
  void offerSnapshot(NodeId peer, InstanceId after) {
    copies.snapshotFor(peer).filter(s -> after.before(s.last())).ifPresent(s -> context.effects()
        .sendNow(peer, new SnapshotOffer(highestDecidedBallot.get(), s.last(), s.length())));
  }

  /** A peer repeats its request while the disk is slow, and if the values have just gone. */
  private void readArchive(NodeId peer, InstanceId wanted, int bytes) {
    if (readingFor.add(peer)) {
      snapshots.archive().read(wanted, bytes, found -> {
        readingFor.remove(peer);
        send(peer, wanted, found.stream().map(AppliedValue::value).toList());
      });
    }
  }

  /** The next snapshot waits for the state machine, which may be slow. */
  private boolean isOnlyInJournal(InstanceId wanted) {
    return snapshots.newest().map(SnapshotInfo::last).orElse(InstanceId.NONE).before(wanted)
        && journal.get().has(wanted);
  }

  private void readJournal(NodeId peer, InstanceId wanted, int bytes) {
    if (readingFor.add(peer)) {
      journal.get().read(wanted, log.decided(), bytes, found -> {
        readingFor.remove(peer);
        send(peer, wanted, found);
      });
    }
  }

  private void send(NodeId peer, InstanceId first, List<Value> values) {
    context.effects().sendNow(
        peer, new Decisions(highestDecidedBallot.get(), first, values, log.decided()));
  }

  void onFetch(NodeId from, FetchSnapshotChunk request) {
    int bytes = Math.min(request.maxBytes(), maxBytes);
    Optional<SnapshotInfo> wanted = copies.snapshotFor(from)
        .filter(snapshot -> snapshot.last().equals(request.last()));
    wanted.ifPresent(snapshot -> copies.copies(from, snapshot));
    long length = wanted.map(SnapshotInfo::length).orElse(0L);
    snapshots.readChunk(request.last(), request.offset(), bytes, found -> {
      if (found == null) {
        copies.ended(from);
      }
      context.effects().sendNow(from, new SnapshotChunk(
          request.last(), length, request.offset(), found == null ? new byte[0] : found));
    });
  }
}
